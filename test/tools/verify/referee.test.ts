import { expect, test } from "vitest";
import type { Model } from "../../../src/engine/check/index.ts";
import type { Observation, Property, Protocol } from "../../../src/protocols/core/index.ts";
import { swarm } from "../../../src/engine/sim/index.ts";
import { asStorms, refereeOf } from "../../../src/tools/verify/index.ts";

interface Desk {
  readonly state: number;
  readonly message: "more";
  readonly request: "first" | "second";
  readonly persisted: never;
  readonly timer: "later";
  readonly decision: number;
}

/** Tells node 1 of each request, which counts them; node 0 answers when its timer rings. */
const protocol: Protocol<Desk> = {
  name: "a desk",
  initial: () => 0,
  step(state, { kind }) {
    if (kind === "timer") return { state, effects: [{ kind: "decide", decision: state }] };
    if (kind === "message") return { state: state + 1, effects: [] };
    if (kind === "start") return { state, effects: [] };
    return {
      state: state + 1,
      effects: [
        { kind: "send", to: 1, message: "more" },
        { kind: "set-timer", timer: "later", after: { min: 50_000, max: 50_000 } },
      ],
    };
  },
};

/** Broken as soon as the number that it makes of events reaches a limit. */
const below = (
  limit: number,
  count: (before: number, event: Observation<Desk>) => number,
): Property<Desk> => ({
  name: "in bounds",
  initial: 0,
  observe: (before, _, event) => count(before as number, event),
  violation: (sum) => ((sum as number) >= limit ? "that must not happen" : null),
});

const model: Model<Desk> = {
  protocol,
  nodes: 2,
  requests: [
    { node: 0, request: "first" },
    { node: 0, request: "second" },
  ],
};

const hurries = below(2, (waiting, { kind }) =>
  kind === "request" ? waiting + 1 : kind === "decide" || kind === "start" ? 0 : waiting,
);

test.each<readonly [string, Partial<Model<Desk>>, Property<Desk>]>([
  [
    "the order of requests",
    { requestOrder: "listed" },
    below(2, (seen, event) => (event.kind !== "request" ? seen : event.request === "first" ? -9 : seen + 2)),
  ],
  ["clients that wait", { requestOrder: "one at a time" }, hurries],
  ["timers that are off", { timers: "off" }, below(1, (rung, { kind }) => (kind === "timer" ? 1 : rung))],
  [
    "the bounds of states",
    { within: { name: "one request", state: (count) => count < 2 } },
    below(2, (asked, { kind }) => (kind === "request" ? asked + 1 : asked)),
  ],
  [
    "how many crashes there may be",
    { crashes: { most: 1 } },
    below(4, (started, { kind }) => (kind === "start" ? started + 1 : started)),
  ],
])("refereeOf makes randomised runs respect %s", (_, changes, property) => {
  const bounded = { ...model, ...changes };
  // Requests are drawn in any order, as in the storms that earlier releases saved.
  const profile = asStorms({ ...bounded, requestOrder: "any" });
  const storms = { protocol, properties: [property], storms: profile, runs: 150 };
  expect(swarm(storms).failure).not.toBeNull();
  expect(swarm({ ...storms, referee: () => refereeOf(bounded) }).failure).toBeNull();
});

test("a message that `within` refuses blocks its FIFO link, but no other", () => {
  const within = { name: "small counts", state: (count: number) => count < 2 };
  const { admits } = refereeOf({ ...model, network: { kind: "fifo" }, within });
  const deliver = (from: number, state: number) =>
    admits(1, { kind: "message", from, message: "more" }, { state, effects: [] });
  expect([deliver(0, 1), deliver(0, 2), deliver(0, 1), deliver(1, 1)]).toEqual([true, false, false, true]);
});
