/** The configurations that the judge draws from, and how its feedback describes them. */
import type { NodeId } from "../../../protocols/core/index.ts";
import type { Membership, Tenure } from "../../../protocols/multi-paxos/index.ts";
import type { QuorumSpec } from "../../core/port.ts";
import { membersText, nodesText, quorumsSource } from "../../core/quorum-specs.ts";
import type { CallSources } from "../../core/transcript.ts";
import { specOf, type ReconfigurationCalls } from "./port.ts";

/** Node 0 is falsy, 1 and 33 collide in a 32-bit mask, and "10" contains both "1" and "0". */
export const memberLists: readonly (readonly NodeId[])[] = [
  [0, 1, 2],
  [0, 1, 3],
  [3, 4, 5],
  [0, 1, 2, 3],
  [4],
  [2, 1],
  [33, 2, 10, 226, 4],
];

export const majorities = memberLists.map((acceptors): QuorumSpec => ({ kind: "majority", acceptors }));

/** Phase 1 needs more than a majority, less than a majority, a row of a grid, or particular nodes. */
export const flexibleQuorums: readonly QuorumSpec[] = [
  { kind: "sizes", acceptors: [0, 1, 2], phase1: 3, phase2: 1 },
  { kind: "sizes", acceptors: [0, 1, 2], phase1: 1, phase2: 3 },
  { kind: "sizes", acceptors: [4, 3, 2, 1, 0], phase1: 4, phase2: 3 },
  {
    kind: "listed",
    acceptors: [0, 1, 2, 3],
    phase1: [
      [0, 1],
      [2, 3],
    ],
    phase2: [
      [0, 2],
      [1, 3],
    ],
  },
  // Node 5 is a member that no quorum needs.
  {
    kind: "listed",
    acceptors: [5, 0, 1, 2],
    phase1: [[0], [1, 2]],
    phase2: [
      [0, 1],
      [0, 2],
    ],
  },
];

export const simpleMemberships = memberLists.map((nodes): Membership => ({ kind: "majority", nodes }));

/**
 * Joint configurations whose old and new members overlap, are nested, or are disjoint. Each `old` must have a different size,
 * because the `quorumsOf` that the feedback prints tells them apart by that.
 */
export const joints: readonly Membership[] = [
  { kind: "joint", old: [0, 1, 2], new: [2, 3, 4] },
  { kind: "joint", old: [3, 0, 1, 2], new: [0, 1, 2] },
  { kind: "joint", old: [10], new: [4, 0, 5, 1] },
];

export const firstConfiguration: Tenure = { number: 0, from: 0, membership: { kind: "initial" } };

export const configurationsText = (configurations: readonly Tenure[]): string =>
  configurations.length === 1
    ? `The only configuration begins at slot ${configurations[0]!.from}`
    : `The configurations begin at slots ${configurations.map(({ from }) => from).join(", ")}`;

/** Describes the members of a configuration and their quorums, as in "{0, 1, 2}, with majority quorums". */
export const membershipText = (membership: Membership, initial: QuorumSpec): string =>
  membership.kind === "joint"
    ? `${nodesText(membership.old)} jointly with ${nodesText(membership.new)}, with a majority of each`
    : membersText(specOf(membership, initial));

function quorumsOfSource(configurations: readonly Tenure[], initial: QuorumSpec): string {
  const branches = configurations.flatMap(({ membership }) => {
    if (membership.kind === "initial") return [];
    return membership.kind === "majority"
      ? `m.kind === "majority" ? core.majority(m.nodes) : `
      : `m.kind === "joint" && m.old.length === ${membership.old.length} ? ${quorumsSource(specOf(membership, initial))} : `;
  });
  return `(${branches.length === 0 ? "" : "m"}) => ${[...new Set(branches)].join("")}${quorumsSource(initial)}`;
}

export const sources: CallSources<ReconfigurationCalls> = {
  hasVote: (_, node, quorums) => `hasVote(${node}, ${quorumsSource(quorums)})`,
  prepareRecipients: (source, configurations, from, initial) =>
    `prepareRecipients(${source(configurations)}, ${from}, ${quorumsOfSource(configurations, initial)})`,
  mayPropose: (source, configurations, slot, promises, initial) =>
    `mayPropose(${source(configurations)}, ${slot}, ${source(promises)}, ${quorumsOfSource(configurations, initial)})`,
};
