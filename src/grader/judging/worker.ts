/**
 * The entry point of a thread that judges one submission at a time. It may block, because the main thread enforces the
 * time limits.
 */
import { randomBytes } from "node:crypto";
import { readlinkSync, readSync, writeSync } from "node:fs";
import { parentPort, workerData } from "node:worker_threads";
import {
  addCourseExercise,
  judge,
  loadExercise,
  Misbehaviour,
  type Json,
  type Question,
  type Subject,
  type Verdict,
} from "../../judge/core/index.ts";
import { reloadMessage, type SandboxCode } from "../../judge/submission/answering.ts";
import { searchCall, type Limits } from "../../judge/submission/limits.ts";
import {
  withQuestionLimit,
  withStoppedCheck,
  parseAnswer,
  tooMuchMemory,
  SandboxError,
} from "../../judge/submission/answers.ts";
import { Mailbox, type Descriptors } from "./mailbox.ts";
import { quickJs, quickJsSubject } from "./quickjs-subject.ts";
import type { ThreadSetup, JudgeRequest, ThreadMessage } from "./thread.ts";
import { explainExit } from "./exit-reasons.ts";

const { isolation, mailbox: sharedMemory } = workerData as ThreadSetup;
const mailbox = new Mailbox(sharedMemory);
const report = (message: ThreadMessage): void => parentPort?.postMessage(message);
const wantChild = (): void => report({ kind: "child wanted" });

/** This thread's folder in /proc, from which the main thread reads its CPU time. */
function threadProcPath(): string | null {
  try {
    return readlinkSync("/proc/thread-self");
  } catch {
    return null;
  }
}

async function verdictOn(request: JudgeRequest): Promise<ThreadMessage> {
  const { slug, packed, seed, sandboxCode, outside, limits, timedOut } = request;
  if (packed !== undefined) await addCourseExercise(packed);
  const exercise = withStoppedCheck(await loadExercise(slug), timedOut);
  const judged = (): void => report({ kind: "check judged" });
  const judgeSubject = (subject: Subject): Verdict =>
    judge(exercise, withQuestionLimit(subject, limits), {
      seed,
      outside,
      judged,
      survives: (error) => !isFromSandbox(error),
    });

  switch (isolation.kind) {
    case "bubblewrap":
      // The main thread stops sandboxes itself, so it fills in `wasStopped`.
      return { kind: "verdict", verdict: judgeSubject(pipedSubject(sandboxCode, limits)), wasStopped: false };
    case "quickjs": {
      const subject = quickJsSubject(await quickJs(), sandboxCode, limits);
      try {
        return { kind: "verdict", verdict: judgeSubject(subject), wasStopped: subject.wasStopped() };
      } finally {
        subject.dispose();
      }
    }
  }
}

/** Such a failure is worth another attempt, so it must not become a verdict. The model checker wraps the errors of a step. */
const isFromSandbox = (error: unknown): boolean =>
  error instanceof SandboxError ||
  (error instanceof Error && ("syscall" in error || isFromSandbox(error.cause)));

parentPort?.on("message", (request: JudgeRequest) => {
  void verdictOn(request).then(report, (error: unknown) => {
    const text = error instanceof Error ? (error.stack ?? error.message) : String(error);
    report({ kind: "no verdict", error: text });
  });
});
report({ kind: "ready", procPath: threadProcPath() });

/**
 * A submission in its own process, connected by two pipes. Asks one question at a time. A process that ends, hangs or
 * breaks the protocol is replaced before the next question, so that an endless loop in onAccept does not affect onPrepare.
 */
function pipedSubject(sandboxCode: SandboxCode, limits: Limits): Subject {
  const { file } = sandboxCode;
  let child: Descriptors | null = null;
  /** Whether the submission is to be loaded again before the next question. */
  let isStale = false;
  let unanswered = 0;
  const chunk = Buffer.alloc(limits.answer + 64);

  const breach = (message: string): never => {
    child = null;
    throw new Misbehaviour("breaks the protocol", message);
  };

  const endOf = (call: string): never => {
    child = null;
    const exit = mailbox.awaitExit();
    throw explainExit(exit, call, limits, exit.kind === "too slow" ? unanswered++ : 0);
  };

  const lineFrom = (from: Descriptors, call: string): string | null =>
    readLine(from, chunk, () => breach(`${call} answers with more than ${limits.answer} bytes.`));

  /** @throws Misbehaviour if the reply does not have the token of this question. */
  const exchange = (pipes: Descriptors, text: string, call: string): Json => {
    const token = randomBytes(12).toString("hex");
    mailbox.wait(call === searchCall ? "search" : "answer");
    try {
      if (!send(pipes, `${token} ${text}\n`)) return endOf(call);
      const line = lineFrom(pipes, call) ?? endOf(call);
      if (!line.startsWith(`${token} `)) breach(`${call} got a reply that belongs to a different call.`);
      return parseAnswer(line.slice(token.length + 1), call, limits.answer);
    } catch (error) {
      if (!isRefusedBuffer(error)) throw error;
      child = null;
      throw tooMuchMemory(call, limits);
    } finally {
      mailbox.endWait();
    }
  };

  const open = (): Descriptors => {
    isStale = false;
    const fresh = mailbox.awaitChild(wantChild);
    if (fresh === null) throw new SandboxError("The sandbox does not start.");
    mailbox.wait("start");
    const greeting = lineFrom(fresh, file);
    mailbox.endWait();
    if (greeting !== "ready") throw new SandboxError("The sandbox exits immediately after starting.");
    child = fresh;
    exchange(fresh, JSON.stringify(sandboxCode), file);
    return fresh;
  };

  return {
    ask(question: Question): Json {
      if (child !== null && isStale) {
        isStale = false;
        exchange(child, reloadMessage, file);
      }
      return exchange(child ?? open(), JSON.stringify(question), question.call);
    },
    restart() {
      isStale = true;
    },
  };
}

/**
 * Whether the submission failed to allocate a buffer. When memory runs out, the system may either refuse the allocation or
 * kill the process, unpredictably, so both must give the same verdict.
 */
function isRefusedBuffer(error: unknown): boolean {
  return (
    error instanceof Misbehaviour && error.message.includes("RangeError: Array buffer allocation failed")
  );
}

const newline = 0x0a;

/** Reads one line with nothing after it; null at the end of the stream. */
function readLine({ answers }: Descriptors, chunk: Buffer, onTooLong: () => never): string | null {
  let length = 0;
  while (length === 0 || chunk[length - 1] !== newline) {
    if (length === chunk.length) onTooLong();
    const read = readSync(answers, chunk, length, chunk.length - length, null);
    if (read === 0) return null;
    length += read;
  }
  return chunk.toString("utf8", 0, length - 1);
}

/** @returns false if the process has closed its pipe. */
function send({ questions }: Descriptors, line: string): boolean {
  try {
    const bytes = Buffer.from(line);
    for (let sent = 0; sent < bytes.length;) sent += writeSync(questions, bytes, sent);
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "EPIPE") return false;
    throw error;
  }
}
