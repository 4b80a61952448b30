import { milliseconds } from "../../../../protocols/core/index.ts";
import { seedsUpTo, sumOf } from "../../../../course/scenarios/scenario.ts";
import type { CalmCosts } from "../../../../course/scenarios/comparison/command-costs.ts";
import {
  comparedProtocols,
  findComparedProtocol,
  type ComparedProtocol,
  type ProtocolDescription,
  createRaftEntry,
} from "../../../../course/scenarios/comparison/compared-protocols.ts";
import type { CloserLook } from "../../../../course/scenarios/comparison/inspect-log.ts";
import type { FaultSchedule } from "../../../../course/scenarios/comparison/schedule.ts";
import type { TrialReport } from "../../../../course/scenarios/comparison/trial.ts";
import { faultKindOf, faultKinds, randomSchedule, type FaultKind } from "./schedule.ts";

export interface CompareOptions {
  /** A protocol, or its name, such as "Raft". */
  readonly protocol: string | ComparedProtocol;
  /** How many faulty nodes to tolerate; determines the number of nodes. */
  readonly f: number;
  readonly seed: number;
  /** Default: the seed's random schedule, which contains every kind of fault. */
  readonly schedule?: FaultSchedule;
  /** New clients per second. Default: 100. */
  readonly rate?: number;
}

/** The cost of a protocol, and what its clients see under a schedule of faults. */
export interface Comparison extends TrialReport {
  readonly protocol: string;
  readonly tolerates: ProtocolDescription["tolerates"];
  readonly f: number;
  readonly nodes: number;
  readonly schedule: FaultSchedule;
  /** The cost of a command when nothing fails. */
  readonly calm: CalmCosts;
}

/**
 * Runs a protocol that replicates a counter under a steady load and a schedule of faults. For the same seed,
 * every protocol gets the same clients and the same faults at the same times.
 *
 * @throws RangeError for an unknown protocol, or if the schedule needs more nodes.
 */
export function compare({
  protocol,
  f,
  seed,
  rate,
  schedule = randomSchedule({ f, seed }),
}: CompareOptions): Comparison {
  const compared = typeof protocol === "string" ? findComparedProtocol(protocol) : protocol;
  const { name, tolerates, nodesFor, calm, trial } = compared;
  return {
    protocol: name,
    tolerates,
    f,
    nodes: nodesFor(f),
    schedule,
    calm: calm({ f, seed: 1 }),
    ...trial(f, { schedule, seed, ...(rate === undefined ? {} : { rate }) }),
  };
}

const [lookBehind, lookAhead, minGap] = [50, 150, 150].map((time) => milliseconds(time)) as [
  number,
  number,
  number,
];

/**
 * Whether clients go more than 150 ms without an answer just as a partitioned leader rejoins. The threshold is too long to be
 * explained by message delays, but shorter than an election timeout.
 */
export function stopsAfterRepair({ schedule, answers }: Pick<Comparison, "schedule" | "answers">): boolean {
  const healedAt = schedule.troubles.find(({ kind }) => kind === "cut off")?.to;
  if (healedAt === undefined) return false;
  return answers.some(({ at }, index) => {
    const next = answers[index + 1]?.at ?? at;
    return at >= healedAt - lookBehind && at < healedAt + lookAhead && next - at > minGap;
  });
}

export interface TableOptions {
  /** The number of faults to tolerate, which is also the most that a schedule injects at once. */
  readonly f: number;
  /** The number of fault schedules, which use seeds 1, 2, … */
  readonly seeds: number;
}

/** One protocol's row in the comparison. A string in a numeric column explains why the number is missing. */
export type ComparisonRow = Readonly<
  {
    protocol: string;
    bears: string;
    nodes: number;
    "message delays": number | string;
    messages: number | string;
    bytes: number | string;
    "median (ms)": number | string;
    "99 % within (ms)": number | string;
  } & Gaps<number | string> & {
      unanswered: number | string;
      lost: number | string;
      "executed twice": number | string;
      "promises broken": number;
    }
>;

type Gaps<Cell> = { readonly [Kind in FaultKind as `${Kind}: gap (ms)`]: Cell };

export function logRow(
  { name, tolerates, nodesFor, calm, trial }: ComparedProtocol,
  { f, seeds }: TableOptions,
): ComparisonRow {
  const { atLeader } = calm({ f, seed: 1 });
  const reports = seedsUpTo(seeds).map((seed) => trial(f, { schedule: randomSchedule({ f, seed }), seed }));

  return {
    protocol: name,
    bears: inWords(f, tolerates),
    nodes: nodesFor(f),
    "message delays": atLeader?.delays ?? "not all answered",
    messages: atLeader === null ? "not all answered" : rounded(atLeader.messages, 1),
    bytes: atLeader === null ? "not all answered" : rounded(atLeader.bytes),
    "median (ms)": rounded(mean(reports.map(({ latency }) => latency.p50)) / 1_000, 1),
    "99 % within (ms)": rounded(mean(reports.map(({ latency }) => latency.p99)) / 1_000),
    ...gaps((name) => {
      const faultEffects = reports.flatMap(({ troubles }) =>
        troubles.filter(({ trouble }) => faultKindOf(trouble) === name),
      );
      return rounded(mean(faultEffects.map(({ gap }) => gap)) / 1_000);
    }),
    unanswered: sumOf(reports, ({ asked, answered }) => asked - answered),
    lost: sumOf(reports, ({ lost }) => lost),
    "executed twice": sumOf(reports, ({ doubled }) => doubled),
    "promises broken": sumOf(reports, ({ problem }) => (problem === null ? 0 : 1)),
  };
}

export function gaps<Cell>(cellFor: (name: FaultKind) => Cell): Gaps<Cell> {
  return Object.fromEntries(faultKinds.map((name) => [`${name}: gap (ms)`, cellFor(name)])) as Gaps<Cell>;
}

export const crashTolerantProtocols = comparedProtocols.filter(({ tolerates }) => tolerates === "crashes");

/** The comparison of the crash-tolerant protocols, transposed so that each row is one metric. */
export function comparisonByQuestion(options: TableOptions): readonly Readonly<Record<string, unknown>>[] {
  const rows = crashTolerantProtocols.map((protocol) => logRow(protocol, options));
  const [first] = rows;
  const questions = Object.keys(first!).filter((name) => !["protocol", "bears", "bytes"].includes(name));
  return questions.map((question) => ({
    [`in ${options.seeds} nights`]: question,
    ...Object.fromEntries(rows.map((row) => [row.protocol, row[question as keyof ComparisonRow]])),
  }));
}

/** Formats a fault count: `1 crash`, `2 liars`. */
export function inWords(f: number, faultModel: ComparedProtocol["tolerates"]): string {
  const [one, many] = faultModel === "crashes" ? ["crash", "crashes"] : ["liar", "liars"];
  return `${f} ${f === 1 ? one : many}`;
}

/** @throws RangeError for an empty list. */
export function mean(values: readonly number[]): number {
  if (values.length === 0) throw new RangeError("Cannot average an empty list: use at least one seed.");
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}

export function rounded(value: number, digits = 0): number {
  return Number(value.toFixed(digits));
}

/** One metric, with a column for each protocol. A string explains why a number is missing. */
export type FactRow = Readonly<Record<string, number | string>>;

/** Compares how the crash-tolerant protocols' logs behave on disk, using the same runs for each. */
export function logTable({ f, seeds }: TableOptions): readonly FactRow[] {
  const columns = crashTolerantProtocols.map(({ name, closely }) => {
    const inspections = closely === null ? null : seedsUpTo(seeds).map((seed) => closely({ f, seed }));
    return [name, logFacts(inspections)] as const;
  });
  return Object.keys(columns[0]![1]).map((question) => ({
    question,
    ...Object.fromEntries(columns.map(([name, facts]) => [name, facts[question as keyof typeof facts]])),
  }));
}

export const logFacts = (inspections: readonly CloserLook[] | null) => ({
  "runs in which a node's log had a hole": formatShare(inspections, ({ hadHole }) => hadHole),
  "elections won without all that had been executed": formatIncompleteWinners(inspections),
  "runs in which a command overtook an earlier one of its leader": formatShare(
    inspections,
    (inspection) => inspection.overtaken > 0,
  ),
});

const noDisk = "keeps no log on disk";
const notInspected = "only of logs that bear crashes";

/** Counts the runs that satisfy the predicate, as in `6 of 20`. */
function formatShare(
  inspections: readonly CloserLook[] | null,
  predicate: (inspection: CloserLook) => boolean | null,
): string {
  if (inspections === null) return notInspected;
  const answers = inspections.map(predicate);
  if (answers.includes(null)) return noDisk;
  return `${answers.filter((answer) => answer === true).length} of ${inspections.length}`;
}

function formatIncompleteWinners(inspections: readonly CloserLook[] | null): string {
  if (inspections === null) return notInspected;
  if (inspections.some(({ lacking }) => lacking === null)) return noDisk;
  return `${sumOf(inspections, (inspection) => inspection.lacking ?? 0)} of ${sumOf(inspections, (inspection) => inspection.elections)}`;
}

/**
 * Raft with pre-vote, in which a rejoining server does not depose the leader (Ongaro's thesis, section 9.6).
 */
export const raftWithPreVote = createRaftEntry("Raft with pre-vote", true);
