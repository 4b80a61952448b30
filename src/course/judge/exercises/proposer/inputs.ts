import {
  formatBallot,
  nodes,
  type Ballot,
  type NodeId,
  type Random,
} from "../../../../protocols/core/index.ts";
import {
  randomisedBackoff,
  type AcceptedProposal,
  type DurableProposer,
  type ProposerState,
  type ProposerTransition,
  type RetryPolicy,
} from "../../../../protocols/single-decree/index.ts";
import { anyPasses, withRandomInputs, type Check } from "../../cases.ts";
import type { OldRun as Run } from "../../exercise.ts";
import { columns, justEnough, rows } from "../../quorums.ts";
import { quorumSystem, type QuorumSpec } from "../../port.ts";
import type { ProposerCalls, Situation } from "./port.ts";

export type State = ProposerState<string>;

/** A proposer's situation, and the value that it is asked to propose. */
interface Setup {
  readonly situation: Situation;
  /** The retry policy of the situation, for comparisons. */
  readonly retry: RetryPolicy;
  /** The highest ballot it has heard of. */
  readonly seen: Ballot;
  readonly value: string;
  /** How often it tries. */
  readonly attempts: number;
  /** A phase-1 quorum of at least two acceptors. Without the last of them it is none. */
  readonly quorum: readonly NodeId[];
  /** What each of them has accepted below `seen`. At least two have accepted something. */
  readonly reports: readonly (AcceptedProposal<string> | null)[];
}

/** The proposed value; earlier proposers proposed another one. */
const newPlans = ["pumps", "drains", "sea wall"];

const oldPlans = ["footbridge", "rain gauges", "hospital", "buses"];

function quorumSpec(random: Random): QuorumSpec {
  const acceptors = nodes(random.integer(3, 6)).map((node) => node + random.pick([0, 0, 9]));
  const chairs = [...new Set(acceptors)];
  switch (random.pick(["majority", "sizes", "listed"] as const)) {
    case "majority":
      return { kind: "majority", acceptors: chairs };
    case "sizes": {
      const phase1 = random.integer(2, chairs.length);
      return { kind: "sizes", acceptors: chairs, phase1, phase2: chairs.length + 1 - phase1 };
    }
    case "listed":
      return { kind: "listed", acceptors: nodes(6), phase1: rows, phase2: columns };
  }
}

/**
 * Reports that are easily confused. The second highest is of the same round, or higher as text. Only the
 * highest has its value.
 */
function reports(random: Random, count: number, round: number): readonly AcceptedProposal<string>[] {
  const [lonely = "", common = ""] = random.shuffle(oldPlans);
  const next = random.chance(0.8)
    ? { round, node: random.integer(2, 9) }
    : { round: 9, node: random.integer(10, 12) };
  // A lower ballot, though the sum of round and node is higher.
  const farther = { round: round - 1, node: random.integer(40, 60) };
  const lower = random.shuffle([1, 2, 3, 4, 5, 6]).map((round) => ({ round, node: random.integer(0, 12) }));
  return [
    { ballot: { round, node: random.integer(10, 12) }, value: lonely },
    ...[...random.shuffle([next, farther]), ...lower]
      .slice(0, count - 1)
      .map((ballot) => ({ ballot, value: common })),
  ];
}

function drawSetup(random: Random): Setup {
  const quorums = quorumSpec(random);
  const system = quorumSystem(quorums);
  const self = random.pick([...system.acceptors, 12]);
  const retry = { roundTrip: random.integer(1_000, 90_000), cap: random.integer(200_000, 900_000) };
  const quorum = justEnough(random.shuffle(system.acceptors), (members) => system.isPhase1Quorum(members));
  const seen = { round: random.pick([10, 11, 27, 100]), node: random.integer(13, 15) };
  const silent = random.chance(0.4) ? random.integer(0, quorum.length - 2) : 0;
  return {
    situation: { self, quorums, retry },
    retry: randomisedBackoff(retry),
    seen,
    value: random.pick(newPlans),
    attempts: 12,
    quorum,
    reports: random.shuffle([
      ...reports(random, quorum.length - silent, seen.round),
      ...Array.from({ length: silent }, () => null),
    ]),
  };
}

/** What does not depend on the seed, in this order. */
const fixedSetups: readonly Pick<Setup, "situation" | "value" | "quorum" | "reports">[] = [
  // The last of many promises decides, and node 0 leads the ballot in it.
  {
    situation: {
      self: 0,
      quorums: { kind: "majority", acceptors: nodes(23).map((node) => 10 * node) },
      retry: { roundTrip: 1_000, cap: 60_000_000 },
    },
    value: "",
    quorum: nodes(12).map((node) => 10 * node),
    reports: [
      ...nodes(10).map(() => null),
      { ballot: { round: 8, node: 226 }, value: "buses" },
      { ballot: { round: 9, node: 0 }, value: "hospital" },
    ],
  },
  // The highest report is an empty plan in round 0, and the promise of acceptor 0 is the one that is missing.
  {
    situation: {
      self: 2,
      quorums: { kind: "majority", acceptors: [0, 1, 2] },
      retry: { roundTrip: 20_000, cap: 640_000 },
    },
    value: "pumps",
    quorum: [1, 0],
    reports: [
      { ballot: { round: 0, node: 5 }, value: "" },
      { ballot: { round: 0, node: 3 }, value: "buses" },
    ],
  },
];

function fixedSetup(nth: number): Setup | null {
  const setup = fixedSetups[nth];
  if (setup === undefined) return null;
  // A duel may last long, and a round may come from a clock.
  const [attempts, round] = nth === 0 ? [70, 10] : [12, 1_700_000_000_000];
  return { ...setup, attempts, retry: randomisedBackoff(setup.situation.retry), seen: { round, node: 13 } };
}

/** A proposer without a task that has heard of a ballot, and its next request. */
interface IdleProposer extends Setup {
  readonly idle: State;
}

/**
 * Tests proposers that have heard of a ballot. A solution may have fields of its own, so there are two ways to
 * get there: a restart with that ballot on disk, or a refusal that names it.
 */
export const onIdle = (look: Check<ProposerCalls, IdleProposer>): Run<ProposerCalls> =>
  withRandomInputs<ProposerCalls, Setup>(
    (random, nth) => fixedSetup(nth) ?? drawSetup(random),
    9,
  )((module, setup) => {
    const { seen, situation } = setup;
    const refusal = { ballot: { round: 0, node: situation.self }, promised: seen };
    return anyPasses([
      () => look(module, { ...setup, idle: restarted(module, { highest: seen }) }),
      () => look(module, { ...setup, idle: module.onNack(module.initial(), refusal, situation).state }),
    ]);
  });

/** The state after a restart. */
export const restarted = (module: ProposerCalls, disk: DurableProposer): State => ({
  ...module.initial(),
  ...disk,
});

/** The proposer after it has begun its first ballot. */
export interface PreparingProposer extends IdleProposer {
  readonly state: State;
  readonly ballot: Ballot;
}

/** Tests proposers that have just begun their first ballot. */
export const onPreparing = (look: Check<ProposerCalls, PreparingProposer>): Run<ProposerCalls> =>
  onIdle((module, setup) => {
    const step = propose(module, setup);
    const ballot = preparedBallot(step);
    return ballot === null ? noPrepare(setup) : look(module, { ...setup, state: step.state, ballot });
  });

/** The proposer has heard of a ballot, and then a client asks. */
export const propose = (
  module: ProposerCalls,
  { idle, value, situation }: IdleProposer,
): ProposerTransition<string> => module.onPropose(idle, value, situation);

/** The ballot for which a step sends prepares; null if it sends none. */
export function preparedBallot({ effects }: ProposerTransition<string>): Ballot | null {
  for (const effect of effects) {
    if (effect.kind === "send" && effect.message.kind === "prepare") return effect.message.ballot;
  }
  return null;
}

export const noPrepare = ({ value }: Setup): string => `It has “${value}” to propose, and sends no prepare.`;

export const at = (ballot: Ballot): string => `ballot ${formatBallot(ballot)}`;
