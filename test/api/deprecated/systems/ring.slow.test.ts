import { describe, expect, it } from "vitest";
import { createRandom, milliseconds, nodes, seconds } from "../../../../src/protocols/core/index.ts";
import { at, type Scheduled } from "../../../../src/engine/sim/index.ts";
import { ringDay, type RingDay } from "../../../../src/api/deprecated/systems/ring/scenario.ts";
import type { Ring } from "../../../../src/api/deprecated/systems/ring/vocabulary.ts";
import { seedsUpTo } from "../../../../src/course/scenarios/scenario.ts";

const crash = (...crashed: readonly number[]): readonly Scheduled<Ring>[] =>
  crashed.map((node) => at(seconds(1), { kind: "crash", node }));

const cut = (one: number, other: number): Scheduled<Ring> =>
  at(seconds(1), { kind: "partition", label: `${one} and ${other}`, groups: [[one], [other]] });

const decisionsOfKind = ({ run }: RingDay, kind: string) =>
  run.decisions
    .filter(({ decision }) => decision.kind === kind)
    .map(({ node, decision }) => ({ node, ...decision }));

describe("a membership ring of seven nodes", () => {
  it("keeps all members while nothing fails", () => {
    const { run } = ringDay();
    expect(run.decisions).toEqual([]);
    expect(run.states.every((state) => state?.hasLeft === false)).toBe(true);
  });

  it("replaces a crashed node and builds a new replica with all the data", () => {
    const day = ringDay({ faults: crash(4) });
    expect(decisionsOfKind(day, "replaces")).toEqual([
      { node: 3, kind: "replaces", gone: 4 },
      { node: 5, kind: "replaces", gone: 4 },
    ]);
    expect(decisionsOfKind(day, "leaves")).toEqual([]);
    const [built] = decisionsOfKind(day, "replica");
    const texts = day.run.states.map((state) => state?.group.replica.service.texts ?? []);
    expect(texts[built!.node]).toHaveLength(60);
    expect(texts[built!.node]).toEqual(texts[0]);
  });

  it("does not readmit a crashed node that restarts", () => {
    const back = at<Ring>(seconds(4), { kind: "restart", node: 4 });
    const day = ringDay({ faults: [...crash(4), back] });
    expect(decisionsOfKind(day, "leaves")).toEqual([{ node: 4, kind: "leaves", why: "restart" }]);
    expect(day.run.violation).toBeNull();
  });

  it("evicts exactly one of two neighbours whose link is cut", () => {
    const day = ringDay({ faults: [cut(2, 3)] });
    expect(decisionsOfKind(day, "leaves")).toHaveLength(1);
    expect(decisionsOfKind(day, "replaces").length).toBeGreaterThan(0);
    expect(day.run.violation).toBeNull();
  });

  it("assigns the same work to two nodes if a link is cut and arbitration is off", () => {
    const day = ringDay({ faults: [cut(2, 3)], arbitration: false });
    expect(day.run.violation).toMatchObject({ property: "one node for each part of the work" });
  });

  it("loses all members if the arbitrators are unavailable", () => {
    const day = ringDay({ faults: crash(0, 4), until: seconds(8) });
    expect(decisionsOfKind(day, "leaves")).toEqual(
      [1, 3, 5, 6, 2].map((node) => ({ node, kind: "leaves", why: "no verdict" })),
    );
  });
});

/** Cuts between any two nodes, one way or both, and one crash. */
function randomFaultRun(seed: number, arbitration = true): RingDay {
  const random = createRandom(seed);
  const moment = () => random.integer(seconds(1), seconds(3));
  const cuts = nodes(3).map((nth): Scheduled<Ring> => {
    const [from, to] = random.shuffle(nodes(7));
    return random.chance(0.5)
      ? { at: moment(), action: { kind: "cut", label: `${nth}`, from: [from!], to: [to!] } }
      : { ...cut(from!, to!), at: moment() };
  });
  const faults = [...cuts, at<Ring>(moment(), { kind: "crash", node: random.integer(1, 6) })];
  return ringDay({ seed, faults, arbitration, until: seconds(3) + milliseconds(5_000) });
}

describe("a membership ring with random link failures", () => {
  const seeds = seedsUpTo(30);

  it("never replaces a node that still works", { timeout: 60_000 }, () => {
    const all = seeds.map((seed) => randomFaultRun(seed));
    expect(all.flatMap(({ run }) => (run.violation === null ? [] : [run.violation]))).toEqual([]);
    expect(all.some((day) => decisionsOfKind(day, "replaces").length > 0)).toBe(true);
    expect(all.some((day) => decisionsOfKind(day, "leaves").length > 0)).toBe(true);
  });

  it("violates safety without arbitration", { timeout: 60_000 }, () => {
    expect(seeds.some((seed) => randomFaultRun(seed, false).run.violation !== null)).toBe(true);
  });
});
