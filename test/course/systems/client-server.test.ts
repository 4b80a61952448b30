import { describe, expect, it } from "vitest";
import { seconds, type NodeId } from "../../../src/protocols/core/index.ts";
import { simulate, type Scheduled } from "../../../src/engine/sim/index.ts";
import {
  checksSequencers,
  chubbyCell,
  replicas,
  type Chubby,
} from "../../../src/course/systems/chubby/index.ts";
import {
  answered,
  call,
  callAgain,
  callerAt,
  checked,
  isAwaited,
  renewed,
} from "../../../src/course/systems/client-server/index.ts";
import { pause, resume, submit } from "../../../src/course/scenarios/schedule.ts";

describe("a client (caller)", () => {
  it("retries at the next server with the same sequence number, and accepts only one reply", () => {
    const first = call(callerAt<string>(1), "buy", 500);
    expect(first.effects[0]).toMatchObject({ to: 1, message: { sequence: 500, command: "buy" } });
    const second = callAgain(first.caller, 3);
    expect(second.effects[0]).toMatchObject({ to: 2, message: { sequence: 500, command: "buy" } });
    const reply = { kind: "reply", sequence: 500, result: null } as const;
    expect(isAwaited(second.caller, reply)).toBe(true);
    expect(isAwaited(answered(second.caller).caller, reply)).toBe(false);
  });

  it("uses a higher sequence number for each call, even after a restart", () => {
    const { caller } = call(callerAt<string>(0), "one", 500);
    expect(call(caller, "two", 500).caller.sequence).toBe(501);
    expect(call(callerAt<string>(0), "three", 900).caller.sequence).toBe(900);
  });
});

describe("leases", () => {
  const leader = { isLeader: true, now: 1_000 };

  it("expire unless renewed, and restart under a new leader", () => {
    const leases = renewed(null, 7, 200, leader);
    expect(checked(leases, [7], 200, { ...leader, now: 1_199 }).ended).toEqual([]);
    expect(checked(leases, [7], 200, { ...leader, now: 1_200 }).ended).toEqual([7]);
    expect(checked(leases, [7], 200, { isLeader: false, now: 1_200 })).toEqual({ leases: null, ended: [] });
    expect(checked(null, [7], 200, leader)).toEqual({ leases: { 7: 1_200 }, ended: [] });
  });
});

const cell = { lease: seconds(0.2), lockDelay: 0 };

/** An office holds the lock for long, and is never silent. The leader stands still for a while. */
function pausedLeader(seed: number) {
  const office = replicas;
  const play = (schedule: readonly Scheduled<Chubby>[], untilTime: number) =>
    simulate<Chubby>({
      protocol: chubbyCell({ ...cell, offices: 1, fund: 500, work: seconds(9), ledger: checksSequencers }),
      nodes: replicas + 2,
      seed,
      schedule: [submit(office, { kind: "pay", amount: 100 }, seconds(1)), ...schedule],
      untilTime,
    }).states.slice(0, replicas);
  const leaderIn = (states: ReturnType<typeof play>): NodeId =>
    states.findIndex((state) => state?.kind === "server" && state.log.role.kind === "leading");
  const leader = leaderIn(play([], seconds(2)));
  const states = play([pause(leader, seconds(2)), resume(leader, seconds(3.5))], seconds(5));
  const locks = states.flatMap((state) =>
    state?.kind === "server" ? [state.log.replica.service["fund"]] : [],
  );
  return { isReplaced: leaderIn(states) !== leader, locks };
}

it("a deposed leader that resumes does not expire leases that the new leader has renewed", () => {
  const runs = [1, 2, 3, 4, 5, 6].map(pausedLeader);
  expect(runs.some(({ isReplaced }) => isReplaced)).toBe(true);
  for (const { isReplaced, locks } of runs) {
    if (isReplaced) expect(locks).toEqual(locks.map(() => ({ holder: replicas, generation: 1 })));
  }
});
