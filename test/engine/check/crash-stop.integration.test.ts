import { expect, test } from "vitest";
import { asStorms, inRounds, refereeOf, verify } from "../../../src/tools/verify/index.ts";
import { explore, type Model } from "../../../src/engine/check/index.ts";
import { recordSchedule } from "../../../src/engine/rounds/index.ts";
import { drawStorm, runStorm } from "../../../src/engine/sim/index.ts";
import { anyModel, type Property } from "../../../src/protocols/core/index.ts";
import { modelOf, timer, type Sketch } from "./sketch.ts";

const startsOnce: Property<Sketch, number> = {
  name: "starts once",
  initial: 0,
  observe: (starts, _, { kind }) => starts + Number(kind === "start"),
  violation: (starts) => (starts > 1 ? "it has restarted" : null),
};

const node = (permanent: boolean, rest: Partial<Model<Sketch>> = {}) =>
  modelOf(1, { properties: [startsOnce], crashes: { most: 1, permanent }, ...rest }, (state, { kind }) => [
    state,
    ...(kind === "start" ? [timer, timer] : []),
  ]);

function restartsInRounds(model: Model<Sketch>): boolean {
  const { system } = inRounds(anyModel(model), { servers: 1, clients: 0 });
  const rounds = (["crash", "restart"] as const).map(
    (action) => ({ kind: "step", node: 0, action }) as const,
  );
  const { trace } = recordSchedule(system, {
    version: 1,
    servers: 1,
    clients: 0,
    snapshotEvery: 1,
    seed: 1,
    rounds,
  });
  return trace.events.filter(({ kind }) => kind === "start").length > 1;
}

function restartsInStorms(model: Model<Sketch>): boolean {
  const system = {
    protocol: model.protocol,
    properties: [startsOnce],
    referee: () => refereeOf(model),
    untilSteps: 50,
  };
  return Array.from({ length: 30 }, (_, seed) => runStorm(system, drawStorm(asStorms(model), seed))).some(
    ({ violation }) => violation !== null,
  );
}

test.each<[string, (model: Model<Sketch>) => boolean]>([
  ["the search", (model) => explore(model).violation !== null],
  ["the search with time", (model) => explore({ ...model, time: { tick: 1 } }).violation !== null],
  ["the search in rounds", restartsInRounds],
  ["randomised fault runs", restartsInStorms],
])("in %s, a crashed node restarts unless crashes are permanent", (_, restarts) => {
  expect([restarts(node(false)), restarts(node(true))]).toEqual([true, false]);
});

test("a node that never restarts violates liveness, and the bounds say why", async () => {
  const eventually: Model<Sketch>["eventually"] = [
    { name: "it is up", holds: ({ nodes }) => nodes[0]!.isUp },
  ];
  const { outcome, bounds } = await verify(node(true, { eventually }));
  expect(outcome).toEqual({ kind: "violated", property: "it is up" });
  expect(bounds).toContain("at most 1 crash, also in the middle of a step; a crashed node never restarts");
});

test.each([
  [{ restart: "never" }, "write `permanent: true` instead"],
  [{ permanent: "yes" }, "must be true or false"],
  [{ permanent: true, restart: "sooner or later" }, "a node cannot restart"],
])("explore explains what is wrong with the crashes %j", (crashes, advice) => {
  expect(() => explore(node(false, { crashes: { most: 1, ...crashes } as never }))).toThrow(advice);
});
