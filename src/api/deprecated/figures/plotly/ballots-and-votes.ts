import { formatCount } from "../../../../text/index.ts";
import {
  formatBallot,
  formatDuration,
  majoritySize,
  type NodeId,
  type Time,
} from "../../../../protocols/core/index.ts";
import type { Trace } from "../../../../engine/sim/index.ts";
import type { PlotlyFigure } from "../../../../figures/figure.ts";
import { endOf, paxosRoles, roleOf, type MessageRoles } from "../../../../figures/messages.ts";
import { hatched, okabeIto } from "../../../../figures/palette.ts";
import { ballotOf, formatValue, kindOf, period, unitFor, valueIn } from "../../../../figures/words.ts";
import { chart, ruler, steppedArea, timeBars } from "../../../../figures/plotly/chart.ts";
import { firstDecisions } from "../messages.ts";

/** Charts when each ballot was in phase 1 and phase 2, and marks the first decision. Useful for duelling proposers. */
export function ballotTimeline(
  trace: Trace,
  options: { readonly title?: string; readonly roles?: MessageRoles } = {},
): PlotlyFigure {
  const ballots = ballotsOf(trace, options.roles ?? paxosRoles);
  const end = Math.max(1, ...ballots.map(({ phase1, phase2 }) => Math.max(phase1?.to ?? 0, phase2?.to ?? 0)));
  const unit = unitFor(end);
  const decidedAt = trace.events.find(({ kind }) => kind === "decide")?.at;
  const decision = decidedAt === undefined ? [] : [decisionLine(decidedAt, end, unit.size)];

  const bars = (phase: "phase1" | "phase2", words: string, color: string, pattern: string) => {
    const spans = ballots.flatMap(({ name, proposer, [phase]: span }) => {
      if (span === null) return [];
      const { from, to } = span;
      return { row: `${name} ${proposer}`, from, length: Math.max(to - from, 1), words: period(from, to) };
    });
    return {
      ...timeBars({ name: words }, spans, unit.size, { marker: hatched(color, pattern, { opacity: 0.6 }) }),
      hovertemplate: `%{y}: ${words}<br>%{text}<extra></extra>`,
    };
  };
  const reached = ballots.filter(({ phase2 }) => phase2 !== null).length;
  return chart({
    trace,
    title: options.title ?? "Phases of each ballot over time",
    alt: `Timeline of ${formatCount(ballots.length, "ballot")}, of which ${reached} reached phase 2.`,
    data: [
      bars("phase1", "phase 1 (prepare, promise)", okabeIto.blue, ""),
      bars("phase2", "phase 2 (accept, accepted)", okabeIto.vermillion, "/"),
    ],
    xTitle: `virtual time (${unit.name})`,
    yTitle: "ballot",
    rulers: decision,
    layout: {
      barmode: "overlay",
      yaxis: { autorange: "reversed", type: "category" },
      height: Math.min(900, 170 + 30 * ballots.length),
    },
  });
}

function decisionLine(at: Time, end: Time, unit: number) {
  const { shape, annotation } = ruler("vertical", at / unit, "first decision", okabeIto.bluishGreen);
  const isAtRight = at > 0.75 * end;
  return {
    shape,
    annotation: isAtRight ? { ...annotation, xanchor: "right" as const, xshift: -4 } : annotation,
  };
}

interface Span {
  from: Time;
  to: Time;
}

interface BallotSpan {
  readonly name: string;
  readonly proposer: string;
  phase1: Span | null;
  phase2: Span | null;
}

function ballotsOf({ events, names }: Trace, roles: MessageRoles): readonly BallotSpan[] {
  const ballots = new Map<string, BallotSpan>();
  for (const event of events) {
    if (event.kind !== "send" && event.kind !== "deliver") continue;
    const { phase } = roleOf(kindOf(event.message), roles);
    const ballot = ballotOf(event.message);
    if (ballot === null || (phase !== "phase1" && phase !== "phase2")) continue;
    const name = formatBallot(ballot);
    const span = ballots.get(name) ?? {
      name,
      proposer: names[ballot.node] ?? "",
      phase1: null,
      phase2: null,
    };
    ballots.set(name, span);
    span[phase] = { from: span[phase]?.from ?? event.at, to: event.at };
  }
  return [...ballots.values()];
}

/**
 * Charts how many nodes have learned the decision over time, with a line at the quorum size.
 *
 * @param options.quorum - The quorum size, or null for no line. Default: a majority.
 */
export function decisionsOverTime(
  trace: Trace,
  options: { readonly title?: string; readonly quorum?: number | null } = {},
): PlotlyFigure {
  const total = trace.names.length;
  const quorum = options.quorum === undefined ? majoritySize(total) : options.quorum;
  const end = endOf(trace);
  const unit = unitFor(Math.max(1, end));
  const learned = firstDecisions(trace).map(({ at, node }) => ({ at, name: trace.names[node] ?? "" }));
  const rulers =
    quorum === null
      ? []
      : [ruler("horizontal", quorum, `quorum: ${quorum} of ${total}`, okabeIto.vermillion)];
  const times = [0, ...learned.map(({ at }) => at), end];
  const known = [0, ...learned.map((_, index) => index + 1), learned.length];
  return chart({
    trace,
    title: options.title ?? `How many of ${total} nodes have learned the decision`,
    alt: describeLearners(learned, total),
    data: [
      {
        ...steppedArea(
          {
            name: "nodes that have learned",
            x: times.map((at) => at / unit.size),
            y: known,
            text: ["", ...learned.map(({ name }) => name), ""],
          },
          okabeIto.bluishGreen,
          2.4,
        ),
        hovertemplate: `%{y} of ${total} have learned at %{x:.4~f} ${unit.name}<br>%{text}<extra></extra>`,
        showlegend: false,
      },
    ],
    xTitle: `virtual time (${unit.name})`,
    yTitle: "nodes that have learned",
    rulers,
    layout: { yaxis: { range: [0, total * 1.06] } },
  });
}

function describeLearners(
  learned: readonly { readonly at: Time; readonly name: string }[],
  total: number,
): string {
  const [first, last] = [learned[0], learned.at(-1)];
  if (first === undefined || last === undefined)
    return `A line that stays at 0: none of ${total} nodes learns a decision.`;
  return (
    `A line that climbs from 0 to ${learned.length} of ${total} nodes: ${first.name} learns first, at ` +
    `${formatDuration(first.at)}; ${last.name} last, at ${formatDuration(last.at)}.`
  );
}

const colours = [
  okabeIto.blue,
  okabeIto.orange,
  okabeIto.bluishGreen,
  okabeIto.reddishPurple,
  okabeIto.skyBlue,
  okabeIto.vermillion,
];

const patterns = ["", "/", "x", ".", "-", "+"];
const nothing = "nothing";

/**
 * Draws a stacked bar for each group, showing how many of its nodes hold each value.
 *
 * @param choices - The value of each node that has one.
 */
function stackByGroup(
  trace: Trace,
  { groupBy, title }: DecisionsByWardOptions,
  verb: "accepted" | "decided",
  choices: ReadonlyMap<NodeId, string>,
): PlotlyFigure {
  const nodes = trace.names.map((_, node) => node);
  const groups = [...Map.groupBy(nodes, (node) => groupBy(node))];
  const values = [...new Set(choices.values()), nothing];
  const tally = (members: readonly NodeId[], value: string): number =>
    members.filter((node) => (choices.get(node) ?? nothing) === value).length;
  const data = values
    .filter((value) => tally(nodes, value) > 0)
    .map((value, index) => {
      const colour = value === nothing ? "#aaaaaa" : (colours[index % colours.length] as string);
      return {
        type: "bar" as const,
        name: value,
        x: groups.map(([group]) => group),
        y: groups.map(([, members]) => tally(members, value)),
        marker: hatched(colour, patterns[index % patterns.length]!),
        hovertemplate: `%{x}: %{y} ${verb} ${value}<extra></extra>`,
      };
    });
  const totals = values.map((value) => `${tally(nodes, value)} ${verb} ${value}`);
  return chart({
    trace,
    title:
      title ??
      `Values ${verb === "accepted" ? "last " : ""}${verb} by ${nodes.length} nodes in ${groups.length} groups`,
    alt: `A stacked bar for each group. In total, ${totals.join(", ")}.`,
    data,
    xTitle: "group",
    yTitle: "nodes",
    layout: { barmode: "stack" },
  });
}

export interface DecisionsByWardOptions {
  /** Returns the name of a node's group. */
  readonly groupBy: (node: NodeId) => string;
  readonly title?: string;
}

/** Charts the first decision of the nodes in each group. More than one value means that agreement is violated. */
export function decisionsByWard(trace: Trace, options: DecisionsByWardOptions): PlotlyFigure {
  const choices = firstDecisions(trace).map(
    ({ node, decision }) => [node, valueIn(decision) ?? formatValue(decision)] as const,
  );
  return stackByGroup(trace, options, "decided", new Map(choices));
}

export interface VotesOptions extends DecisionsByWardOptions {
  /** The kind of message with which a node reports what it accepted. Default: `accepted`. */
  readonly kind?: string;
}

/** Charts the value that the nodes of each group accepted most recently. */
export function votesByWard(trace: Trace, options: VotesOptions): PlotlyFigure {
  const votes = trace.events
    .filter((event) => event.kind === "send")
    .filter(({ message }) => kindOf(message) === (options.kind ?? "accepted"));
  const choices = votes.map(({ node, message }) => [node, valueIn(message) ?? "a value"] as const);
  return stackByGroup(trace, options, "accepted", new Map(choices));
}
