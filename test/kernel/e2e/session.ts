import { execFileSync } from "node:child_process";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, onTestFinished } from "vitest";
import {
  ownSpec,
  startKernel,
  type ExecuteOptions,
  type ExecuteReply,
  type JsonObject,
  type Kernel,
  type KernelSpec,
  type Message,
} from "../../../src/kernel/client/index.ts";
import { writeFiles } from "../../support/folders.ts";

export type Bundle = Readonly<Record<string, string>>;

/** What became of one cell, as a Jupyter client sees it. */
export interface Ran {
  readonly reply: ExecuteReply;
  readonly messages: readonly Message[];
  readonly stdout: string;
  readonly stderr: string;
  /** text/plain of the result. */
  readonly result: string | undefined;
  /** `ename: evalue` of the error. */
  readonly error: string | undefined;
  readonly traceback: string;
  /** The displays and the result, in order. */
  readonly shown: readonly (readonly [type: string, data: Bundle])[];
}

export type Session = ReturnType<typeof sessionOf>;

export interface SessionOptions {
  readonly spec?: KernelSpec;
  readonly env?: Readonly<Record<string, string>>;
  readonly cwd?: string;
  /** Keeps the history of its kernels in the folder `history`. */
  readonly history?: boolean;
}

/**
 * Write these files before `%npm install`. Otherwise npm may install into a parent folder that has a node_modules,
 * where the kernels of all other tests would find the packages.
 */
export const ownPackages = { "node_modules/.keep": "" };

/** A kernel in an empty folder, both gone when the test is over. */
export async function newSession(options: SessionOptions = {}): Promise<Session> {
  const started = await start(options);
  onTestFinished(started.end);
  return sessionOf(() => started);
}

/** One for all tests of a file, to be called outside of them: what one leaves behind the next one finds. */
export const sharedSession = (options: SessionOptions = {}): Session =>
  sessionOf(shared(async () => start(options)));

/** Starts something before the first test of a file, and ends it after the last. */
export function shared<T extends { readonly end: () => Promise<void> }>(start: () => Promise<T>): () => T {
  let started: T | undefined;
  beforeAll(async () => {
    started = await start();
  });
  afterAll(async () => started?.end());
  return () => {
    if (!started) throw new Error("The shared kernel begins with the first test.");
    return started;
  };
}

async function start(options: SessionOptions) {
  const folder = await mkdtemp(join(tmpdir(), "kernel-test-"));
  const { spec = ownSpec(), env = {}, cwd = folder, history = false } = options;
  const historyEnv = history ? { PAXOSLAB_KERNEL_HISTORY: join(folder, "history") } : {};
  const kernel = await startKernel(spec, { cwd, env: { ...historyEnv, ...env } });
  const end = async (): Promise<void> => {
    await kernel.shutdown();
    // On Windows, a kernel that has just ended may hold its working folder for a moment.
    await rm(folder, { recursive: true, maxRetries: 10 });
  };
  return { kernel, folder, end };
}

function sessionOf(started: () => { readonly kernel: Kernel; readonly folder: string }) {
  const run = async (code: string, options?: ExecuteOptions) => runIn(started().kernel, code, options);
  return {
    get kernel() {
      return started().kernel;
    },
    get folder() {
      return started().folder;
    },
    run,
    resultOf: async (code: string, options?: ExecuteOptions) => (await run(code, options)).result,
    errorOf: async (code: string) => (await run(code)).error,
    /** The content of the reply to a request on shell. */
    ask: async (type: string, content: JsonObject = {}) =>
      (await started().kernel.request("shell", type, content)).content,
    /** Writes files into the folder. */
    write: async (files: Readonly<Record<string, string>>) => void writeFiles(started().folder, files),
    /** A list that grows by every message of the kernel, until the test is over. */
    listen: (): Message[] => {
      const heard: Message[] = [];
      onTestFinished(started().kernel.onMessage((_, message) => heard.push(message)));
      return heard;
    },
    /**
     * Runs a cell and interrupts it as soon as it has printed "ready". The cell does that by calling `ready()` at the
     * point where it is to be stopped; later calls print nothing.
     */
    interrupted: async (code: string, options?: ExecuteOptions): Promise<Ran> => {
      const { kernel } = started();
      await run(`var ready = (): void => { ready = () => {}; console.log("ready"); };`);
      const isReady = Promise.withResolvers<void>();
      const stop = kernel.onMessage((_, { content }) => {
        if (String(content["text"]).includes("ready\n")) isReady.resolve();
      });
      const running = run(code, options);
      await Promise.race([isReady.promise, running]);
      stop();
      await kernel.interrupt();
      return running;
    },
  };
}

export const ofType = (type: string, messages: readonly Message[]): readonly Message[] =>
  messages.filter(({ header }) => header.msg_type === type);

/** What was printed, on one stream or on both. */
export const printed = (messages: readonly Message[], stream?: "stdout" | "stderr"): string =>
  ofType("stream", messages)
    .filter(({ content }) => stream === undefined || content["name"] === stream)
    .map(({ content }) => content["text"])
    .join("");

/** The messages that belong to the request with this id. */
export const causedBy = (id: unknown, messages: readonly Message[]): readonly Message[] =>
  messages.filter(({ parent_header: parent }) => parent.msg_id === id);

async function runIn(kernel: Kernel, code: string, options?: ExecuteOptions): Promise<Ran> {
  const execution = kernel.execute(code, options);
  const messages: Message[] = [];
  for await (const message of execution) messages.push(message);
  const reply = await execution.reply;
  const shown = messages
    .filter(({ header }) => /display_data$|^execute_result$/.test(header.msg_type))
    .map(({ header, content }) => [header.msg_type, content["data"] as Bundle] as const);
  const error = ofType("error", messages)[0]?.content;
  return {
    reply,
    messages,
    stdout: printed(messages, "stdout"),
    stderr: printed(messages, "stderr"),
    shown,
    result: shown.find(([type]) => type === "execute_result")?.[1]["text/plain"],
    error: error && `${String(error["ename"])}: ${String(error["evalue"])}`,
    traceback: (error?.["traceback"] as readonly string[] | undefined)?.join("\n") ?? "",
  };
}

/** The compiler's processes that this kernel has started. */
export function checkersOf(pid: number | undefined): readonly number[] {
  const listing = execFileSync("ps", ["-A", "-o", "pid=,ppid=,args="], { encoding: "utf8" });
  return listing
    .split("\n")
    .map((line) => line.trim().split(/\s+/))
    .filter(([, parent, ...args]) => Number(parent) === pid && args.includes("--lsp"))
    .map(([child]) => Number(child));
}

export function isRunning(pid: number | undefined): boolean {
  if (pid === undefined) throw new Error("The kernel has no process.");
  try {
    process.kill(pid, 0);
    return true;
  } catch {
    return false;
  }
}
