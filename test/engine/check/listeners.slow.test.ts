import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { explore, type Model } from "../../../src/engine/check/index.ts";
import { compareBallots, majority } from "../../../src/protocols/core/index.ts";
import { always } from "../../support/always.ts";
import { neverDecides, pinger } from "./pinger.ts";
import { randomModel, withListener } from "./random-model.ts";
import {
  learnerRole,
  singleDecree,
  type Roles,
  type SingleDecree,
  singleDecreeSafety,
} from "../../../src/protocols/single-decree/index.ts";

type V = SingleDecree<string>;

const quorums = majority([0, 1, 2]);
const learner = 3;

/** Three acceptors, two of which propose, and one node that only learns. */
function model(roles: Partial<Roles<string>> = {}): Model<V> {
  return {
    protocol: singleDecree<string>({ quorums, learners: [learner], roles }),
    nodes: 4,
    requests: [0, 1].map((node) => ({ node, request: { kind: "propose", value: `plan of ${node}` } })),
    properties: singleDecreeSafety(quorums),
    sometimes: [{ name: "a value is learned", event: (_, event) => event.kind === "decide" }],
    timers: "off",
    within: {
      name: "two ballots",
      message: ({ ballot }) => compareBallots(ballot, { round: 1, node: 1 }) <= 0,
    },
  };
}

/** Believes the first acceptor it hears. */
const hasty: Partial<Roles<string>> = {
  learner: {
    ...learnerRole<string>(),
    onAccepted: (state, _, { ballot, value }) =>
      state.learned === null ? { votes: [], learned: { ballot, value } } : state,
  },
};

describe("the `listeners` reduction", () => {
  test("gives the same verdict with fewer states", () => {
    const whole = explore(model());
    const last = explore({ ...model(), listeners: [learner] });
    expect(whole).toMatchObject({ ended: "exhausted", violation: null });
    expect(last).toMatchObject({ ended: "exhausted", violation: null });
    expect(last.sometimes[0]!.witness).toHaveLength(whole.sometimes[0]!.witness!.length);
    expect(last.states).toBeLessThan(whole.states / 2);
  });

  test("finds a learner that decides too early, with an equally short counterexample", () => {
    const whole = explore(model(hasty));
    const last = explore({ ...model(hasty), listeners: [learner] });
    expect(whole.violation?.property).toBe("learned implies chosen");
    expect(last.violation?.property).toBe("learned implies chosen");
    expect(last.violation?.script).toHaveLength(whole.violation!.script.length);
  });

  test("rejects a node that gets requests, sends messages or does not exist", () => {
    expect(() => explore({ ...model(), listeners: [0] })).toThrowErrorMatchingInlineSnapshot(
      `[RangeError: Node 0 is listed in model.listeners, so it cannot receive requests.]`,
    );
    expect(() => explore({ ...model(), listeners: [2] })).toThrowErrorMatchingInlineSnapshot(
      `[RangeError: Node 2 is listed in model.listeners but sends a message; remove it from the list.]`,
    );
    expect(() => explore({ ...model(), listeners: [7] })).toThrow("the nodes are 0 to 3");
  });
});

test("the `listeners` reduction finds a violation caused by a duplicate message", () => {
  const second = (state: { readonly count: number }): unknown => ({
    state: { count: 1 },
    effects: state.count === 1 ? [{ kind: "decide", decision: "twice" }] : [],
  });
  const network = { kind: "unordered", duplication: 1 };
  for (const listeners of [[], [1]]) {
    const { violation } = explore(pinger({ network, listeners, properties: [neverDecides] }, second));
    expect(violation?.script.map(({ kind }) => kind)).toEqual(["request", "duplicate", "deliver"]);
  }
});

test("the `listeners` reduction preserves verdicts and counterexample lengths on random protocols", async () => {
  let broken = 0;
  await always(
    fc.property(randomModel, (random) => {
      const { model, listener } = withListener(random);
      fc.pre(listener > 0);
      const limits = { depth: 6, states: 5_000 };
      const whole = explore(model, limits);
      fc.pre(whole.ended !== "state limit");
      const last = explore({ ...model, listeners: [listener] }, limits);
      expect(last.violation?.property).toBe(whole.violation?.property);
      expect(last.violation?.script.length).toBe(whole.violation?.script.length);
      broken += whole.violation === null ? 0 : 1;
    }),
    200,
  );
  expect(broken).toBeGreaterThan(10);
});
