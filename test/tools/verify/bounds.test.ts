import { expect, test } from "vitest";
import { describeBounds } from "../../../src/tools/verify/effort.ts";
import { resultText, verify } from "../../../src/tools/verify/index.ts";
import { unchanged, type Model } from "../../../src/protocols/core/index.ts";
import { modelOf, send, timer, type Sketch } from "../../engine/check/sketch.ts";

test("describeBounds notes that step invariants do not span a crash, if crashes are enabled", () => {
  const model = {
    protocol: { name: "idle", initial: () => 0, step: unchanged },
    nodes: 1,
    stepInvariants: [{ name: "no step lowers the term", holds: () => true }],
  };
  expect(describeBounds({ ...model, crashes: { most: 1 } }).join()).toContain(
    "step invariants do not compare",
  );
  expect(describeBounds(model).join()).not.toContain("step invariants");
});

test.each<[string, Partial<Model<Sketch>>, boolean]>([
  ["an unordered network", {}, false],
  ["a message set", { network: { kind: "set" } }, false],
  ["an invariant on the nodes", { invariants: [({ nodes }) => nodes.length > 0] }, false],
  ["FIFO links that lose messages", { network: { kind: "fifo", loss: 1 } }, false],
  ["FIFO links", { network: { kind: "fifo" } }, true],
  ["timers that wait for messages", { timers: "when quiet" }, true],
  ["timers that wait for a message set", { timers: "when quiet", network: { kind: "set" } }, true],
  ["a bounded delay", { time: { tick: 10, delay: { max: 10 } } }, true],
  ["liveness", { eventually: [{ name: "anything", holds: () => true }] }, true],
  ["an invariant on the messages", { invariants: [({ inFlight }) => inFlight.length < 9] }, true],
])("the bounds mention loss only where it is assumed away: %s", async (_, rest, isMentioned) => {
  const model = modelOf(1, rest, (state, { kind }) => (kind === "start" ? [state, send(0)] : [state]));
  expect((await verify(model)).bounds.includes("no message is lost")).toBe(isMentioned);
});

test("only a search that has finished calls a verdict vacuous", async () => {
  const sometimes: Model<Sketch>["sometimes"] = [
    { name: "a decision", event: (_, { kind }) => kind === "decide" },
  ];
  const counter = modelOf(1, { sometimes }, ({ n = 0 }) => (n < 9 ? [{ n: n + 1 }, timer] : [{ n }]));
  const [unfinished, finished] = [await verify(counter, { states: 3 }), await verify(counter)];
  expect([unfinished.vacuous, finished.vacuous]).toEqual([[], ["a decision"]]);
  expect(resultText(unfinished)).toContain("Not reached so far: a decision.");
  expect(resultText(unfinished)).not.toContain("VACUOUS");
  expect(resultText(finished)).toContain("VACUOUS");
});

test.each([
  [{ requestOrder: "listed", crashes: { most: 1 } }, true],
  [{ requestOrder: "listed", crashes: { most: 1, nodes: [1] } }, false],
  [{ requestOrder: "any", crashes: { most: 1 } }, false],
] as const)("the bounds say whether a lost request is left out, for %j", (rest, isMentioned) => {
  const requests = [1, 2].map((n) => ({ node: 0, request: { n } }));
  const model = modelOf(2, { requests, ...rest }, (state) => [state]);
  expect(describeBounds(model).includes("no request is lost in a crash")).toBe(isMentioned);
});
