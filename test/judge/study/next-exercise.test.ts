import { expect, it } from "vitest";
import { catalogue } from "../../../src/judge/core/index.ts";
import { coreSteps } from "../../../src/judge/study/core-steps.ts";
import { nextStepAfter, nextToDo } from "../../../src/judge/study/next-exercise.ts";
import { noProgress, untouched, type Progress } from "../../../src/judge/study/progress-record.ts";

const passed = (...slugs: string[]): Progress => ({
  ...noProgress,
  exercises: Object.fromEntries(slugs.map((slug) => [slug, { ...untouched, passedAt: "2026-11-02" }])),
});

it("nextToDo follows the path, then the optional exercises, and then the extra practice", () => {
  const done: string[] = [];
  for (let next = nextToDo(noProgress); next !== null; next = nextToDo(passed(...done), next))
    done.push(next);
  expect(done.slice(0, 6)).toEqual(coreSteps.filter((step) => !/^\d/.test(step)));
  const extra = catalogue.flatMap(({ slug, isExtra }) => (isExtra ? slug : []));
  expect(done.slice(-extra.length).toSorted()).toEqual(extra.toSorted());
  expect(done).toHaveLength(catalogue.length);
});

it("nextToDo returns to the path from an optional exercise, and wraps around to one that was skipped", () => {
  expect(nextToDo(passed("acceptor", "proposer"), "durable-acceptor")).toBe("paxos-server");
  expect(nextToDo(passed("acceptor"), catalogue.at(-1)!.slug)).toBe("proposer");
});

it.each([
  ["acceptor", [], "Next: the exercise “The proposer”."],
  ["proposer", ["acceptor"], "Next: lessons 03 and 04, and then the project “A Paxos server”."],
  ["ballots", [], "Next: lesson 02, and then the exercise “The acceptor”."],
  ["pbft-backup", [], "Next: the exercise “The acceptor”."],
  [
    "pbft-backup",
    coreSteps,
    "You have passed every exercise on the path. An optional next step: lesson 09b, and then the exercise “Lock and commit”.",
  ],
])("nextStepAfter %s names the lessons to read first", (slug, before, sentence) => {
  expect(nextStepAfter(slug, passed(...before))?.sentence).toBe(sentence);
});
