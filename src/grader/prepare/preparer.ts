import { fork, type ChildProcess } from "node:child_process";
import type { Socket } from "node:net";
import { extname } from "node:path";
import { SerialQueue } from "../../platform/files/index.ts";
import { listenToGuard } from "../../tools/step-guard/index.ts";
import type { NotebookProgram, NotebookRequest } from "./notebook-program.ts";
import type { PrepareRequest } from "./process.ts";
import { tooDeep, type SourceRules, type Prepared } from "../../judge/submission/read.ts";

/** The CPU time limit for compiling one submission, in milliseconds. Even the largest takes only a few milliseconds. */
const maxProcessorMs = 10_000;
/** The wall-clock limit, which is generous because the machine may be busy. */
const timeoutMs = 300_000;
const checkIntervalMs = 1_000;

/**
 * Compiles submissions in a separate process, because input such as thirty thousand nested brackets crashes a parser.
 */
export class Preparer {
  readonly #maxLength: number;
  #process: Parser | null = null;
  readonly #queue = new SerialQueue();

  /** @param maxLength the maximum length of a submission in characters. */
  constructor(maxLength: number) {
    this.#maxLength = maxLength;
  }

  async prepare(text: string, rules: SourceRules): Promise<Prepared> {
    const { file } = rules;
    const fault = (message: string): Prepared => ({
      kind: "fault",
      fault: { kind: "does not load", sentence: message },
    });
    if (text.length > this.#maxLength)
      return fault(`${file} has ${text.length} characters, but the limit is ${this.#maxLength}.`);
    return (await this.#queue.run(() => this.#ask<Prepared>({ text, rules }))) ?? fault(tooDeep(file));
  }

  /** The solution in the cells of a notebook; null if they crash the parser. */
  extract(request: NotebookRequest): Promise<NotebookProgram | null> {
    return this.#queue.run(() => this.#ask<NotebookProgram>(request));
  }

  close(): void {
    this.#process?.child.kill("SIGKILL");
    this.#process = null;
  }

  /** Null if the process crashes or takes too long. */
  async #ask<Answer>(order: PrepareRequest): Promise<Answer | null> {
    const { child, processorTime } = (this.#process ??= start());
    const { promise, resolve } = Promise.withResolvers<Answer | null>();
    const onMessage = (answer: unknown): void => resolve(answer as Answer);
    const onExit = (): void => resolve(null);
    child.on("message", onMessage).on("exit", onExit);
    const timer = setTimeout(onExit, timeoutMs);
    const before = processorTime();
    const watch = setInterval(() => {
      if (processorTime() - before > maxProcessorMs) onExit();
    }, checkIntervalMs);
    child.send(order);
    const answer = await promise;
    clearTimeout(timer);
    clearInterval(watch);
    child.off("message", onMessage).off("exit", onExit);
    if (answer !== null) return answer;
    child.kill("SIGKILL");
    this.#process = null;
    return null;
  }
}

interface Parser {
  readonly child: ChildProcess;
  readonly processorTime: () => number;
}

function start(): Parser {
  const child = fork(new URL(`./process${extname(import.meta.url)}`, import.meta.url), {
    stdio: ["ignore", "ignore", "ignore", "ipc", "pipe"],
    execArgv: ["--max-old-space-size=256"],
  });
  child.unref();
  child.channel?.unref();
  (child.stdio.at(-1) as Socket).unref();
  return { child, processorTime: listenToGuard(child).processorTime };
}
