/** The messages between the kernel and the cell thread. */

export interface CellId {
  /** Unique within a kernel, and increasing within a shell. */
  readonly id: number;
  /** The shell's number, less than `shellCount`; 0 is the main shell. */
  readonly shell: number;
}

/** A compiled cell. */
export interface Cell extends CellId {
  /** The name in tracebacks, such as `In [3]`. */
  readonly label: string;
  /** The source before compilation. */
  readonly source: string;
  readonly code: string;
  readonly maps: readonly MapJson[];
  readonly endsInExpression: boolean;
  /** Whether to print how long the cell took. */
  readonly isTimed?: boolean;
  /** Set to run, instead of `code`, the pending cleanups of the shell's interrupted cell. */
  readonly isCleanup?: true;
  /** The cell's id in its notebook, if the client sends it (JEP 62). */
  readonly notebookId?: string;
  /** Set to run, instead of `code`, an earlier cell with these values of its knobs (see reruns.ts). */
  readonly rerun?: { readonly id: unknown; readonly knobs: unknown };
  /** The cell does not run if any of these is missing. */
  readonly needs?: Needs;
  /** Expressions to evaluate after the cell has succeeded, by name. */
  readonly expressions: Readonly<Record<string, Cell>>;
}

/** The names and modules without which a cell would certainly fail. Positions refer to the compiled code. */
export interface Needs {
  /** Names that the cell uses without declaring them. */
  readonly names: readonly (Position & { readonly name: string })[];
  readonly modules: readonly NeededModule[];
}

interface NeededModule extends Position {
  readonly specifier: string;
  /** Whether only other imports precede it, in which case the import fails by itself before any code has run. */
  readonly isFirst: boolean;
}

/** Line and column in a text, both counted from 1; columns in UTF-16 code units. */
export interface Position {
  readonly line: number;
  readonly column: number;
}

export type ToWorker =
  | { readonly kind: "run"; readonly cell: Cell }
  /** Requests the keys of a value for completion: see `KeysAt`. */
  | { readonly kind: "keys"; readonly id: number; readonly path: readonly string[]; readonly prefix: string }
  /** A comm message from a frontend. Its handler runs under a cell id of its own. */
  | { readonly kind: "comm"; readonly cellId: number; readonly event: CommEvent };

export type StreamName = "stdout" | "stderr";

export type FromWorker =
  | { readonly kind: "output"; readonly cellId: number; readonly stream: StreamName; readonly text: string }
  /** An error from a timer or a promise that nothing has caught. */
  | { readonly kind: "uncaught"; readonly cellId: number; readonly text: string }
  | {
      readonly kind: "display";
      readonly cellId: number;
      readonly bundle: MimeBundle;
      readonly isUpdate: boolean;
    }
  /** Clears the cell's output; with `wait`, only when the next output arrives. */
  | { readonly kind: "clear"; readonly cellId: number; readonly wait: boolean }
  | ({ readonly kind: "bars" } & ShownBars)
  /** Requests input from the user. The cell blocks until the watchdog delivers the reply with this id. */
  | {
      readonly kind: "question";
      readonly cellId: number;
      readonly id: number;
      readonly prompt: string;
      readonly isPassword: boolean;
    }
  /** Answers the request for keys that has this id. */
  | { readonly kind: "keys"; readonly id: number; readonly keys: readonly string[] }
  /** Registers a target for which frontends may open comms. */
  | { readonly kind: "comm-target"; readonly target: string }
  | { readonly kind: "comm"; readonly cellId: number; readonly event: CommEvent }
  | { readonly kind: "done"; readonly cellId: number; readonly outcome: Outcome }
  /** No code of these cells can run again, so no later message will refer to them. */
  | { readonly kind: "finalized"; readonly cellIds: readonly number[] }
  /** The code has called process.exit(). */
  | { readonly kind: "exit"; readonly code: number };

export type Outcome =
  /** `value` is absent if the cell has no result. */
  | {
      readonly kind: "ok";
      readonly value?: MimeBundle;
      readonly expressions: Readonly<Record<string, Outcome>>;
    }
  | {
      readonly kind: "error";
      readonly error: CellError;
      /** Set if the cell was rejected before any of it ran. */
      readonly isRefused?: true;
      /** Set if the cell was interrupted with a `finally` block or `using` cleanup still pending. */
      readonly hasCleanups?: true;
    };

/** One value in several representations, all in JSON. */
export interface MimeBundle {
  readonly data: Readonly<Record<string, unknown>>;
  readonly metadata: Readonly<Record<string, unknown>>;
  readonly transient: Readonly<Record<string, unknown>>;
}

export interface CellError {
  readonly ename: string;
  readonly evalue: string;
  readonly traceback: readonly string[];
}

export const interrupted: CellError = {
  ename: "Interrupted",
  evalue: "The cell was interrupted.",
  traceback: ["Interrupted: The cell was interrupted. Variables keep the values they had."],
};

export interface BarState {
  /** Empty if the bar has no label. */
  readonly label: string;
  /** The number of finished items. */
  readonly count: number;
  readonly total?: number;
  readonly elapsedMs: number;
  readonly phase: BarPhase;
}

export type BarPhase =
  | "running"
  | "done"
  /** The loop was left before its end. */
  | "stopped"
  | "failed"
  | "interrupted"
  /** The process exited, so the final count is unknown. */
  | "lost";

/** The state of all progress bars that are shown together, sent after each change. */
export interface ShownBars {
  readonly cellId: number;
  /** The display id of the output that shows them. */
  readonly id: string;
  readonly bars: readonly BarState[];
  /** Whether this id has not been shown before. */
  readonly isNew: boolean;
}

/**
 * A message of a Jupyter comm, which is a named connection between a cell's code and frontend code. Either side may
 * open one.
 */
export type CommEvent = (
  | { readonly type: "comm_open"; readonly id: string; readonly target: string; readonly data: unknown }
  | { readonly type: "comm_msg"; readonly id: string; readonly data: unknown }
  | { readonly type: "comm_close"; readonly id: string; readonly data: unknown }
) & {
  readonly metadata?: Readonly<Record<string, unknown>>;
  /** Binary data, in base64. */
  readonly buffers?: readonly string[];
};

/** The reply to an input request. */
export type Answer =
  | { readonly kind: "text"; readonly text: string }
  /** The user declined to answer. */
  | { readonly kind: "cancelled" }
  /** The frontend could not be asked. */
  | { readonly kind: "refused"; readonly reason: string };

export interface NumberedAnswer {
  /** The id of the input request. */
  readonly id: number;
  readonly answer: Answer;
}

/** The global object with the functions that rewritten cells call. */
export const kernelGlobal = "__kernel__";

/** The global object with the functions that compiled modules call. */
export const modulesGlobal = "__modules__";

/** A source map in JSON. */
export interface MapJson {
  readonly version: number;
  readonly sources: readonly (string | null)[];
  readonly names: readonly string[];
  readonly mappings: string;
}

/** Creates a cell error without a stack trace, optionally followed by lines of advice. */
export function plainError(ename: string, evalue: string, ...advice: readonly string[]): CellError {
  return { ename, evalue, traceback: [`${ename}: ${evalue}`, ...advice] };
}

/** The variable in which cells keep their own declaration of a global (see language/shadowing.ts). */
export const aliasOf = (name: string): string => `${name}$cell`;

/** The object through which a function uses a global that a later cell may declare (see language/shadowing.ts). */
export const scopeOf = (name: string): string => `${name}$scope`;

/** Restores the names that the user wrote, in a name or a message. */
export const withoutAliases = (text: string): string =>
  text.replaceAll(/(?<=\w)\$cell\b|\b(\w+)\$scope\.(?=\1\b)/g, "");

/**
 * Marks generated code, so that {@link asWritten} can replace it by the original. The mark is a comment with the length
 * of the code, since a closing mark would be cut off where a function ends in generated code.
 */
export const generated = (code: string, original = ""): string => `/*~${code.length}~${original}*/${code}`;

/** The text of a function without the kernel's rewriting. */
export function asWritten(text: string): string {
  const mark = /\/\*~(\d+)~(.*?)\*\//g;
  let [restored, from] = ["", 0];
  for (let found = mark.exec(text); found; found = mark.exec(text)) {
    restored += text.slice(from, found.index) + found[2]!;
    from = mark.lastIndex += Number(found[1]);
  }
  return withoutAliases(restored + text.slice(from));
}

/** This environment variable tells the cell process the kernel's id on a Jupyter server. It is empty without one. */
export const kernelIdVariable = "PAXOSLAB_KERNEL_ID";
