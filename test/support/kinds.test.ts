import { expect, test } from "vitest";
import { journeys } from "./journeys.ts";
import { kindsOfMode, leftOut, testFiles } from "./kinds.ts";

const quick = "test/raft/log.test.ts";
const slow = "test/raft/search.slow.test.ts";
const campaign = "test/raft/mutants.campaign.test.ts";
const exercise = "exercises/ballots/ballots.test.ts";
const files = [quick, slow, campaign, exercise];

test("without a filter, every file of another kind is left out", () => {
  expect(leftOut(files, ["quick"], [])).toEqual([slow, campaign, exercise]);
  expect(leftOut(files, ["quick", "slow"], [])).toEqual([campaign]);
});

test.each([
  campaign,
  "mutants",
  `./${campaign}`,
  `/home/asha/lab/${campaign}`,
  String.raw`test\raft\mutants`,
])("a file that is named runs, whatever its kind: %s", (filter) => {
  expect(leftOut(files, ["quick"], ["test/raft", filter])).toEqual([slow]);
});

test("a folder runs the kinds that were asked for, and reports only its own other files", () => {
  expect(leftOut(files, ["quick"], ["test/raft"])).toEqual([slow, campaign]);
});

test("every journey exists, runs among the slow tests, and is all that the mode `journeys` runs", () => {
  const runIn = (mode: string) =>
    new Set(testFiles()).difference(new Set(leftOut(testFiles(), kindsOfMode[mode]!, [])));
  expect(runIn("journeys")).toEqual(new Set(journeys));
  expect([...runIn("slow")]).toEqual(expect.arrayContaining([...journeys]));
});
