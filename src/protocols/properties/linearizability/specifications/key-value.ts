import { brief, type Observed, type SequentialSpecification } from "../specification.ts";
import { orderOfClusters, type Access } from "../clusters.ts";

/** The key to which an operation applies. */
interface OfKey {
  readonly key: string;
}

/** The operations of `keyValueMap`. */
export type KeyValueOperation = OfKey &
  (
    | { readonly kind: "get" }
    | { readonly kind: "put"; readonly value: string }
    /** Appends to the key's value, or sets it if the key has none. */
    | { readonly kind: "append"; readonly value: string }
    | { readonly kind: "delete" }
    /** Compare-and-set: sets `value` if the key holds `expected` (null for no value), and returns whether it did. */
    | { readonly kind: "cas"; readonly expected: string | null; readonly value: string }
  );

/** `get` returns the value or null, `cas` returns whether it wrote, and the other operations return "ok". */
export type KeyValueResult = string | null | boolean;

/**
 * The sequential specification of a map from keys to strings. Each key is checked as a separate object, whose state
 * is its value or null.
 */
export const keyValueMap: SequentialSpecification<string | null, KeyValueOperation, KeyValueResult> = {
  name: "key-value map",
  initial: () => null,
  partition: ({ key }) => key,
  outcomes(text, operation) {
    switch (operation.kind) {
      case "get":
        return [{ state: text, result: text }];
      case "put":
        return [{ state: operation.value, result: "ok" }];
      case "append":
        return [{ state: (text ?? "") + operation.value, result: "ok" }];
      case "delete":
        return [{ state: null, result: "ok" }];
      case "cas": {
        const isExpected = text === operation.expected;
        return [{ state: isExpected ? operation.value : text, result: isExpected }];
      }
    }
  },
  isReadOnly: ({ kind }, observed) => kind === "get" || (kind === "cas" && observed?.result === false),
  telling(calls) {
    const seen = new Set<string>();
    for (const { operation, observed } of calls) {
      if (operation.kind === "get" && typeof observed?.result === "string") seen.add(observed.result);
      if (operation.kind === "cas" && operation.expected !== null) seen.add(operation.expected);
    }
    const sorted = [...seen].sort();
    // A string is observed only if it is a prefix of one that a call has read or expects, because otherwise no append can turn it
    // into such a string. Recorded histories may also contain numbers, which always count as observed.
    return (text) => typeof text !== "string" || isBeginningOfSome(text, sorted);
  },
  shortcut: orderOfClusters((operation, observed) => accessOf(operation as KeyValueOperation, observed)),
  describe(operation, observed) {
    const suffix = observed === null ? "" : ` → ${brief(observed.result)}`;
    const { key } = operation;
    switch (operation.kind) {
      case "get":
        return `get ${key}${suffix}`;
      case "put":
        return `put ${key} = ${brief(operation.value)}`;
      case "append":
        return `append ${brief(operation.value)} to ${key}`;
      case "delete":
        return `delete ${key}`;
      case "cas":
        return `cas ${key} from ${brief(operation.expected)} to ${brief(operation.value)}${suffix}`;
    }
  },
};

function accessOf(operation: KeyValueOperation, observed: Observed<unknown>): Access | null {
  switch (operation.kind) {
    case "get":
      return observed === null ? {} : { reads: observed.result };
    case "put":
      return { writes: operation.value };
    case "delete":
      return { writes: null };
    case "append":
      return null;
    case "cas":
      return observed?.result === false ? null : { reads: operation.expected, writes: operation.value };
  }
}

/**
 * Whether some string in the sorted list starts with `text`. It is enough to check the first string that is not less than `text`,
 * which a binary search finds.
 */
function isBeginningOfSome(text: string, sorted: readonly string[]): boolean {
  let [low, high] = [0, sorted.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (sorted[middle]! < text) low = middle + 1;
    else high = middle;
  }
  return low < sorted.length && sorted[low]!.startsWith(text);
}
