import { expect, test } from "vitest";
import { applyChanges, expandTrees, formatTree, type Tree } from "../../../src/figures/playback/trees.ts";
import { drawSteps } from "../../../src/figures/space-time/by-steps.ts";
import { debugPlaybackOf } from "../../../src/figures/player/index.ts";
import { TreeTable } from "../../../src/figures/player/tree-table.ts";
import type { StepTaken, Trace } from "../../../src/engine/sim/index.ts";
import type { ProtocolTypes } from "../../../src/protocols/core/index.ts";
import { relayRun } from "./debug-run.ts";

test("a debug playback of 5,000 steps keeps every step and state in under 600 bytes a step", () => {
  const { steps, playback } = relayRun(5_000, 4_321);
  const moves = playback.situations.flatMap((situation) => situation.moves);
  expect(moves).toHaveLength(5_000);
  expect(playback.debug!.failingStep).toBe(4_321);
  expect(JSON.stringify(playback).length).toBeLessThan(600 * 5_000);
  const trees = expandTrees(playback.debug!.trees);
  const states: Tree[] = ["null", "null", "null"];
  for (const [at, { lane, details }] of moves.entries()) {
    states[lane!] = applyChanges(states[lane!]!, details!.state ?? [], trees);
    if (at % 97 === 0) expect(states[lane!]).toEqual(new TreeTable().treeOf(steps[at]!.transition.state));
  }
  const { text, details } = moves[999]!;
  expect(text).toBe(
    'S2 receives “append” {entry: {index: 997, command: "<b>put</b> x 997"}} from S1; it writes to disk and sends “append” → S3.',
  );
  expect(formatTree(trees[details!.input!]!)).toBe(
    '{kind: "append", entry: {index: 997, command: "<b>put</b> x 997"}}',
  );
  expect(details!.printed).toEqual(["<i>step</i> 1000"]);
});

test("debugPlaybackOf marks effects that a crash prevents, and keeps a throwing step's output", () => {
  const message = { kind: "ack" };
  const trace: Trace = {
    protocol: "hasty",
    seed: 1,
    names: ["S1", "C1"],
    events: [
      { at: 0, node: 0, kind: "start", persisted: null },
      { at: 0, node: 0, kind: "send", id: 0, to: 1, message },
      { at: 0, node: 0, kind: "crash" },
      { at: 9, node: 0, kind: "start", persisted: null },
    ],
  };
  const effects = [
    { kind: "send", to: 1, message },
    { kind: "persist", value: 1 },
  ];
  const steps = [
    { node: 0, event: 0, transition: { state: 1, effects } },
  ] as unknown as StepTaken<ProtocolTypes>[];
  const { situations } = debugPlaybackOf({
    title: "It throws.",
    trace,
    steps,
    printed: [[], ["restarting"]],
  });
  const [first, crash, restart] = situations.flatMap(({ moves }) => moves);
  expect(first!.details!.effects!.map(([label]) => label)).toEqual(["send to C1", "persist (not performed)"]);
  expect(first!.details!.disk).toBeUndefined();
  expect([crash!.mark, restart!.mark]).toEqual(["crashes", "restarts"]);
  expect(restart!.details!.printed).toEqual(["restarting"]);
});

test("debugPlaybackOf tracks pending timers, and drawSteps marks a lane while its node is down", () => {
  const at = { at: 0, node: 0 };
  const set = (timer: string) => ({ ...at, kind: "set-timer", timer, after: 5 }) as const;
  const events: Trace["events"] = [
    { ...at, kind: "start", persisted: null },
    set("heartbeat"),
    set("election"),
    { ...at, kind: "timer", timer: "heartbeat" },
    set("heartbeat"),
    { ...at, kind: "timer", timer: "election" },
    { ...at, kind: "cancel-timer", timer: "heartbeat" },
    set("retry"),
    { ...at, kind: "crash" },
    { ...at, kind: "start", persisted: null },
  ];
  const trace = { protocol: "timers", seed: 1, names: ["S1"], events };
  const playback = debugPlaybackOf({ title: "It stalls.", trace, steps: [] });
  const moves = playback.situations.flatMap((situation) => situation.moves);
  expect(moves.map(({ details }) => details!.timers)).toEqual([
    ["election", "heartbeat"],
    undefined,
    ["retry"],
    [],
    undefined,
  ]);
  const { parts } = drawSteps({ playback, moves, isAsking: false, step: 0, answered: undefined }, 600);
  expect(parts.join("").match(/(?<=class=")lane[^"]*/g)).toEqual(["lane", "lane down", "lane"]);
});

const circular: { self?: unknown } = {};
circular.self = circular;

test.each<[unknown, unknown, string]>([
  [{ a: 1, b: [1, 2, 3] }, { b: [1], c: undefined }, "{b: [1], c: undefined}"],
  [{ a: 1, b: 2 }, { b: 2, a: 1 }, "{b: 2, a: 1}"],
  [[], { 0: "0" }, '{0: "0"}'],
  [{}, JSON.parse('{"__proto__": 1}'), "{__proto__: 1}"],
  [new Set([1, 2]), new Set([2, 3n]), "Set {2, 3n}"],
  [new Map([[[1], 1]]), new Map([1, 2].map((value) => [[1], value])), "Map {[1]: 1, [1] (2): 2}"],
  [null, circular, "{self: (circular reference)}"],
])("applyChanges with TreeTable's diff turns %o into %o", (before, after, expected) => {
  const table = new TreeTable();
  const changes = table.changes(table.treeOf(before), table.treeOf(after));
  expect(formatTree(applyChanges(table.treeOf(before), changes, expandTrees(table.table)))).toBe(expected);
});
