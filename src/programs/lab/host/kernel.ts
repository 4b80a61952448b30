import type { ExecutionRecord, ExecutionSummary, RecordedMessage } from "./lessons.ts";
import type { KnobValues } from "../../../course/figures/index.ts";
import type { Change } from "../../../engine/sim/index.ts";

export type KernelStatus =
  | "connecting"
  | "starting"
  | "idle"
  | "busy"
  | "restarting"
  | "dead"
  /** Nobody answers. */
  | "lost"
  /** The host answers, and does not know this page any more. */
  | "refused";

/** Something a kernel published. Its type and content are those of Jupyter messages. */
export interface KernelEvent extends RecordedMessage {
  /** The execution that it belongs to. */
  readonly parentId: string;
}

/** What a kernel tells the page. */
export type KernelNews =
  | { readonly kind: "status"; readonly status: KernelStatus }
  /** Something the kernel published, or asks the learner on behalf of a cell. */
  | { readonly kind: "published"; readonly event: KernelEvent }
  /** The connection is there, perhaps again; what was published meanwhile must be fetched. */
  | { readonly kind: "connected" }
  /** The kernel has ended, and its variables are gone. */
  | { readonly kind: "died" }
  /** The host was started again, and the lesson has a new kernel: the variables are gone. */
  | { readonly kind: "replaced" };

export type KernelListener = (news: KernelNews) => void;

/** What runs the cells of one lesson. Methods that cannot do their work reject with a sentence for the learner. */
export interface Kernel extends Language {
  readonly isConnected: boolean;
  /** Attaches to the lesson's kernel, and starts it if there is none. */
  open(): Promise<void>;
  /** Runs a cell. @returns the id of the execution: the `parentId` of the events that come of it. */
  execute(code: string, cellId: string): string;
  /** Answers a cell's question; null declines to. */
  answer(questionId: string, value: string | null): void;
  interrupt(): Promise<void>;
  /** Connects again at once, where a lost connection would be tried again soon. */
  reconnect(): Promise<void>;
  /** A fresh kernel, whether the old one lives or not. */
  restart(): Promise<void>;
  /** The newest execution of each cell, also from before this page was opened; null if the kernel is gone. */
  executions(): Promise<readonly ExecutionSummary[] | null>;
  /** All that an execution published; null if the cell has been run again since. */
  execution(requestId: string): Promise<ExecutionRecord | null>;
  /** Lets go of the kernel, which goes on. */
  close(): void;
}

/** What an editor asks about its text. Positions are in code units; null is "nothing to say". */
export interface Language {
  complete(code: string, cursor: number): Promise<Completions | null>;
  inspect(code: string, cursor: number): Promise<Explanation | null>;
  /** The type errors of the whole text. */
  problems(code: string): Promise<readonly TypeProblem[] | null>;
}

/** An error in the text, as the compiler sees it. Positions are in code units. */
export interface TypeProblem {
  readonly from: number;
  readonly to: number;
  readonly message: string;
}

/** One thing that could stand at the cursor. */
export interface Proposal {
  readonly text: string;
  /** What it is: function, class, property, …; undefined if nobody knows. */
  readonly type: string | undefined;
  /** How it is declared. */
  readonly signature: string | undefined;
}

export interface Completions {
  readonly proposals: readonly Proposal[];
  /** What they replace, in code units. */
  readonly start: number;
  readonly end: number;
}

/** What is known about a place in the code, as markdown. */
export interface Explanation {
  /** All of it. */
  readonly whole: string;
  /** The call around the place; only kernels that keep it apart have it. */
  readonly call: string | undefined;
  /** The name that stands there. */
  readonly symbol: string | undefined;
}

// Between the page and the worker that runs a cell again while a knob is turned.

/** A cell to run, with what it needs. */
export interface CellRun {
  readonly code: string;
  /** The earlier cells that it needs, in their order. They run once, and show nothing. */
  readonly earlier: readonly string[];
  readonly knobs: KnobValues;
  /** What is to go differently in the runs that the cell draws: for each diagram that can be changed, in their order. */
  readonly changes: readonly (readonly Change[])[];
}

export interface RunRequest extends CellRun {
  readonly id: number;
}

/** Something a cell shows, as a kernel would publish it. */
export type CellMessage = Pick<RecordedMessage, "type" | "content">;

export type CellOutcome =
  | { readonly kind: "done"; readonly messages: readonly CellMessage[] }
  /** Why it could not run to its end, in a sentence. */
  | { readonly kind: "failed"; readonly why: string };

export interface RunReply {
  readonly id: number;
  readonly outcome: CellOutcome;
}
