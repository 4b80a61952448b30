import { assertPasses } from "paxoslab/study";
import { replay, replayText, type SuspectName } from "paxoslab/systems/find-the-bug";
import { expect, test } from "vitest";
import { acceptor, disk, proposer } from "#exercise/find-the-bug/find-the-bug.ts";

/** A failure shows the run so far, the state of each acceptor, and the steps that are possible next. */
function expectTwoValues(name: SuspectName, schedule: string): void {
  const run = replay(name, schedule);
  expect(run.broken !== null, `\n${replayText(run)}\n`).toBe(true);
}

test("the first implementation, an acceptor, chooses two values", () => {
  expectTwoValues("acceptor", acceptor());
});

test("the second implementation, an acceptor and its disk, chooses two values", () => {
  expectTwoValues("disk", disk());
});

test("the third implementation, a proposer, chooses two values", () => {
  expectTwoValues("proposer", proposer());
});

test(
  "passes the judge",
  () => assertPasses("#exercise/find-the-bug/find-the-bug.ts", import.meta.url),
  120_000,
);
