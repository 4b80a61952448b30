import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import type { Interface, ReadLineOptions } from "node:readline";
import { Readable } from "node:stream";
import { promisify } from "node:util";
import { Mailbox } from "../watchdog/protocol.ts";
import type * as globals from "../language/cell-globals.ts";
import { currentCell } from "./current-cell.ts";
import { sendToKernel } from "./kernel-link.ts";

/** The watchdog delivers the user's input here. */
export const mailbox = new Mailbox();

/** The frontend does not support input, or the cell is not running. */
export class InputNotSupportedError extends Error {
  override readonly name = "InputNotSupportedError";
}

/**
 * Asks the user for input and blocks until it arrives. Returns null if the user cancels.
 *
 * @throws InputNotSupportedError
 */
function askUser(prompt: string, isPassword = false): string | null {
  const answer = mailbox.ask((id) =>
    sendToKernel({ kind: "question", cellId: currentCell(), id, prompt, isPassword }),
  );
  if (answer.kind === "refused") throw new InputNotSupportedError(answer.reason);
  return answer.kind === "text" ? answer.text : null;
}

export const prompt: typeof globals.prompt = (message = "", argument = {}) => {
  const { default: byDefault, password = false } =
    typeof argument === "string" ? { default: argument } : argument;
  const question = byDefault === undefined ? message : `${message} [${byDefault}]`;
  // A space separates the question from the typed answer.
  const text = askUser(/\S$/.test(question) ? `${question} ` : question, password);
  return text === "" && byDefault !== undefined ? byDefault : text;
};

export const confirm = (message = ""): boolean =>
  /^\s*y(es)?\s*$/i.test(askUser(`${message} [y/N] `.trimStart()) ?? "");

/** Makes `process.stdin`, `readline` and file descriptor 0 ask the user for input. */
export function installStandardInput(isCellRunning: () => boolean): void {
  let stdin = new StdinStream(isCellRunning);
  Object.defineProperty(process, "stdin", {
    configurable: true,
    enumerable: true,
    get: () => {
      // Iterating over a stream destroys it, so the next reader gets a new one.
      if (stdin.destroyed || stdin.readableEnded) stdin = new StdinStream(isCellRunning);
      return stdin;
    },
  });
  installReadline(isCellRunning);
  installFiles();
  syncBuiltinESMExports();
}

type Create = (options: ReadLineOptions) => Interface;
type Callback = (text: string) => void;

function installReadline(isCellRunning: () => boolean): void {
  const ask = (query: string): string => askUser(query) ?? "";
  const askAsync = async (query: string): Promise<string> => ask(query);
  const askWithCallback = (query: string, ...rest: readonly unknown[]): void => {
    const text = ask(query);
    queueMicrotask(() => (rest.at(-1) as Callback)(text));
  };
  Object.defineProperty(askWithCallback, promisify.custom, { value: askAsync });
  // Load these on demand, since a static import would slow down the kernel's startup.
  const [byCallback, byPromise] = (["node:readline", "node:readline/promises"] as const).map((name) =>
    process.getBuiltinModule(name),
  );
  for (const [module, question] of [
    [byCallback, askWithCallback],
    [byPromise, askAsync],
  ] as const) {
    if (!module) continue;
    const create = module.createInterface as Create;
    const createInterface = (first: ReadLineOptions | NodeJS.ReadableStream, ...rest: readonly never[]) => {
      const [output, completer, terminal] = rest;
      const options =
        "input" in first ? first : ({ input: first, output, completer, terminal } as ReadLineOptions);
      if (!(options.input instanceof StdinStream)) return create(options);
      const lines: Interface = create({
        ...options,
        input: new StdinStream(isCellRunning, () => lines.terminal || lines.listenerCount("line") > 0),
      });
      return Object.assign(lines, { question });
    };
    Reflect.set(module, "createInterface", createInterface);
  }
}

/** Patches the `fs` functions with which scripts read file descriptor 0, whole or in chunks. */
function installFiles(): void {
  const { readFileSync, readSync } = fs;
  const isStdin = (file: unknown): boolean => file === 0 || file === "/dev/stdin";
  fs.readFileSync = ((
    file: number,
    options?: BufferEncoding | { readonly encoding?: BufferEncoding | null },
  ) => {
    if (!isStdin(file)) return Reflect.apply(readFileSync, fs, [file, options]) as Buffer;
    const encoding = typeof options === "string" ? options : options?.encoding;
    const text = Buffer.from(remainingLines());
    return encoding ? text.toString(encoding) : text;
  }) as typeof readFileSync;
  let unread = Buffer.alloc(0);
  fs.readSync = ((file: number, target: Uint8Array, ...rest: readonly unknown[]) => {
    if (!isStdin(file)) return Reflect.apply(readSync, fs, [file, target, ...rest]) as number;
    const argument =
      typeof rest[0] === "object" && rest[0] !== null ? rest[0] : { offset: rest[0], length: rest[1] };
    const { offset, length } = argument as { readonly offset?: number; readonly length?: number };
    const start = offset ?? 0;
    if (unread.length === 0) unread = Buffer.from(nextLine() ?? "");
    const count = Math.min(unread.length, length ?? target.byteLength - start);
    target.set(unread.subarray(0, count), start);
    unread = unread.subarray(count);
    return count;
  }) as typeof readSync;
}

/**
 * Delay before the user is asked, in milliseconds. Streams read ahead, and the user should not be asked for
 * a line that no code waits for.
 */
const askDelayMs = 20;

/** A standard input stream that asks the user when a cell waits for input. */
class StdinStream extends Readable {
  readonly fd = 0;
  readonly #isCellRunning: () => boolean;
  readonly #isWanted: () => boolean;

  /** @param isWanted whether any code is waiting for a line. By default, whether the stream has listeners. */
  constructor(isCellRunning: () => boolean, isWanted?: () => boolean) {
    super({ highWaterMark: 0 });
    this.#isCellRunning = isCellRunning;
    this.#isWanted = isWanted ?? (() => this.listenerCount("data") + this.listenerCount("readable") > 0);
  }

  override _read(): void {
    setTimeout(() => this.#askIfWanted(), askDelayMs);
  }

  #askIfWanted(): void {
    if (this.destroyed) return;
    // A later cell gets a new stream.
    if (!this.#isCellRunning()) this.destroy();
    else if (!this.#isWanted()) this._read();
    else {
      try {
        this.push(nextLine() ?? null);
      } catch (error) {
        this.destroy(error as Error);
      }
    }
  }
}

let wasEmpty = false;

/**
 * Waits for the next line of standard input, and returns undefined at the end of input. The input ends when the user
 * cancels, or after two empty lines, since many frontends have no way to cancel.
 */
function nextLine(): string | undefined {
  const text = askUser("");
  const isEnd = text === null || (text === "" && wasEmpty);
  wasEmpty = text === "" && !isEnd;
  return isEnd ? undefined : `${text}\n`;
}

function remainingLines(): string {
  let text = "";
  for (let line = nextLine(); line !== undefined; line = nextLine()) text += line;
  return text;
}
