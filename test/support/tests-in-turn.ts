/** Turns for tests that are not the rows of a table. Vitest reports those of other turns as skipped. */
import { beforeEach, type RunnerTask, type TestContext } from "vitest";
import { currentTurn, shareOf } from "./turns.ts";

export function leaveToAnotherTurn({ task, skip }: TestContext): void {
  task.meta.skippedBecause = "they belong to other turns";
  skip();
}

const testsIn = (task: RunnerTask): readonly RunnerTask[] =>
  task.type === "test" ? [task] : task.tasks.flatMap(testsIn);

/** Lets the tests of the calling file take turns. They must be independent of each other. */
export function testsTakeTurns(): void {
  beforeEach((context) => {
    if (!shareOf(testsIn(context.task.file), currentTurn()).includes(context.task))
      leaveToAnotherTurn(context);
  });
}
