/** How feedback describes a quorum system that was passed to a solution: in a sentence, and in the printed calls. */
import type { NodeId } from "../../protocols/core/index.ts";
import { literal } from "./literal.ts";
import type { QuorumSpec } from "./port.ts";
import { setText } from "./quorums.ts";

export const nodesText = (nodes: readonly NodeId[]): string => setText(nodes.toSorted((a, b) => a - b));

/** Describes the members and their quorums, as in "{0, 1, 2}, with majority quorums". */
export function membersText(spec: QuorumSpec): string {
  const members = nodesText(spec.acceptors);
  if (spec.kind === "majority") return `${members}, with majority quorums`;
  return spec.kind === "sizes"
    ? `${members}, of which phase 1 needs ${spec.phase1} and phase 2 needs ${spec.phase2}`
    : `${members}, of which phase 1 needs ${spec.phase1.map(nodesText).join(" or ")} and phase 2 needs ${spec.phase2.map(nodesText).join(" or ")}`;
}

export function quorumsSource(spec: QuorumSpec): string {
  const { acceptors } = spec;
  if (spec.kind === "majority") return `core.majority(${literal(acceptors)})`;
  const { phase1, phase2 } = spec;
  return spec.kind === "sizes"
    ? `core.flexible(${literal(acceptors)}, ${literal({ phase1, phase2 })})`
    : `core.explicit(${literal({ acceptors, phase1, phase2 })})`;
}
