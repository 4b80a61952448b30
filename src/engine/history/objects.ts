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

/** The objects whose histories can be judged. */
export const objectNames = ["ledger", "key-value", "register"] as const;
export type ObjectName = (typeof objectNames)[number];

/** What an object does when its clients use it one after the other. */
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

/** Each account is an object of its own, unless something concerns several: that takes much longer to judge. */
function ledgerFor(calls: readonly AnyCall[]): object {
  const spansAccounts = calls.some(({ operation }) => !("account" in (operation as BookOperation)));
  if (spansAccounts) return accountBook;
  return {
    ...accountBook,
    partition: (operation: BookOperation) => ("account" in operation ? operation.account : ""),
  };
}

/** An operation of Jepsen, with the values of its invocation and, if it ended with `:ok`, of its end. */
export interface Recorded {
  readonly line: number;
  /** The place of the operation in the history. */
  readonly at: number;
  readonly f: string;
  /** Undefined if it has none. */
  readonly value: unknown;
  readonly key?: unknown;
  readonly end: { readonly line: number; readonly at: number; readonly value: unknown } | null;
}

/** How the operations of one object are judged. */
export interface Judged {
  /** What the history is judged as: "a register". */
  readonly object: string;
  readonly specification: AnySpecification;
  /** An operation may stand for several. */
  readonly effectsOf: (operation: Recorded) => readonly Effect[];
}

/** `result` is that of a call which has returned. The times are those of the recorded operation, unless it says others. */
interface Effect {
  readonly operation: unknown;
  readonly result?: unknown;
}

/** A value of a file, and the line on which it begins. */
export interface Entry {
  readonly value: unknown;
  readonly line: number;
}

/** The message says which line is wrong, and why. */
export class HistoryError extends Error {
  override readonly name = "HistoryError";
}

export const wrongLine = (line: number, why: string, cause?: unknown): HistoryError =>
  new HistoryError(`Line ${line}: ${why}.`, { cause });

/** For a file that is cut off in the middle of the value that begins on this line. */
export function cutOff(line: number, lastLine: number): HistoryError {
  const advice = line === lastLine && line > 1 ? " If you delete this line, the rest can be checked." : "";
  return new HistoryError(
    `Line ${line}: unterminated value: the file is truncated, or a bracket or quotation mark is missing.${advice}`,
  );
}
