import { describe, expect, test } from "vitest";
import { overwrittenSlot } from "../../../src/judge/broken-rule/store/overwritten-slot.ts";
import { loadExercise, runOf, verdictText } from "../../../src/judge/core/index.ts";
import { randomSchedules, recordSchedule } from "../../../src/engine/rounds/index.ts";
import type { TraceEvent } from "../../../src/engine/sim/index.ts";
import { nodes } from "../../../src/protocols/core/index.ts";
import { replicatedStore, systemsOf } from "../../../src/tools/projects/index.ts";
import { keyValueProfile } from "../../../src/tools/projects/kv-server.ts";
import { plantedBugs } from "../../tools/projects/planted/index.ts";
import { correctSolutions } from "../../tools/projects/solutions/index.ts";
import { judgedText } from "../core/from-text.ts";

test.each(correctSolutions.filter(({ project }) => project === "replicated-store"))(
  "no slot is found overwritten in random runs of $name",
  { timeout: 120_000 },
  ({ server }) => {
    const systemFor = systemsOf(replicatedStore.service, server);
    const schedules = randomSchedules(
      { ...keyValueProfile, servers: [3, 5], snapshotEvery: [1, 4, 100], terms: [3, 4, 6], hasCrashes: true },
      1,
    );
    const sentences = nodes(60).flatMap(() => {
      const schedule = schedules.next().value;
      const { trace } = recordSchedule(systemFor(schedule), schedule);
      return (
        overwrittenSlot({ trace, acceptors: nodes(schedule.servers), stepOf: (event) => event })?.broken
          .sentence ?? []
      );
    });
    expect(sentences).toEqual([]);
  },
);

describe("a second command in a chosen slot, with the messages of lesson 05", () => {
  type Sent = readonly [from: number, to: number, message: object];
  const put = (value: string) => ({ kind: "put", key: "x", value });
  const leading = (leader: number, ballot: number, value: string, report: object): Sent[] =>
    [
      { kind: "prepare", first: 0 },
      { kind: "promise", votes: [] },
      { kind: "accept", slot: 0, value: put(value) },
      { kind: "accepted", slot: 0, value: put(value) },
    ].flatMap((fields, phase) =>
      [leader, 1].map((node): Sent => {
        const message = { ...fields, ballot, ...(phase === 1 && node === 1 && report) };
        return phase % 2 === 0 ? [leader, node, message] : [node, leader, message];
      }),
    );

  test.each([
    [
      "the leader ignores a vote",
      { votes: [{ slot: 0, ballot: 1, value: put("a") }] },
      "value-selection rule",
      13,
    ],
    ["the acceptor hides its vote", {}, "promise rule", 12],
    ["a snapshot may cover the slot", { snapshot: 1 }, "property “linearizability”", 13],
  ])("is traced to its cause if %s", (_, report, rule, step) => {
    const events = [...leading(0, 1, "a", {}), ...leading(2, 2, "b", report)].flatMap(
      ([from, to, message], id): TraceEvent[] => [
        { kind: "timer", at: 0, node: from, timer: "next" },
        { kind: "send", at: 0, node: from, id, to, message },
        { kind: "deliver", at: 0, node: to, id, from, message },
      ],
    );
    const trace = { protocol: "store", seed: 1, names: ["A", "B", "C"], events };
    const { broken } = overwrittenSlot({
      trace,
      acceptors: nodes(3),
      stepOf: (event) => Math.floor(event / 3) + 1,
    })!;

    expect(broken).toMatchObject({ rule, step });
    expect(broken.votes!.sheet.slots![0]!.verdict).toEqual({
      kind: "chosen",
      values: ['put "a"', 'put "b"'],
    });
  });
});

test.each([
  [
    "adopts the first reported proposal, not the highest",
    /✗ ignored[^]*✗ This step breaks the value-selection rule/,
  ],
  ["does not persist its promise", /✗ This step breaks the accept rule/],
  [
    "blind: votes for the longer log, whatever its last term",
    /! This step removes "\w" from the disk of server/,
  ],
  [
    "blind: sends its messages before it writes to disk",
    /which is not a majority[^]*! This step acknowledges/,
  ],
  ["reads at a leader that may be deposed", /No server lost it afterwards[^]*! This reply lacks/],
] as const)("the report on a store that %s points at a step", { timeout: 240_000 }, async (name, says) => {
  const { text } = plantedBugs.find((bug) => bug.project === "replicated-store" && bug.name === name)!;
  const verdict = await judgedText(await loadExercise("replicated-store"), text);

  expect(verdictText(verdict)).toMatch(says);
  expect(verdict.cases.some(({ outcome }) => runOf(outcome)?.breach)).toBe(true);
});

test("the report on growing storage names the field, and lists no steps", { timeout: 240_000 }, async () => {
  const { text } = plantedBugs.find(({ project, harm }) => project === "kv-server" && harm === "storage")!;
  const report = verdictText(await judgedText(await loadExercise("kv-server"), text));

  expect(report).toMatch(/What grows is `[\w.]+` (?:in the state|on the disk) \(\d+ entries, \d+ bytes\)/);
  expect(report).not.toContain("The failing run");
});
