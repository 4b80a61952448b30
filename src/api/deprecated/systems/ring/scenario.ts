import {
  milliseconds,
  nodes,
  seconds,
  type NodeId,
  type Property,
  type Time,
} from "../../../../protocols/core/index.ts";
import { simulate, type Run, type Scheduled } from "../../../../engine/sim/index.ts";
import { submit } from "../../../../course/scenarios/schedule.ts";
import { ring } from "./node.ts";
import type { Ring, RingConfiguration, RingDecision } from "./vocabulary.ts";

export const ringNames: readonly string[] = [
  "Bandra",
  "Kurla",
  "Andheri",
  "Dadar",
  "Colaba",
  "Worli",
  "Sion",
];

const replicas = [0, 2, 4];

interface ReplacementMonitor {
  /** For each replaced node, the node that took over its work. */
  readonly replaced: Readonly<Record<NodeId, NodeId>>;
  readonly problem: string | null;
}

/** No node is replaced while it is still running. */
export const oneAtWork: Property<Ring, ReplacementMonitor> = {
  name: "one node for each part of the work",
  initial: { replaced: {}, problem: null },
  watches: ["decide", "send"],
  observe(memory, node, event) {
    if (event.kind === "decide" && event.decision.kind === "replaces") {
      return { ...memory, replaced: { ...memory.replaced, [event.decision.gone]: node } };
    }
    const replacement = memory.replaced[node];
    if (event.kind !== "send" || event.message.kind !== "renew" || replacement === undefined) return memory;
    return {
      ...memory,
      problem: `node ${replacement} has taken over from node ${node}, which is still running.`,
    };
  },
  violation: ({ problem }) => problem,
};

export interface RingDayOptions extends Partial<RingConfiguration> {
  readonly faults?: readonly Scheduled<Ring>[];
  readonly seed?: number;
  readonly until?: Time;
}

/** A period in which a node had some role, as a bar in a span chart. */
interface Period {
  readonly row: string;
  readonly kind: "in the ring" | "replica";
  readonly from: Time;
  readonly until: Time;
}

const markedAs: Partial<Record<RingDecision["kind"], string>> = {
  suspects: "lease lost",
  leaves: "stops",
  replaces: "takes over",
};

export interface RingDay {
  readonly run: Run<Ring>;
  readonly periods: readonly Period[];
  readonly marks: readonly { readonly row: string; readonly kind: string; readonly at: Time }[];
}

/** Runs a ring of seven nodes, three of which replicate a service that receives a write every 50 ms. */
export function ringDay({
  faults = [],
  seed = 1,
  until = seconds(5),
  ...configuration
}: RingDayOptions = {}): RingDay {
  const run = simulate<Ring>({
    protocol: ring({ nodes: ringNames.length, replicas, ...configuration }),
    nodes: ringNames,
    seed,
    schedule: [
      ...nodes(60).map((index) => submit(0, `text ${index + 1}`, milliseconds(700 + 50 * index))),
      ...faults,
    ],
    properties: [oneAtWork],
    untilTime: until,
  });
  const events = run.trace.events;
  const endOf = (node: NodeId): Time =>
    events.find((event) => event.kind === "crash" && event.node === node)?.at ??
    run.decisions.find((entry) => entry.node === node && entry.decision.kind === "leaves")?.at ??
    run.endedAt;

  const rowOf = (node: NodeId): string =>
    `${ringNames[node]}${replicas.includes(node) ? " (arbitrator)" : ""}`;
  const period = (kind: Period["kind"], node: NodeId, from: Time): Period => ({
    row: rowOf(node),
    kind,
    from,
    until: endOf(node),
  });
  return {
    run,
    periods: [
      ...ringNames.map((_, node) => period("in the ring", node, 0)),
      ...replicas.map((node) => period("replica", node, 0)),
      ...run.decisions.flatMap(({ node, at, decision }) =>
        decision.kind === "replica" ? period("replica", node, at) : [],
      ),
    ],
    marks: run.decisions.flatMap(({ node, at, decision }) => {
      const kind = markedAs[decision.kind];
      return kind === undefined ? [] : [{ row: rowOf(node), kind, at }];
    }),
  };
}
