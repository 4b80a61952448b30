import { stringify } from "safe-stable-stringify";

/**
 * Defines how an object behaves when operations run one at a time, which is the standard that linearizability holds
 * a concurrent history to (Herlihy and Wing, section 2.2). States, operations and results are plain data and are
 * compared structurally.
 */
export interface SequentialSpecification<State, Operation, Result> {
  readonly name: string;
  /** The initial state. `part` is the name from {@link partition}, "" without a partition. */
  readonly initial: (part: string) => State;
  /**
   * All possible outcomes of an operation: one for a deterministic object, several if the object may choose,
   * none if the operation is impossible in this state.
   */
  readonly outcomes: (state: State, operation: Operation) => readonly Outcome<State, Result>[];
  /**
   * The name of the object that an operation is about, such as its key, if there are several independent ones.
   * A `State` is then that of one object, and each object is checked alone. (Locality: Herlihy and Wing,
   * theorem 1; P-compositionality: Horn and Kroening 2015.)
   */
  readonly partition?: (operation: Operation) => string;
  /**
   * Whether the operation leaves the state as it is when it returns this result, or any result if none is
   * given. It makes most searches much shorter, since such an operation can take effect as soon as it is
   * possible.
   */
  readonly isReadOnly?: (operation: Operation, observed: Observed<Result>) => boolean;
  /**
   * Says which states the results can distinguish, which makes most searches much shorter.
   *
   * It receives all calls to one object, and returns a function that says whether a state is *told*: whether
   * one of the results may distinguish it from other states, at once or after more operations. All untold
   * states must be equivalent: they allow the same results, and lead to states that are equal or untold too.
   */
  readonly telling?: (
    calls: readonly { readonly operation: Operation; readonly observed: Observed<Result> }[],
  ) => (state: State) => boolean;
  /**
   * Finds an order without a search where the history allows it, such as {@link orderOfClusters} for a register. Many calls
   * with an unknown outcome make a search too long.
   */
  readonly shortcut?: Shortcut;
  /** A few words for an operation, and its result if known: `get x → 3`. */
  readonly describe?: (operation: Operation, observed: Observed<Result>) => string;
}

/** Inside the checker, states, operations and results are unknown: it compares them, and never looks into them. */
export type AnySpecification = SequentialSpecification<unknown, unknown, unknown>;

export interface Outcome<State, Result> {
  readonly state: State;
  readonly result: Result;
}

/** The result that a client received, or null if it received none. */
export type Observed<Result> = { readonly result: Result } | null;

/** A call that must, or may, take effect once between two moments. */
export interface Candidate {
  readonly operation: unknown;
  readonly from: number;
  /** Infinity for a call that never returned. */
  readonly until: number;
  /** Whether it must take effect. A call with an unknown outcome need not. */
  readonly isRequired: boolean;
  readonly observed: Observed<unknown>;
  /** Results that it must not have. They serve to find out what else it could have returned. */
  readonly refused: readonly unknown[];
}

/**
 * Finds an order of these calls in few steps, or that there is none. It may say that it does not apply. The object begins in
 * the state `initial`. A call whose result is unknown may come back with the result that it has in this order.
 */
export type Shortcut = (
  calls: readonly Candidate[],
  initial: unknown,
) => readonly Candidate[] | "impossible" | "does not apply";

/** Uses the words of the specification, or else those of the data. */
export function describeOperation<Operation, Result>(
  { describe }: Pick<SequentialSpecification<never, Operation, Result>, "describe">,
  operation: Operation,
  observed: Observed<Result>,
): string {
  if (describe !== undefined) return describe(operation, observed);
  const words = brief(operation);
  return observed === null ? words : `${words} → ${brief(observed.result)}`;
}

/** What an operation returned, or could have returned: a single value as it is, and what has parts in the words of the specification. */
export function describeResult<Operation, Result>(
  specification: Pick<SequentialSpecification<never, Operation, Result>, "describe">,
  operation: Operation,
  result: Result,
): string {
  if (typeof result !== "object" || result === null) return brief(result);
  const words = describeOperation(specification, operation, { result });
  const asked = `${describeOperation(specification, operation, null)} → `;
  return words.startsWith(asked) ? words.slice(asked.length) : words;
}

/**
 * Data in a few words: `[1, 2, 3]`, `from 0, to 3`. A long text or list keeps its beginning and its end, where appended parts
 * are.
 */
export function brief(data: unknown): string {
  if (Array.isArray(data)) return `[${shortened(data).join(", ")}]`;
  if (typeof data === "object" && data !== null) {
    const fields = Object.entries(data).map(([name, value]) => `${name} ${nested(value)}`);
    return fields.join(", ") || "{}";
  }
  const text = JSON.stringify(data) ?? "nothing";
  return text.length <= 32 ? text : `${text.slice(0, 9)}…${text.slice(-20)}`;
}

function shortened(items: readonly unknown[]): readonly string[] {
  if (items.length <= 12) return items.map(nested);
  const [first, last] = [items.slice(0, 3), items.slice(-6)];
  return [...first.map(nested), `… ${items.length - 9} more …`, ...last.map(nested)];
}

const nested = (data: unknown): string => {
  const isRecord = typeof data === "object" && data !== null && !Array.isArray(data);
  return isRecord ? `(${brief(data)})` : brief(data);
};

/**
 * A key for plain data in a `Map` or `Set`: equal for data of equal structure, whatever the order of fields.
 */
export function canonicalKey(data: unknown): unknown {
  // A string never has the same key as an object, whose key begins with a control character.
  return typeof data === "object" && data !== null ? `\u0001${stringify(data)}` : data;
}
