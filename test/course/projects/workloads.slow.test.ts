// Whole checks of these bugs, and of all correct solutions, are in judge.campaign.test.ts.
import { expect, test } from "vitest";
import { generatedStrings } from "../../../src/course/projects/awkward-strings.ts";
import {
  kvServer,
  readSchedule,
  replicatedStore,
  systemsOf,
  type ServerFactory,
} from "../../../src/course/projects/index.ts";
import {
  generatedData,
  longLog,
  manyClients,
  manyKeys,
  retriesAfterSnapshots,
} from "../../../src/course/projects/workloads.ts";
import { passesUnguarded } from "../../../src/engine/rounds/index.ts";
import { finish } from "./judge.ts";
import { workloadBugs } from "./planted/workloads.ts";
import { referenceText, serverIn } from "./solutions/index.ts";

test.each([
  ["a promise reports 64 slots", longLog(70)],
  ["installs 100 keys of a snapshot", manyKeys(3, 110)],
  ["a snapshot keeps 32 sessions", manyClients(3, 5, 27)],
  ["installs a snapshot but keeps its own sessions", retriesAfterSnapshots],
  ["saves a snapshot without the results", retriesAfterSnapshots],
])("a workload tells the bug “%s” from the correct store", (name, { schedules }) => {
  const passes = (server: ServerFactory): boolean =>
    schedules(1).every((schedule) =>
      passesUnguarded(
        systemsOf(replicatedStore.service, server)(schedule),
        readSchedule(replicatedStore, schedule),
      ),
    );
  expect(passes(workloadBugs.find((bug) => bug.name === name)!.server)).toBe(false);
  expect(passes(serverIn(referenceText("replicated-store")))).toBe(true);
});

test("a pass says how large its runs were", () => {
  const { coverage } = finish(kvServer.stages[2]!.search(serverIn(referenceText("kv-server"))));
  expect(coverage.at(-1)).toMatch(/135 clients.*270 keys/);
});

test("generated strings depend on the seed, and fit into a saved failure", () => {
  expect(new Set(generatedStrings(1))).not.toEqual(new Set(generatedStrings(2)));
  for (const schedule of generatedData(1).schedules(1))
    expect(readSchedule(kvServer, schedule)).toEqual(schedule);
});
