import {
  accountBook,
  keyValueMap,
  register,
  type BookOperation,
  type Call,
  type AnySpecification,
} from "../../protocols/properties/index.ts";

export type { AnySpecification };

export type AnyCall = Call<unknown, unknown>;

/** The objects that the native history format supports. */
export const objectNames = ["ledger", "key-value", "register"] as const;
export type ObjectName = (typeof objectNames)[number];

/** The sequential specification of an object. */
export function specificationOf(object: ObjectName, calls: readonly AnyCall[] = []): AnySpecification {
  switch (object) {
    case "ledger":
      return ledgerFor(calls) as AnySpecification;
    case "key-value":
      return keyValueMap as object as AnySpecification;
    case "register":
      return register<unknown>(null) as object as AnySpecification;
  }
}

/** Checks each account separately, which is much faster, unless some operation spans several accounts. */
function ledgerFor(calls: readonly AnyCall[]): object {
  const spansAccounts = calls.some(({ operation }) => !("account" in (operation as BookOperation)));
  if (spansAccounts) return accountBook;
  return {
    ...accountBook,
    partition: (operation: BookOperation) => ("account" in operation ? operation.account : ""),
  };
}

/** A Jepsen operation, with the value of its invocation and, if it completed with `:ok`, of its completion. */
export interface Recorded {
  readonly line: number;
  /** The index of the invocation in the history. */
  readonly at: number;
  /** The name of the operation, such as "read". Jepsen calls it `:f`. */
  readonly f: string;
  /** Undefined if the invocation has no `:value`. */
  readonly value: unknown;
  readonly key?: unknown;
  readonly end: { readonly line: number; readonly at: number; readonly value: unknown } | null;
}

/** How to check the operations of one kind of object. */
export interface ObjectChecker {
  /** The kind of object, such as "a register". */
  readonly object: string;
  readonly specification: AnySpecification;
  /** Translates a recorded operation into operations of the specification. A drain, for example, becomes several. */
  readonly effectsOf: (operation: Recorded) => readonly Effect[];
}

/**
 * An operation of the specification, with its result if the call returned. It inherits the recorded times unless it
 * sets its own.
 */
interface Effect {
  readonly operation: unknown;
  readonly result?: unknown;
}

/** A parsed value and the line on which it begins. */
export interface Entry {
  readonly value: unknown;
  readonly line: number;
}

/** A history file is invalid. The message gives the line and the reason. */
export class HistoryError extends Error {
  override readonly name = "HistoryError";
}

export const lineError = (line: number, why: string, cause?: unknown): HistoryError =>
  new HistoryError(`Line ${line}: ${why}.`, { cause });

/** The error for a file that ends in the middle of the value that begins on `line`. */
export function truncatedError(line: number, lastLine: number): HistoryError {
  const advice = line === lastLine && line > 1 ? " If you delete this line, the rest can be checked." : "";
  return new HistoryError(
    `Line ${line}: unterminated value: the file is truncated, or a bracket or quotation mark is missing.${advice}`,
  );
}
