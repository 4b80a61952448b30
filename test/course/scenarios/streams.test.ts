import { describe, expect, it } from "vitest";
import {
  createRandom,
  milliseconds,
  nodes,
  seconds,
  type ProtocolTypes,
} from "../../../src/protocols/core/index.ts";
import { bmcDuel, commitTrial, contention, movingMembers } from "../../../src/course/scenarios/index.ts";
import type { TraceEvent } from "../../../src/engine/sim/index.ts";
import { seedsUpTo } from "../../../src/course/scenarios/scenario.ts";
import { mean } from "./support.ts";

const seeds = seedsUpTo(500);

/** Pearson's r of the pairs. Of 500 independent pairs, |r| is above 0.2 once in 100,000 times. */
function correlation(pairs: readonly (readonly [number, number])[]): number {
  const [x, y] = [mean(pairs.map(([one]) => one)), mean(pairs.map(([, other]) => other))];
  const covariance = mean(pairs.map(([one, other]) => (one - x) * (other - y)));
  const deviations = [
    mean(pairs.map(([one]) => (one - x) ** 2)),
    mean(pairs.map(([, other]) => (other - y) ** 2)),
  ];
  return covariance / Math.sqrt(deviations[0]! * deviations[1]!);
}

/** How long the first message between two nodes takes. */
function firstLatency<V extends ProtocolTypes>(trace: readonly TraceEvent<V>[]): number {
  const sent = trace.find((event) => event.kind === "send" && event.node !== event.to);
  const delivered = trace.find(
    (event) => event.kind === "deliver" && sent?.kind === "send" && event.id === sent.id,
  );
  return delivered!.at - sent!.at;
}

/** When clients asked, in order. */
const requests = <V extends ProtocolTypes>(trace: readonly TraceEvent<V>[]): readonly number[] =>
  trace.filter(({ kind }) => kind === "request").map(({ at }) => at);

describe("a scenario's random stream", () => {
  it("gives proposal times that are uncorrelated with network latencies", () => {
    const pairs = seeds.map((seed) => {
      const options = { gap: milliseconds(2), arrivals: "random", jitter: milliseconds(2) } as const;
      const { events } = contention.run({ ...options, seed }).trace;
      const [first, second] = requests(events);
      return [second! - first!, firstLatency(events)] as const;
    });
    expect(Math.abs(correlation(pairs))).toBeLessThan(0.2);
  });

  // Whole numbers from different ranges hide a shared stream from a correlation, so these compare the numbers themselves.
  it.each<[what: string, drawn: (seed: number) => number, least: number, most: number]>([
    [
      "the start of a duel",
      (seed) => requests(bmcDuel.run({ seed }).trace.events)[0]!,
      0,
      milliseconds(20) - 1,
    ],
    [
      "the crash in a transaction",
      (seed) => commitTrial({ protocol: "Two-phase commit", f: 1, seed }).crashedAfter,
      0,
      milliseconds(12),
    ],
  ])("differs from the network's stream for %s", (_, drawn, least, most) => {
    const alike = seeds.slice(0, 20).filter((seed) => {
      const network = createRandom(seed).fork();
      return drawn(seed) === network.integer(least, most);
    });
    expect(alike).toEqual([]);
  });

  it("differs from the network's stream for the choice of members to crash", () => {
    const same = seeds.slice(0, 20).filter((seed) => {
      const { events } = movingMembers.run({ seed, crashes: 1, endsAt: seconds(2.5) }).trace;
      const crash = events.find(({ kind }) => kind === "crash");
      return crash?.kind === "crash" && crash.node === createRandom(seed).fork().shuffle(nodes(6))[0];
    });
    // One in six by chance.
    expect(same.length).toBeLessThan(10);
  });
});
