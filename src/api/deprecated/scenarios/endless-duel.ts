/** Scripted duels, kept for notebooks from earlier releases. */
import {
  majority,
  milliseconds,
  type Ballot,
  type NodeId,
  type Script,
  type ScriptAction,
} from "../../../protocols/core/index.ts";
import {
  singleDecree,
  type Message,
  type RetryPolicy,
  type SingleDecree,
} from "../../../protocols/single-decree/index.ts";
import { apply, initialOutcome, type Model } from "../../../engine/check/index.ts";
import {
  competingProposers,
  phaseDuration,
  type DuelStrategy,
} from "../../../course/scenarios/duels/strategies.ts";
import { exactly } from "../../../course/scenarios/effects.ts";
import { andheri, bandra, committee, drains, kurla, pumps } from "../../../course/scenarios/wards.ts";

type Step = ScriptAction<SingleDecree<string>>;

/**
 * A livelock, as a script for `play` or the model checker. Bandra (node 0) and Kurla (node 1) propose. The
 * acceptors are other nodes, by default only Andheri (node 2), and the first of them is the learner.
 *
 * Each cycle ("lap") ends in the state that it began in, but two rounds higher: Kurla's accepts are in
 * flight, and Bandra's timer is running. Rounds are only compared and incremented, so one cycle proves that
 * the duel can go on forever, even though every message arrives and every timer fires.
 */
export function endlessDuel(
  laps: number,
  acceptors: readonly NodeId[] = [andheri],
): Script<SingleDecree<string>> {
  return [
    ...opening(acceptors),
    ...Array.from({ length: laps }, (_, cycle) => cycleFrom(2 * cycle + 2, acceptors)).flat(),
  ];
}

const opening = (acceptors: readonly NodeId[]): Script<SingleDecree<string>> => [
  { kind: "request", node: bandra, request: { kind: "propose", value: drains } },
  ...phase1Succeeds({ round: 1, node: bandra }, acceptors),
  { kind: "request", node: kurla, request: { kind: "propose", value: pumps } },
  ...phase1Succeeds({ round: 1, node: kurla }, acceptors),
  ...phase2Rejected({ round: 1, node: bandra }, drains, { round: 1, node: kurla }, acceptors),
  ...cycleFrom(0, acceptors),
];

/** Bandra starts a higher ballot before Kurla's accepts arrive, and Kurla does the same to Bandra. */
function cycleFrom(round: number, acceptors: readonly NodeId[]): Script<SingleDecree<string>> {
  const kurlaBallot = { round: round + 1, node: kurla };
  const bandraBallot = { round: round + 2, node: bandra };
  const nextKurlaBallot = { round: round + 3, node: kurla };
  return [
    { kind: "timer", node: bandra, timer: "retry" },
    ...phase1Succeeds(bandraBallot, acceptors),
    ...phase2Rejected(kurlaBallot, pumps, bandraBallot, acceptors),
    { kind: "timer", node: kurla, timer: "retry" },
    ...phase1Succeeds(nextKurlaBallot, acceptors),
    ...phase2Rejected(bandraBallot, drains, nextKurlaBallot, acceptors),
  ];
}

/**
 * The script in which `winner` gets its value chosen, because the other proposer stops after `laps` cycles.
 */
export function duelWonBy(
  winner: "Bandra" | "Kurla",
  laps: number,
  acceptors: readonly NodeId[] = [andheri],
): Script<SingleDecree<string>> {
  const before = endlessDuel(laps, acceptors);
  if (winner === "Kurla")
    return [...before, ...phase2Succeeds({ round: 2 * laps + 3, node: kurla }, pumps, acceptors)];
  const ballot = { round: 2 * laps + 4, node: bandra };
  return [
    ...before,
    { kind: "timer", node: bandra, timer: "retry" },
    ...phase1Succeeds(ballot, acceptors),
    ...phase2Succeeds(ballot, drains, acceptors),
  ];
}

/** Phase 1 of a ballot that succeeds. */
const phase1Succeeds = (ballot: Ballot, acceptors: readonly NodeId[]): readonly Step[] => [
  ...acceptors.map((to) => deliver(ballot.node, to, { kind: "prepare", ballot })),
  ...acceptors.map((from) => deliver(from, ballot.node, { kind: "promise", ballot, accepted: null })),
];

/** Phase 2 of a ballot after a higher one was promised. */
const phase2Rejected = (
  ballot: Ballot,
  value: string,
  by: Ballot,
  acceptors: readonly NodeId[],
): readonly Step[] => [
  ...acceptors.map((to) => deliver(ballot.node, to, { kind: "accept", ballot, value })),
  ...acceptors.map((from) => deliver(from, ballot.node, { kind: "nack", ballot, promised: by })),
];

const phase2Succeeds = (ballot: Ballot, value: string, acceptors: readonly NodeId[]): readonly Step[] => [
  ...acceptors.map((to) => deliver(ballot.node, to, { kind: "accept", ballot, value })),
  ...acceptors.map((from) => deliver(from, acceptors[0]!, { kind: "accepted", ballot, value })),
];

const deliver = (from: NodeId, to: NodeId, message: Message<string>): Step => ({
  kind: "deliver",
  from,
  to,
  message,
});

/**
 * Serialises the whole state after `laps` cycles: nodes, disks, timers and messages in flight. Rounds are
 * made relative to the cycle, since the protocol only compares and increments them. Attempt counters are
 * omitted, since only timeouts depend on them.
 */
export function duelStateAfter(laps: number, retry: RetryPolicy, acceptors: readonly NodeId[]): string {
  const quorums = majority(acceptors);
  const model: Model<SingleDecree<string>> = {
    protocol: singleDecree<string>({ quorums, learners: acceptors.slice(0, 1), retry }),
    nodes: committee,
  };
  let { state } = initialOutcome(model);
  for (const action of endlessDuel(laps, acceptors)) state = apply(model, state, action).state;
  return JSON.stringify(state, (key, value: unknown) => {
    if (key === "round") return (value as number) - 2 * laps;
    return key === "attempt" ? "any" : value;
  });
}

/** A strategy whose backoff range, in milliseconds, is given by `rule`. Attempts are numbered from 1. */
export const retryByRule = (
  rule: (attempt: number) => { readonly min: number; readonly max: number },
): DuelStrategy =>
  competingProposers({
    patience: () => exactly(3 * phaseDuration),
    backoff: (attempt) => {
      const { min, max } = rule(attempt);
      return { min: milliseconds(min), max: milliseconds(max) };
    },
  });
