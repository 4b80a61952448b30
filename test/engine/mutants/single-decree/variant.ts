import { majority, nodes, type Protocol, type QuorumSystem } from "../../../../src/protocols/core/index.ts";
import {
  acceptorRole,
  learnerRole,
  proposerRole,
  singleDecree,
  type Configuration,
  type Roles,
  type SingleDecree,
} from "../../../../src/protocols/single-decree/index.ts";
import type { Candidate } from "../../../protocols/conformance/consensus.ts";
import { paxosCandidate } from "../../../protocols/conformance/single-decree.ts";
import type { Bounds } from "./bounds.ts";

export type V = SingleDecree<string>;

/** Single-decree Paxos with one thing done otherwise. */
export interface Variant {
  /** What is done otherwise, as a sentence about the role. */
  readonly name: string;
  /** The functions of each role that differ. */
  readonly acceptor?: Partial<Roles<string>["acceptor"]>;
  readonly proposer?: Partial<Roles<string>["proposer"]>;
  readonly learner?: Partial<Roles<string>["learner"]>;
  /** What the nodes take for quorums, where these are the right ones. */
  readonly believes?: (right: QuorumSystem) => QuorumSystem;
  /** For what no role does by itself: the whole node, made from the right one. */
  readonly node?: (right: Protocol<V>) => Protocol<V>;
  /** The right quorums in random storms; a majority of 3 if not said. */
  readonly storms?: QuorumSystem;
}

/** A planted bug, and what is known about how it comes to light. */
export interface Mutant extends Variant {
  /** The small world in which the model checker finds it. */
  readonly bounds: Bounds;
  /** What breaks first, if it is not that at most one value is chosen. */
  readonly breaks?: string;
  /** The length of a shortest run that breaks it. */
  readonly steps: number;
  /** In how many steps at least somebody casts a vote that the abstract Voting algorithm forbids. */
  readonly unsafeVote: number | null;
}

export const acceptor = acceptorRole<string>();
export const proposer = proposerRole<string>();
export const learner = learnerRole<string>();

export const rolesOf = (variant: Variant): Roles<string> => ({
  acceptor: { ...acceptor, ...variant.acceptor },
  proposer: { ...proposer, ...variant.proposer },
  learner: { ...learner, ...variant.learner },
});

export const brokenBy = ({ breaks = "at most one value is chosen" }: Mutant): string => breaks;

/** The variant as a protocol that claims consensus, over these (right) quorums. */
export function candidateFor(
  variant: Variant,
  quorums: QuorumSystem,
  others: Omit<Configuration<string>, "quorums" | "roles"> = {},
): Candidate<V> {
  const { name, believes = (right) => right, node = (right) => right } = variant;
  const protocol = node(singleDecree({ ...others, quorums: believes(quorums), roles: rolesOf(variant) }));
  return paxosCandidate(name, quorums.acceptors.length, quorums, protocol);
}

export const stormQuorums = ({ storms = majority(nodes(3)) }: Variant): QuorumSystem => storms;
