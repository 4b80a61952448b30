/** The roles of a Multi-Paxos node, for the exercises whose functions read a node's state. */
import { emptyArray, emptyQueue, type NodeId } from "../../protocols/core/index.ts";
import type { Role } from "../../protocols/multi-paxos/index.ts";

type RoleOf<Kind, C> = Extract<Role<C>, { readonly kind: Kind }>;

export const campaigning = <C>(
  node: NodeId,
  fields: Partial<RoleOf<"campaigning", C>> = {},
): RoleOf<"campaigning", C> => ({
  kind: "campaigning",
  ballot: { round: 2, node },
  promises: [node],
  reported: emptyArray,
  ...fields,
});

export const leading = <C>(node: NodeId, fields: Partial<RoleOf<"leading", C>>): RoleOf<"leading", C> => ({
  kind: "leading",
  ballot: { round: 2, node },
  promises: [node],
  prepared: 0,
  reported: emptyArray,
  inFlight: [],
  sentBefore: 0,
  queue: emptyQueue,
  held: "no",
  seen: emptyArray,
  reconfigurations: emptyArray,
  heard: [node],
  unheard: 0,
  responsive: [node],
  lease: null,
  ...fields,
});
