import { workHeader } from "../../host/calls.ts";
import { labPath, workId } from "../address.ts";
import { Server, type RequestOptions } from "../server.ts";
import type { KernelMessage } from "@jupyterlab/services";
import type { Completions, Explanation, CompletionCandidate, TypeProblem } from "../../host/kernel.ts";
import { pageKey } from "./page-key.ts";

/** The message for a 401 response. */
export const unauthorizedText =
  labPath === "/"
    ? "This browser is not signed in to the lab."
    : "Your JupyterHub session has expired. Reload this page to log in again.";

class LabServer extends Server {
  override async send(method: string, path: string, options?: RequestOptions): Promise<Response> {
    const headers = path.startsWith("/lab/api/") ? { [workHeader]: encodeURIComponent(workId) } : undefined;
    return super.send(method, path, { ...options, key: pageKey(), headers });
  }
}

export const lab: Server = new LabServer("The lab", labPath, unauthorizedText);

/** The timeout for the editor's requests. A reply after this long would be of no use, and a kernel may never reply. */
const timeoutMs = 2000;

/**
 * Returns a function that runs one request at a time and, of those that pile up meanwhile, only the latest. A request
 * that is skipped, fails or times out resolves to null.
 */
export function latestOnly(): <T>(ask: () => Promise<T>) => Promise<T | null> {
  let pending: Promise<unknown> = Promise.resolve();
  let latest = 0;
  return async (ask) => {
    latest += 1;
    const mine = latest;
    await pending;
    if (mine !== latest) return null;
    const answer = Promise.race([orNull(ask()), timeOut()]);
    pending = answer;
    return answer;
  };
}

/** Turns a failure into null. Requests fail when the kernel restarts or disconnects, which the page reports elsewhere. */
function orNull<T>(answer: Promise<T>): Promise<T | null> {
  return answer.catch(() => null);
}

async function timeOut(): Promise<null> {
  return new Promise((resolve) => {
    setTimeout(() => resolve(null), timeoutMs);
  });
}

type Reply<Message extends { readonly content: unknown }> = Message["content"];

/** Converts a `complete_reply` for `code`. The types come from a protocol extension that JupyterLab also uses. */
export function completionsOf(
  reply: Reply<KernelMessage.ICompleteReplyMsg>,
  code: string,
): Completions | null {
  if (reply.status !== "ok") return null;
  const { matches, cursor_start: start, cursor_end: end, metadata } = reply;
  const described = metadata["_jupyter_types_experimental"];
  const types = Array.isArray(described) ? (described as readonly Partial<CompletionCandidate>[]) : [];
  return {
    proposals: matches.map((text, index) => ({
      text,
      type: types[index]?.type,
      signature: types[index]?.signature,
    })),
    start: toCodeUnits(code, start),
    end: toCodeUnits(code, end),
  };
}

/** Converts an `inspect_reply`. Returns null if the kernel found nothing. */
export function explanationOf(reply: Reply<KernelMessage.IInspectReplyMsg>): Explanation | null {
  if (reply.status !== "ok" || !reply.found) return null;
  const { data, metadata } = reply;
  const markdown = data["text/markdown"] ?? asBlock(data["text/plain"]);
  if (typeof markdown !== "string") return null;
  const parts = metadata["paxoslab"] as Partial<Explanation> | undefined;
  // Other kernels do not split their reply, so treat all of it as documentation of the symbol.
  if (!parts) return { whole: markdown, call: undefined, symbol: markdown };
  return { whole: markdown, call: parts.call, symbol: parts.symbol };
}

/** The type errors in our kernel's `inspect_reply`, or null if the reply does not include them. */
export function problemsOf(
  reply: Reply<KernelMessage.IInspectReplyMsg>,
  code: string,
): readonly TypeProblem[] | null {
  const parts = reply.status === "ok" ? (reply.metadata["paxoslab"] as Problems | undefined) : undefined;
  const problems = parts?.problems ?? null;
  return (
    problems?.map(({ start, end, message }) => ({
      from: toCodeUnits(code, start),
      to: toCodeUnits(code, end),
      message,
    })) ?? null
  );
}

interface Problems {
  readonly problems?:
    | readonly { readonly start: number; readonly end: number; readonly message: string }[]
    | null;
}

const asBlock = (plain: unknown): string | undefined =>
  typeof plain === "string" ? `\`\`\`\n${plain}\n\`\`\`` : undefined;

/**
 * Converts a position from UTF-16 code units, which the browser counts, to Unicode code points, which Jupyter counts. For
 * example, 🌧 is two code units but one code point.
 */
export function toCodePoints(text: string, codeUnits: number): number {
  return Array.from(text.slice(0, codeUnits)).length;
}

export function toCodeUnits(text: string, codePoints: number): number {
  return Array.from(text).slice(0, codePoints).join("").length;
}
