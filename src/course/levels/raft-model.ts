/** The small models of Raft in which its levels are played, and their repairs are judged. */
import { nodes, type NodeId, type Protocol } from "../../protocols/core/index.ts";
import {
  appended,
  blank,
  type electionMeters,
  emptyLog,
  raft,
  raftModel,
  raftPhrases,
  type Raft,
} from "../../protocols/raft/index.ts";
import { raftSafety } from "../../protocols/raft/safety/index.ts";
import { withInitialDisks } from "../scenarios/raft/journal.ts";
import { afterOpening, service, type Puzzle } from "./puzzle.ts";

type V = Raft<null, string, string>;
type Rules = NonNullable<Parameters<typeof raft<null, string, string>>[0]["rules"]>;

export const raftWith = (rules: Rules): Protocol<V> =>
  raft({ members: nodes(3), service, batchSize: 1, window: 1, isSticky: false, tellsCommit: false, rules });

interface Setting {
  /** Who may stand for election in each term. */
  readonly candidates: readonly (readonly NodeId[])[];
  readonly disks?: readonly V["persisted"][];
  readonly crashes?: number;
  /** The maximum length of a log; 3 by default. */
  readonly entries?: number;
  readonly asked?: readonly { readonly node: NodeId; readonly command: string }[];
  /** Replaces the meters of Leader Completeness. */
  readonly meters?: ReturnType<typeof electionMeters>;
}

export function modelOf(
  { disks = [], meters, ...bounds }: Setting,
  protocol = raftWith({}),
): Puzzle["model"] {
  const model = raftModel({
    entries: 3,
    asked: [],
    ...bounds,
    protocol: withInitialDisks(protocol, disks),
    nodes: ["Bandra", "Kurla", "Andheri"],
    properties: raftSafety(),
  });
  const picture = { ...protocol.phrases!.picture!, ...(meters && { meters }) };
  return afterOpening<V>({ ...model, phrases: { ...raftPhrases, picture } });
}

/** A disk whose log has one entry from each of the given terms. */
export const disk = (
  currentTerm: number,
  votedFor: NodeId | null,
  terms: readonly number[],
): V["persisted"] => ({
  currentTerm,
  votedFor,
  snapshot: blank(service, nodes(3)),
  log: terms.reduce<V["persisted"]["log"]>(
    (log, term) => appended(log, { term, content: { kind: "no-op" } }),
    emptyLog,
  ),
});
