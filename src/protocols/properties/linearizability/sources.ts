// Traces an invalid result back to its sources: the calls that would explain it if there were no others.
import { minimal } from "./minimal.ts";
import { searchFor } from "./search.ts";
import type { AnySpecification } from "./specification.ts";
import { asOptional, type Task } from "./task.ts";

/** The step limit for each detail of an explanation. The proof of the violation does not depend on these details. */
export const maxStepsPerDetail = 100_000;

/**
 * A minimal list of calls that, with their real results, explain the result of `blamed` on their own. It is in the order
 * in which they take effect, and prefers recent calls. It is empty if the initial state explains the result, or if no
 * such calls are found.
 */
export function sourcesOf(
  specification: AnySpecification,
  part: string,
  known: readonly Task[],
  blamed: Task,
): readonly Task[] {
  const search = (others: readonly Task[]) => {
    const attempt = searchFor(specification, part, [...others, blamed]);
    const answer = attempt.run(maxStepsPerDetail);
    return { answer, order: answer === "found" ? attempt.order.map(({ index }) => index) : [] };
  };
  const candidates = known
    .filter((task) => task !== blamed && specification.isReadOnly?.(task.operation, task.observed) !== true)
    .toSorted((a, b) => b.from - a.from);
  for (let window = 4; ; window *= 4) {
    const recent = candidates.slice(0, window);
    const { answer, order } = search(recent.map(asOptional));
    if (answer === "impossible" && window < candidates.length) continue;
    const used = new Set(order);
    const fewest = minimal(
      recent.filter(({ index }) => used.has(index)),
      (some) => search(some.map(asOptional)).answer === "found",
    );
    // An optional call may take effect with any result, so the real results still have to be checked.
    const byIndex = new Map(fewest.map((task) => [task.index, task]));
    return search(fewest).order.flatMap((index) => byIndex.get(index) ?? []);
  }
}

/** Whether `first` precedes `second` in every linearization. Returns false if that is too expensive to determine. */
export function mustPrecede(
  specification: AnySpecification,
  part: string,
  tasks: readonly Task[],
  [first, second]: readonly [Task, Task],
): boolean {
  if (first.until < second.from) return true;
  if (second.until < first.from) return false;
  // This specification allows `first` only after `second`, so if it has no linearization, `first` must come first. It uses the
  // tasks themselves as operations, because two tasks may have equal operations and must be told apart.
  const reversed: AnySpecification = {
    name: specification.name,
    initial: () => [specification.initial(part), false],
    outcomes(held, task) {
      const [before, isSecondDone] = held as readonly [unknown, boolean];
      if (task === first && !isSecondDone) return [];
      return specification
        .outcomes(before, (task as Task).operation)
        .map(({ state, result }) => ({ state: [state, isSecondDone || task === second], result }));
    },
    isReadOnly: (task, observed) =>
      task !== first &&
      task !== second &&
      specification.isReadOnly?.((task as Task).operation, observed) === true,
  };
  const tagged = tasks.map((task) => ({
    ...task,
    operation: task,
    isRequired: task.isRequired || task === first,
  }));
  return searchFor(reversed, part, tagged).run(maxStepsPerDetail) === "impossible";
}
