import { describe, expect, it } from "vitest";
import { at, reliableNetwork, type Latency, type Run } from "../../../src/engine/sim/index.ts";
import { drawLatency, exp, ln } from "../../../src/engine/sim/network.ts";
import { createRandom, milliseconds, nodes } from "../../../src/protocols/core/index.ts";
import { always } from "../../support/always.ts";
import { ask, inputsOf, play, send, eventsOf, type Puppet } from "./puppet.ts";
import * as fc from "fast-check";

function sample(latency: Latency, count = 4_000): readonly number[] {
  const random = createRandom(1);
  return Array.from({ length: count }, () => drawLatency(latency, random)).sort((a, b) => a - b);
}

const mean = (draws: readonly number[]): number => draws.reduce((sum, draw) => sum + draw) / draws.length;

/** A hundred messages from node 0 to node 1, numbered in the order of sending. */
const hundred = nodes(100).map((nth) => ask(nth, 0, send(1, `${nth}`)));

const inOrder = nodes(100).map((nth) => `0: ${nth}`);

describe("latency", () => {
  it("is whole microseconds and never negative, whatever the distribution", async () => {
    const duration = fc.nat(milliseconds(50));
    const anyLatency: fc.Arbitrary<Latency> = fc.oneof(
      fc.record({ kind: fc.constant("constant" as const), latency: duration }),
      duration.map((min) => ({ kind: "uniform" as const, min, max: min + 100 })),
      fc.record({ kind: fc.constant("exponential" as const), min: duration, mean: duration }),
      fc.record({
        kind: fc.constant("log-normal" as const),
        median: duration,
        sigma: fc.double({ min: 0, max: 1, noNaN: true }),
      }),
    );
    await always(
      fc.property(anyLatency, fc.integer(), (latency, seed) => {
        const drawn = drawLatency(latency, createRandom(seed));
        expect(Number.isSafeInteger(drawn) && drawn >= 0).toBe(true);
      }),
    );
  });

  it("uniform: fills the span from min to max", () => {
    const draws = sample({ kind: "uniform", min: 10, max: 20 });
    expect(new Set(draws)).toEqual(new Set(nodes(11).map((step) => 10 + step)));
  });

  it("exponential: at least min, and the mean above it", () => {
    const draws = sample({ kind: "exponential", min: 1_000, mean: 5_000 });
    expect(draws[0]).toBeGreaterThanOrEqual(1_000);
    expect(mean(draws)).toBeGreaterThan(5_700);
    expect(mean(draws)).toBeLessThan(6_300);
  });

  it("log-normal: half of the draws below the median, and a long tail", () => {
    const draws = sample({ kind: "log-normal", median: 10_000, sigma: 1 });
    expect(draws[2_000]).toBeGreaterThan(9_300);
    expect(draws[2_000]).toBeLessThan(10_700);
    // One standard deviation above the median is e times it; 84 % lie below.
    expect(draws[3_364]).toBeGreaterThan(25_000);
    expect(draws[3_364]).toBeLessThan(29_500);
  });
});

describe("a link", () => {
  it("delivers what is sent, after its latency", () => {
    const run = play({ schedule: [ask(5, 0, send(1, "hello"))] });
    expect(eventsOf(run, "send", "deliver")).toEqual(["5 0 send", "15 1 deliver"]);
    expect(inputsOf(run, 1)).toEqual(["0: hello"]);
  });

  it("does not delay or lose a node's messages to itself", () => {
    const run = play({ network: { ...reliableNetwork, loss: 1 }, schedule: [ask(5, 0, send(0, "note"))] });
    expect(eventsOf(run, "deliver")).toEqual(["5 0 deliver"]);
  });

  it("loses the given share of messages, and the trace says which", () => {
    const run = play({ network: { ...reliableNetwork, loss: 0.3 }, schedule: hundred });
    const lost = run.trace.events.filter((event) => event.kind === "drop");
    expect(lost.length).toBeGreaterThan(15);
    expect(lost.length).toBeLessThan(45);
    expect(lost.every(({ why }) => why === "loss")).toBe(true);
    expect(inputsOf(run, 1)).toHaveLength(100 - lost.length);
  });

  it("uses the settings in `spells` only during their interval", () => {
    const spells = [{ from: 10, to: 20, link: { loss: 1 } }];
    const latency = { kind: "constant", latency: 1 } as const;
    const run = play({ network: { ...reliableNetwork, latency, spells }, schedule: hundred });
    expect(inputsOf(run, 1)).toEqual([...inOrder.slice(0, 10), ...inOrder.slice(20)]);
  });

  it("delivers some messages twice under one id, if it duplicates", () => {
    const run = play({ network: { ...reliableNetwork, duplication: 0.3 }, schedule: hundred });
    const ids = run.trace.events.flatMap((event) => (event.kind === "deliver" ? [event.id] : []));
    const twice = ids.length - new Set(ids).size;
    expect(twice).toBeGreaterThan(15);
    expect(twice).toBeLessThan(45);
  });

  it("reorders messages, or keeps their order if it is FIFO", () => {
    expect(inputsOf(play({ network: reliableNetwork, schedule: hundred }), 1)).not.toEqual(inOrder);
    const fifo = play({ network: { ...reliableNetwork, ordering: "fifo" }, schedule: hundred });
    expect(inputsOf(fifo, 1)).toEqual(inOrder);
  });

  it("can have its own latency, in one direction", () => {
    const run = play({
      nodes: ["Colaba", "Bandra", "Andheri"],
      network: {
        ...reliableNetwork,
        latency: { kind: "constant", latency: 10 },
        link: (from) => (from === 2 ? { latency: { kind: "constant", latency: 500 } } : undefined),
      },
      schedule: [ask(0, 2, send(0, "late")), ask(0, 1, send(0, "prompt")), ask(0, 0, send(2, "to Andheri"))],
    });
    expect(run.states[0]?.slice(2)).toEqual([
      { what: "1: prompt", at: 10 },
      { what: "2: late", at: 500 },
    ]);
    expect(run.states[2]?.at(-1)).toEqual({ what: "0: to Andheri", at: 10 });
  });
});

it("exp and ln agree with Math.exp and its inverse", async () => {
  await always(
    fc.property(fc.double({ min: -40, max: 40, noNaN: true }), (x) => {
      expect(exp(x) / Math.exp(x)).toBeCloseTo(1, 13);
      expect(ln(Math.exp(x))).toBeCloseTo(x, 12);
    }),
  );
});

it("exp and ln are accurate at the edges: exp(0), ln(1) and ln(2^-53)", () => {
  expect(ln(1)).toBe(0);
  expect(ln(2 ** -53)).toBeCloseTo(Math.log(2 ** -53), 12);
  expect(exp(0)).toBe(1);
});

const split = at<Puppet>(100, { kind: "partition", label: "sea link", groups: [[0], [1, 2]] });
const cut = at<Puppet>(100, { kind: "cut", label: "one way", from: [0], to: [1] });
const heal = (label: string, time = 200) => at<Puppet>(time, { kind: "heal", label });

const drops = (run: Run<Puppet>): readonly string[] =>
  run.trace.events.flatMap((event) =>
    event.kind === "drop" ? [`${event.at} ${event.message} ${event.why}`] : [],
  );

describe("a partition", () => {
  it("drops messages between its groups in both directions, but not within a group", () => {
    const run = play({
      nodes: 3,
      schedule: [split, ask(110, 0, send(1, "across")), ask(110, 1, send(0, "back"), send(2, "beside"))],
    });
    expect(drops(run)).toEqual(["110 across partition", "110 back partition"]);
    expect(inputsOf(run, 2)).toEqual(["1: beside"]);
  });

  it("lets messages through once healed, but does not redeliver dropped ones", () => {
    const run = play({
      nodes: 3,
      schedule: [split, ask(110, 0, send(1, "lost")), heal("sea link"), ask(210, 0, send(1, "through"))],
    });
    expect(inputsOf(run, 1)).toEqual(["0: through"]);
  });

  it("drops messages that are in flight when it begins", () => {
    const run = play({ nodes: 3, schedule: [ask(95, 0, send(1, "too late")), split] });
    expect(drops(run)).toEqual(["105 too late partition"]);
  });

  it("does not affect nodes that are in no group", () => {
    const run = play({ nodes: 4, schedule: [split, ask(110, 3, send(0, "a"), send(1, "b"))] });
    expect(drops(run)).toEqual([]);
  });

  it("may overlap a cut: messages pass only when both are healed", () => {
    const run = play({
      nodes: 3,
      schedule: [
        split,
        cut,
        heal("sea link", 200),
        ask(210, 0, send(1, "still cut")),
        heal("one way", 300),
        ask(310, 0, send(1, "free")),
      ],
    });
    expect(drops(run)).toEqual(["210 still cut partition"]);
    expect(inputsOf(run, 1)).toEqual(["0: free"]);
  });
});

it("a cut stops one direction only", () => {
  const run = play({ schedule: [cut, ask(110, 0, send(1, "there")), ask(110, 1, send(0, "back"))] });
  expect(drops(run)).toEqual(["110 there partition"]);
  expect(inputsOf(run, 0)).toContain("1: back");
});
