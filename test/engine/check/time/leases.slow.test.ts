import { expect, test } from "vitest";
import { explore, type Model, type Report } from "../../../../src/engine/check/index.ts";
import {
  milliseconds,
  type Effect,
  type NodeId,
  type Property,
  type Protocol,
} from "../../../../src/protocols/core/index.ts";

/** A server lends a lock for 100 ms, and workers use it. */
interface Lease {
  readonly state: {
    readonly holder: NodeId | null;
    readonly queue: readonly NodeId[];
    readonly askedAt: number;
    readonly isInside: boolean;
    readonly renewals: number;
  };
  readonly message: "acquire" | "granted";
  readonly request: "work";
  readonly persisted: never;
  readonly timer: "expired" | "stop" | "renew";
  readonly decision: "enter" | "leave";
}

interface Habits {
  /** When a worker's lease begins: when it asked, or when the answer came. */
  readonly from: "ask" | "receipt";
  /** How much earlier a worker stops. */
  readonly margin?: number;
  /** How often a worker asks again after half of its time. */
  readonly renewals?: number;
}

const length = milliseconds(100);
const server = 0;

function lease({ from, margin = 0, renewals = 0 }: Habits): Protocol<Lease> {
  const after = (duration: number) => ({ min: duration, max: duration });
  const ask: Effect<Lease> = { kind: "send", to: server, message: "acquire" };
  const expiry: Effect<Lease> = { kind: "set-timer", timer: "expired", after: after(length) };
  const grant = (to: NodeId): readonly Effect<Lease>[] => [expiry, { kind: "send", to, message: "granted" }];
  return {
    name: "lease",
    initial: () => ({ holder: null, queue: [], askedAt: 0, isInside: false, renewals }),
    step(state, input, { now }) {
      switch (input.kind) {
        case "start":
          return { state, effects: [] };
        case "request":
          return { state: { ...state, askedAt: now }, effects: [ask] };
        case "timer":
          if (input.timer === "expired") {
            const [next, ...queue] = state.queue;
            if (next === undefined) return { state: { ...state, holder: null }, effects: [] };
            return { state: { ...state, holder: next, queue }, effects: grant(next) };
          }
          if (input.timer === "renew")
            return { state: { ...state, askedAt: now, renewals: state.renewals - 1 }, effects: [ask] };
          return { state: { ...state, isInside: false }, effects: [{ kind: "decide", decision: "leave" }] };
        case "message": {
          if (input.message === "acquire") {
            if (state.holder === null || state.holder === input.from)
              return { state: { ...state, holder: input.from }, effects: grant(input.from) };
            return { state: { ...state, queue: [...state.queue, input.from] }, effects: [] };
          }
          const begin = from === "ask" ? state.askedAt : now;
          const left = begin + length - margin - now;
          if (left <= 0) return { state, effects: [] };
          return {
            state: { ...state, isInside: true },
            effects: [
              ...(state.isInside ? [] : [{ kind: "decide", decision: "enter" } as const]),
              { kind: "set-timer", timer: "stop", after: after(left) },
              ...(state.renewals === 0
                ? []
                : [{ kind: "set-timer", timer: "renew", after: after(milliseconds(50)) } as const]),
            ],
          };
        }
      }
    },
  };
}

const alone: Property<Lease, readonly NodeId[]> = {
  name: "one worker at a time",
  initial: [],
  watches: ["decide"],
  observe: (inside, node, event) =>
    event.kind !== "decide"
      ? inside
      : event.decision === "enter"
        ? [...inside, node].sort((a, b) => a - b)
        : inside.filter((one) => one !== node),
  violation: (inside) => (inside.length > 1 ? `workers ${inside.join(" and ")} are inside` : null),
};

function verdict(habits: Habits, time: Partial<Model<Lease>["time"]>): Report<Lease> {
  const report = explore<Lease>({
    protocol: lease(habits),
    nodes: ["server", "Ann", "Ben"],
    requests: [
      { node: 1, request: "work" },
      { node: 2, request: "work" },
    ],
    properties: [alone],
    sometimes: [
      { name: "Ann enters", event: (node) => node === 1 },
      { name: "Ben enters", event: (node, event) => node === 2 && event.kind === "decide" },
    ],
    time: { tick: milliseconds(10), until: milliseconds(260), ...time },
  });
  if (report.violation === null) {
    expect(report).toMatchObject({ ended: "exhausted", gaps: [], readsClock: false });
    expect(report.sometimes.filter(({ witness }) => witness === null)).toEqual([]);
  }
  return report;
}

const ms = milliseconds;

test.each([
  ["counts from the ask", { from: "ask" }, { delay: { max: ms(30) } }],
  ["counts from the ask, and messages take any time", { from: "ask" }, { until: ms(200) }],
  [
    "stops 20 ms earlier, and clocks are 10 % wrong",
    { from: "ask", margin: ms(20) },
    { drift: 0.1, delay: { max: ms(10) } },
  ],
  [
    "stops 20 ms earlier, and may stand still for 20 ms",
    { from: "ask", margin: ms(20) },
    { pause: ms(20), delay: { max: ms(10) } },
  ],
  ["renews, and counts from the ask", { from: "ask", renewals: 1 }, { delay: { max: ms(20) } }],
] as const)("a lease holds if the worker %s", (_, habits, time) => {
  expect(verdict(habits, time).violation).toBeNull();
});

test.each([
  ["counts from the receipt", { from: "receipt" }, { delay: { max: ms(30) } }],
  [
    "counts from the receipt, and messages take longer than the lease",
    { from: "receipt" },
    { delay: { min: ms(110), max: ms(120) }, until: ms(600) },
  ],
  ["leaves no margin, and clocks are 20 % wrong", { from: "ask" }, { drift: 0.2, delay: { max: ms(10) } }],
  [
    "leaves too small a margin for clocks that are 30 % wrong",
    { from: "ask", margin: ms(20) },
    { drift: 0.3, delay: { max: ms(10) } },
  ],
  [
    "leaves no margin, and may stand still for 30 ms",
    { from: "ask" },
    { pause: ms(30), delay: { max: ms(10) } },
  ],
  [
    "renews, and counts from the receipt",
    { from: "receipt", margin: ms(10), renewals: 1 },
    { delay: { max: ms(20) } },
  ],
] as const)("a lease breaks if the worker %s", (_, habits, time) => {
  const { violation } = verdict(habits, time);
  expect(violation).toMatchObject({ property: "one worker at a time" });
  // Time never goes back.
  const times = violation!.script.map(({ at }) => at!);
  expect(times).toEqual(times.toSorted((a, b) => a - b));
});
