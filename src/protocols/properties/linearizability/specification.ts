import { dataKey, orderedKey } from "../../core/index.ts";
import { isRecord } from "../../../text/index.ts";

/**
 * Defines how an object behaves when operations run one at a time. Linearizability judges a concurrent history against this
 * behaviour (Herlihy and Wing, section 2.2). States, operations and results are compared by their contents, as `sameData` does.
 */
export interface SequentialSpecification<State, Operation, Result> {
  readonly name: string;
  /** The initial state. `part` is the object's name from {@link partition}, or "" without a partition. */
  readonly initial: (part: string) => State;
  /**
   * All possible outcomes of an operation: one if the object is deterministic, several if it is not, and none if the
   * operation is impossible in this state.
   */
  readonly outcomes: (state: State, operation: Operation) => readonly Outcome<State, Result>[];
  /**
   * The name of the object that an operation affects, such as its key, if there are several independent objects. `State`
   * is then the state of one object, and each is checked separately. (Locality: Herlihy and Wing, theorem 1;
   * P-compositionality: Horn and Kroening 2015.)
   */
  readonly partition?: (operation: Operation) => string;
  /**
   * Whether the operation leaves the state unchanged when it returns this result or, if none is given, any result. This
   * shortens most searches considerably, because such an operation can take effect as early as possible.
   */
  readonly isReadOnly?: (operation: Operation, observed: Observed<Result>) => boolean;
  /**
   * Identifies the states that the results can distinguish, which shortens most searches considerably.
   *
   * It receives all calls on one object, and returns a predicate for whether a state is *observed*, meaning that some
   * result may distinguish it from other states, either now or after further operations. All unobserved states must be
   * equivalent: they allow the same results, and lead to states that are equal or also unobserved.
   */
  readonly telling?: (
    calls: readonly { readonly operation: Operation; readonly observed: Observed<Result> }[],
  ) => (state: State) => boolean;
  /**
   * A specialised algorithm that avoids the search for suitable histories, such as {@link orderOfClusters} for a
   * register. Without one, many pending calls make the search intractable.
   * @internal
   */
  readonly shortcut?: Shortcut;
  /** Formats an operation and, if it is known, its result: `get x → 3`. */
  readonly describe?: (operation: Operation, observed: Observed<Result>) => string;
}

/** Inside the checker, states, operations and results have the type `unknown`, because it only compares them. */
export type AnySpecification = SequentialSpecification<unknown, unknown, unknown>;

/** The state after an operation, and the result that the operation returns. */
export interface Outcome<State, Result> {
  readonly state: State;
  readonly result: Result;
}

/** The result that a client received, or null if it received none. */
export type Observed<Result> = { readonly result: Result } | null;

/** A call that must, or may, take effect once between the times `from` and `until`. */
export interface Candidate {
  readonly operation: unknown;
  readonly from: number;
  /** Infinity for a call that never returned. */
  readonly until: number;
  /** Whether it must take effect. A call with an unknown outcome need not. */
  readonly isRequired: boolean;
  readonly observed: Observed<unknown>;
  /** Results that the call must not have, which are used to enumerate what else it could have returned. */
  readonly refused: readonly unknown[];
}

/**
 * Quickly finds a linearization of the calls from the state `initial`, or shows that there is none, unless the history is
 * unsuitable. A call without an observed result may be returned with the result that it has in that order.
 */
export type Shortcut = (
  calls: readonly Candidate[],
  initial: unknown,
) => readonly Candidate[] | "impossible" | "does not apply";

/** Formats an operation with the specification's `describe`, or as plain data if there is none. */
export function describeOperation<Operation, Result>(
  { describe }: Pick<SequentialSpecification<never, Operation, Result>, "describe">,
  operation: Operation,
  observed: Observed<Result>,
): string {
  if (describe !== undefined) return describe(operation, observed);
  const words = brief(operation);
  return observed === null ? words : `${words} → ${brief(observed.result)}`;
}

/** Formats a result on its own: a primitive value directly, and a compound one with the specification's `describe`. */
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
 * Formats data briefly, as in `[1, 2, 3]` or `from 0, to 3`. A long string or array keeps its start and its end, where
 * appended parts appear.
 */
export function brief(data: unknown): string {
  if (data instanceof Map || data instanceof Set) return `{${shortened([...data]).join(", ")}}`;
  if (typeof data === "number" || typeof data === "bigint") return `${data}`;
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
  return isRecord(data) ? `(${brief(data)})` : brief(data);
};

/** A `Map` or `Set` key that equal values share. A primitive is its own key, which is faster. */
export const canonicalKey = (data: unknown): unknown => keyWith(dataKey, data);

/** A key that two states share only if a specification cannot tell them apart. */
export const stateKey = (state: unknown): unknown => keyWith(orderedKey, state);

// The leading control character keeps the key of an object distinct from any ordinary string.
const keyWith = (keyOf: (data: unknown) => string, data: unknown): unknown =>
  typeof data === "object" && data !== null ? `\u0001${keyOf(data)}` : data;
