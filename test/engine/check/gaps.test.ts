import { expect, test } from "vitest";
import { explore, type Model } from "../../../src/engine/check/index.ts";
import { linearizability, register, type ClientLens } from "../../../src/protocols/properties/index.ts";
import { pinger, type Pinger } from "./pinger.ts";
import { modelOf, timer, type Sketch } from "./sketch.ts";

/** Calls the client by another number when it is answered. */
const crossed: ClientLens<Pinger, { kind: "read" }, string> = (client, event) => {
  if (event.kind === "request") return { kind: "invoke", client, operation: { kind: "read" } };
  return event.kind === "decide" ? { kind: "return", client: client + 1, result: event.decision } : null;
};

test.each<readonly [string, object, string]>([
  ["the model has no properties", { sometimes: [] }, "Nothing was checked"],
  ["no step is possible", { requests: [] }, "there are no requests, timers or messages"],
  [
    "within allows nothing",
    { within: { name: "few", message: () => false } },
    '`within` ("few") excludes every step',
  ],
  [
    "a property sees nothing to judge",
    { properties: [linearizability(register("done"), crossed as never)] },
    '"linearizability (register)" had nothing to check: it saw no call that was answered.',
  ],
  [
    "what a property watches never happens",
    {
      properties: [
        { name: "no writes", initial: 0, watches: ["persist"], observe: () => 1, violation: () => null },
      ],
    },
    '"no writes" had nothing to check: it watches persist, which never happened.',
  ],
  [
    "a request is cut off",
    {
      requests: [
        { node: 0, request: "go" },
        { node: 1, request: "too" },
      ],
      within: { name: "node 0 speaks", message: (_: unknown, from: number) => from === 0 },
      protocol: {
        ...pinger().protocol,
        step: (state: unknown, { kind }: { kind: string }, { self }: { self: number }) => ({
          state: kind === "request" ? self : state,
          effects: kind === "request" ? [{ kind: "send", to: 1 - self, message: "ping" }] : [],
        }),
      },
    },
    'The request "too" to node 1 was never submitted; `within` ("node 0 speaks") excludes it.',
  ],
  [
    "there is nothing to lose",
    {
      network: { kind: "unordered", loss: 1 },
      protocol: { name: "silent", initial: () => 0, step: () => ({ state: 1, effects: [] }) },
    },
    "No message was ever lost or duplicated",
  ],
])("explore reports a coverage gap if %s", (_, changes, sentence) => {
  const report = explore(pinger(changes));
  expect(report).toMatchObject({ ended: "exhausted", violation: null });
  expect(report.gaps.join(" ")).toContain(sentence);
});

test("explore checks `eventually` on infinite runs as well as finite ones", () => {
  const eventually = [{ name: "done", holds: () => false }];
  const endless = pinger({ eventually }, (state) => ({
    state,
    effects: [{ kind: "send", to: 1, message: "ping" }],
  }));
  expect(explore(endless).violation).toMatchObject({
    property: "done",
    script: [{ kind: "request" }, { kind: "deliver", from: 0 }, { kind: "deliver", from: 1 }],
    loop: { from: 2 },
  });
  expect(explore(pinger({ eventually })).violation?.property).toBe("done");
});

test("explore reports no gaps if every part of the model is exercised", () => {
  const network = { kind: "unordered", loss: 1, duplication: 1 };
  expect(explore(pinger({ network, crashes: { most: 1 } }))).toMatchObject({ ended: "exhausted", gaps: [] });
});

test("explore reports unbounded growth of the messages in flight", () => {
  const resending = pinger({}, (state: { count: number }) => ({
    state,
    effects: [
      { kind: "send", to: 1, message: "ping" },
      { kind: "send", to: 1, message: "ping" },
    ],
  }));
  expect(explore(resending, { states: 500 }).growth).toMatchInlineSnapshot(
    `"The number of messages in flight keeps growing: it has reached 499. If the protocol retransmits whenever a timer fires, use \`network: { kind: "set" }\`, which keeps one copy of each message."`,
  );
  expect(explore({ ...resending, network: { kind: "set" } }).ended).toBe("exhausted");
});

test("explore reports which state field keeps growing", () => {
  const endless = pinger({}, (state: { count: number }) => ({
    state: { count: state.count + 1 },
    effects: [{ kind: "send", to: 1, message: "ping" }],
  }));
  expect(explore(endless, { states: 500 }).growth).toMatchInlineSnapshot(
    `"\`count\` of node 1 keeps growing: it has reached 498. If it is unbounded, leave it out or bound it with \`within\`."`,
  );
  expect(explore(pinger(), { states: 3 }).growth).toBeNull();
});

test.each([{}, { time: { tick: 1 } }])(
  "a step outside `within` gives a property nothing to check, with %j",
  (timing) => {
    const bounds: Partial<Model<Sketch>> = {
      ...timing,
      within: { name: "one timeout", state: ({ n = 0 }) => n < 3 },
      properties: [{ name: "any", initial: 0, watches: ["decide"], observe: () => 0, violation: () => null }],
    };
    const model = modelOf(1, bounds, ({ n = 0 }) => [
      { n: n + 1 },
      n < 2 ? timer : { kind: "decide", decision: 0 },
    ]);
    expect(explore(model).gaps).toEqual([
      '"any" had nothing to check: it watches decide, which never happened.',
    ]);
  },
);
