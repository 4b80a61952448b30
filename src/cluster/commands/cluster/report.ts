import {
  clusterTimeline,
  historyTimeline,
  type ClusterRecord,
  type HistoryOptions,
} from "../../../figures/index.ts";
import { formatDuration, formatData, milliseconds } from "../../../protocols/core/index.ts";
import { describeOperation } from "../../../protocols/properties/index.ts";
import { isAcknowledgedWrite, lostWrites } from "../../lost-writes.ts";
import type { Fault } from "../../nemesis.ts";
import type { ClusterRun } from "../../run.ts";
import { figureCell, markdownCell, reportPage } from "../../../tools/commands/report-page.ts";
import { escapeMarkdown, formatCount, pluralise } from "../../../text/index.ts";

/**
 * Formats the result of a cluster run for the terminal.
 *
 * @param stronger the command to suggest if the run was a weak test.
 * @param unchecked the names of the model's properties that the run did not check.
 */
export function verdictText(run: ClusterRun, stronger: string, unchecked: readonly string[] = []): string {
  const { description, nodes, faults, verdict } = run;
  const lines = [
    `${formatCount(nodes, "node")} ran ${description}. ${summaryOf(run)}`,
    ...faults.map((fault) => `  ${formatTimestamp(fault.from).padStart(8)}  ${faultText(fault)}`),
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
    `Not checked, because a cluster run sees only the clients' calls: ${list}. Use \`paxoslab verify\` for ${pluralise(names.length, "it", "them")}.`,
  ];
}

function faultText({ description, from, to, inFlight, hitsUnsynced }: Fault): string {
  const open = inFlight === 0 ? "" : `; ${formatCount(inFlight, "command")} in flight`;
  return `${description}, for ${formatSpan(to - from)}${open}${hitsUnsynced ? ", writes not yet on disk" : ""}`;
}

export function headline(run: ClusterRun): string {
  const { verdict, unanswered } = run;
  if (verdict.kind === "not linearizable") {
    const lost = cachedLostWrites(run).length;
    return lost === 0
      ? "Not linearizable: no sequential order explains a client's result"
      : `Not linearizable: ${lost === 1 ? "an acknowledged write was" : `${lost} acknowledged writes were`} lost`;
  }
  if (unanswered > 0)
    return `${formatCount(unanswered, "command")} never got a response, even after all nodes had recovered`;
  if (verdict.kind === "unknown") return "Undecided: the history is too complex to check";
  const untested = whyUntested(run);
  return untested === null
    ? "Linearizable, and no acknowledged write was lost"
    : `${untested}, so durability was not tested`;
}

/** Explains briefly why the run could not have revealed a lost write, or returns null if it could have. */
export function whyUntested(run: ClusterRun): string | null {
  const { calls, faults } = run;
  if (calls.every(({ returnedAt }) => returnedAt === null)) return "No command was answered";
  const { writes, exposed } = coverageOf(run);
  if (writes === 0) return "No write was acknowledged";
  if (faults.length === 0) return "Linearizable, but no fault was injected";
  return exposed === 0 ? "Linearizable, but no fault was injected after the first acknowledged write" : null;
}

/** Describes how well the run tested durability. */
function coverageText(run: ClusterRun, stronger: string): readonly string[] {
  const coverage = coverageOf(run);
  const { writes, exposed, kills, killHits, leaderFailures } = coverage;
  if (run.faults.length === 0) return [`${formatCount(writes, "write")} acknowledged, no faults.`];
  const hits =
    kills === 0
      ? "No node was killed"
      : `${killHits} of ${formatCount(kills, "kill")} hit writes that were not yet on disk`;
  const failovers =
    run.nodes === 1
      ? ""
      : `; the leader failed ${formatCount(leaderFailures, "time")} with commands in flight`;
  return [
    `${formatCount(writes, "write")} acknowledged, ${exposed.toLocaleString("en")} of them before the last fault ended.`,
    `${hits}${failovers}.`,
    ...(isWeak(coverage, run.nodes) ? [`This is weak evidence. For a stronger test, run: ${stronger}`] : []),
  ];
}

function summaryOf({ calls }: ClusterRun): string {
  const latencies = calls
    .flatMap(({ invokedAt, returnedAt }) => (returnedAt === null ? [] : [returnedAt - invokedAt]))
    .sort((a, b) => a - b);
  if (latencies.length === 0) return "They answered no commands.";
  const at = (share: number): string =>
    formatDuration(latencies[Math.floor(share * (latencies.length - 1))]!);
  const open = calls.length - latencies.length;
  return (
    `They answered ${formatCount(latencies.length, "command")}, half of them within ${at(0.5)} and 99 % within ${at(0.99)}.` +
    (open === 0
      ? ""
      : ` ${formatCount(open, "command")} got no response and may or may not have been executed.`)
  );
}

/** Caches the search for lost writes, which takes seconds and is needed by several parts of the report. */
const lost = new WeakMap<ClusterRun, readonly number[]>();

function cachedLostWrites(run: ClusterRun): readonly number[] {
  const known = lost.get(run) ?? lostWrites(run);
  lost.set(run, known);
  return known;
}

const maxLostShown = 3;
const maxCallsShown = 8;
const maxFaultsShown = 3;

/** Lists the lost writes, the faults that preceded the invalid result, and the few calls that demonstrate it. */
function violationLines(run: ClusterRun): readonly string[] {
  const { calls, faults, specification, verdict } = run;
  if (verdict.kind !== "not linearizable") return [];
  const { counterexample } = verdict;
  const { blamed, couldReturn } = counterexample;
  const lostIndexes = cachedLostWrites(run);
  const line = (index: number): string => {
    const call = calls[index]!;
    const { client, operation, invokedAt, returnedAt } = call;
    const observed = call.returnedAt === null ? null : call;
    const until = returnedAt === null ? "no response" : formatTimestamp(returnedAt / 1_000);
    const description = describeOperation(specification, operation, observed);
    return `  ${formatTimestamp(invokedAt / 1_000).padStart(8)} to ${until.padEnd(11)} client ${client}: ${description}`;
  };
  const violationAt = calls[blamed]!.returnedAt! / 1_000;
  const earlier = lostIndexes.length === 0 ? shownCalls(run) : lostIndexes;
  const since = Math.min(
    violationAt,
    ...earlier.map((index) => (calls[index]!.returnedAt ?? Infinity) / 1_000),
  );
  const before = faults.filter(({ from }) => from <= violationAt);
  const between = before.filter(({ to }) => to >= since);
  // The cause of an invalid result may be a much earlier fault, so fall back to the latest ones.
  const last = (between.length > 0 ? between : before).slice(-maxFaultsShown);
  const relevantFaults = lostIndexes.length === 0 ? last : between.slice(0, maxFaultsShown);
  const possible = couldReturn?.map((result) => formatData(result)).join(" or ") ?? "";
  const shown = shownCalls(run).filter((index) => !lostIndexes.includes(index) && index !== blamed);
  return [
    ...(lostIndexes.length === 0
      ? []
      : [
          lostIndexes.length === 1
            ? "This acknowledged write was lost:"
            : "These acknowledged writes were lost:",
          ...lostIndexes.slice(0, maxLostShown).map(line),
          ...(lostIndexes.length > maxLostShown ? [`  and ${lostIndexes.length - maxLostShown} more`] : []),
        ]),
    ...(relevantFaults.length === 0
      ? []
      : [
          lostIndexes.length === 0
            ? "The last faults before the invalid result:"
            : "The faults that followed:",
          ...relevantFaults.map(
            ({ description, from }) => `  ${formatTimestamp(from).padStart(8)}  ${description}`,
          ),
        ]),
    "No sequential order of the calls explains this result:",
    line(blamed),
    ...(possible === "" ? [] : [`It could have returned ${possible}.`]),
    ...(shown.length === 0 ? [] : ["Other relevant calls:", ...shown.map(line)]),
  ];
}

/**
 * The indexes of the calls to show: the call with the invalid result, the lost writes, and the latest other calls of the
 * counterexample.
 */
function shownCalls(run: ClusterRun): readonly number[] {
  const { calls, verdict } = run;
  const { counterexample } = verdict as Extract<ClusterRun["verdict"], { readonly kind: "not linearizable" }>;
  const { blamed, sources, calls: part } = counterexample;
  const latest = [...part, ...sources].toSorted((a, b) => calls[b]!.invokedAt - calls[a]!.invokedAt);
  const first = [blamed, ...cachedLostWrites(run).slice(0, maxLostShown)];
  return [...new Set([...first, ...latest])]
    .slice(0, maxCallsShown)
    .sort((a, b) => calls[a]!.invokedAt - calls[b]!.invokedAt);
}

/** The options for a figure of the conflicting calls. */
function counterexampleOf(run: ClusterRun): HistoryOptions<unknown, unknown> {
  const { specification, verdict } = run;
  return { verdict, specification, calls: shownCalls(run), width: 760 };
}

/** Converts a run to the input of the timeline figure. */
function recordOf(run: ClusterRun): ClusterRecord {
  const { description, nodes, duration, faults, calls, verdict } = run;
  const answeredAt = calls.flatMap(({ returnedAt }) => (returnedAt === null ? [] : [returnedAt / 1_000]));
  const blamed = verdict.kind === "not linearizable" ? calls[verdict.counterexample.blamed] : undefined;
  return {
    words: description,
    nodes,
    duration,
    faults: faults.flatMap(({ stall, ...fault }) => [
      ...(stall === undefined ? [] : [{ ...stall, kind: "stall", to: fault.from, words: "disk stalled" }]),
      { ...fault, words: fault.description },
    ]),
    answeredAt: answeredAt.sort((a, b) => a - b),
    verdict: headline(run),
    violationAt: blamed === undefined ? null : blamed.returnedAt! / 1_000,
  };
}

/** Formats a time in milliseconds since the start of the run, on the clock that faults and calls share. */
const formatTimestamp = (moment: number): string => `${(moment / 1_000).toFixed(2)} s`;
const formatSpan = (span: number): string => formatDuration(milliseconds(Math.round(span)));

/** Renders the run as a self-contained page with the faults, the throughput, the verdict and any conflicting calls. */
export async function reportHtml(run: ClusterRun, unchecked: readonly string[] = []): Promise<string> {
  const cells = [
    markdownCell(`# ${headline(run)}`),
    markdownCell(`${run.nodes} nodes ran ${escapeMarkdown(run.description)}. ${summaryOf(run)}`),
    ...uncheckedLines(unchecked).map((line) => markdownCell(escapeMarkdown(line))),
    figureCell(clusterTimeline(recordOf(run), { title: "Cluster throughput and faults" })),
    ...(run.verdict.kind === "not linearizable"
      ? [
          markdownCell(violationLines(run).map(escapeMarkdown).join("\n\n")),
          figureCell(historyTimeline(run.calls, counterexampleOf(run))),
        ]
      : []),
  ];
  return reportPage(cells);
}

/** How thoroughly a run has tested durability. */
interface Coverage {
  /** Acknowledged writes. */
  readonly writes: number;
  /** Acknowledged writes that were followed by a fault, which could have undone them. */
  readonly exposed: number;
  /** Kills of some or all nodes. */
  readonly kills: number;
  /** Kills that destroyed unsynced writes while clients were waiting for responses. */
  readonly killHits: number;
  /** How often the leader was killed, paused or partitioned away while commands were in flight. */
  readonly leaderFailures: number;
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
    killHits: kills.filter(({ inFlight, hitsUnsynced }) => inFlight > 0 && hitsUnsynced).length,
    leaderFailures: faults.filter((fault) => !isPowerFailure(fault) && fault.hitsLeader && fault.inFlight > 0)
      .length,
  };
}

/**
 * The minimum coverage of a convincing run. Several kills are needed because, if a protocol responds before it syncs to disk,
 * only about every second kill reveals a lost write.
 */
const thresholds = { killHits: 4, leaderFailures: 2 };

/**
 * Whether a run with this coverage could easily miss a protocol that responds before it syncs, or that loses data in a
 * failover.
 */
const isWeak = ({ killHits, leaderFailures }: Coverage, nodes: number): boolean =>
  killHits < thresholds.killHits || (nodes > 1 && leaderFailures < thresholds.leaderFailures);
