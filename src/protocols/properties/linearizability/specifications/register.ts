import { sameData } from "../../../core/index.ts";
import { brief, type Observed, type SequentialSpecification, canonicalKey } from "../specification.ts";
import { orderOfClusters, type Access } from "../clusters.ts";

/** The operations of `register`. */
export type RegisterOperation<Value> =
  | { readonly kind: "read" }
  | { readonly kind: "write"; readonly value: Value }
  /** Compare-and-set: writes `value` if the register holds `expected`, and returns whether it did. */
  | { readonly kind: "cas"; readonly expected: Value; readonly value: Value };

/** `read` returns the value, `cas` returns whether it wrote, and `write` returns "ok". */
export type RegisterResult<Value> = Value | boolean | "ok";

/** The sequential specification of a register with read, write and compare-and-set. */
export function register<Value>(
  initial: Value,
): SequentialSpecification<Value, RegisterOperation<Value>, RegisterResult<Value>> {
  return {
    name: "register",
    initial: () => initial,
    outcomes(held, operation) {
      switch (operation.kind) {
        case "read":
          return [{ state: held, result: held }];
        case "write":
          return [{ state: operation.value, result: "ok" }];
        case "cas": {
          const isExpected = sameData(held, operation.expected);
          return [{ state: isExpected ? operation.value : held, result: isExpected }];
        }
      }
    },
    isReadOnly: ({ kind }, observed) => kind === "read" || (kind === "cas" && observed?.result === false),
    telling(calls) {
      const seen = new Set<unknown>();
      for (const { operation, observed } of calls) {
        if (operation.kind === "read" && observed !== null) seen.add(canonicalKey(observed.result));
        if (operation.kind === "cas" && observed !== null) seen.add(canonicalKey(operation.expected));
      }
      const needed = withExpected(seen, calls);
      return (value) => needed.has(canonicalKey(value));
    },
    shortcut: orderOfClusters((operation, observed) =>
      accessOf(operation as RegisterOperation<Value>, observed),
    ),
    describe(operation, observed) {
      const suffix = observed === null ? "" : ` → ${brief(observed.result)}`;
      switch (operation.kind) {
        case "read":
          return `read${suffix}`;
        case "write":
          return `write ${brief(operation.value)}`;
        case "cas":
          return `cas ${brief(operation.expected)} to ${brief(operation.value)}${suffix}`;
      }
    },
  };
}

/**
 * The value that an operation reads and the value that it writes. Returns null for a failed `cas`, which the shortcut cannot use
 * because it reveals only what the register did not hold.
 */
function accessOf(operation: RegisterOperation<unknown>, observed: Observed<unknown>): Access | null {
  switch (operation.kind) {
    case "read":
      return observed === null ? {} : { reads: observed.result };
    case "write":
      return { writes: operation.value };
    case "cas":
      return observed?.result === false ? null : { reads: operation.expected, writes: operation.value };
  }
}

/**
 * Extends the set of observed values. If a `cas` would write an observed value, the value that it expects counts as observed too,
 * and this is repeated until the set stops growing.
 */
function withExpected<Value>(
  seen: ReadonlySet<unknown>,
  calls: readonly { readonly operation: RegisterOperation<Value> }[],
): ReadonlySet<unknown> {
  const needed = new Set(seen);
  let size = -1;
  while (size !== needed.size) {
    size = needed.size;
    for (const { operation } of calls) {
      if (operation.kind === "cas" && needed.has(canonicalKey(operation.value))) {
        needed.add(canonicalKey(operation.expected));
      }
    }
  }
  return needed;
}
