/** The steps of lesson 02's proof, as properties of what the nodes send. Each is named as the subject of "… fails". */
import {
  formatValue,
  nodes,
  sameBallot,
  sameData,
  type Ballot,
  type NodeId,
  type NodeSet,
  type Observation,
  type Property,
} from "../../protocols/core/index.ts";
import { formatCount } from "../../text/index.ts";
import type { ListedPaxos } from "./paxos-protocol.ts";

type V = ListedPaxos;
type Vote = V["decision"];

/** What the proof has to know about a program. */
export interface Rules {
  readonly n: number;
  /** Such as "the proof". */
  readonly proof: string;
  readonly isAbove: (a: Ballot, b: Ballot) => boolean;
  readonly isChosenBy: (voters: NodeSet, ballot: Ballot) => boolean;
  readonly ballotInWords: (ballot: Ballot) => string;
}

interface Judged<Memory> {
  readonly known: Memory;
  readonly problem: string | null;
}

/** A property that follows one thing for each node. `next` returns the new one, or a string that says what is wrong. */
function forEachNode<Memory extends object>(
  name: string,
  n: number,
  next: (before: Memory | null, event: Observation<V>, node: NodeId) => Memory | null | string,
  watches: readonly Observation<V>["kind"][] = ["send"],
): Property<V, Judged<readonly (Memory | null)[]>> {
  return {
    name,
    // The last entry is the Mayor's.
    initial: { known: nodes(n + 1).map(() => null), problem: null },
    watches,
    observe(memory, node, event) {
      if (node > n || !watches.includes(event.kind)) return memory;
      const before = memory.known[node]!;
      const after = next(before, event, node);
      if (typeof after === "string") return { ...memory, problem: memory.problem ?? `node ${node} ${after}` };
      return after === before ? memory : { ...memory, known: memory.known.with(node, after) };
    },
    violation: ({ problem }) => problem,
  };
}

const sentIn = (event: Observation<V>): V["message"] | undefined =>
  event.kind === "send" ? event.message : undefined;

/** The steps that an acceptor can break alone. No safe program breaks them. */
export function acceptorSteps({ n, proof, isAbove, ballotInWords: words }: Rules): readonly Property<V>[] {
  return [
    forEachNode<Ballot>(`step 2 of ${proof}`, n, (promised, event) => {
      const message = sentIn(event);
      if (message?.kind === "promise")
        return promised === null || isAbove(message.ballot, promised) ? message.ballot : promised;
      if (message?.kind !== "accepted" || promised === null || !isAbove(promised, message.ballot))
        return promised;
      return `votes in ${words(message.ballot)} after it has promised ${words(promised)}`;
    }),
    forEachNode<Vote>(`step 3 of ${proof}`, n, (highest, event) => {
      const message = sentIn(event);
      if (message?.kind === "accepted")
        return highest === null || isAbove(message.ballot, highest.ballot)
          ? { ballot: message.ballot, value: message.value }
          : highest;
      if (message?.kind !== "promise" || highest === null || !isAbove(message.ballot, highest.ballot))
        return highest;
      const { accepted: report } = message;
      // In a log, a promise says nothing about the slots for which it was not asked.
      if ((report as Vote | null | undefined) === undefined) return highest;
      // An acceptor may have saved a later vote, and crashed before it could send it.
      if (
        report &&
        (isAbove(report.ballot, highest.ballot) ||
          (sameBallot(report.ballot, highest.ballot) && report.value === highest.value))
      )
        return highest;
      const reported = report
        ? `a vote for ${formatValue(report.value)} in ${words(report.ballot)}`
        : "no vote";
      return `reports ${reported}, although it has voted for ${formatValue(highest.value)} in ${words(highest.ballot)}`;
    }),
  ];
}

/** Step 4 relies on every report being a copy of a proposal. */
export const reportsAreProposals = (
  { n, proof, ballotInWords }: Rules,
  isProposed: (vote: Vote) => boolean,
): Property<V> =>
  forEachNode(`step 4 of ${proof}`, n, (_, event) => {
    const message = sentIn(event);
    const report = message?.kind === "promise" ? message.accepted : null;
    if (!report || isProposed(report)) return null;
    return `reports a vote for ${formatValue(report.value)} in ${ballotInWords(report.ballot)}, which nobody has proposed`;
  });

/** In a fast round, it is the acceptors that keep a ballot from choosing two values. */
export const oneVoteInABallot = ({ n, ballotInWords: words }: Rules): Property<V> =>
  forEachNode<Vote>("the rule of one vote in a round", n, (last, event) => {
    const message = sentIn(event);
    if (message?.kind !== "accepted") return last;
    const { ballot, value } = message;
    if (last === null || !sameBallot(ballot, last.ballot)) return { ballot, value };
    return value === last.value
      ? last
      : `votes for both ${formatValue(last.value)} and ${formatValue(value)} in ${words(ballot)}`;
  });

export const oneValueInABallot = ({ proof, ballotInWords }: Rules): Property<V, readonly Vote[]> => ({
  name: `step 4 of ${proof}`,
  initial: [],
  observe(proposals, _, event) {
    const message = sentIn(event);
    return message?.kind === "accept"
      ? [...proposals, { ballot: message.ballot, value: message.value }]
      : proposals;
  },
  violation(proposals) {
    const last = proposals.at(-1);
    const other =
      last && proposals.find(({ ballot, value }) => sameBallot(ballot, last.ballot) && value !== last.value);
    return other
      ? `both ${formatValue(other.value)} and ${formatValue(last.value)} are proposed in ${ballotInWords(last.ballot)}`
      : null;
  },
});

/**
 * The steps that concern a proposer. They only explain an attack, because a safe variant may break them, for example by skipping
 * phase 1 of the lowest ballot.
 */
export function proposerSteps(rules: Rules, quorum: number): readonly Property<V>[] {
  const { n, proof, ballotInWords: words } = rules;
  return [
    oneValueInABallot(rules),
    forEachNode<readonly (readonly [NodeId, Ballot])[]>(
      `step 1 of ${proof}`,
      n,
      (before, event) => {
        const [promises, message] = [before ?? [], sentIn(event)];
        if (event.kind === "message" && event.message.kind === "promise")
          return [...promises, [event.from, event.message.ballot]];
        if (message?.kind !== "accept") return before;
        const { size } = new Set(
          promises.flatMap(([from, ballot]) => (sameData(ballot, message.ballot) ? from : [])),
        );
        return size >= quorum
          ? before
          : `proposes in ${words(message.ballot)} although it has ${size === 0 ? "no promise" : `only ${formatCount(size, "promise")}`} for it`;
      },
      ["message", "send"],
    ),
  ];
}
