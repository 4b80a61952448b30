import { describe, expect, it } from "vitest";
import { defaultJoints } from "../../src/protocols/joined-log/index.ts";
import { acceptorRole, type AcceptorRole } from "../../src/protocols/single-decree/index.ts";
import type { LedgerCommand } from "../../src/protocols/services/index.ts";
import type { Value } from "../../src/protocols/multi-paxos/index.ts";
import { bmcJoinedStorm } from "../../src/course/scenarios/index.ts";

const seeds = Array.from({ length: 100 }, (_, nth) => nth + 1);

describe("the log composed of separate Paxos roles", () => {
  it.each([3, 5])("stays safe and answers clients in 100 randomised fault runs with %i nodes", (members) => {
    const nights = seeds.map((seed) => bmcJoinedStorm.run({ seed, members }).summary);
    expect(nights.filter(({ problem }) => problem !== null)).toEqual([]);
    expect(nights.every(({ answers }) => answers > 0)).toBe(true);
    // A ward may crash once more after the last question.
    expect(nights.filter(({ stuck }) => stuck.length > 0).length).toBeLessThan(5);
  });

  it("is unsafe if an acceptor replies before it persists", () => {
    const right = acceptorRole<Value<LedgerCommand>>();
    const late = <Step extends { readonly effects: readonly { readonly kind: string }[] }>(
      step: Step,
    ): Step => ({
      ...step,
      effects: [
        ...step.effects.filter(({ kind }) => kind !== "persist"),
        ...step.effects.filter(({ kind }) => kind === "persist"),
      ],
    });
    const acceptor: AcceptorRole<Value<LedgerCommand>> = {
      initial: right.initial,
      onPrepare: (...asked) => late(right.onPrepare(...asked)),
      onAccept: (...asked) => late(right.onAccept(...asked)),
    };
    // One night in thousands: a crash must fall between the answer and the write, at the right wards.
    const seed = 2_072;
    expect(bmcJoinedStorm.run({ seed }).summary.problem).toBeNull();
    expect(bmcJoinedStorm.run({ seed, parts: { acceptor } }).summary.problem).toContain("by the log it is");
  });

  it("is unsafe if acceptorAt forgets promises and votes", () => {
    const joints = {
      ...defaultJoints<LedgerCommand>(),
      acceptorAt: () => ({ promised: null, accepted: null }),
    };
    const problems = seeds.map((seed) => bmcJoinedStorm.run({ seed, joints }).summary.problem);
    expect(problems.some((problem) => problem !== null)).toBe(true);
  });
});
