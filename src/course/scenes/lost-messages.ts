import type { MessageFault, NodeId } from "../../protocols/core/index.ts";
import type { SingleDecree } from "../../protocols/single-decree/index.ts";

/** Drops the requests of this kind that a proposer sends to the receivers in round 1. Only an accept has a `value`. */
export function lose(
  kind: "prepare" | "accept",
  from: NodeId,
  receivers: readonly NodeId[],
  value = "drains",
): readonly MessageFault<SingleDecree<string>>[] {
  const ballot = { round: 1, node: from };
  return receivers.map((to) => ({
    from,
    to,
    message: kind === "prepare" ? { kind, ballot } : { kind, ballot, value },
  }));
}
