import type { Diagnostic, Position } from "vscode-languageserver-types";
import { offsetAt } from "../../../kernel/language/index.ts";
import { complete, inspect, LanguageService, linesInFront } from "../../../kernel/service/index.ts";
import type { Completions, Explanation, TypeProblem } from "../../host/kernel.ts";

/** How long an idle language server is kept. */
const timeoutMs = 5 * 60_000;

/** The language service for solutions. It runs a single language server, for the exercise queried last. */
export class SolutionTypes {
  readonly #log: (problem: unknown) => void;
  #folder = "";
  #service: LanguageService | null = null;
  #timer: NodeJS.Timeout | undefined;

  /** @param log receives failures of the language server itself. */
  constructor(log: (problem: unknown) => void) {
    this.#log = log;
  }

  async complete(folder: string, code: string, cursor: number): Promise<Completions> {
    const { proposals, start, end } = await complete(this.#for(folder), code, cursor);
    return {
      proposals: proposals.map(({ text, type, signature }) => ({ text, type, signature })),
      start,
      end,
    };
  }

  async inspect(folder: string, code: string, cursor: number): Promise<Explanation | null> {
    const found = await inspect(this.#for(folder), code, cursor, { withSource: false });
    if (!found) return null;
    return { whole: found.markdown, call: found.parts.call, symbol: found.parts.symbol };
  }

  /** Returns null if the language server is unavailable. */
  async problems(folder: string, code: string): Promise<readonly TypeProblem[] | null> {
    const service = this.#for(folder);
    const textDocument = { uri: service.project.draft.uri };
    const answer = await service.withDraft(code, async (draft) =>
      draft.request<{ readonly items: readonly Diagnostic[] }>("textDocument/diagnostic", { textDocument }),
    );
    return answer?.items.flatMap((item) => problemIn(item, code)) ?? null;
  }

  close(): void {
    clearTimeout(this.#timer);
    this.#service?.stop();
    this.#service = null;
  }

  #for(folder: string): LanguageService {
    if (this.#folder !== folder) this.close();
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.close(), timeoutMs).unref();
    this.#folder = folder;
    return (this.#service ??= new LanguageService(folder, this.#log));
  }
}

const severityError = 1;

function problemIn({ message, range, severity }: Diagnostic, code: string): readonly TypeProblem[] {
  if (severity !== severityError || range.start.line < linesInFront) return [];
  const from = offsetOf(code, range.start);
  const text = typeof message === "string" ? message : message.value;
  return [{ from, to: Math.max(from, offsetOf(code, range.end)), message: text }];
}

function offsetOf(code: string, { line, character }: Position): number {
  return Math.min(offsetAt(code, line - linesInFront, character), code.length);
}
