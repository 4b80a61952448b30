import { milliseconds, nodes, type Duration, type NodeId } from "../../../protocols/core/index.ts";
import { doublingBackoff, fixedBackoff, type RetryPolicy } from "../../../protocols/single-decree/index.ts";
import type { Latency, Network } from "../../../engine/sim/index.ts";

/** Determines when competing proposers first propose and when they retry. All use the same strategy and differ only in rank. */
export interface DuelStrategy {
  readonly retry: RetryPolicy;
  /** How long the proposer of a rank (0, 1, …) waits before its first proposal. */
  readonly holdBack: (rank: number) => Duration;
}

/** The duration of one phase in the duels' network: 10 ms each way. */
export const phaseDuration: Duration = milliseconds(20);

/** A strategy in which all proposers start immediately and, after a refusal, retry according to `retry`. */
export const competingProposers = (retry: RetryPolicy): DuelStrategy => ({ retry, holdBack: () => 0 });

/** Retries immediately after a refusal. */
export const retryImmediately: DuelStrategy = competingProposers(
  fixedBackoff({ roundTrip: phaseDuration, first: 0 }),
);

/** A constant delay before each retry. */
export const retryAfterFixedDelay = (first: Duration): DuelStrategy =>
  competingProposers(fixedBackoff({ roundTrip: phaseDuration, first }));

/** A delay that doubles with each retry, up to the cap if there is one; the same for all proposers. */
export const retryWithDoublingDelay = (first: Duration, cap?: Duration): DuelStrategy =>
  competingProposers(
    doublingBackoff({ roundTrip: phaseDuration, first, ...(cap === undefined ? {} : { cap }) }),
  );

/** Replaces each delay with a random one from 0 to that delay. */
export function withRandomDelays(strategy: DuelStrategy): DuelStrategy {
  const { patience, backoff } = strategy.retry;
  return { ...strategy, retry: { patience, backoff: (attempt) => ({ min: 0, max: backoff(attempt).max }) } };
}

/** A random delay from 0 to a maximum that doubles with each retry, up to the cap if there is one. */
export const retryWithRandomDelay = (first: Duration, cap?: Duration): DuelStrategy =>
  withRandomDelays(retryWithDoublingDelay(first, cap));

/**
 * One node proposes and the others wait: the distinguished proposer of *Paxos Made Simple*, section 2.4. The
 * second proposes after one `timeout` without a decision, the third after two, and so on.
 */
export const distinguishedProposer = (timeout: Duration = 4 * phaseDuration): DuelStrategy => ({
  retry: retryWithRandomDelay(phaseDuration).retry,
  holdBack: (rank) => rank * timeout,
});

/**
 * A topology in which the proposers are close together and the remaining acceptors are remote. The remote
 * nodes outnumber the proposers by one, so every majority includes one of them. All nodes accept and learn.
 */
export interface DuelNetwork {
  readonly rivals: readonly NodeId[];
  readonly names: readonly string[];
  readonly network: Network;
}

const rivalNames = ["Bandra", "Kurla", "Andheri", "Dadar", "Colaba"] as const;
const suburbNames = ["Bhandup", "Mulund", "Malad", "Borivali", "Dahisar", "Govandi"] as const;

export const maxDuelProposers = rivalNames.length;

/** The latency between proposers. */
export const proposerLatency: Duration = milliseconds(1);

/** Messages between proposers take `near`, and all others 10 ms. Both vary by up to the fraction `jitter`. */
export function duelNetwork(count: number, jitter = 0, near: Duration = proposerLatency): DuelNetwork {
  const rivals = nodes(count);
  const link = (latency: Duration): { readonly latency: Latency } => ({
    latency: withJitter(latency, jitter),
  });
  const [between, far] = [link(near), link(milliseconds(10))];
  return {
    rivals,
    names: [...rivalNames.slice(0, count), ...suburbNames.slice(0, count + 1)],
    network: {
      ...far,
      loss: 0,
      duplication: 0,
      ordering: "any",
      link: (from, to) => (from < count && to < count ? between : undefined),
    },
  };
}

function withJitter(latency: Duration, jitter: number): Latency {
  if (jitter === 0) return { kind: "constant", latency };
  const spread = Math.round(latency * jitter);
  return { kind: "uniform", min: latency - spread, max: latency + spread };
}
