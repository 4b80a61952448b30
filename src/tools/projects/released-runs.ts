// Scripted runs of earlier releases that larger ones have superseded. A larger run can hide a bug that a smaller one shows,
// so none is ever dropped: test/released/judges.test.ts looks for each.
import type { Schedule } from "../../engine/rounds/index.ts";
import { literal } from "./literals.ts";
import type { ScriptedWorkload } from "./project.ts";
import { answers, calm, outage, scenario } from "./scenarios.ts";

const reads = ["", "constructor", "1", "01"].map((key) => literal("get", key));
const writes = [
  literal("put", "", "0"),
  literal("append", "constructor", "constructor"),
  literal("append", "1", "01"),
  literal("append", "1", "2"),
  literal("put", "01", "null"),
  literal("put", "01", ""),
];

/** @param others further runs, which depend on the project. */
export const releasedStoreRuns = (servers: number, others: readonly Schedule[]): ScriptedWorkload => ({
  schedules: () => [
    ...[[], [outage(servers)]].map((faults) =>
      scenario(servers, [answers([...reads, ...writes]), ...faults, answers(reads)]),
    ),
    ...others,
  ],
});

/** The calls of the first test of storage, which had no appends. */
export const putsOnly = ["put x", "put y", "put x", "get y", "put y"];

export const releasedPaxosRuns: ScriptedWorkload = {
  schedules: () =>
    ["", "constructor", "01"].map((value) => calm(3, { write: literal("propose", value), read: "propose" })),
};
