import { describe, expect, it } from "vitest";
import type { WardRules } from "../../../src/course/scenarios/multi-paxos/ward-log.ts";
import type { Trace } from "../../../src/engine/sim/index.ts";
import { distinct } from "../../../src/figures/sheet/index.ts";
import { formatBallot, itemAt, nodes } from "../../../src/protocols/core/index.ts";
import { otherBugs, without } from "./log-bugs.ts";
import { logSheetOf, randomClassRun, randomLibraryRun, redMarksIn } from "./log-runs.ts";
import { PlainCount } from "./plain-count.ts";

describe.each([
  {
    name: "lesson 05's class",
    isOwnReplySilent: false,
    record: () => nodes(300).map((seed) => randomClassRun(seed).trace),
  },
  {
    name: "multiPaxos",
    isOwnReplySilent: true,
    record: () => nodes(300).map((seed) => randomLibraryRun(seed).trace as Trace),
  },
])("in random runs of $name", ({ isOwnReplySilent, record }) => {
  const runs = record().map((trace) => ({
    trace,
    sheet: logSheetOf(trace),
    count: new PlainCount(trace, isOwnReplySilent),
  }));

  it("an observer's verdicts agree with a plain count of the votes", () => {
    const kinds = runs.flatMap(({ sheet, count }) =>
      sheet.slots!.map(({ number, verdict }) => {
        expect({ ...verdict, values: verdict.values.toSorted() }).toEqual(count.verdictIn(number));
        return verdict.kind;
      }),
    );
    expect(new Set(kinds)).toEqual(new Set(["chosen", "open", "gap", "free"]));
  });

  it("the sheet has every proposal with its votes, and each node's promise", () => {
    for (const { sheet, count } of runs) {
      const drawn = sheet.columns.flatMap(({ slot, label, proposed, boxes }) =>
        proposed.map((value) => [
          slot,
          label,
          value,
          nodes(5).filter((row) => boxes[row]!.votes[0] === value),
        ]),
      );
      const counted = count.proposals.map(({ slot, ballot, value }) => {
        const label = formatBallot(ballot);
        return [slot, label, value, count.votersFor(slot, label)];
      });
      expect(drawn.map(String).sort()).toEqual(counted.map(String).sort());
      const promises = nodes(5).map((node) => count.promiseOf(node));
      expect(sheet.rows.map(({ promised }) => promised)).toEqual(
        promises.map((one) => one && formatBallot(one)),
      );
    }
  });

  it("the ticks are exactly what the nodes have applied", () => {
    for (const { sheet, count } of runs) {
      const ticks = sheet.slots!.flatMap(({ number, applied }) =>
        applied.flatMap((one, node) => (one === null ? [] : `${node} ${number} ${one.value}`)),
      );
      const applied = count.applied.map(({ node, slot, value }) => `${node} ${slot} ${value}`);
      expect(new Set(ticks)).toEqual(new Set(applied));
    }
  });

  it("a leader's verdicts say what it went on to propose", () => {
    const kinds = runs.flatMap(({ trace, count }) =>
      distinct(count.proposals.map(({ ballot }) => formatBallot(ballot))).flatMap((label) => {
        const own = count.proposals.filter(({ ballot }) => formatBallot(ballot) === label);
        return logSheetOf(trace, label).slots!.flatMap(({ number, verdict: { kind, values } }) => {
          const proposed = own.find(({ slot }) => slot === number)?.value;
          if (kind === "free") expect(proposed).not.toBe("no-op");
          else if (proposed !== undefined) expect([proposed]).toEqual(kind === "gap" ? ["no-op"] : values);
          // A candidate that learns the outcome of a slot need not propose there.
          else
            expect(count.applied).toContainEqual(
              expect.objectContaining({ node: own[0]!.ballot.node, slot: number }),
            );
          return proposed === undefined ? [] : kind;
        });
      }),
    );
    expect(new Set(kinds)).toEqual(new Set(["chosen", "maybe", "gap", "free"]));
  });

  it("no sheet has a red mark", () => {
    expect(runs.flatMap(({ sheet }) => redMarksIn(sheet))).toEqual([]);
  });
});

describe("every random run that violates agreement has a red mark", () => {
  function expectRedMarks(traces: readonly Trace[], isOwnReplySilent: boolean): void {
    const violating = traces.filter((trace) => new PlainCount(trace, isOwnReplySilent).isViolation);
    expect(violating.length).toBeGreaterThan(0);
    for (const trace of violating) expect(redMarksIn(logSheetOf(trace))).not.toEqual([]);
  }

  it.each([
    ...Object.entries(without).map(([letter, Class]) => [`lacks line ${letter}`, Class] as const),
    ...Object.entries(otherBugs),
  ])("if the class %s", (_, Class) => {
    expectRedMarks(
      nodes(120).map((seed) => randomClassRun(seed, Class).trace),
      false,
    );
  });

  it.each<[string, WardRules]>([
    ["reports no votes", { reports: () => [] }],
    ["replaces reported values with no-ops", { adopts: () => ({ kind: "no-op" }) }],
    ["does not ask about its next slot", { asksFrom: ({ replica }) => replica.next + 1 }],
    [
      "applies a vote from any ballot",
      {
        appliesNext: ({ log, replica: { next } }, _, chosenBelow) =>
          next < chosenBelow && itemAt(log, next) !== null ? next : null,
      },
    ],
  ])("if multiPaxos %s", (_, rules) => {
    expectRedMarks(
      nodes(120).map((seed) => randomLibraryRun(seed, rules).trace as Trace),
      true,
    );
  });
});
