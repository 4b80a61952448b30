import { execFile, fork, type ChildProcess } from "node:child_process";
import { closeSync, constants, mkdtempSync, openSync, unlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { extname, join } from "node:path";
import { promisify } from "node:util";
import { removeTemporary } from "../../platform/runtime/index.ts";
import { Child, type ChildControl } from "./child.ts";
import { sandboxCommand, nodeCommand, defaultProcessorTime, type NodeCommand } from "./command.ts";
import { seccompFilter } from "./seccomp.ts";
import type { SpawnerRequest, SpawnerReport } from "./spawner-process.ts";

const run = promisify(execFile);

/** The number of pipes created at once, since starting mkfifo for each would cost more than all the rest. */
const pipeBatchSize = 32;

/** A pipe whose ends both block, unlike those of Node's child processes. */
interface Pipe {
  /** The path at which another process can open the pipe, until {@link SandboxFiles.forget} unlinks it. */
  readonly name: string;
  readonly reading: number;
  readonly writing: number;
}

/**
 * A temporary folder with the sandboxes' pipes and seccomp filter. A pipe is unlinked once the sandbox has opened it,
 * so that no other process can find it.
 */
class SandboxFiles {
  readonly folder = mkdtempSync(join(tmpdir(), "paxoslab-grader-"));
  /** The file with the filter for system calls. Null if there is none for the processor. */
  readonly filter: string | null;
  #names: string[] = [];
  #made = 0;
  readonly #cleanUp = (): void => removeTemporary(this.folder);

  constructor() {
    const filter = seccompFilter(process.arch);
    this.filter = filter === null ? null : join(this.folder, "seccomp");
    if (filter !== null) writeFileSync(this.filter!, filter);
    process.on("exit", this.#cleanUp);
  }

  async pipe(): Promise<Pipe> {
    while (this.#names.length === 0) await this.#makePipes();
    const name = this.#names.pop()!;
    // Opening one end normally waits for the other; O_NONBLOCK prevents that.
    const first = openSync(name, constants.O_RDONLY | constants.O_NONBLOCK);
    const writing = openSync(name, constants.O_WRONLY);
    const reading = openSync(name, constants.O_RDONLY);
    closeSync(first);
    return { name, reading, writing };
  }

  forget(...pipes: readonly Pipe[]): void {
    for (const { name } of pipes) unlinkSync(name);
  }

  close(): void {
    this.#cleanUp();
    process.off("exit", this.#cleanUp);
  }

  async #makePipes(): Promise<void> {
    const names = Array.from({ length: pipeBatchSize }, () => join(this.folder, `pipe-${this.#made++}`));
    await run("mkfifo", ["-m", "600", ...names]);
    this.#names.push(...names);
  }
}

export type StartChild = NodeCommand & {
  /** `bare` runs Node without bubblewrap, to measure the cost of the sandbox. */
  readonly sandbox: "bubblewrap" | "bare";
  /** In seconds; the default is more than any submission needs. */
  readonly processorTime?: number;
};

interface PendingChild {
  readonly started: PromiseWithResolvers<number | undefined>;
  readonly ended: PromiseWithResolvers<Awaited<ChildControl["ended"]>>;
}

/** Starts sandboxed processes through a small helper process. */
export class Spawner {
  readonly #files = new SandboxFiles();
  readonly #pending = new Map<number, PendingChild>();
  #process: ChildProcess | null = null;
  #started = 0;

  async start(start: StartChild): Promise<Child> {
    const { heap, sandbox, processorTime = defaultProcessorTime } = start;
    const questions = await this.#files.pipe();
    const answers = await this.#files.pipe();
    const filter = sandbox === "bare" ? null : this.#files.filter;
    const node = nodeCommand(start);
    const command =
      sandbox === "bare"
        ? node
        : sandboxCommand({ command: node, filter: filter === null ? null : 3, heap, processorTime });

    const id = ++this.#started;
    const pending: PendingChild = { started: Promise.withResolvers(), ended: Promise.withResolvers() };
    this.#pending.set(id, pending);
    const files = { questions: questions.name, answers: answers.name, filter };
    this.#send({ id, kind: "start", start: { command, ...files, heap, processorTime } });
    const process = await pending.started.promise;
    // The child has opened its own ends of the pipes, so close our copies of those ends.
    closeSync(questions.reading);
    closeSync(answers.writing);
    this.#files.forget(questions, answers);
    return new Child(questions.writing, answers.reading, {
      process,
      ended: pending.ended.promise,
      end: (kind) => this.#pending.has(id) && this.#send({ id, kind }),
    });
  }

  /** Kills all sandboxes that are still running. */
  close(): void {
    const running = this.#process;
    this.#process = null;
    if (running?.connected === true) running.disconnect();
    this.#files.close();
  }

  #send(request: SpawnerRequest): void {
    this.#process ??= this.#forkHelper();
    this.#process.send(request);
  }

  #forkHelper(): ChildProcess {
    const file = new URL(`./spawner-process${extname(import.meta.url)}`, import.meta.url);
    const helper = fork(file, [this.#files.folder], {
      execArgv: ["--max-old-space-size=64", "--no-warnings"],
    });
    helper.on("message", (report: SpawnerReport) => this.#onReport(report));
    // Its sandboxes die with it.
    helper.on("exit", () => {
      if (this.#process === helper) this.#process = null;
      for (const id of this.#pending.keys()) {
        this.#onReport({ id, kind: "ended", ending: { kind: "interrupted" }, stderr: "" });
      }
    });
    return helper;
  }

  #onReport(report: SpawnerReport): void {
    const pending = this.#pending.get(report.id);
    pending?.started.resolve(report.kind === "started" ? report.process : undefined);
    if (report.kind !== "ended") return;
    this.#pending.delete(report.id);
    pending?.ended.resolve(report);
  }
}

/** Provides child processes for one judging thread. The next one starts while the current one is in use. */
export class ChildPool {
  readonly #start: () => Promise<Child>;
  #next: Promise<Child> | null = null;
  #current: Child | null = null;

  constructor(spawner: Spawner, start: StartChild) {
    this.#start = () => spawner.start(start);
  }

  get current(): Child | null {
    return this.#current;
  }

  /** Replaces the current child by the next one. */
  async next(): Promise<Child> {
    await this.dismiss();
    this.#current = await (this.#next ?? this.#start());
    this.#next = this.#start();
    // The next call will report the error.
    this.#next.catch(() => undefined);
    return this.#current;
  }

  /** Ends the current child, but not the next one. */
  async dismiss(): Promise<void> {
    const old = this.#current;
    this.#current = null;
    await old?.dismiss();
  }

  async close(): Promise<void> {
    await this.dismiss();
    const next = this.#next;
    this.#next = null;
    await (await next)?.dismiss();
  }
}
