/**
 * A run in which the leader is partitioned from the others after some heartbeats. It is the worst case for the lease: the
 * leader's clock is as slow as allowed, the other clocks are as fast as allowed, and each heartbeat arrived without delay. All
 * times are readings of the leader's clock.
 */
import * as fc from "fast-check";
import type { NodeId, Time } from "../../../protocols/core/index.ts";
import type { Run } from "../../core/exercise.ts";
import { generated } from "../../core/generated.ts";
import { leading } from "../../core/node-roles.ts";
import { quorumSystem } from "../../core/port.ts";
import { membersText, nodesText } from "../../core/quorum-specs.ts";
import type { Trial } from "../../core/trial.ts";
import type { Answered, LeaseCalls, LeaseNode } from "./port.ts";
import { following, initialState, leaseOf } from "./roles.ts";
import {
  answersOf,
  flexibleQuorums,
  heartbeats,
  latestHeartbeats,
  latestText,
  refusingSince,
  majorities,
  redated,
  safeLength,
  defaultOrigin,
  type Heartbeats,
} from "./timing.ts";

interface Takeover {
  readonly heard: Heartbeats;
  /** Whether the leader calls `leaseUntil`. Otherwise it combines `leaseFrom` and `leaseLength` itself, as Multi-Paxos does. */
  readonly callsLeaseUntil: boolean;
  /** Each follower restarts right after its last reply, and so forgets its leader. */
  readonly restarts: boolean;
  /** Limits the delay of the replies, since most leases are over before a slow reply arrives. */
  readonly maxDelay: number;
  /** The time of the read, relative to the end of the lease. */
  readonly readAt: number;
}

function leaseEnd(
  module: LeaseCalls,
  { heard, callsLeaseUntil }: Takeover,
  answers: readonly Answered[],
): Time | null {
  const { quorums: spec, terms } = heard;
  if (callsLeaseUntil) return module.leaseUntil(answers, spec, terms);
  const quorums = quorumSystem(spec);
  const since = refusingSince(latestHeartbeats(redated(module, answers), spec), (refusing) =>
    quorums.isPhase2Quorum(refusing),
  );
  return since === null ? null : since + module.leaseLength(terms);
}

function play(module: LeaseCalls, takeover: Takeover, trial: Trial, origin: Time): void {
  const { heard, restarts, maxDelay, readAt } = takeover;
  const { quorums: spec, terms } = heard;
  const [leader, ...followers] = spec.acceptors as [NodeId, ...NodeId[]];
  const answers = answersOf(heard, origin).map((answer) => ({
    ...answer,
    answeredAt: Math.min(answer.answeredAt, answer.sentAt + maxDelay),
  }));
  const until = leaseEnd(module, takeover, answers);
  if (until === null) return;
  const now = Math.max(Math.ceil(until) + readAt, ...answers.map(({ answeredAt }) => answeredAt));
  const state: LeaseNode = {
    ...initialState,
    replica: { ...initialState.replica, next: 1 },
    role: leading(leader, { lease: leaseOf(until) }),
  };
  // A solution that never serves a read under its lease has not been put to the test.
  if (!trial.probe(() => module.mayServe(state, now))) return;
  trial.covers("stale read");

  const latest = latestHeartbeats(answers, spec);
  const timeoutOf = (node: NodeId): Time => (latest.get(node) ?? -Infinity) + safeLength(terms);
  const isTimerRunning = (node: NodeId): boolean => now <= timeoutOf(node);
  const promises = (candidate: NodeId): readonly NodeId[] =>
    followers.filter(
      (node) =>
        node === candidate ||
        !module.mustRefuse(
          following(restarts || !latest.has(node) ? null : leader, isTimerRunning(node)),
          candidate,
        ),
    );
  const quorums = quorumSystem(spec);
  // A follower refuses only prepares, so once the rival is elected, every follower accepts its write. The write is chosen
  // only if the followers form a phase-2 quorum.
  if (!quorums.isPhase2Quorum(followers)) return;
  const rival = trial.probe(() =>
    followers.find((node) => !isTimerRunning(node) && quorums.isPhase1Quorum(promises(node))),
  );
  if (rival === undefined) return;

  trial.note(
    () =>
      `Node ${leader} is partitioned with a lease until ${until}. Its clock runs at ${1 - terms.clockDrift}, and the others at ${1 + terms.clockDrift}.`,
  );
  for (const node of followers.filter((one) => latest.has(one)))
    trial.note(
      () =>
        `Node ${node} ${restarts ? "restarts after its last reply, and its" : "stops hearing from the leader, and its"} timeout expires when the leader's clock shows ${Math.floor(timeoutOf(node))}.`,
    );
  trial.note(() => `Just before ${now}, node ${rival} runs phase 1.`);
  const voters = promises(rival);
  trial.note(
    () =>
      `${nodesText(voters)} promise, so node ${rival} is elected. It gets a write chosen, and acknowledges it.`,
  );
  trial.invariant("stale read", !module.mayServe(state, now), () => ({
    sentence: `The members are ${membersText(spec)}. ${latestText(latest)}. Node ${leader} has a lease until ${until} and serves a read at ${now}, but by then ${nodesText(voters)} have elected node ${rival}, whose write the read misses.`,
    expected: "no other leader is elected while this one still serves reads",
  }));
}

const takeovers: fc.Arbitrary<Takeover> = fc.record({
  heard: heartbeats([...majorities.filter(({ acceptors }) => acceptors.length > 2), ...flexibleQuorums]),
  callsLeaseUntil: fc.boolean(),
  restarts: fc.boolean(),
  maxDelay: fc.constantFrom(5_000, 5_000, 40_000, Infinity),
  readAt: fc.constantFrom(-1, -1, -1, 0, 10, 1_000_000),
});

const rule = "stale read";

export const takeoverRuns = (count: number): Run<LeaseCalls> =>
  generated<LeaseCalls, Takeover, Time>({
    labels: defaultOrigin,
    inputs: takeovers,
    count,
    faults: { mustRefuse: rule, leaseFrom: rule, leaseLength: rule, leaseUntil: rule, mayServe: rule },
    play,
  })(rule);
