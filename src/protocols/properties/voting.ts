import {
  formatValue,
  type Ballot,
  compareBallots,
  compareData,
  formatBallot,
  type NodeId,
  type NodeSet,
  type Observation,
  type Property,
  sameData,
  type StepSeen,
  type Unseen,
  type ProtocolTypes,
  withNode,
} from "../core/index.ts";

/** An acceptor's acceptance of a proposal. */
export interface Vote {
  readonly ballot: Ballot;
  readonly value: unknown;
}

/** Extracts the votes from a protocol's messages. `voteIn` returns null for a message that is not a vote. */
export interface VotingLens<V extends ProtocolTypes> {
  readonly voteIn: (message: V["message"]) => Vote | null;
  /** Whether these voters are a quorum at this ballot. */
  readonly isChosenBy: (voters: NodeSet, ballot: Ballot) => boolean;
  /** Formats a ballot in the protocol's own terms. The default gives "ballot 2:1". */
  readonly ballotInWords?: (ballot: Ballot) => string;
}

/** A proposal, with the acceptors that have voted for it. */
interface Tally extends Vote {
  readonly voters: NodeSet;
}

/** All votes cast so far, with one tally per proposal. They are sorted because the order of voting is irrelevant. */
export type Tallies = readonly Tally[];

/** Adds the vote in this event to the tallies. Returns the same array if the event is not a vote, or repeats one. */
export function countVote<V extends ProtocolTypes>(
  tallies: Tallies,
  node: NodeId,
  event: Observation<V>,
  { voteIn }: Pick<VotingLens<V>, "voteIn">,
): Tallies {
  const vote = event.kind === "send" ? voteIn(event.message) : null;
  if (vote === null) return tallies;
  const index = tallies.findIndex((tally) => compareVotes(tally, vote) >= 0);
  const found = tallies[index];
  if (found === undefined || compareVotes(found, vote) !== 0) {
    const insertAt = index === -1 ? tallies.length : index;
    return tallies.toSpliced(insertAt, 0, { ballot: vote.ballot, value: vote.value, voters: [node] });
  }
  const voters = withNode(found.voters, node);
  return voters === found.voters ? tallies : tallies.with(index, { ...found, voters });
}

/** The proposals for which a quorum has voted. */
export function chosenIn<V extends ProtocolTypes>(
  tallies: Tallies,
  { isChosenBy }: Pick<VotingLens<V>, "isChosenBy">,
): readonly Tally[] {
  return tallies.filter(({ voters, ballot }) => isChosenBy(voters, ballot));
}

const compareVotes = (a: Vote, b: Vote): number =>
  compareBallots(a.ballot, b.ballot) || compareData(a.value, b.value);

/**
 * At most one value is ever *chosen*: accepted by a phase-2 quorum at one ballot, learned or not.
 *
 * Stronger than agreement, which covers only values that some node learned. (Lamport, *The Part-Time Parliament*,
 * section 2.2, theorem 1: consistency.)
 */
export function oneValueChosen<V extends ProtocolTypes>(lens: VotingLens<V>): Property<V, Tallies> {
  return {
    name: "at most one value is chosen",
    initial: [],
    watches: ["send"],
    observe: (tallies, node, event) => countVote(tallies, node, event, lens),
    violation(tallies) {
      const [first, ...others] = chosenIn(tallies, lens);
      const other = others.find(({ value }) => !sameData(value, first!.value));
      return other === undefined
        ? null
        : `${describe(first!, lens)} and ${describe(other, lens)} are both chosen`;
    },
    unseen: (run) => choicesIn(run, lens),
  };
}

interface LearningMemory {
  readonly tallies: Tallies;
  readonly unfounded: { readonly node: NodeId; readonly value: unknown } | null;
}

type Deciding = ProtocolTypes & { readonly decision: { readonly value: unknown } };

/** Learned ⇒ chosen: a node decides a value only after a quorum has accepted it at one ballot. */
export function learnedIsChosen<V extends Deciding>(lens: VotingLens<V>): Property<V, LearningMemory> {
  return {
    name: "learned implies chosen",
    initial: { tallies: [], unfounded: null },
    watches: ["send", "decide"],
    observe(memory, node, event) {
      if (event.kind !== "decide") {
        const tallies = countVote(memory.tallies, node, event, lens);
        return tallies === memory.tallies ? memory : { ...memory, tallies };
      }
      const { value } = event.decision;
      const isChosen = chosenIn(memory.tallies, lens).some((tally) => sameData(tally.value, value));
      return isChosen ? memory : { ...memory, unfounded: { node, value } };
    },
    violation({ unfounded }) {
      if (unfounded === null) return null;
      return `node ${unfounded.node} decided ${formatValue(unfounded.value)}, which no quorum had accepted`;
    },
    unseen: (run) => choicesIn(run, lens),
  };
}

/** Finds the step in which each value first becomes chosen. */
function choicesIn<V extends ProtocolTypes>(
  run: readonly StepSeen<V>[],
  lens: VotingLens<V>,
): readonly Unseen[] {
  const known: unknown[] = [];
  let tallies: Tallies = [];
  return run.flatMap(({ step, node, event }) => {
    tallies = countVote(tallies, node, event, lens);
    const chosen = chosenIn(tallies, lens).find(({ value }) => !known.some((one) => sameData(one, value)));
    if (chosen === undefined) return [];
    known.push(chosen.value);
    const { value } = chosen;
    return [{ step, words: `chosen: ${typeof value === "string" ? value : formatValue(value)}` }];
  });
}

const describe = (
  { value, ballot, voters }: Tally,
  { ballotInWords = (ballot) => `ballot ${formatBallot(ballot)}` }: Pick<VotingLens<never>, "ballotInWords">,
): string =>
  `${formatValue(value)} (${ballotInWords(ballot)}, by ${voters.length} ${voters.length === 1 ? "acceptor" : "acceptors"})`;
