import { nodes } from "../../protocols/core/index.ts";
import { scheduleLimits } from "./parse.ts";
import { runSchedule, type RunResult } from "./run.ts";
import { alone, type AdversaryRound, type Period, type Round, type Schedule } from "./schedule.ts";
import type { System } from "./system.ts";
import type { Problem } from "./world.ts";

/** The steps that shrinking may spend on one failure. */
const shrinkingBudget = 100_000;

/** The steps of a run with more calls than this count for more, because its states and its history take longer to check. */
const ordinaryCalls = 40;

/**
 * Shrinks a failing schedule while it keeps failing in the same way, first by removing rounds (delta debugging) and then by
 * simplifying the remaining ones. Yields the number of steps of each run. A schedule that passes is returned as it is.
 */
export function* shrinkSchedule(
  systemFor: (schedule: Schedule) => System,
  schedule: Schedule,
  shouldStop: () => boolean = () => false,
): Generator<number, Schedule> {
  const result = runSchedule(systemFor(schedule), schedule);
  yield result.steps;
  // Less work would make the growth of storage less evident, and the shortest storm is as long as any other.
  if (result.problem === null || result.problem.kind === "storage") return schedule;
  const shrinker = new Shrinker(systemFor, schedule, result, shouldStop);
  for (let before: Schedule | null = null; before !== shrinker.best;) {
    before = shrinker.best;
    yield* shrinker.removeRounds();
    yield* shrinker.simplifyRounds();
  }
  yield* shrinker.removeClients();
  return shrinker.best;
}

const kindOf = (problem: Problem | null): string | undefined =>
  problem?.kind === "property" ? problem.property : problem?.kind;

class Shrinker {
  best: Schedule;
  readonly #systemFor: (schedule: Schedule) => System;
  readonly #shouldStop: () => boolean;
  #result: RunResult;
  #budget = shrinkingBudget;

  constructor(
    systemFor: (schedule: Schedule) => System,
    schedule: Schedule,
    result: RunResult,
    shouldStop: () => boolean,
  ) {
    this.#shouldStop = shouldStop;
    this.#systemFor = systemFor;
    this.best = { ...schedule, rounds: schedule.rounds.slice(0, result.rounds) };
    this.#result = result;
  }

  *removeRounds(): Generator<number, void> {
    for (let size = Math.ceil(this.best.rounds.length / 2); size > 0; size = size === 3 ? 2 : size >> 1) {
      for (let at = 0; at < this.best.rounds.length;) {
        if (!(yield* this.#attempt({ rounds: this.best.rounds.toSpliced(at, size) })))
          at += size > 2 ? size : 1;
      }
    }
  }

  *simplifyRounds(): Generator<number, void> {
    for (let at = 0; at < this.best.rounds.length; at++) {
      for (let isSimpler = true; isSimpler && at < this.best.rounds.length;) {
        isSimpler = false;
        for (const replacement of simpler(this.best.rounds[at]!, this.best)) {
          isSimpler = yield* this.#attempt({ rounds: this.best.rounds.toSpliced(at, 1, ...replacement) });
          if (isSimpler) break;
        }
      }
    }
  }

  /** Removes the clients that make no call, so that diagrams have no empty lanes. */
  *removeClients(): Generator<number, void> {
    const { servers, rounds } = this.best;
    const clients = Math.max(1, ...this.#result.calls.map(({ client }) => client - servers + 1));
    const withinClients = (round: Round): Round => {
      if (round.kind === "period")
        return { ...round, concurrency: Math.min(round.concurrency ?? 1, clients) };
      return "client" in round && round.client >= clients ? { ...round, client: 0 } : round;
    };
    if (clients < this.best.clients) yield* this.#attempt({ clients, rounds: rounds.map(withinClients) });
  }

  /** Adopts a change if the run still fails in the same way and is no longer than before. */
  *#attempt(change: Partial<Schedule>): Generator<number, boolean> {
    const schedule = { ...this.best, ...change };
    if (this.#budget <= 0 || this.#shouldStop() || schedule.rounds.length > scheduleLimits.rounds)
      return false;
    const result = runSchedule(this.#systemFor(schedule), schedule);
    this.#budget -= result.steps * Math.max(1, result.calls.length / ordinaryCalls);
    yield result.steps;
    if (kindOf(result.problem) !== kindOf(this.#result.problem) || result.steps > this.#result.steps)
      return false;
    this.best = { ...schedule, rounds: schedule.rounds.slice(0, result.rounds) };
    this.#result = result;
    return true;
  }
}

/** Sequences of rounds that may replace a round. No chain of replacements leads back to the round, so shrinking ends. */
function simpler(round: Round, schedule: Schedule): readonly (readonly Round[])[] {
  if (round.kind === "step") return [];
  if (round.kind !== "period") return simplerRounds(round).map((other) => [other]);
  return [...withoutClock(round, schedule), ...simplerPeriods(round).map((other) => [other])];
}

function simplerRounds(round: AdversaryRound): readonly Round[] {
  const { node, group, hops } = round;
  return [
    ...without(round, [
      "crash",
      "echo",
      "duplicates",
      "reverses",
      "holdsReplies",
      "holdsOwn",
      "isRetry",
      "flushes",
    ]),
    ...[0, 1, 2, 3, 4].filter((fewer) => fewer < hops).map((fewer) => ({ ...round, hops: fewer })),
    ...group
      .filter((other) => other !== node)
      .map((other) => ({ ...round, group: group.filter((kept) => kept !== other) })),
    ...(round.kind === "election"
      ? [0, 1].map((index): Round => ({
          node,
          group,
          kind: "timer",
          index,
          hops: Math.min(hops + 1, scheduleLimits.hops),
        }))
      : []),
    ...(round.kind === "late" && round.count > 1
      ? [0, 1].map((skipped) => ({ ...round, count: round.count - 1, skip: round.skip + skipped }))
      : []),
    ...(round.kind === "call" && round.client > 0 ? [{ ...round, client: 0 }] : []),
  ];
}

function simplerPeriods(period: Period): readonly Period[] {
  const { calls } = period;
  const half = calls.length >> 1;
  const fewerCalls =
    calls.length > 8
      ? [calls.slice(0, half), calls.slice(half), calls.slice(1)]
      : calls.map((_, at) => calls.toSpliced(at, 1));
  return [
    ...fewerCalls.map((fewer) => ({ ...period, calls: fewer })),
    ...without(period, [
      "loss",
      "losesOtherReplies",
      "duplication",
      "releases",
      "concurrency",
      "down",
      "cutOff",
      "duration",
    ]),
  ];
}

/** A period spends most of its steps on heartbeats and retries, so one election and its calls make a shorter story. */
function withoutClock(
  { calls, down = [], cutOff = [] }: Period,
  { servers }: Schedule,
): readonly (readonly Round[])[] {
  if (calls.length > 12) return [];
  const group = nodes(servers).filter((node) => !down.includes(node) && !cutOff.includes(node));
  return group.flatMap((node) => {
    const flow = { node, group, hops: scheduleLimits.hops };
    const reboots = down.map((other): Round => ({ kind: "reboot", ...alone(other) }));
    const rounds = calls.map((operation): Round => ({ kind: "call", operation, client: 0, ...flow }));
    const retry = rounds.slice(0, 1).map((round) => ({ ...round, isRetry: true }));
    const election: Round = { kind: "election", ...flow };
    return [
      [...reboots, ...rounds],
      [...reboots, election, ...rounds],
      [...reboots, election, ...retry, ...rounds],
    ];
  });
}

/** The round without each of the optional fields that it has. */
function without<R extends Round>(round: R, fields: readonly string[]): readonly R[] {
  return fields
    .filter((field) => field in round)
    .map((field) => Object.fromEntries(Object.entries(round).filter(([key]) => key !== field)) as R);
}
