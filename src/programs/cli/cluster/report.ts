import {
  clusterTimeline,
  historyTimeline,
  type ClusterRecord,
  type HistoryOptions,
} from "../../../course/figures/index.ts";
import { formatDuration, inWords, milliseconds } from "../../../protocols/core/index.ts";
import { describeOperation } from "../../../protocols/properties/index.ts";
import { isAcknowledgedWrite, lostWrites } from "../../cluster/lost-writes.ts";
import type { Fault } from "../../cluster/nemesis.ts";
import type { ClusterRun } from "../../cluster/run.ts";
import { figureCell, markdownCell, reportPage } from "../report-page.ts";
import { escapeMarkdown, formatCount } from "../../../text/index.ts";

/**
 * What came of a run, for a terminal.
 *
 * @param stronger a command that tests more.
 * @param unchecked the names of the model's properties that the run did not check.
 */
export function verdictText(run: ClusterRun, stronger: string, unchecked: readonly string[] = []): string {
  const { words, nodes, faults, verdict } = run;
  const lines = [
    `${formatCount(nodes, "node")} ran ${words}. ${summaryOf(run)}`,
    ...faults.map((fault) => `  ${seconds(fault.from).padStart(8)}  ${faultText(fault)}`),
    "",
    headline(run),
    ...(verdict.kind === "linearizable" ? coverageText(run, stronger) : []),
  ];
  if (verdict.kind === "not linearizable") lines.push("", ...violationLines(run));
  return [...lines, ...uncheckedLines(unchecked)].join("\n");
}

function uncheckedLines(names: readonly string[]): readonly string[] {
  if (names.length === 0) return [];
  const list = names.map((name) => `"${name}"`).join(", ");
  return [
    `Not checked, because a cluster sees only the calls of clients: ${list}. Use \`paxoslab verify\` for ${names.length === 1 ? "it" : "them"}.`,
  ];
}

function faultText({ words, from, to, underWay, hitsUnsynced }: Fault): string {
  const open = underWay === 0 ? "" : `; ${formatCount(underWay, "command")} open`;
  return `${words}, for ${time(to - from)}${open}${hitsUnsynced ? ", writes not on disk yet" : ""}`;
}

export function headline(run: ClusterRun): string {
  const { verdict, unanswered } = run;
  if (verdict.kind === "not linearizable") {
    const lost = lostIn(run).length;
    return lost === 0
      ? "Not linearizable: a client was told what fits no order"
      : `Not linearizable: ${lost === 1 ? "a write was acknowledged and is gone" : `${lost} writes were acknowledged and are gone`}`;
  }
  if (unanswered > 0)
    return `Nobody answered ${formatCount(unanswered, "command")} at the end, although all nodes ran again`;
  if (verdict.kind === "unknown") return "Undecided: the history is too hard to judge";
  const untested = untestedIn(run);
  return untested === null
    ? "Linearizable, and no acknowledged write was lost"
    : `${untested}: whether a write gets lost was not tested`;
}

/** Why no write could have been lost, in a few words; null if one could. */
export function untestedIn(run: ClusterRun): string | null {
  const { calls, faults } = run;
  if (calls.every(({ returnedAt }) => returnedAt === null)) return "No command was answered";
  const { writes, exposed } = coverageOf(run);
  if (writes === 0) return "No write was acknowledged";
  if (faults.length === 0) return "Linearizable, but no fault struck";
  return exposed === 0 ? "Linearizable, but no fault struck after the first acknowledged write" : null;
}

/** How likely the run would have shown a lost write. */
function coverageText(run: ClusterRun, stronger: string): readonly string[] {
  const coverage = coverageOf(run);
  const { writes, exposed, kills, killHits, leaderFalls } = coverage;
  if (run.faults.length === 0) return [`${formatCount(writes, "write")} acknowledged, no faults.`];
  const hits =
    kills === 0
      ? "No node was killed"
      : `${killHits} of ${formatCount(kills, "kill")} hit writes that were not on disk yet`;
  const falls = run.nodes === 1 ? "" : `; the leader fell ${times(leaderFalls)} while commands were open`;
  return [
    `${formatCount(writes, "write")} acknowledged, ${exposed.toLocaleString("en")} of them before the last fault was over.`,
    `${hits}${falls}.`,
    ...(isWeak(coverage, run.nodes) ? [`That proves little. A stronger test: ${stronger}`] : []),
  ];
}

const times = (n: number): string => (n === 0 ? "never" : n === 1 ? "once" : `${n} times`);

function summaryOf({ calls }: ClusterRun): string {
  const latencies = calls
    .flatMap(({ invokedAt, returnedAt }) => (returnedAt === null ? [] : [returnedAt - invokedAt]))
    .sort((a, b) => a - b);
  if (latencies.length === 0) return "They answered nothing.";
  const at = (share: number): string =>
    formatDuration(latencies[Math.floor(share * (latencies.length - 1))]!);
  const open = calls.length - latencies.length;
  return (
    `They answered ${formatCount(latencies.length, "command")}, half of them within ${at(0.5)} and 99 % within ${at(0.99)}.` +
    (open === 0 ? "" : ` ${formatCount(open, "command")} had no answer, and may have been executed.`)
  );
}

/** The search for lost writes takes seconds, and several texts need its result. */
const lost = new WeakMap<ClusterRun, readonly number[]>();

function lostIn(run: ClusterRun): readonly number[] {
  const known = lost.get(run) ?? lostWrites(run);
  lost.set(run, known);
  return known;
}

const mostLostShown = 3;
const mostCallsShown = 8;
const mostFaultsShown = 3;

/** What was lost, the faults before the wrong answer, and the few calls that show it. */
function violationLines(run: ClusterRun): readonly string[] {
  const { calls, faults, specification, verdict } = run;
  if (verdict.kind !== "not linearizable") return [];
  const { counterexample } = verdict;
  const { blamed, couldReturn } = counterexample;
  const gone = lostIn(run);
  const line = (place: number): string => {
    const call = calls[place]!;
    const { client, operation, invokedAt, returnedAt } = call;
    const observed = call.returnedAt === null ? null : call;
    const until = returnedAt === null ? "no answer" : seconds(returnedAt / 1_000);
    const told = describeOperation(specification, operation, observed);
    return `  ${seconds(invokedAt / 1_000).padStart(8)} to ${until.padEnd(9)} client ${client}: ${told}`;
  };
  const told = calls[blamed]!.returnedAt! / 1_000;
  const earlier = gone.length === 0 ? shownCalls(run) : gone;
  const since = Math.min(told, ...earlier.map((place) => (calls[place]!.returnedAt ?? Infinity) / 1_000));
  const before = faults.filter(({ from }) => from <= told);
  const between = before.filter(({ to }) => to >= since);
  // A wrong answer may stand alone, long after its cause.
  const last = (between.length > 0 ? between : before).slice(-mostFaultsShown);
  const struck = gone.length === 0 ? last : between.slice(0, mostFaultsShown);
  const possible = couldReturn?.map((result) => inWords(result)).join(" or ") ?? "";
  const shown = shownCalls(run).filter((place) => !gone.includes(place) && place !== blamed);
  return [
    ...(gone.length === 0
      ? []
      : [
          gone.length === 1
            ? "This write was acknowledged and is gone:"
            : "These writes were acknowledged and are gone:",
          ...gone.slice(0, mostLostShown).map(line),
          ...(gone.length > mostLostShown ? [`  and ${gone.length - mostLostShown} more`] : []),
        ]),
    ...(struck.length === 0
      ? []
      : [
          gone.length === 0 ? "The last faults before the wrong answer:" : "Then came:",
          ...struck.map(({ words, from }) => `  ${seconds(from).padStart(8)}  ${words}`),
        ]),
    "No order of all calls explains this answer:",
    line(blamed),
    ...(possible === "" ? [] : [`It could have returned ${possible}.`]),
    ...(shown.length === 0 ? [] : ["Other calls that matter:", ...shown.map(line)]),
  ];
}

/** The lost writes, the wrong answer, and those that are nearest to it among the calls that contradict it. */
function shownCalls(run: ClusterRun): readonly number[] {
  const { calls, verdict } = run;
  const { counterexample } = verdict as Extract<ClusterRun["verdict"], { readonly kind: "not linearizable" }>;
  const { blamed, sources, calls: part } = counterexample;
  const latest = [...part, ...sources].toSorted((a, b) => calls[b]!.invokedAt - calls[a]!.invokedAt);
  const first = [blamed, ...lostIn(run).slice(0, mostLostShown)];
  return [...new Set([...first, ...latest])]
    .slice(0, mostCallsShown)
    .sort((a, b) => calls[a]!.invokedAt - calls[b]!.invokedAt);
}

/** The calls that contradict each other, as a drawing. */
function counterexampleOf(run: ClusterRun): HistoryOptions<unknown, unknown> {
  const { specification, verdict } = run;
  return { verdict, specification, calls: shownCalls(run), width: 760 };
}

/** The run as its figure wants it. */
function recordOf(run: ClusterRun): ClusterRecord {
  const { words, nodes, duration, faults, calls, verdict } = run;
  const answeredAt = calls.flatMap(({ returnedAt }) => (returnedAt === null ? [] : [returnedAt / 1_000]));
  const blamed = verdict.kind === "not linearizable" ? calls[verdict.counterexample.blamed] : undefined;
  return {
    words,
    nodes,
    duration,
    faults,
    answeredAt: answeredAt.sort((a, b) => a - b),
    verdict: headline(run),
    violationAt: blamed === undefined ? null : blamed.returnedAt! / 1_000,
  };
}

/** A moment of the run: faults and calls share a clock. */
const seconds = (moment: number): string => `${(moment / 1_000).toFixed(2)} s`;
const time = (span: number): string => formatDuration(milliseconds(Math.round(span)));

/** The run as a page that needs nothing else: faults, throughput and verdict, and the calls that fit no order. */
export async function reportHtml(run: ClusterRun, unchecked: readonly string[] = []): Promise<string> {
  const cells = [
    markdownCell(`# ${headline(run)}`),
    markdownCell(`${run.nodes} nodes ran ${escapeMarkdown(run.words)}. ${summaryOf(run)}`),
    ...uncheckedLines(unchecked).map((line) => markdownCell(escapeMarkdown(line))),
    figureCell(clusterTimeline(recordOf(run), { title: "Answers of the cluster, and what went wrong" })),
    ...(run.verdict.kind === "not linearizable"
      ? [
          markdownCell(violationLines(run).map(escapeMarkdown).join("\n\n")),
          figureCell(historyTimeline(run.calls, counterexampleOf(run))),
        ]
      : []),
  ];
  return reportPage(cells);
}

/** What a run has tested. */
interface Coverage {
  /** Acknowledged writes. */
  readonly writes: number;
  /** Those of them that a fault could still have undone. */
  readonly exposed: number;
  /** Kills of some or all nodes. */
  readonly kills: number;
  /** Those that took away writes which were not on disk yet, while clients waited for their answers. */
  readonly killHits: number;
  /** How often the leader was killed, stopped or cut off while commands were open. */
  readonly leaderFalls: number;
}

function coverageOf(run: Pick<ClusterRun, "calls" | "faults" | "nodes" | "specification">): Coverage {
  const { calls, faults, nodes, specification } = run;
  const writes = calls.filter((call) => isAcknowledgedWrite(call, specification));
  const last = Math.max(...faults.map(({ to }) => to * 1_000));
  const isPowerFailure = (fault: ClusterRun["faults"][number]): boolean =>
    fault.kind === "kill" && fault.nodes.length === nodes;
  const kills = faults.filter(({ kind }) => kind === "kill");
  return {
    writes: writes.length,
    exposed: writes.filter(({ returnedAt }) => returnedAt! < last).length,
    kills: kills.length,
    killHits: kills.filter(({ underWay, hitsUnsynced }) => underWay > 0 && hitsUnsynced).length,
    leaderFalls: faults.filter((fault) => !isPowerFailure(fault) && fault.hitsLeader && fault.underWay > 0)
      .length,
  };
}

/** Of a protocol that answers before it writes, about every second kill shows a lost write. */
const enough = { killHits: 4, leaderFalls: 2 };

/** Whether a run would often have missed a protocol that answers too early, or that loses something with its leader. */
const isWeak = ({ killHits, leaderFalls }: Coverage, nodes: number): boolean =>
  killHits < enough.killHits || (nodes > 1 && leaderFalls < enough.leaderFalls);
