import { describeOperation, describeResult, type AnySpecification } from "./specification.ts";
import type { Task } from "./task.ts";

/** The findings from which the explanation of a counterexample is written. */
export interface Findings {
  readonly calls: readonly Task[];
  readonly blamed: Task;
  /** The calls that would on their own explain the blamed result, in the order in which they take effect. */
  readonly sources: readonly Task[];
  /** A call that took effect after the last source and before the blamed call. */
  readonly supersededBy: Task | undefined;
  /** The results that the blamed call could have returned. */
  readonly results: readonly unknown[];
  /** Whether `results` is complete. */
  readonly areAll: boolean;
  /** The number of other calls on the object. */
  readonly others: number;
  /** Whether the violation also depends on the results of those calls. */
  readonly needsOthers: boolean;
}

/**
 * Explains a counterexample: the blamed call, the calls that conflict with it, and the results that would have been
 * valid.
 */
export function explain(
  { calls, blamed, sources, supersededBy, results, areAll, others, needsOthers }: Findings,
  specification: AnySpecification,
): string {
  const describe = ({ operation, observed }: Task): string =>
    describeOperation(specification, operation, observed);
  const list = (tasks: readonly Task[]): string =>
    tasks.map((task) => `client ${task.client}, ${describe(task)}`).join("; ");
  const earlier = calls.filter((task) => task !== blamed && task.until < blamed.from);
  const concurrent = calls.filter((task) => task !== blamed && task.until >= blamed.from);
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
          `The result would be valid without ${calls.length === 2 ? "this call" : "these calls"}: ${list([...earlier, ...concurrent])}.`,
        couldReturn,
        "This depends on the results of all calls up to that point.",
      ]
    : [
        earlier.length > 0 && `Completed before it was invoked: ${list(inOrder(earlier))}.`,
        concurrent.length > 0 && `Concurrent with it: ${list(concurrent)}.`,
        supersededBy !== undefined &&
          `Its result could come from ${list(sources.slice(-1))}${after}, but that call must have taken effect before ${list([supersededBy])}.`,
        couldReturn,
        others > 0 && `The contradiction remains whether or not the other calls (${others}) took effect.`,
      ];
  return [
    `No order of the calls explains client ${blamed.client}'s result: ${describe(blamed)}.`,
    ...sentences,
  ]
    .filter(Boolean)
    .join(" ");
}

const inOrder = (tasks: readonly Task[]): readonly Task[] => tasks.toSorted((a, b) => a.until - b.until);
