import type { ExecutionRecord, ExecutionSummary, RecordedMessage } from "./lessons.ts";
import type { KnobValues } from "../../figures/index.ts";
import type { Change } from "../../engine/sim/index.ts";

export type KernelStatus =
  | "connecting"
  | "starting"
  | "idle"
  | "busy"
  | "restarting"
  | "dead"
  /** The host is unreachable. */
  | "lost"
  /** The host is reachable, but the page is no longer authenticated. */
  | "refused";

/** A message from a kernel. Its type and content follow the Jupyter messaging protocol. */
export interface KernelEvent extends RecordedMessage {
  /** The id of the execution that it belongs to. */
  readonly parentId: string;
}

/** What a kernel reports to its listener. */
export type KernelNotification =
  | { readonly kind: "status"; readonly status: KernelStatus }
  /** An output, a status message or an input request. */
  | { readonly kind: "published"; readonly event: KernelEvent }
  /** The connection was established or restored. Messages published while it was down have to be fetched. */
  | { readonly kind: "connected" }
  /** The kernel has exited and lost its variables. */
  | { readonly kind: "died" }
  /** The server was restarted, so the lesson has a new kernel without the old variables. */
  | { readonly kind: "replaced" };

export type KernelListener = (notification: KernelNotification) => void;

/** Runs the cells of one lesson. On failure, methods reject with an error whose message can be shown to the learner. */
export interface Kernel extends Language {
  readonly isConnected: boolean;
  /** Attaches to the lesson's kernel, and starts it if there is none. */
  open(): Promise<void>;
  /** Runs a cell. @returns the execution's id, which is the `parentId` of the resulting events. */
  execute(code: string, cellId: string): string;
  /** Replies to an input request. Null cancels it. */
  answer(questionId: string, value: string | null): void;
  interrupt(): Promise<void>;
  /** Reconnects immediately instead of waiting for the next automatic attempt. */
  reconnect(): Promise<void>;
  /** Starts a fresh kernel, whether or not the old one is alive. */
  restart(): Promise<void>;
  /** The latest execution of each cell, including those from before this page was opened. Null if the kernel is gone. */
  executions(): Promise<readonly ExecutionSummary[] | null>;
  /** All messages of an execution, or null if the cell has been run again since. */
  execution(requestId: string): Promise<ExecutionRecord | null>;
  /** Disconnects from the kernel. A kernel on a server keeps running. */
  close(): void;
}

/** The language service behind an editor. Positions are in UTF-16 code units, and null means that there is no result. */
export interface Language {
  complete(code: string, cursor: number): Promise<Completions | null>;
  inspect(code: string, cursor: number): Promise<Explanation | null>;
  /** The type errors of the whole text. */
  problems(code: string): Promise<readonly TypeProblem[] | null>;
}

/** A compiler diagnostic. Positions are in UTF-16 code units. */
export interface TypeProblem {
  readonly from: number;
  readonly to: number;
  readonly message: string;
}

/** One completion candidate. */
export interface CompletionCandidate {
  readonly text: string;
  /** Its kind, such as "function", "class" or "property", if known. */
  readonly type: string | undefined;
  /** Its declaration, if known. */
  readonly signature: string | undefined;
}

export interface Completions {
  readonly proposals: readonly CompletionCandidate[];
  /** The range that a candidate replaces, in UTF-16 code units. */
  readonly start: number;
  readonly end: number;
}

/** The documentation for a position in the code, as Markdown. */
export interface Explanation {
  /** The complete text. */
  readonly whole: string;
  /** Signature help for the enclosing call, if the kernel reports it separately. */
  readonly call: string | undefined;
  /** The documentation of the symbol at the position. */
  readonly symbol: string | undefined;
}

// Messages between the page and the worker that reruns a cell when one of its knobs (input widgets) changes.

/** A cell to rerun, with its inputs. */
export interface CellRun {
  readonly code: string;
  /** The sources of its dependencies, in order. They run once, and their output is discarded. */
  readonly earlier: readonly { readonly source: string; readonly mayFail: boolean }[];
  readonly knobs: KnobValues;
  /** The faults to inject into the simulated runs that the cell draws: one list per editable diagram, in order. */
  readonly changes: readonly (readonly Change[])[];
}

export interface RunRequest extends CellRun {
  readonly id: number;
}

/** A cell's output, in the form of a kernel message. */
export type CellMessage = Pick<RecordedMessage, "type" | "content">;

export type CellOutcome =
  | { readonly kind: "done"; readonly messages: readonly CellMessage[] }
  /** `why` is the error message. */
  | { readonly kind: "failed"; readonly why: string };

export interface RunReply {
  readonly id: number;
  readonly outcome: CellOutcome;
}
