// Whole checks of these bugs, and of all correct solutions, are in judge.campaign.test.ts.
import { expect, test } from "vitest";
import { generatedStrings } from "../../../src/tools/projects/awkward-strings.ts";
import {
  kvServer,
  readSchedule,
  replay,
  replicatedStore,
  type ServerFactory,
} from "../../../src/tools/projects/index.ts";
import {
  generatedData,
  longLog,
  manyClients,
  manyKeys,
  retriesAfterSnapshots,
} from "../../../src/tools/projects/workloads.ts";
import { stageOf } from "../../../src/tools/projects/stage.ts";
import { finish, judge } from "./judge.ts";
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
    schedules(1).every(
      (schedule) => replay(replicatedStore, server, readSchedule(replicatedStore, schedule)) === null,
    );
  expect(passes(workloadBugs.find((bug) => bug.name === name)!.server)).toBe(false);
  expect(passes(serverIn(referenceText("replicated-store")))).toBe(true);
});

test.each([
  [2, undefined],
  [40, expect.stringContaining("the limit for one step")],
])(
  "a long run and its replay agree on a leader that resets a timer %d times per entry",
  (times, sentence) => {
    const accept = "this.accept(slot, { ballot, command });\n    this.update({ role";
    expect(referenceText("replicated-store")).toContain(accept);
    const server = serverIn(
      referenceText("replicated-store").replace(accept, 'this.setTimer("heartbeat");'.repeat(times) + accept),
    );
    const schedule = longLog(300).schedules(1)[1]!;
    const workloads = [{ covers: "a long log", schedules: () => [schedule] }];
    const stage = stageOf(replicatedStore.service, {
      ...replicatedStore.stages[0]!,
      scenarios: [],
      workloads,
    });
    // A pass yields once, whereas a failure goes on to be shrunk.
    const [, next] = stage.search(server);
    const failure = replay(replicatedStore, server, schedule);
    expect(next?.phase === "shrinking").toBe(failure !== null);
    expect(failure?.sentence).toEqual(sentence);
  },
);

test.each([
  ["an empty value", "survives restarts"],
  ["an append to the empty key", "keeps its storage bounded"],
  ["a long value", "keeps its storage bounded"],
])("a server that does not persist %s fails “%s”", (what, stage) => {
  const { server } = workloadBugs.find(({ name }) => name === `does not persist ${what}`)!;
  expect(judge("kv-server", server).failed?.stage).toBe(stage);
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
