import { compareData, withNode, type NodeId, type NodeSet } from "../core/index.ts";
import { noRound, type LastVote, type Round } from "./messages.ts";
import type { FastQuorums } from "./quorums.ts";
import type { AcceptorState, Pick, Report, Rules } from "./vocabulary.ts";

export function defaultRules<V>(): Rules<V>;
export function defaultRules(): Rules {
  return { pick, mayOpen, mayVote, choose };
}

/**
 * The rule for picking a value, from Figure 2 of the paper. Only the votes in the highest reported round `k` matter: if a value
 * may have been chosen below `k`, then all votes in `k` are for that value. If `k` is a classic round, its votes are all for one
 * value anyway. If it is fast they may differ, and only a value that passes `satisfiesO4` has been or might yet be chosen.
 */
function pick(reports: readonly Report[], quorums: FastQuorums, isFast: (round: Round) => boolean): Pick {
  const k = Math.max(...reports.map(({ vrnd }) => vrnd));
  if (k === noRound) return { kind: "free" };
  const votes = reports.filter(({ vrnd }) => vrnd === k);
  const [only] = votes;
  const picked =
    !isFast(k) || votes.length === 1 ? only : votes.find((vote) => satisfiesO4(vote, reports, quorums));
  return picked === undefined ? { kind: "free" } : { kind: "value", value: picked.vval };
}

/**
 * Observation O4 of the paper: whether a fast quorum may have voted for this value in round `k`. The largest candidate
 * for such a quorum consists of the acceptors that reported this vote and those that have not reported.
 *
 * At most one value satisfies O4, because two such quorums and the phase-1 quorum share an acceptor, which votes only
 * once.
 */
function satisfiesO4(vote: Report, reports: readonly Report[], quorums: FastQuorums): boolean {
  const reporters = reportersIn(reports);
  const unheard = quorums.acceptors.filter((node) => !reporters.includes(node));
  return quorums.isFastQuorum([...unheard, ...vote.nodes].sort((a, b) => a - b));
}

/** Whether these votes show a collision, meaning that no value can be chosen in their fast round any more. */
export function hasCollided<V>(votes: readonly Report<V>[], quorums: FastQuorums): boolean {
  return votes.every((vote) => !satisfiesO4(vote, votes, quorums));
}

/**
 * *Any* is sent only if no acceptor has voted. It would also be safe after a collision in which nothing was chosen, but
 * the acceptors could then vote as before and collide forever.
 */
function mayOpen(reports: readonly Report[]): boolean {
  return reports.every(({ vrnd }) => vrnd === noRound);
}

/** An acceptor votes at most once per round, and never in a round below `rnd`. */
function mayVote({ rnd, vrnd }: AcceptorState, round: Round): boolean {
  return rnd <= round && vrnd < round;
}

/** A value is chosen only if a whole quorum has voted for that *same value*. */
function choose(
  votes: readonly Report[],
  quorums: FastQuorums,
  isFast: boolean,
): { readonly value: unknown } | null {
  const chosen = votes.find(({ nodes }) =>
    isFast ? quorums.isFastQuorum(nodes) : quorums.isClassicQuorum(nodes),
  );
  return chosen === undefined ? null : { value: chosen.vval };
}

/** Adds a node's vote to the sorted list. Returns the same array if it already contains the vote. */
export function withVote<V>(
  reports: readonly Report<V>[],
  node: NodeId,
  { vrnd, vval }: LastVote<V>,
): readonly Report<V>[] {
  const index = reports.findIndex((report) => compareVotes(report, { vrnd, vval }) >= 0);
  const found = reports[index];
  if (found === undefined || compareVotes(found, { vrnd, vval }) !== 0) {
    return reports.toSpliced(index === -1 ? reports.length : index, 0, { vrnd, vval, nodes: [node] });
  }
  const nodes = withNode(found.nodes, node);
  return nodes === found.nodes ? reports : reports.with(index, { ...found, nodes });
}

export function reportersIn<V>(reports: readonly Report<V>[]): NodeSet {
  return reports.flatMap(({ nodes }) => nodes).sort((a, b) => a - b);
}

const compareVotes = <V>(a: LastVote<V>, b: LastVote<V>): number =>
  a.vrnd - b.vrnd || compareData(a.vval, b.vval);
