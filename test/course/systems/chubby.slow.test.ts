import { describe, expect, it } from "vitest";
import { createRandom, milliseconds, nodes, seconds } from "../../../src/protocols/core/index.ts";
import { randomFaults, simulate } from "../../../src/engine/sim/index.ts";
import {
  checksNothing,
  checksSequencers,
  chubbyCell,
  lockService,
  replicas,
  sleepingHolder,
  type Chubby,
  type LedgerRule,
} from "../../../src/course/systems/chubby/index.ts";
import { seedsUpTo } from "../../../src/course/scenarios/scenario.ts";
import { submit } from "../../../src/course/scenarios/schedule.ts";

/** Bandra wakes up at every possible moment of Kurla's turn. */
const sleeps = Array.from({ length: 30 }, (_, nth) => milliseconds(100 + 20 * nth));

const runsWith = (ledger: LedgerRule) => sleeps.map((sleep) => sleepingHolder.run({ sleep, ledger }).summary);

const isDamaged = ({ inLedger, left }: { readonly inLedger: number; readonly left: number }) =>
  inLedger !== left;

describe("Chubby: a lock holder that pauses for longer than its lease", () => {
  it("does no harm if the ledger checks sequencers", () => {
    const runs = runsWith(checksSequencers);
    expect(runs.filter(isDamaged)).toEqual([]);
    expect(runs.every(({ paid }) => paid.length === 2)).toBe(true);
    expect(runs.some(({ refused }) => refused > 0)).toBe(true);
    expect(runs.some(({ refused }) => refused === 0)).toBe(true);
  });

  it("overwrites a payment if the ledger checks nothing", () => {
    expect(sleepingHolder.run({ ledger: checksNothing }).summary).toMatchObject({ inLedger: 400, left: 100 });
  });

  it("overwrites a payment if the ledger remembers only the sequencers of writes", () => {
    const writesOnly: LedgerRule = (ledger, request) =>
      request.kind === "read" ? { ledger, isAccepted: true } : checksSequencers(ledger, request);
    expect(runsWith(writesOnly).some(isDamaged)).toBe(true);
  });

  it("is harmless without sequencers only if the lock-delay is longer than the sleep", () => {
    const options = { ledger: checksNothing, sleep: seconds(1) };
    expect(isDamaged(sleepingHolder.run({ ...options, lockDelay: seconds(2) }).summary)).toBe(false);
    expect(isDamaged(sleepingHolder.run({ ...options, lockDelay: milliseconds(300) }).summary)).toBe(true);
  });
});

const cell = { lease: milliseconds(200), lockDelay: 0 };

/** Three offices pay while replicas crash and everybody may pause. */
function randomFaultRun(seed: number, ledger: LedgerRule) {
  const offices = 3;
  const random = createRandom(seed);
  const until = seconds(4);
  const quiet = { until, diskLoss: 0, partitions: 0, cuts: 0 };
  const clients = Array.from({ length: offices }, (_, nth) => replicas + nth);
  const payments = clients.flatMap((node) =>
    [0, 1, 2].map((nth) =>
      submit(node, { kind: "pay", amount: 10 }, seconds(1 + nth) + random.integer(0, 300_000)),
    ),
  );
  const run = simulate<Chubby>({
    protocol: chubbyCell({ ...cell, offices, fund: 1_000, work: milliseconds(60), ledger }),
    nodes: replicas + offices + 1,
    seed,
    schedule: [
      ...payments,
      ...randomFaults<Chubby>(nodes(replicas), { ...quiet, crashes: 2, pauses: 1 }, random),
      ...randomFaults<Chubby>(clients, { ...quiet, crashes: 0, pauses: 4 }, random),
    ],
    untilTime: seconds(8),
  });
  const state = run.states.at(-1);
  const paid = run.decisions.reduce((sum, { decision }) => sum + decision.amount, 0);
  return { paid, missing: 1_000 - paid - (state?.kind === "ledger" ? state.balance : NaN) };
}

it("Chubby loses no update under random faults, unless the ledger ignores sequencers", () => {
  const seeds = seedsUpTo(25);
  const runs = seeds.map((seed) => randomFaultRun(seed, checksSequencers));
  expect(runs.filter(({ missing }) => missing !== 0)).toEqual([]);
  expect(runs.every(({ paid }) => paid > 0)).toBe(true);
  expect(seeds.some((seed) => randomFaultRun(seed, checksNothing).missing !== 0)).toBe(true);
});

describe("lockService", () => {
  const acquire = (client: number) => ({ kind: "acquire", lock: "fund", client }) as const;

  it("raises the generation each time that the lock changes hands", () => {
    const first = lockService.apply(lockService.initial, acquire(5));
    expect(first.result).toEqual({ lock: "fund", generation: 1 });
    expect(lockService.apply(first.state, acquire(6)).result).toBeNull();
    const freed = lockService.apply(first.state, { kind: "expire", clients: [5] });
    expect(lockService.apply(freed.state, acquire(6)).result).toEqual({ lock: "fund", generation: 2 });
  });

  it("ignores a late release from a previous holder", () => {
    const first = lockService.apply(lockService.initial, acquire(5));
    const second = lockService.apply(
      lockService.apply(first.state, { kind: "expire", clients: [5] }).state,
      acquire(6),
    );
    const late = lockService.apply(second.state, { kind: "release", lock: "fund", generation: 1 });
    expect(late.state).toBe(second.state);
  });
});
