import { describe, expect, it } from "vitest";
import { milliseconds } from "../../../../src/protocols/core/index.ts";
import { bmcQuietDay, bmcSeat } from "../../../../src/course/scenarios/index.ts";
import { bmcMove, type MoveWay } from "../../../../src/api/deprecated/scenarios/membership/move.ts";
import { bmcMovingStorm } from "../../../../src/api/deprecated/scenarios/membership/fault-run.ts";

describe("bmcSeat: replacing a member while commands are in flight", () => {
  it.each([2, 3])("the correct rules are safe and answer every client (%i payments)", (payments) => {
    const { run, summary } = bmcSeat.run({ payments });
    expect(run.violation).toBeNull();
    expect(summary.answers.map(({ result }) => result)).toEqual([
      "ok",
      ...Array.from({ length: payments + 2 }, () => "paid"),
    ]);
    expect(summary.ballotsLed.slice(0, 2)).toEqual(["1.0", "2.1"]);
    expect(new Set(summary.left).size).toBe(1);
  });

  it.each([
    { rules: { inForceFrom: (slot: number) => slot + 1 }, payments: 2, slot: 4 },
    { rules: { isPrepared: () => true }, payments: 3, slot: 5 },
  ])("a faulty rule violates log agreement in slot $slot", ({ rules, payments, slot }) => {
    const { run, summary } = bmcSeat.run({ rules, payments });
    expect(run.violation).toMatchObject({
      property: "log agreement",
      problem: expect.stringContaining(`in slot ${slot}, where`),
    });
    expect(summary.ballotsLed).toEqual(["1.0", "2.1"]);
  });
});

describe("bmcMove: replacing all members", () => {
  const ways: readonly MoveWay[] = ["directly", "jointly", "one by one"];

  it.each(ways)("%s: the reconfiguration completes, and the new members serve clients", (way) => {
    const { run, summary } = bmcMove.run({ way });
    expect(run.violation).toBeNull();
    expect(summary.configurations).toBe({ directly: 1, jointly: 2, "one by one": 6 }[way]);
    expect(summary.slots).toBe(summary.configurations * 4);
    expect(summary.serving).toEqual([3, 4, 5]);
    expect(summary.leaders[0]).toBe(0);
    expect(summary.leaders.at(-1)).toBeGreaterThan(2);
    // Nobody is served between two leaders.
    expect(summary.longestSilence).toBeGreaterThan(milliseconds(200));
  });

  it("joint consensus stalls without a new majority, but survives one crash in each configuration", () => {
    const after = (...nodes: readonly number[]) =>
      bmcMove.run({ way: "jointly", every: null, deaths: { nodes, after: 1 } }).summary;
    expect(after(3, 4)).toMatchObject({ time: null, slots: null, serving: [] });
    expect(after(1, 3)).toMatchObject({ configurations: 2, serving: [4, 5] });
  });
});

it("bmcMovingStorm: reconfiguration under random faults is safe unless non-members vote", () => {
  const { summary } = bmcMovingStorm.run({ seed: 2 });
  expect(summary).toMatchObject({ problem: null, stuck: [] });
  expect(summary.configurations).toBeGreaterThan(0);
  const { summary: wrong } = bmcMovingStorm.run({ seed: 1, rules: { hasVote: () => true } });
  expect(wrong.problem).toContain("log agreement");
});

it.each([1, 3, 8])(
  "with a window of %i, a new configuration takes effect that many slots after it is chosen",
  (window) => {
    const { changes } = bmcQuietDay.run({ window }).summary;
    expect(changes).toHaveLength(2);
    expect(changes.map(({ chosenIn, inForceFrom }) => inForceFrom - chosenIn)).toEqual([window, window]);
  },
);
