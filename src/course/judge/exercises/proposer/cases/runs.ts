import {
  compareBallots,
  highestBallot,
  isAbove,
  nodes,
  sameData,
  type Ballot,
  type NodeId,
  type Random,
} from "../../../../../protocols/core/index.ts";
import {
  proposerRole,
  singleDecreePhrases,
  type AcceptedProposal,
  type ProposerRole,
  type SingleDecree,
} from "../../../../../protocols/single-decree/index.ts";
import type { Model } from "../../../../../engine/check/index.ts";
import { separateRoles } from "../../../../../protocols/single-decree/model.ts";
import type { Case, OldRun as Run } from "../../../exercise.ts";
import { modelCheck, modelCheckInStages, simulates } from "../../../model-check.ts";
import { directly } from "../../../port.ts";
import { sentMessages, toAll, type SentMessage } from "../../../cases.ts";
import { preparedBallot, type State } from "../inputs.ts";
import { port, type ProposerCalls, type Situation } from "../port.ts";
import type { Step } from "../mutants/common.ts";

/**
 * The purpose of all these duties. The models have no symmetry, because proposers see the acceptors' ids and
 * may treat them differently.
 */
export const runCases: readonly Case<ProposerCalls>[] = [
  {
    name: "two proposers and three acceptors never choose two plans: with three ballots, or with two and a message that arrives twice",
    points: 3,
    isRun: true,
    why: "The model checker tries every run with your proposer.",
    run: inEveryRun([
      { acceptors: 3, ballots: [1, 1], nacks: "unsaid", duplicate: 1 },
      { acceptors: 3, ballots: [2, 1], nacks: "unsaid" },
    ]),
  },
  {
    name: "two proposers and one acceptor never choose two plans in four ballots, when they are refused and try again",
    points: 2,
    isRun: true,
    why: "Many mistakes appear only at the second attempt: a promise or a ballot from the first one is used again.",
    run: inEveryRun([{ acceptors: 1, ballots: [2, 2], nacks: "said" }]),
  },
];

/** Two proposers with these acceptors, and their numbers of ballots. */
interface Rivalry {
  readonly acceptors: number;
  /** First for the proposer whose first ballot is lower, then for the other. */
  readonly ballots: readonly [number, number];
  readonly nacks: "said" | "unsaid";
  /** The number of messages that may be delivered twice. */
  readonly duplicate?: number;
}

/**
 * Checks all runs of these models. The reference is known to be safe in all of them. So a proposer that never
 * sends other requests than the reference needs only the smallest search, which shows that a value gets chosen.
 */
function inEveryRun(rivalries: readonly Rivalry[]): Run<ProposerCalls> {
  return (module, random) => {
    const most = Math.max(...rivalries.flatMap(({ ballots }) => ballots));
    return modelCheckInStages(
      {
        isLikeReference: asksLikeReference(module, { self: 3, ballots: most }, random),
        smallest: () => modelOf(module, smallest),
        models: rivalries.map((rivalry) => () => modelCheck(modelOf(module, rivalry), singleDecreePhrases)),
      },
      singleDecreePhrases,
    );
  };
}

const smallest: Rivalry = { acceptors: 1, ballots: [2, 1], nacks: "unsaid" };

function modelOf(
  module: ProposerCalls,
  { acceptors, ballots, nacks, duplicate = 0 }: Rivalry,
): Model<SingleDecree<string>> {
  const rivals = inOrderOfBallots(module, nodes(acceptors));
  const most = (node: NodeId): number => ballots[rivals.indexOf(node)] ?? 0;
  const bounds = { acceptors, proposers: rivals.length, ballots: ballots[0] + ballots[1], nacks, duplicate };
  const model = separateRoles(bounds, { proposer: countedRole(module, nodes(acceptors)) });
  const within = {
    name: `${bounds.ballots} ballots`,
    state: ({ proposer }: SingleDecree<string>["state"], node: NodeId): boolean =>
      attemptsOf(proposer) <= most(node),
  };
  // With nacks, the ballots have no upper limit, and the analysis of live messages would not end.
  return { ...model, within, deadMessages: nacks === "said" ? "kept" : "left out" };
}

/** The two nodes after the acceptors. The one whose first ballot is lower comes first. */
function inOrderOfBallots(module: ProposerCalls, acceptors: readonly NodeId[]): readonly NodeId[] {
  const rivals = [acceptors.length, acceptors.length + 1];
  const [one, other] = rivals.map((self) =>
    preparedBallot(module.onPropose(module.initial(), "any plan", situationOf(self, acceptors))),
  );
  return one && other && compareBallots(one, other) > 0 ? rivals.toReversed() : rivals;
}

/** The inputs of a proposer with rivals and a few acceptors. Timers may ring at any moment. */
const situationOf = (self: NodeId, acceptors: readonly NodeId[]): Situation => ({
  self,
  quorums: { kind: "majority", acceptors },
  retry: { roundTrip: 20_000, cap: 640_000 },
});

/** The name of one more field in the proposer's state. */
const attempts = "times begun";

type Counted = State & { readonly [attempts]?: number };

/** The number of attempts of a proposer. It limits a search, whatever ballots the proposer uses. */
const attemptsOf = (state: State): number => (state as Counted)[attempts] ?? 0;

/** The solution as a role of a node, with a counter for its attempts. */
function countedRole(module: ProposerCalls, acceptors: readonly NodeId[]): ProposerRole<string> {
  const at = ({ self }: { readonly self: NodeId }): ReturnType<typeof situationOf> =>
    situationOf(self, acceptors);
  return {
    initial: module.initial(),
    onPropose: (state, value, context) =>
      counted(state, "begins", (own) => module.onPropose(own, value, at(context))),
    onRetry: (state, context) => counted(state, "begins", (own) => module.onRetry(own, at(context))),
    onPromise: (state, from, { ballot, accepted }, context) =>
      counted(state, "goes on", (own) => module.onPromise(own, from, { ballot, accepted }, at(context))),
    onNack: (state, { ballot, promised }, context) =>
      counted(state, "goes on", (own) => module.onNack(own, { ballot, promised }, at(context))),
    onLearned: (state) => counted(state, "goes on", (own) => module.onLearned(own)),
  };
}

function counted(state: State, what: "begins" | "goes on", answer: (own: State) => Step): Step {
  const { [attempts]: times = 0, ...own } = state as Counted;
  const step = answer(own);
  if (step.effects.length === 0 && sameData(step.state, own)) return { state, effects: [] };
  const isBeginning = what === "begins" || preparedBallot(step) !== null;
  const next: Counted = { ...step.state, [attempts]: times + (isBeginning ? 1 : 0) };
  return { state: next, effects: step.effects };
}

/** The reference, and the ballots that it has begun, which are the same as the solution's. */
interface Spec {
  readonly state: State;
  readonly led: readonly Ballot[];
  /** The reports for the latest ballot. An acceptor that promises it again reports the same. */
  readonly reports: readonly Promised[];
}

interface Promised {
  readonly kind: "promise";
  readonly from: NodeId;
  readonly ballot: Ballot;
  readonly accepted: AcceptedProposal<string> | null;
}

type Input =
  | { readonly kind: "propose" }
  | { readonly kind: "retry" }
  | Promised
  | { readonly kind: "nack"; readonly ballot: Ballot; readonly promised: Ballot };

const referenceCalls = directly(port, { proposerRole: () => proposerRole<string>() });

const acceptors = nodes(3);

/**
 * Checks that a proposer sends only the requests that the reference would send, for all inputs during its first
 * ballots. It may choose any ballots of its own that are above all ballots that it has heard of.
 */
function asksLikeReference(
  module: ProposerCalls,
  { self, ballots }: { readonly self: NodeId; readonly ballots: number },
  random: Random,
): boolean {
  const situation = situationOf(self, acceptors);
  return simulates<Spec, State, Input>({
    start: { spec: { state: referenceCalls.initial(), led: [], reports: [] }, solution: module.initial() },
    inputs: inputsOf,
    follow({ spec, solution }, input) {
      const step = answerTo(module, solution, input, situation);
      const messages = sentMessages(step);
      const ballot = preparedBallot(step);
      if (ballot !== null) {
        const isPrepare = messages.every(({ message }) => sameData(message, { kind: "prepare", ballot }));
        const isNew = ballot.node === self && isAbove(ballot, heardOf(spec, input));
        if (!isPrepare || !isNew) return null;
        return spec.led.length === ballots
          ? []
          : [{ spec: withBallot(spec, ballot, situation), solution: step.state }];
      }
      const allowedStep = answerTo(referenceCalls, spec.state, input, situation);
      const wanted = sentMessages(allowedStep);
      const allowed = [...wanted, ...mayRepeat(spec.state)];
      if (!messages.every((sent) => allowed.some((other) => sameData(sent, other)))) return null;
      const isSilent = messages.length === 0 && wanted.length > 0;
      const state = isSilent ? spec.state : allowedStep.state;
      return [{ spec: { ...spec, state, reports: reportsAfter(spec, state, input) }, solution: step.state }];
    },
    // Each acceptor may promise each ballot twice, and refuse it; and the timer may ring.
    longest: ballots * (3 * acceptors.length + 1),
    random,
  });
}

function answerTo(calls: ProposerCalls, state: State, input: Input, situation: Situation): Step {
  switch (input.kind) {
    case "propose":
      return calls.onPropose(state, "its own plan", situation);
    case "retry":
      return calls.onRetry(state, situation);
    case "promise": {
      const { from, ballot, accepted } = input;
      return calls.onPromise(state, from, { ballot, accepted }, situation);
    }
    case "nack": {
      const { ballot, promised } = input;
      return calls.onNack(state, { ballot, promised }, situation);
    }
  }
}

const heardOf = ({ state }: Spec, input: Input): Ballot | null =>
  input.kind === "nack" ? highestBallot(state.highest, input.promised) : state.highest;

/** Replaces the ballot that the reference begins by the solution's. */
function withBallot({ state, led }: Spec, ballot: Ballot, situation: Situation): Spec {
  const input: Input = { kind: state.task === null ? "propose" : "retry" };
  const next = answerTo(referenceCalls, state, input, situation).state;
  return {
    state: {
      ...next,
      highest: ballot,
      phase: { kind: "preparing", ballot, promises: [], highestAccepted: null },
    },
    led: [...led, ballot],
    reports: [],
  };
}

/** A repeated request is the same as a message that the network delivers twice. */
const mayRepeat = ({ phase }: State): readonly SentMessage[] =>
  phase.kind === "accepting"
    ? toAll(acceptors, { kind: "accept", ballot: phase.ballot, value: phase.value })
    : [];

/** The reports matter only while it waits for promises. */
const reportsAfter = ({ reports }: Spec, { phase }: State, input: Input): Spec["reports"] => {
  if (phase.kind !== "preparing") return [];
  const isNew = input.kind === "promise" && sameData(input.ballot, phase.ballot);
  return isNew && reports.every(({ from }) => from !== input.from) ? [...reports, input] : reports;
};

/** All possible inputs. Two other proposers have used ballots before, and one always has a higher ballot. */
function inputsOf(spec: Spec): readonly Input[] {
  const { state, led } = spec;
  if (state.task === null) return [{ kind: "propose" }];
  return [
    { kind: "retry" },
    ...led.flatMap((ballot): readonly Input[] => [
      { kind: "nack", ballot, promised: { round: ballot.round + 1, node: ballot.node + 1 } },
      ...acceptors.flatMap((from) => promisesOf(spec, from, ballot)),
    ]),
  ];
}

/** The possible promises of an acceptor. It repeats its report if it has promised this ballot before. */
function promisesOf({ state: { phase }, reports }: Spec, from: NodeId, ballot: Ballot): readonly Promised[] {
  const isGathered = phase.kind === "preparing" && sameData(phase.ballot, ballot);
  const before = isGathered ? reports.find((report) => report.from === from) : undefined;
  if (before !== undefined) return [before];
  const { round, node } = ballot;
  const lower = round > 0 ? { round: round - 1, node: node + 1 } : { round, node: node - 2 };
  return [
    { kind: "promise", from, ballot, accepted: null },
    { kind: "promise", from, ballot, accepted: { ballot: lower, value: "an old plan" } },
    { kind: "promise", from, ballot, accepted: { ballot: { round, node: node - 1 }, value: "a later plan" } },
  ];
}
