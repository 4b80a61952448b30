// Apart from counterexample.ts, its only user: that file finds the calls, and this one has the words.
import { describeOperation, describeResult, type AnySpecification } from "./specification.ts";
import type { Task } from "./task.ts";

export interface Story {
  readonly calls: readonly Task[];
  readonly blamed: Task;
  /** Calls that would explain its result on their own, in the order in which they take effect. */
  readonly sources: readonly Task[];
  /** A call that took effect after the last source, and before the call to blame. */
  readonly supersededBy: Task | undefined;
  /** What the call to blame could have returned, and whether that is all. */
  readonly results: readonly unknown[];
  readonly areAll: boolean;
  /** The number of other calls to the object. */
  readonly others: number;
  /** Whether the results of the other calls count too. */
  readonly needsOthers: boolean;
}

/**
 * A counterexample in words: the call that fits no order, the calls that conflict with it, and the results that
 * would fit.
 */
export function explain(
  { calls, blamed, sources, supersededBy, results, areAll, others, needsOthers }: Story,
  specification: AnySpecification,
): string {
  const what = ({ operation, observed }: Task): string =>
    describeOperation(specification, operation, observed);
  const list = (tasks: readonly Task[]): string =>
    tasks.map((task) => `client ${task.client}, ${what(task)}`).join("; ");
  const over = calls.filter((task) => task !== blamed && task.until < blamed.from);
  const beside = calls.filter((task) => task !== blamed && task.until >= blamed.from);
  const causes = sources.slice(0, -1);
  const after =
    causes.length === 0
      ? ""
      : ` (after ${causes.length <= 2 ? list(causes) : `${causes.length} other calls`})`;
  const possible = results
    .map((result) => describeResult(specification, blamed.operation, result))
    .join(" or ");
  const couldReturn =
    possible !== "" && `It could have returned ${possible}${areAll ? "" : ", for example"}.`;
  const sentences = needsOthers
    ? [
        calls.length > 1 &&
          `An order would explain it without ${calls.length === 2 ? "this call" : "these calls"}: ${list([...over, ...beside])}.`,
        couldReturn,
        `This follows from what all calls until then returned.`,
      ]
    : [
        over.length > 0 && `Before it was invoked, this had returned: ${list(inOrder(over))}.`,
        beside.length > 0 && `Open at the same time: ${list(beside)}.`,
        supersededBy !== undefined &&
          `Its result could come from ${list(sources.slice(-1))}${after}, but that call can only have taken effect before ${list([supersededBy])}.`,
        couldReturn,
        others > 0 && `The contradiction remains whether or not the other calls (${others}) took effect.`,
      ];
  return [`No order explains what client ${blamed.client} got: ${what(blamed)}.`, ...sentences]
    .filter(Boolean)
    .join(" ");
}

const inOrder = (tasks: readonly Task[]): readonly Task[] => tasks.toSorted((a, b) => a.until - b.until);
