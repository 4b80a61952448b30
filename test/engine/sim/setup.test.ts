import { describe, expect, it } from "vitest";
import {
  at,
  reliableNetwork,
  PropertyViolation,
  assertNoViolation,
  simulate,
  unreliableNetwork,
  type Network,
  type Setup,
  type TraceEvent,
} from "../../../src/engine/sim/index.ts";
import { majority, nodes, type Property } from "../../../src/protocols/core/index.ts";
import { agreement } from "../../../src/protocols/properties/index.ts";
import { propose, singleDecree, type SingleDecree } from "../../../src/protocols/single-decree/index.ts";
import { ask, decide, inputsOf, persist, play, send, setTimer, type Puppet } from "./puppet.ts";

const network = (odd: Partial<Network>): Partial<Setup<Puppet>> => ({
  network: { ...reliableNetwork, ...odd },
});

describe("simulate rejects an invalid setup", () => {
  const refused: readonly (readonly [string, Partial<Setup<Puppet>>])[] = [
    ["setup.nodes must be a whole number of at least 1, or a list of names; got 0.", { nodes: 0 }],
    ["setup.nodes is empty; a run needs at least one node.", { nodes: [] }],
    ["A seed must be an integer; got 0.5.", { seed: 0.5 }],
    ["network.loss must be a probability from 0 to 1; got 1.5.", network({ loss: 1.5 })],
    [
      "A period in network.spells ends at 5, which is not after its start at 5.",
      network({ spells: [{ from: 5, to: 5, link: {} }] }),
    ],
    ["network.duplication must be a probability from 0 to 1; got NaN.", network({ duplication: NaN })],
    [
      "network.latency.latency must not be negative; got -1.",
      network({ latency: { kind: "constant", latency: -1 } }),
    ],
    [
      "network.latency.latency must be in whole microseconds; got 0.5.",
      network({ latency: { kind: "constant", latency: 0.5 } }),
    ],
    [
      "network.latency: min 5 is greater than max 1.",
      network({ latency: { kind: "uniform", min: 5, max: 1 } }),
    ],
    [
      "network.loss must be a probability from 0 to 1; got 2.",
      { ...network({ link: () => ({ loss: 2 }) }), schedule: [ask(0, 0, send(1, "hello"))] },
    ],
    [
      "A crash is scheduled at -5; a time must be a non-negative whole number of microseconds.",
      { schedule: [at(-5, { kind: "crash", node: 0 })] },
    ],
    ["A crash refers to node 7; the nodes are 0 to 1.", { schedule: [at(5, { kind: "crash", node: 7 })] }],
    [
      'The partition "split" lists node 0 twice; put it in one group.',
      { schedule: [at(5, { kind: "partition", label: "split", groups: [[0], [1, 0]] })] },
    ],
    [
      "A crashBefore rule refers to node 3; the nodes are 0 to 1.",
      { crashBefore: [{ node: 3, effect: () => true }] },
    ],
    [
      "crashBefore.nth counts matching effects from 1; got 0.",
      { crashBefore: [{ node: 0, effect: () => true, nth: 0 }] },
    ],
    ["A clock rate must be a positive number (1 is an exact clock); got 0.", { clockRates: [0] }],
    ["setup.clockRates lists 3 clocks for 2 nodes.", { clockRates: [1, 1, 1] }],
    ["setup.untilTime must not be negative; got -1.", { untilTime: -1 }],
    ["setup.untilSteps must not be negative; got NaN.", { untilSteps: NaN }],
  ];

  it.each(refused)("%s", (sentence, setup) => {
    expect(() => play(setup)).toThrow(sentence);
  });
});

describe("simulate rejects a protocol", () => {
  it("when it sends to a node that does not exist", () => {
    expect(() => play({ schedule: [ask(0, 0, send(9, "hello"))] })).toThrowErrorMatchingInlineSnapshot(
      `[RangeError: puppet sends a message to node 9; the nodes are 0 to 1.]`,
    );
  });

  it("when it sets a timer with min above max", () => {
    expect(() =>
      play({ schedule: [ask(0, 0, setTimer("alarm", { min: 5, max: 1 }))] }),
    ).toThrowErrorMatchingInlineSnapshot(
      `[RangeError: puppet sets the timer "alarm" to run from 5 to 1; min and max must be whole microseconds with 0 <= min <= max.]`,
    );
    expect(() => play({ schedule: [ask(0, 0, setTimer("alarm", 5 as never))] })).toThrow(
      "Give it { min, max }",
    );
  });
});

describe("a run ends", () => {
  const hello = [ask(0, 0, send(1, "hello")), ask(1_000, 0, persist("late"))];

  it("quietly, when nothing is left to happen", () => {
    expect(play({ schedule: hello })).toMatchObject({ ended: "quiet", endedAt: 1_000, steps: 5 });
  });

  it("at its time limit; what is due at that very moment still happens", () => {
    expect(play({ schedule: hello, untilTime: 10 })).toMatchObject({
      ended: "time limit",
      endedAt: 10,
      steps: 4,
    });
  });

  it("at its step limit", () => {
    expect(play({ schedule: hello, untilSteps: 3 })).toMatchObject({ ended: "step limit", steps: 3 });
  });
});

it("the trace uses the setup's node names, or numbers by default", () => {
  expect(play({ nodes: ["Kurla", "Bandra"] }).trace.names).toEqual(["Kurla", "Bandra"]);
  expect(play({}).trace.names).toEqual(["node 0", "node 1"]);
});

it("simulate gives the same run with the trace off", () => {
  const schedule = [ask(0, 0, send(1, "hello"))];
  const quiet = play({ schedule, trace: "off" });
  expect(quiet.trace.events).toEqual([]);
  expect(inputsOf(quiet, 1)).toEqual(["0: hello"]);
  expect({ ...quiet, trace: null }).toEqual({ ...play({ schedule }), trace: null });
});

it.each(["full", "off"] as const)(
  "an observer is shown every event of a run as it happens (trace %s)",
  (trace) => {
    const setup = {
      protocol: singleDecree<string>({ quorums: majority(nodes(3)) }),
      nodes: 3,
      seed: 4,
      network: unreliableNetwork,
      schedule: [propose(0, "pumps"), at<SingleDecree<string>>(20_000, { kind: "crash", node: 1 })],
    };
    const seen: TraceEvent<SingleDecree<string>>[] = [];
    simulate({ ...setup, trace, observer: (event) => seen.push(event) });
    expect(seen).toEqual(simulate(setup).trace.events);
  },
);

const quarrel = {
  properties: [agreement<Puppet>()],
  schedule: [ask(0, 0, decide("drains")), ask(50, 1, decide("roads"), send(0, "ha")), ask(90, 0)],
};

/** Nobody may say this word. */
const never = (word: string): Property<Puppet, boolean> => ({
  name: "decency",
  initial: false,
  observe: (memory, _, event) => memory || (event.kind === "send" && event.message === word),
  violation: (memory) => (memory ? `somebody said ${word}` : null),
});

describe("a run that breaks a property", () => {
  const run = play(quarrel);

  it("ends there, and says what is wrong, where, and after how many events", () => {
    expect(run.ended).toBe("violation");
    expect(run.violation).toEqual({
      property: "agreement",
      problem: 'node 1 decided "roads" after "drains" had been decided',
      seed: 1,
      at: 50,
      events: run.trace.events.length,
    });
  });

  it("has a trace that ends with the event that broke it", () => {
    expect(run.trace.events.at(-1)).toMatchObject({ kind: "decide", node: 1, at: 50 });
    const lost = play({
      properties: [never("damn")],
      network: { latency: { kind: "constant", latency: 1 }, loss: 1, duplication: 0, ordering: "any" },
      schedule: [ask(0, 0, send(1, "hello"), send(1, "damn"), send(1, "sorry"))],
    });
    expect(lost.trace.events.at(-1)).toMatchObject({ kind: "send", message: "damn" });
  });

  it("makes assertNoViolation throw with the seed in its message", () => {
    expect(() => assertNoViolation(run)).toThrow(PropertyViolation);
    expect(() => assertNoViolation(run)).toThrowErrorMatchingInlineSnapshot(
      `[PropertyViolation: agreement is violated: node 1 decided "roads" after "drains" had been decided (seed 1, after 6 events, at 50 µs; the same setup and seed replay it.)]`,
    );
  });

  it("is reproducible from its seed", () => {
    expect(play(quarrel)).toEqual(run);
  });
});

it("assertNoViolation returns a run that has no violation", () => {
  const run = play({ properties: [never("damn")], schedule: [ask(0, 0, send(1, "hello"))] });
  expect(assertNoViolation(run)).toBe(run);
});
