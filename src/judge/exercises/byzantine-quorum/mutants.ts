import { object, type InferOutput } from "valibot";
import { nodes, type NodeSet, type NodeId } from "../../../protocols/core/index.ts";
import { variationsOf, inPlaceOf } from "../../core/exercise.ts";
import { common } from "../../core/quorums.ts";
import { nodeIds } from "../../core/shapes.ts";

export const splitSchema = object({ first: nodeIds, second: nodeIds, liars: nodeIds });
/** A consistency violation: two quorums whose common members, the `liars`, can all be faulty. */
export type Split = InferOutput<typeof splitSchema>;

export interface Vote {
  readonly sender: NodeId;
  readonly digest: string;
}

export interface ByzantineQuorumModule {
  readonly maxFaults: (nodes: number) => number;
  readonly smallestQuorum: (nodes: number, faults: number) => number | null;
  readonly smallestWeakQuorum: (faults: number) => number;
  readonly findSplit: (quorums: readonly NodeSet[], faults: number) => Split | null;
  readonly findStall: (nodes: number, quorums: readonly NodeSet[], faults: number) => NodeSet | null;
  readonly supporters: (votes: readonly Vote[], digest: string) => NodeSet;
  readonly believed: (votes: readonly Vote[], enough: number) => string | null;
}

export const reference: ByzantineQuorumModule = {
  maxFaults: (count) => Math.floor((count - 1) / 3),
  smallestQuorum(count, faults) {
    const quorum = Math.floor((count + faults) / 2) + 1;
    return quorum <= count - faults ? quorum : null;
  },
  smallestWeakQuorum: (faults) => faults + 1,
  findSplit(quorums, faults) {
    for (const first of quorums) {
      for (const second of quorums) {
        const liars = common(first, second);
        if (liars.length <= faults) return { first, second, liars };
      }
    }
    return null;
  },
  findStall: (count, quorums, faults) =>
    groups(nodes(count), Math.min(faults, count)).find((silent) =>
      quorums.every((quorum) => common(quorum, silent).length > 0),
    ) ?? null,
  supporters: (votes, digest) =>
    [...new Set(votes.flatMap((vote) => (vote.digest === digest ? [vote.sender] : [])))].sort(
      (a, b) => a - b,
    ),
  believed: (votes, enough) =>
    votes.find(({ digest }) => reference.supporters(votes, digest).length >= enough)?.digest ?? null,
};

/** All groups of this size. */
export function groups(among: NodeSet, size: number): readonly NodeSet[] {
  if (size === 0) return [[]];
  return among.flatMap((first, nth) =>
    groups(among.slice(nth + 1), size - 1).map((others) => [first, ...others]),
  );
}

/** Builds a solution whose `believed` measures the support for a digest with `count`. */
const counting = (count: (votes: readonly Vote[]) => number): Partial<ByzantineQuorumModule> => ({
  believed: (votes, enough) =>
    votes.find(({ digest }) => count(votes.filter((vote) => vote.digest === digest)) >= enough)?.digest ??
    null,
});

/** Wrong ideas about Byzantine quorums, the most common ones first. */
export const mutants = variationsOf(reference, {
  "assumes that a third of the nodes may be faulty": { maxFaults: (nodes) => Math.floor(nodes / 3) },
  "tolerates one fault fewer than a third of the nodes": { maxFaults: (nodes) => Math.floor(nodes / 3) - 1 },
  "assumes that any minority may be faulty": { maxFaults: (nodes) => Math.floor((nodes - 1) / 2) },
  ...inPlaceOf("smallestQuorum", {
    "uses a majority as a quorum, and never returns null": (nodes) => Math.floor(nodes / 2) + 1,
    "uses 2f + 1 as a quorum, however many nodes there are": (nodes, faults) =>
      nodes > 3 * faults ? 2 * faults + 1 : null,
    "uses n - f as a quorum": (nodes, faults) => (nodes > 3 * faults ? nodes - faults : null),
    "uses two thirds, rounded up, as a quorum": (nodes, faults) =>
      nodes > 3 * faults ? Math.ceil((2 * nodes) / 3) : null,
    "does not check that a quorum is available": (nodes, faults) => Math.floor((nodes + faults) / 2) + 1,
    "requires quorums to share a node, whether it is correct or not": (nodes, faults) =>
      nodes > 3 * faults ? Math.floor(nodes / 2) + 1 : null,
    "rounds up where the inequality is strict": (nodes, faults) => {
      const quorum = Math.ceil((nodes + faults) / 2);
      return quorum <= nodes - faults ? quorum : null;
    },
    "requires more correct nodes than a quorum has": (nodes, faults) => {
      const quorum = Math.floor((nodes + faults) / 2) + 1;
      return quorum < nodes - faults ? quorum : null;
    },
  }),
  "believes f witnesses": { smallestWeakQuorum: (faults) => faults },
  "requires 2f + 1 witnesses": { smallestWeakQuorum: (faults) => 2 * faults + 1 },
  ...inPlaceOf("findSplit", {
    "never finds a split": () => null,
    "checks only that listed quorums intersect": (quorums) => reference.findSplit(quorums, 0),
    "assumes one liar too many": (quorums, faults) => reference.findSplit(quorums, faults + 1),
    "assumes one liar too few": (quorums, faults) => reference.findSplit(quorums, faults - 1),
    "never pairs a quorum with itself": (quorums, faults) => {
      for (const [nth, first] of quorums.entries()) {
        const second = quorums.find((other, place) => place !== nth && common(first, other).length <= faults);
        if (second !== undefined) return { first, second, liars: common(first, second) };
      }
      return null;
    },
    "looks for splits of the first quorum only": (quorums, faults) => {
      const first = quorums[0] ?? [];
      const second = quorums.find((other) => common(first, other).length <= faults);
      return second === undefined ? null : { first, second, liars: common(first, second) };
    },
    "reports a whole quorum as the liars": (quorums, faults) => {
      const split = reference.findSplit(quorums, faults);
      return split === null ? null : { ...split, liars: split.first };
    },
  }),
  ...inPlaceOf("findStall", {
    "never finds a stall": () => null,
    "assumes one silent node too many": (nodes, quorums, faults) =>
      reference.findStall(nodes, quorums, faults + 1),
    "tries only one silent node at a time": (nodes, quorums, faults) =>
      reference.findStall(nodes, quorums, Math.min(1, faults)),
    "blocks only the first quorum": (nodes, quorums, faults) =>
      reference.findStall(nodes, quorums.slice(0, 1), faults),
  }),
  ...inPlaceOf("supporters", {
    "lists a supporter once for each of its votes": (votes, digest) =>
      votes.flatMap((vote) => (vote.digest === digest ? [vote.sender] : [])).sort((a, b) => a - b),
    "lists every sender, whatever it voted for": (votes) =>
      [...new Set(votes.map(({ sender }) => sender))].sort((a, b) => a - b),
    "lists supporters in order of arrival": (votes, digest) => [
      ...new Set(votes.flatMap((vote) => (vote.digest === digest ? [vote.sender] : []))),
    ],
    "sorts ids as strings, so that 10 comes before 2": (votes, digest) =>
      reference.supporters(votes, digest).toSorted((a, b) => String(a).localeCompare(String(b))),
    "sorts its argument in place": (votes, digest) => {
      (votes as Vote[]).sort((a, b) => a.sender - b.sender);
      return reference.supporters(votes, digest);
    },
  }),
  "counts messages instead of nodes": counting((votes) => votes.length),
  ...inPlaceOf("believed", {
    "believes the first digest once enough nodes have voted for anything": (votes, enough) =>
      new Set(votes.map(({ sender }) => sender)).size >= enough ? (votes[0]?.digest ?? null) : null,
    "considers only the first digest": (votes, enough) => {
      const digest = votes[0]?.digest;
      const isEnough = digest !== undefined && reference.supporters(votes, digest).length >= enough;
      return isEnough ? digest : null;
    },
    "considers only the digest with the most messages": (votes, enough) => {
      const count = (digest: string): number => votes.filter((vote) => vote.digest === digest).length;
      const [most] = votes.toSorted((a, b) => count(b.digest) - count(a.digest));
      const isEnough = most !== undefined && reference.supporters(votes, most.digest).length >= enough;
      return isEnough ? most.digest : null;
    },
    "requires one more supporter than the threshold": (votes, enough) =>
      reference.believed(votes, enough + 1),
  }),
});
