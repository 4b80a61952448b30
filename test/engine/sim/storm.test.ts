import { describe, expect, it } from "vitest";
import {
  drawStorm,
  defaultFaults,
  randomFaults,
  runStorm,
  shrinkStorm,
  swarm,
  swarmStepwise,
  type Action,
  type Scheduled,
  type StormProfile,
  type Swarm,
  type SystemUnderTest,
} from "../../../src/engine/sim/index.ts";
import {
  createRandom,
  milliseconds,
  nodes,
  seconds,
  type Property,
} from "../../../src/protocols/core/index.ts";
import { always } from "../../support/always.ts";
import { play, puppet, type Puppet } from "./puppet.ts";
import * as fc from "fast-check";

const faultsOf = (seed: number, diskLoss = 0): readonly Scheduled<Puppet>[] =>
  randomFaults(nodes(5), { ...defaultFaults, diskLoss }, createRandom(seed));

const count = (faults: readonly Scheduled<Puppet>[], kind: Action<Puppet>["kind"]): number =>
  faults.filter(({ action }) => action.kind === kind).length;

describe("a random schedule of faults", () => {
  it("has the faults that its profile asks for, each with its recovery", () => {
    const faults = faultsOf(1);
    expect([count(faults, "crash"), count(faults, "restart")]).toEqual([3, 3]);
    expect([count(faults, "pause"), count(faults, "resume")]).toEqual([2, 2]);
    expect([count(faults, "partition"), count(faults, "cut"), count(faults, "heal")]).toEqual([2, 2, 4]);
  });

  it("is over when its profile says so: every node is up, none is paused, messages pass", async () => {
    await always(
      fc.property(fc.integer(), (seed) => {
        const faults = faultsOf(seed);
        expect(Math.max(...faults.map(({ at }) => at))).toBeLessThanOrEqual(defaultFaults.until);
        const everybody = nodes(5).map((to): Action<Puppet> => ({
          kind: "request",
          node: 0,
          request: [{ kind: "send", to, message: "all well?" }],
        }));
        const run = play({
          nodes: 5,
          schedule: [...faults, ...everybody.map((action) => ({ at: seconds(3), action }))],
        });
        for (const state of run.states) expect(state?.at(-1)?.what).toBe("0: all well?");
      }),
    );
  });

  it("is determined by its seed", () => {
    expect(faultsOf(5)).toEqual(faultsOf(5));
    expect(faultsOf(5)).not.toEqual(faultsOf(6));
  });

  it("loses disks only if diskLoss is set", () => {
    const losses = (diskLoss: number): number =>
      faultsOf(1, diskLoss).filter(({ action }) => action.kind === "restart" && action.disk === "lost")
        .length;
    expect([losses(0), losses(1)]).toEqual([0, 3]);
  });
});

/** Node 0 is asked now and then to say hello to node 1. */
const greetings: StormProfile<Puppet> = {
  nodes: 3,
  requests: (_, calm, random) =>
    Array.from({ length: 6 }, () => ({
      at: random.integer(0, calm),
      action: { kind: "request", node: 0, request: [{ kind: "send", to: 1, message: "hello" }] },
    })),
  late: (node) => [{ kind: "decide", decision: { value: `${node} is awake` } }],
};

/** Nobody hears more than `limit` hellos; a "property" that a few requests break. */
const atMost = (limit: number): Property<Puppet, number> => ({
  name: `at most ${limit} hellos`,
  initial: 0,
  observe: (heard, node, event) => (event.kind === "message" && node === 1 ? heard + 1 : heard),
  violation: (heard) => (heard > limit ? `node 1 heard ${heard} hellos` : null),
});

const systemUnderTest = (limit: number): SystemUnderTest<Puppet> => ({
  protocol: puppet,
  properties: [atMost(limit)],
});

describe("drawStorm", () => {
  it("is determined by its seed", () => {
    expect(drawStorm(greetings, 7)).toEqual(drawStorm(greetings, 7));
    expect(drawStorm(greetings, 7)).not.toEqual(drawStorm(greetings, 8));
  });

  it("ends with every node up and given a final request", () => {
    for (let seed = 1; seed <= 50; seed++) {
      const run = runStorm(systemUnderTest(Infinity), drawStorm(greetings, seed));
      const awake = new Set(run.decisions.map(({ decision }) => decision.value));
      expect([...awake].toSorted()).toEqual(["0 is awake", "1 is awake", "2 is awake"]);
    }
  });

  it("includes each kind of fault for some seeds, but not for all", () => {
    const kinds = Array.from({ length: 50 }, (_, seed) => {
      const { happenings } = drawStorm(greetings, seed);
      return new Set(
        happenings.map((happening) => (happening.kind === "planned" ? happening.action.kind : "strike")),
      );
    });
    for (const kind of ["crash", "pause", "partition", "cut", "strike"] as const) {
      const storms = kinds.filter((some) => some.has(kind)).length;
      expect(storms, kind).toBeGreaterThan(5);
      expect(storms, kind).toBeLessThan(50);
    }
  });

  it("schedules requests within the profile's `lengths`", () => {
    const { happenings } = drawStorm({ ...greetings, lengths: [milliseconds(5)] }, 1);
    const hellos = happenings
      .slice(0, 6)
      .map((happening) => (happening.kind === "planned" ? happening.at : NaN));
    expect(Math.max(...hellos)).toBeLessThanOrEqual(milliseconds(5));
  });
});

describe("shrinkStorm", () => {
  it("keeps what the failure needs and nothing else", () => {
    const { failure } = swarm({ ...systemUnderTest(2), storms: greetings, runs: 100 });
    const kept = failure!.shrunk.happenings.map((happening) =>
      happening.kind === "planned" ? happening.action.kind : "strike",
    );
    // Two hellos are enough where the network delivers one of them twice, and three where it does not.
    expect(new Set(kept)).toEqual(new Set(["request"]));
    expect(kept.length).toBeLessThanOrEqual(3);
    expect(failure!.violation.problem).toBe("node 1 heard 3 hellos");
  });

  it("removes every event if the failure needs none", () => {
    expect(shrinkStorm(drawStorm(greetings, 1), () => true).happenings).toEqual([]);
  });
});

describe("swarm", () => {
  const search: Swarm<Puppet> = { ...systemUnderTest(Infinity), storms: greetings, runs: 20 };

  it("reports the number of runs if none fails", () => {
    expect(swarm(search)).toEqual({ runs: 20, failure: null });
  });

  it("yields a partial report after each run with swarmStepwise", () => {
    const steps = swarmStepwise(search);
    steps.next();
    expect(steps.next()).toEqual({ done: false, value: { runs: 2, failure: null } });
  });

  it("calls onRun for every run", () => {
    const seeds: (number | null)[] = [];
    swarm({ ...search, from: 5, runs: 3, onRun: ({ trace }) => seeds.push(trace.seed) });
    expect(seeds).toEqual([5, 6, 7]);
  });
});
