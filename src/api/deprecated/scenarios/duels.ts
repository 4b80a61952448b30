import { formatDuration, milliseconds, type Duration, type Time } from "../../../protocols/core/index.ts";
import type { SingleDecree } from "../../../protocols/single-decree/index.ts";
import type { Trace } from "../../../engine/sim/index.ts";
import { seedsUpTo } from "../../../course/scenarios/scenario.ts";
import { distinguishedProposer } from "../../../course/scenarios/duels/strategies.ts";
import { type DuelOptions, type DuelSummary, bmcDuel } from "../../../course/scenarios/duels/duel.ts";

type V = SingleDecree<string>;

/** The summaries of `count` duels, with the seeds 1, 2, … */
export function duels(count: number, options: Partial<DuelOptions> = {}): readonly DuelSummary[] {
  return seedsUpTo(count).map((seed) => bmcDuel.run({ trace: "off", ...options, seed }).summary);
}

export interface Laps {
  /** When the first cycle begins. */
  readonly from: Time;
  readonly length: Duration;
  readonly count: number;
}

/**
 * Counts the distinct cycles ("laps") of a run; 1 means that its events repeat, although its states may not. Times
 * and rounds are taken relative to the start of each cycle, and message IDs and attempt counters are ignored.
 */
export function differentLaps({ events }: Trace<V>, { from, length, count }: Laps): number {
  const cycles = Array.from({ length: count }, (_, index) => {
    const start = from + index * length;
    const within = events.filter(({ at }) => at >= start && at < start + length);
    const rounds = within.flatMap((event) => (event.kind === "send" ? [event.message.ballot.round] : []));
    const lowest = Math.min(...rounds);
    return JSON.stringify(within, (key, value: unknown) => {
      if (key === "at") return (value as Time) - start;
      if (key === "round") return (value as number) - lowest;
      return key === "id" || key === "attempt" ? "any" : value;
    });
  });
  return new Set(cycles).size;
}

/** Tabulates the time to decide under each leader timeout, both with a live leader and with a crashed one. */
export function leaderTimeouts(
  timeouts: readonly number[],
): readonly Readonly<Record<string, string | number>>[] {
  return timeouts.map((timeout) => {
    const strategy = distinguishedProposer(milliseconds(timeout));
    const options = { proposers: 3, strategy, apart: 0, jitter: 0.5 };
    const alive = duels(200, options);
    const dead = duels(200, { ...options, deaths: [{ node: 0, at: 0 }] });
    const contended = alive.filter(({ rounds }) => rounds > 1).length;
    return {
      "timeout (ms)": timeout,
      "leader alive: half within": formatQuantile(alive, 0.5),
      "99 % within": formatQuantile(alive, 0.99),
      "nights with more than one round": `${(100 * contended) / alive.length} %`,
      "leader dead: half within": formatQuantile(dead, 0.5),
    };
  });
}

/** Formats the given quantile (0 to 1) of the duels' times to decide. */
function formatQuantile(summaries: readonly DuelSummary[], quantile: number): string {
  const sorted = summaries.map(({ timeToDecide }) => timeToDecide ?? Infinity).toSorted((a, b) => a - b);
  const time = sorted[Math.ceil(quantile * sorted.length) - 1] ?? Infinity;
  return time === Infinity ? "–" : formatDuration(time);
}
