import { routes, type Calls, type Route } from "../../host/calls.ts";
import type { CheckLine, CheckReply } from "../../host/exercises.ts";
import type { CheckOptions, PageHost } from "../../host/host.ts";
import type { Language } from "../../host/kernel.ts";
import { labPath } from "../address.ts";
import { KernelLink } from "./kernel-link.ts";
import { lab, latestOnly } from "./lab-server.ts";
import { storePageKey } from "./page-key.ts";

const calls = Object.fromEntries(
  Object.entries(routes).map(([name, route]) => [name, async (...values: unknown[]) => call(route, values)]),
) as unknown as Calls;

/** The host for `paxoslab lab`, where cells run in a real kernel and work is stored in files. */
export const localHost: PageHost = {
  ...calls,
  check,
  solutionLanguage,
  kernel: (lesson, listener) => new KernelLink(`${lesson}.ipynb`, listener),
  // JupyterHub has its own login.
  ...(labPath === "/" && { entry: { isNeeded: lab.isSignedOut, enter } }),
  keepsWorkIn: "files",
  work: { save: calls.saveWork, open: calls.openWork },
  notebooks: {
    recent: calls.recentNotebooks,
    complete: calls.completePath,
    open: calls.openNotebook,
    create: calls.createNotebook,
    rename: calls.renameNotebook,
    duplicate: calls.duplicateNotebook,
    text: calls.notebookText,
  },
};

async function call({ method, path, body: fields, result }: Route, values: unknown[]): Promise<unknown> {
  const url = path.replaceAll(/:\w+/g, () => encodeURIComponent(values.shift() as string));
  const body =
    typeof fields === "object"
      ? Object.fromEntries(fields.map((field, index) => [field, values[index]]))
      : (values[0] as object | undefined);
  const response = await lab.send(method, `/lab/api/${url}`, { body });
  // A save conflict is a normal result, not an error.
  if (response.status === 409) return response.json();
  const answer = await lab.read<Readonly<Record<string, unknown>>>(response);
  return result === undefined ? answer : answer[result];
}

async function check(
  slug: string,
  { judged, onProgress, longerSeed, signal }: CheckOptions,
): Promise<CheckReply> {
  const query = longerSeed === undefined ? "" : `?longerSeed=${longerSeed}`;
  const response = await lab.send("POST", `/lab/api/exercises/${encodeURIComponent(slug)}/check${query}`, {
    signal,
  });
  if (!response.ok || !response.body) return lab.read(response);
  for await (const line of linesOf(response.body)) {
    const message = JSON.parse(line) as CheckLine;
    if (message.kind === "end") return message;
    if (message.kind === "case") judged(message.one);
    else onProgress(message.progress);
  }
  throw new Error("The check ended without a report. The lab may be shutting down.");
}

/** Yields the lines of a stream. It uses a reader, because Safari's streams are not async iterable. */
async function* linesOf(body: ReadableStream<Uint8Array<ArrayBuffer>>): AsyncGenerator<string> {
  const reader = body.pipeThrough(new TextDecoderStream()).getReader();
  let rest = "";
  for (let piece = await reader.read(); !piece.done; piece = await reader.read()) {
    const lines = (rest + piece.value).split("\n");
    rest = lines.pop() ?? "";
    yield* lines;
  }
}

function solutionLanguage(slug: string): Language {
  const [complete, inspect, problems] = [latestOnly(), latestOnly(), latestOnly()];
  return {
    complete: async (text, cursor) => complete(async () => calls.complete(slug, text, cursor)),
    inspect: async (text, cursor) => inspect(async () => calls.inspect(slug, text, cursor)),
    problems: async (text) => problems(async () => calls.problems(slug, text)),
  };
}

async function enter(given: string): Promise<void> {
  const url = /^https?:\/\/([^/]+)\S*[?&]token=([^&#\s]+)/.exec(given.trim());
  if (url && url[1] !== location.host)
    throw new Error(`This link is for a different lab, at ${url[1]}. Open it in a new tab.`);
  const body = { token: url?.[2] ?? given.trim() };
  const { key } = await lab.request<{ readonly key: string }>("POST", "/lab/api/enter", { body });
  storePageKey(key);
}
