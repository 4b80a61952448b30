import type { QuorumSystem } from "../../../protocols/core/index.ts";
import { defaultRules } from "../../../protocols/multi-paxos/index.ts";
import { variationsOf, inPlaceOf } from "../../core/exercise.ts";
import type { Answered, LeaseModule } from "./port.ts";
import { latestHeartbeats, refusingSince } from "./timing.ts";

const rules = defaultRules();

const leaseLength: LeaseModule["leaseLength"] = ({ timeout, clockDrift }) =>
  rules.leaseLength(timeout, clockDrift);

export const reference: LeaseModule = {
  mustRefuse: (role, candidate) =>
    role.kind === "following"
      ? role.isTimerRunning && role.leader?.node !== candidate
      : role.kind === "leading",
  leaseFrom: rules.leaseFrom,
  leaseLength,
  leaseUntil(answers, quorums, terms) {
    const since = quorumSince(answers, quorums);
    return since === null ? null : since + leaseLength(terms);
  },
  mayServe: ({ role, replica }, now) =>
    role.kind === "leading" &&
    role.lease !== null &&
    role.prepared >= replica.configurations[0]!.number &&
    replica.next >= role.lease.servesFrom &&
    now < role.lease.until,
};

/** The latest time since which a phase-2 quorum has refused other candidates; null if there is none. */
export const quorumSince = (answers: readonly Answered[], quorums: QuorumSystem): number | null =>
  refusingSince(latestHeartbeats(answers, quorums), (refusing) => quorums.isPhase2Quorum(refusing));

export const lasting = (leaseLength: LeaseModule["leaseLength"]): Partial<LeaseModule> => ({
  leaseLength,
  leaseUntil: (answers, quorums, terms) => {
    const from = quorumSince(answers, quorums);
    return from === null ? null : from + leaseLength(terms);
  },
});

/** Builds a solution whose lease begins at the time that `choose` returns. */
export const since = (
  choose: (answers: readonly Answered[], quorums: QuorumSystem) => number | null | undefined,
): Partial<LeaseModule> => ({
  leaseUntil: (answers, quorums, terms) => {
    const from = choose(answers, quorums) ?? null;
    return from === null ? null : from + reference.leaseLength(terms);
  },
});

export const times = (answers: readonly Answered[]): readonly number[] => answers.map(({ sentAt }) => sentAt);

/** Wrong ideas about leases, the most common ones first. */
export const mutants = variationsOf(reference, {
  "counts the lease from the arrival of the reply": { leaseFrom: (_sentAt, answeredAt) => answeredAt },
  "counts the lease from the middle of the round trip": {
    leaseFrom: (sentAt, answeredAt) => Math.floor((sentAt + answeredAt) / 2),
  },
  "ignores clock drift": lasting(({ timeout }) => timeout),
  "allows only for the drift of the leader's clock": lasting(({ timeout, clockDrift }) =>
    Math.floor(timeout * (1 - clockDrift)),
  ),
  "allows only for the drift of the followers' clocks": lasting(({ timeout, clockDrift }) =>
    Math.floor(timeout / (1 + clockDrift)),
  ),
  "assumes that the leader's clock is the fast one": lasting(({ timeout, clockDrift }) =>
    Math.floor((timeout * (1 + clockDrift)) / (1 - clockDrift)),
  ),
  "halves the lease, to be on the safe side": lasting((terms) =>
    Math.floor(reference.leaseLength(terms) / 2),
  ),
  "multiplies the timeout by 1 − 2ε": lasting(({ timeout, clockDrift }) =>
    Math.max(0, Math.floor(timeout * (1 - 2 * clockDrift) - 1)),
  ),
  "never grants a lease": lasting(() => 0),
  "relies on the reply of a single node": since((answers) => answers[0]?.sentAt),
  "counts from the latest heartbeat": since((answers) =>
    answers.length === 0 ? null : Math.max(...times(answers)),
  ),
  "requires replies from all members": since((answers, { acceptors }) => {
    const latest = acceptors.map((member) =>
      Math.max(...times(answers.filter(({ node }) => node === member))),
    );
    return latest.every(Number.isFinite) ? Math.min(...latest) : null;
  }),
  "counts a node twice that answers twice": since((answers, { sizes, acceptors }) => {
    const members = answers.filter(({ node }) => acceptors.includes(node));
    return times(members).toSorted((one, other) => other - one)[(sizes?.phase2 ?? 1) - 1];
  }),
  "uses each node's last reply in the list instead of its latest heartbeat": since((answers, quorums) => {
    const last = new Map(answers.map((answer) => [answer.node, answer]));
    return quorumSince([...last.values()], quorums);
  }),
  "counts the replies of non-members": since((answers, quorums) =>
    quorumSince(answers, {
      ...quorums,
      acceptors: answers.map(({ node }) => node),
      isPhase2Quorum: (some) => quorums.isPhase2Quorum(some),
    }),
  ),
  "relies on a phase-1 quorum of replies": since((answers, quorums) =>
    quorumSince(answers, { ...quorums, isPhase2Quorum: (some) => quorums.isPhase1Quorum(some) }),
  ),
  "ends the lease when it begins": {
    leaseUntil: (answers, quorums) => quorumSince(answers, quorums),
  },
  ...inPlaceOf("mustRefuse", {
    "refuses nobody": () => false,
    "refuses candidates only as a leader": ({ kind }) => kind === "leading",
    "still refuses candidates after its timeout has expired": ({ kind }) => kind !== "campaigning",
    "refuses its promise to its own leader": (role) =>
      role.kind === "leading" || (role.kind === "following" && role.isTimerRunning),
    "refuses nobody when it has just started": (role, node) =>
      reference.mustRefuse(role, node) &&
      (role.kind === "leading" || (role.kind === "following" && role.leader !== null)),
    "refuses other candidates while it is a candidate itself": (role, node) =>
      role.kind === "campaigning" || reference.mustRefuse(role, node),
  }),
  ...inPlaceOf("mayServe", {
    "serves reads without a lease": ({ role }) => role.kind === "leading",
    "serves reads after its lease has ended": ({ role, replica }) =>
      role.kind === "leading" &&
      role.lease !== null &&
      role.lease.until > 0 &&
      role.prepared >= replica.configurations[0]!.number &&
      replica.next >= role.lease.servesFrom,
    "serves a read at the very moment its lease ends": (state, now) => reference.mayServe(state, now - 1),
    "serves reads before it has applied the slots that its election reported": ({ role, replica }, now) =>
      role.kind === "leading" &&
      role.lease !== null &&
      role.prepared >= replica.configurations[0]!.number &&
      now < role.lease.until,
    "serves reads before it has completed phase 1 with the current members": ({ role, replica }, now) =>
      role.kind === "leading" &&
      role.lease !== null &&
      replica.next >= role.lease.servesFrom &&
      now < role.lease.until,
    "never serves a read": () => false,
  }),
  ...inPlaceOf("mustRefuse", {
    "treats leader 0 as no leader": (role, node) =>
      role.kind === "following" && role.leader?.node === 0
        ? role.isTimerRunning
        : reference.mustRefuse(role, node),
    "never refuses candidate 0": (role, node) => node !== 0 && reference.mustRefuse(role, node),
  }),
  "treats a send time of 0 as missing": { leaseFrom: (sentAt, answeredAt) => sentAt || answeredAt },
});
