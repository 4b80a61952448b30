/** Histories of messages to one learner, checked against the definition of a chosen value (*Paxos Made Simple*, section 2.3). */
import * as fc from "fast-check";
import { nodes, sameData, type NodeId, type Random } from "../../../protocols/core/index.ts";
import { generated } from "../../core/generated.ts";
import { ballotFamilies, product, proposalText, valueLabels } from "../../core/labels.ts";
import { nothing } from "../../core/shapes.ts";
import type { Trial } from "../../core/trial.ts";
import { Acceptors, type Proposal } from "../proposer/acceptors.ts";
import { acceptorsText, majorityOf, quorumsText, quorumSystems, type Quorums } from "../proposer/quorums.ts";
import type { LearnerCalls } from "./port.ts";
import { quorumsSource } from "../../core/quorum-specs.ts";

/**
 * Quorum systems, families, ballots and acceptors are given as indexes. A message is either an acceptor's `accepted` or another
 * learner's `chosen`.
 */
interface History {
  readonly quorums: number;
  readonly family: number;
  /** Whether the proposers want different values. */
  readonly isContested: boolean;
  readonly messages: readonly { readonly ballot: number; readonly from: number | "learner" }[];
}

interface Message {
  readonly proposal: Proposal;
  readonly from: NodeId | "learner";
}

/** By family, what the proposers would like to propose, in ascending order. */
type Labels = readonly (readonly Proposal[])[];

const longFamily = 5;
const longLength = 40;
const largeFamily = 6;

function labels(random: Random): Labels {
  const [a, b, c] = valueLabels(random) as [string, string, string];
  const ballots = [
    ...ballotFamilies.slice(0, 3),
    // Different ballots that become the same key if round and node are concatenated, or packed into one number.
    [1, 10, 11].map((node) => ({ round: 1, node })).concat({ round: 2, node: 0 }, { round: 11, node: 1 }),
    [100, 256, 1_000]
      .map((node) => ({ round: 1, node }))
      .concat({ round: 2, node: 0 }, { round: 3, node: 0 }),
    nodes(longLength).map((round) => ({ round: round + 1, node: 1 })),
    // Equal if a node is cut to 8 bits, or a round to 10 bits or three digits. A correct learner may index arrays by both.
    [
      { round: 1, node: 1 },
      { round: 1, node: 257 },
      { round: 1_001, node: 1 },
      { round: 1_025, node: 1 },
    ],
  ];
  const values = [
    [a, b, c],
    ["", nothing, a],
    [nothing, "constructor", ""],
  ];
  return ballots.map((family, index) =>
    family.map((ballot, nth) => ({ ballot, value: values[index % 3]![nth % 3]! })),
  );
}

/** Runs the ballots in order with correct proposers and acceptors, so that the history could really happen. */
function realised(
  history: History,
  families: Labels,
): { messages: readonly Message[]; chosen: readonly string[] } {
  const { system } = quorumSystems[history.quorums]!;
  const requests = families[history.family]!;
  const acceptors = new Acceptors(system);
  const nodeAt = (from: number): NodeId => system.acceptors[from % system.acceptors.length]!;
  const proposals = requests.map(({ ballot, value }, position) => {
    const senders = history.messages.filter((one) => one.ballot === position).map(({ from }) => from);
    if (senders.length === 0) return null;
    const proposal = acceptors.proposalAfterPhase1({
      ballot,
      value: history.isContested ? value : requests[0]!.value,
    });
    acceptors.accept(
      senders.flatMap((from) => (from === "learner" ? system.acceptors : [nodeAt(from)])),
      proposal,
    );
    return proposal;
  });
  return {
    messages: history.messages.map(({ ballot, from }) => ({
      proposal: proposals[ballot]!,
      from: from === "learner" ? from : nodeAt(from),
    })),
    chosen: proposals.flatMap((one) => (one !== null && acceptors.isChosen(one) ? [one.value] : [])),
  };
}

const votersIn = (messages: readonly Message[], proposal: Proposal): readonly NodeId[] =>
  messages.flatMap((one) => (one.proposal === proposal && one.from !== "learner" ? [one.from] : []));

/** Delivers the messages, and yields what the learner has learned after each, with what it should have learned. */
function* deliveries(module: LearnerCalls, messages: readonly Message[], { spec, system }: Quorums) {
  let state = module.initial();
  let due: Proposal | null = null;
  for (const [nth, { from, proposal }] of messages.entries()) {
    const heard = messages.slice(0, nth + 1);
    const wasDecided = due !== null;
    state =
      from === "learner" ? module.onChosen(state, proposal) : module.onAccepted(state, from, proposal, spec);
    if (from === "learner" || system.isPhase2Quorum([...new Set(votersIn(heard, proposal))]))
      due ??= proposal;
    yield { heard, wasDecided, due, learned: state.learned };
  }
}

/**
 * The rule that the last message tests. If the learner also fails on a simpler history, without other ballots or without
 * duplicates, the wrong answer counts against the rule of that simpler history.
 */
function ruleOf(
  heard: readonly Message[],
  isDue: boolean,
  fails: (simpler: readonly Message[]) => boolean,
): string {
  const { proposal } = heard.at(-1)!;
  const own = heard.filter((one) => one.proposal === proposal);
  const distinct = own.filter(({ from }, nth) => own.findIndex((one) => one.from === from) === nth);
  if (distinct.length === heard.length || fails(distinct)) return isDue ? "quorum" : "no quorum";
  if (own.length === heard.length || fails(own)) return "duplicates";
  return isDue ? "interleaved" : "separate ballots";
}

function heardText(heard: readonly Message[]): string {
  const { proposal } = heard.at(-1)!;
  const others = [...new Set(heard.map((one) => one.proposal))].filter((one) => one !== proposal);
  const votes = (one: Proposal): string => `${proposalText(one)} from ${acceptorsText(votersIn(heard, one))}`;
  const rest = others.length > 2 ? [`${others.length} other proposals`] : others.map(votes);
  return `The learner has received votes for ${[...rest, votes(proposal)].join(", and for ")}.`;
}

const learnedText = (learned: Proposal | null): string =>
  learned === null ? "nothing" : proposalText(learned);

function play(module: LearnerCalls, history: History, trial: Trial, families: Labels): void {
  const quorums = quorumSystems[history.quorums]!;
  const { messages, chosen } = realised(history, families);
  const fails = (simpler: readonly Message[]): boolean =>
    trial.probe(() =>
      [...deliveries(module, simpler, quorums)].some(({ due, learned }) => !sameData(due, learned)),
    );
  trial.define(`const quorumSystem = ${quorumsSource(quorums.spec)};`);
  let isOnTrack = true;
  for (const { heard, wasDecided, due, learned } of deliveries(module, messages, quorums)) {
    const { from, proposal } = heard.at(-1)!;
    const situation = (): string => {
      const message = from === "learner" ? "a chosen message" : `the vote of acceptor ${from}`;
      if (!wasDecided && from !== "learner") return `${quorumsText(quorums.spec, 2)} ${heardText(heard)}`;
      return `The learner should know ${learnedText(wasDecided ? due : null)} when it receives ${message} for ${proposalText(proposal)}.`;
    };
    const holds = sameData(learned, due);
    if (isOnTrack) {
      const counting = (): string => ruleOf(heard, due !== null, (simpler) => !holds && fails(simpler));
      const rule = from === "learner" ? "chosen" : wasDecided ? "final" : counting();
      isOnTrack = trial.check(rule, holds, () => ({
        sentence: `${situation()} It has now learned ${learnedText(learned)}.`,
        expected: `learned is ${due === null ? "null" : proposalText(due)}`,
      }));
    }
    trial.invariant("safety", learned === null || chosen.includes(learned.value), () => ({
      sentence: `${situation()} It learns ${learnedText(learned)}, although no quorum has accepted that value at one ballot.`,
      expected: `learned is ${due === null ? "null" : proposalText(due)}`,
    }));
  }
}

const votes = (ballot: number, ...senders: readonly (number | "learner")[]): History["messages"] =>
  senders.map((from) => ({ ballot, from }));

const history = (messages: History["messages"], more: Partial<History> = {}): History => ({
  quorums: majorityOf.three,
  family: 0,
  isContested: false,
  messages,
  ...more,
});

const fewMessages = [0, 1].flatMap((ballot) => votes(ballot, 0, 1, "learner"));

const examples: readonly History[] = [
  ...quorumSystems.flatMap(({ spec }, quorums) => {
    const order = nodes(spec.acceptors.length);
    const scattered = order.toSorted((a, b) => (a % 2) - (b % 2) || b - a);
    // A prefix is a run of its own, in which the value may never be chosen.
    const prefixes = order.slice(0, 5).map((last) => order.slice(0, last + 1));
    return [...prefixes, scattered, [0, 1, 0, 1, 0], [0, 0, 0], order.flatMap((node) => [node, node])].map(
      (senders) => history(votes(0, ...senders), { quorums }),
    );
  }),
  // For every two ballots of a family: one vote for each, with or without further votes that complete their quorums.
  ...nodes(longFamily).flatMap((family) =>
    nodes(5).flatMap((high) =>
      nodes(5)
        .slice(0, high)
        .flatMap((low) => [
          history([...votes(low, 0), ...votes(high, 1)], { family }),
          history([...votes(high, 0), ...votes(low, 1, 0), ...votes(high, 1)], { family, isContested: true }),
        ]),
    ),
  ),
  // Each kind of value and ballot is learned from votes and from another learner, and then more messages arrive for a later
  // ballot.
  ...nodes(3).flatMap((family) =>
    [0, 1].flatMap((ballot) =>
      [votes(ballot, "learner"), votes(ballot, 0, "learner"), votes(ballot, 0, 1)].map((decision) =>
        history([...decision, ...votes(2, "learner", 0, 1, 2)], { family, isContested: true }),
      ),
    ),
  ),
  // Every short history of two ballots, followed by the votes that complete both.
  ...product(fewMessages, fewMessages, fewMessages).map((start) =>
    history([...start, ...votes(0, 2, 0), ...votes(1, 2, 0)], { family: 1, isContested: true }),
  ),
  ...[0, longLength - 1].map((ballot) =>
    history([...nodes(longLength).flatMap((each) => votes(each, 0)), ...votes(ballot, 1)], {
      family: longFamily,
    }),
  ),
];

/** Messages about these ballots only. With few ballots, large quorums are completed and duplicates are frequent. */
const messagesAbout = (...ballots: readonly number[]): fc.Arbitrary<History["messages"]> =>
  fc.array(
    fc.record({
      ballot: fc.constantFrom(...ballots),
      from: fc.oneof({ arbitrary: fc.nat(5), weight: 24 }, { arbitrary: fc.constant("learner"), weight: 1 }),
    }),
    { maxLength: 16, size: "max" },
  );

export const histories = generated<LearnerCalls, History, Labels>({
  labels,
  examples,
  inputs: fc.record({
    quorums: fc.nat(majorityOf.many - 1),
    family: fc.nat(longFamily - 1),
    isContested: fc.boolean(),
    messages: fc.oneof(messagesAbout(0, 1, 1, 1, 2, 2, 3, 4), messagesAbout(0, 1), messagesAbout(1, 2, 3)),
  }),
  count: 220,
  // A vote for the first ballot must not count for a large one, which is then learned from votes or from another learner.
  large: [1, 2, 3].flatMap((ballot) =>
    [votes(ballot, 1), votes(ballot, 1, 2), votes(ballot, "learner")].map((later) =>
      history([...votes(0, 0), ...later], { family: largeFamily, isContested: true }),
    ),
  ),
  faults: { initial: "quorum", onAccepted: "quorum", onChosen: "chosen" },
  play,
});
