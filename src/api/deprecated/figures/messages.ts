import type { NodeId } from "../../../protocols/core/index.ts";
import type { Trace, TraceEvent } from "../../../engine/sim/index.ts";
import { okabeIto, translucent } from "../../../figures/palette.ts";
import { type Phase, type MessageRoles, roleOf } from "../../../figures/messages.ts";
import type { Ruler } from "../../../figures/plotly/chart.ts";

/** The first decision of each node, in the order of the run. */
export function firstDecisions({ events }: Trace): readonly (TraceEvent & { readonly kind: "decide" })[] {
  const seen = new Set<NodeId>();
  return events
    .filter((event) => event.kind === "decide")
    .filter(({ node }) => !seen.has(node) && seen.add(node));
}

const chartColours: Readonly<Record<Phase, readonly [question: string, answer: string]>> = {
  phase1: [okabeIto.blue, okabeIto.skyBlue],
  phase2: [okabeIto.vermillion, okabeIto.orange],
  refusal: [okabeIto.reddishPurple, okabeIto.reddishPurple],
  decision: [okabeIto.bluishGreen, okabeIto.bluishGreen],
  other: ["#888888", "#aaaaaa"],
};

/** The colour of a message kind in charts. A phase's requests and responses appear side by side, so they get different shades. */
export function chartColour(kind: string, roles: MessageRoles): string {
  const { phase, part } = roleOf(kind, roles);
  return chartColours[phase][part === "question" ? 0 : 1];
}

/**
 * Fill patterns for message kinds. Responses are hatched, and the grey kinds without a phase each get their own
 * pattern.
 */
export function chartPatterns(
  kinds: readonly string[],
  roles: MessageRoles,
): readonly ("" | "/" | "x" | "." | "-")[] {
  const greys = ["", "x", ".", "-"] as const;
  const others = kinds.filter((kind) => roleOf(kind, roles).phase === "other");
  return kinds.map((kind) => {
    const { phase, part } = roleOf(kind, roles);
    return phase === "other" ? greys[others.indexOf(kind) % greys.length]! : part === "answer" ? "/" : "";
  });
}

/** Shades an outage, behind the curves. */
export function shade(x0: number, x1: number, yref: "paper" | "y", opacity: number): Ruler["shape"] {
  const fillcolor = translucent(okabeIto.vermillion, opacity);
  return { type: "rect", x0, x1, yref, y0: 0, y1: 1, fillcolor, line: { width: 0 }, layer: "below" };
}
