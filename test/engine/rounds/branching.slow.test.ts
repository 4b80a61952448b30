import { expect, test } from "vitest";
import { Archive } from "../../../src/engine/rounds/branching/archive.ts";
import { orderOf, shapeOf, tracer, writesIn } from "../../../src/engine/rounds/branching/fingerprints.ts";
import { beforeLongerBallot } from "../../../src/engine/rounds/branching/high-ballots.ts";
import { modeOf } from "../../../src/engine/rounds/branching/modes.ts";
import { Mover } from "../../../src/engine/rounds/branching/moves.ts";
import { OldMessages } from "../../../src/engine/rounds/branching/old-messages.ts";
import { BranchingRun } from "../../../src/engine/rounds/branching/run.ts";
import {
  BranchingSearch,
  parseSchedule,
  recordSchedule,
  runSchedule,
} from "../../../src/engine/rounds/index.ts";
import { createRandom } from "../../../src/protocols/core/index.ts";
import { plantedBugs } from "../../tools/projects/planted/index.ts";
import { correctSolutions } from "../../tools/projects/solutions/index.ts";
import { variantsOfReferences } from "../../tools/projects/variants.ts";
import { setUp } from "./set-up.ts";

const replicated = [...correctSolutions, ...variantsOfReferences].filter(
  ({ project }) => project !== "kv-server",
);

test.each(replicated)("BranchingSearch gets calls answered by $name, and does not accuse it", (solution) => {
  const { system, empty, profile } = setUp(solution);
  const search = new BranchingSearch(system, empty, profile);

  while (search.steps < 6_000) expect(search.next()).toBeNull();

  expect(search.answered / search.branches).toBeGreaterThan(0.1);
});

test.each(["does not persist its promise", "plain-paxos: counts promises of an earlier ballot"])(
  "BranchingSearch returns a valid schedule that fails from the start for the bug “%s”",
  (name) => {
    const { system, empty, profile, service } = setUp(plantedBugs.findLast((bug) => bug.name === name)!);
    const search = new BranchingSearch(system, empty, profile);

    let accused = null;
    while (accused === null && search.steps < 200_000) accused = search.next();

    const schedule = parseSchedule(JSON.parse(JSON.stringify(accused)), service.isOperation);
    expect(runSchedule(system, schedule).problem).toEqual({ kind: "not linearizable" });
  },
);

test.each([
  ["class-paxos", 12, [{ round: 9 }, { round: 8 }]],
  ["the reference of paxos-server", 102, [{ round: 99 }, { round: 98 }]],
  ["numbered-paxos", 102, [99, 96]],
  ["class-paxos", 5, []],
])("beforeLongerBallot lets %s begin %d ballots, and finds the promises %j", (name, ballots, promises) => {
  const { system, empty, profile } = setUp(correctSolutions.find((one) => one.name === name)!);
  const run = new BranchingRun(system, empty, profile, modeOf(empty, profile));
  run.start();

  const disks = beforeLongerBallot(run, ballots).map((restore) => {
    restore();
    return run.outlooks[2]!.disk;
  });

  expect(disks).toMatchObject(promises.map((promised) => ({ promised })));
});

test.each(["raft", "viewstamped", "plain-paxos"])(
  "a run of %s that is taken back to random checkpoints ends like a replay of its schedule",
  (name) => {
    const { system, empty, profile } = setUp(
      correctSolutions.find((one) => one.name === name)!,
      5,
    );
    const mode = modeOf(empty, profile);
    const run = new BranchingRun(system, empty, profile, mode);
    const random = createRandom(1);
    const traced = { ...system, workload: () => system.workload(tracer) };
    const oldMessages = new OldMessages(random);
    run.start();
    const checkpoints = [run.checkpoint()];
    for (let branch = 0; branch < 60; branch++) {
      random.pick(checkpoints.slice(-5))();
      new Mover(run, profile, random, oldMessages, mode).move();
      run.observe();
      checkpoints.push(run.checkpoint());

      const { calls, taken } = recordSchedule(traced, run.schedule);
      expect(run.world.history.calls).toEqual(calls);
      expect(run.world.cluster.hosts.map(({ state }) => state)).toEqual(
        system.names.map((_, node) => taken.findLast((step) => step.node === node)!.transition.state),
      );
    }
    expect(run.rounds.length).toBeGreaterThan(10);
  },
);

test("writesIn finds the values of writes in data of any format, also after appends", () => {
  expect(writesIn({ log: [[1, tracer(0)]], data: { x: tracer(1) + tracer(3) }, role: "leader" })).toBe(
    0b1011,
  );
});

test("shapeOf ignores numbers, and orderOf keeps only their order", () => {
  expect(shapeOf({ ballot: 1, value: "a" })).toBe(shapeOf({ ballot: 7, value: "a" }));
  expect(shapeOf({ ballot: 1, value: "a" })).not.toBe(shapeOf({ ballot: 1, value: "b" }));
  expect(orderOf([1, 5, 5])).toBe(orderOf([2, 3, 3]));
  expect(orderOf([1, 5, 5])).not.toBe(orderOf([5, 1, 5]));
});

test("an Archive prefers a rare shelf to a crowded one, and keeps the shortest run to a slot", () => {
  const archive = new Archive<string>(createRandom(1));
  for (let slot = 1; slot < 1_000; slot++) archive.offer({ shelf: 1, slot }, 5, () => "common");
  for (const length of [20, 10, 30]) archive.offer({ shelf: 2, slot: 0 }, length, () => `rare in ${length}`);

  const picks = Array.from({ length: 100 }, () => archive.pick());

  expect(new Set(picks)).toEqual(new Set(["common", "rare in 10"]));
  expect(picks.filter((pick) => pick !== "common").length).toBeGreaterThan(60);
});

test("a full Archive makes room for new situations instead of growing", () => {
  const archive = new Archive<number>(createRandom(1));
  for (let slot = 0; slot < 5_000; slot++) archive.offer({ shelf: 1, slot }, 5, () => slot);

  const kept = new Set(Array.from({ length: 10_000 }, () => archive.pick()));

  expect(kept.size).toBe(400);
  expect(kept).toContain(4_999);
});
