/** Tables that compare protocols, kept for notebooks from earlier releases. */
import { formatDuration, milliseconds } from "../../../protocols/core/index.ts";
import {
  commitCosts,
  commitProtocols,
  commitTrial,
  type CommitProtocol,
} from "../../../course/scenarios/commit.ts";
import {
  compare,
  crashTolerantProtocols,
  gaps,
  inWords,
  logFacts,
  logRow,
  mean,
  rounded,
  stopsAfterRepair,
  type ComparisonRow,
  type FactRow,
  type TableOptions,
} from "./comparison/compare.ts";
import {
  comparedProtocols,
  findComparedProtocol,
  type ComparedProtocol,
} from "../../../course/scenarios/comparison/compared-protocols.ts";
import { raftWithPreVote } from "./comparison/compare.ts";
import {
  opening,
  type FaultSchedule,
  type ScheduledFault,
} from "../../../course/scenarios/comparison/schedule.ts";
import { faultKindOf, randomSchedule } from "./comparison/schedule.ts";
import { seedsUpTo } from "../../../course/scenarios/scenario.ts";

/**
 * All protocols under the same schedules of faults, each with as many nodes as f faults need. Costs are for
 * one command sent to the leader when nothing fails; a gap is the longest time without an answer after a
 * fault, averaged over the schedules.
 */
export function comparisonTable({ f, seeds }: TableOptions): readonly ComparisonRow[] {
  return [
    ...comparedProtocols.map((protocol) => logRow(protocol, { f, seeds })),
    ...commitProtocols.map((protocol) => commitRow(protocol, { f, seeds })),
  ];
}

const noLog = "no log: one transaction";

function commitRow(protocol: CommitProtocol, { f, seeds }: TableOptions): ComparisonRow {
  const { delays, messages, bytes } = commitCosts(protocol, f);
  const reports = seedsUpTo(seeds).map((seed) => commitTrial({ protocol, f, seed }));
  const blocked = reports.filter((report) => report.blocked.length > 0).length;
  const waits = reports.flatMap(({ wait }) => (wait === null ? [] : [wait]));
  return {
    protocol,
    bears: protocol === "Two-phase commit" ? "no crash of its coordinator" : inWords(f, "crashes"),
    nodes: 2 * f + 1,
    "message delays": delays,
    messages,
    bytes,
    "median (ms)": noLog,
    "99 % within (ms)": noLog,
    ...gaps((name) =>
      name !== "leader crashes"
        ? noLog
        : blocked === 0
          ? rounded(mean(waits) / 1_000)
          : `blocked for as long as it is away, in ${blocked} of ${seeds}`,
    ),
    unanswered: noLog,
    lost: noLog,
    "executed twice": noLog,
    "promises broken": reports.filter(({ problem }) => problem !== null).length,
  };
}

/** The cost of tolerating f faulty nodes, for crash faults and for Byzantine ones. */
export type ToleranceRow = Readonly<{
  protocol: string;
  "faulty nodes may": "crash" | "lie";
  f: number;
  nodes: number;
  "message delays": number | string;
  messages: number | string;
  bytes: number | string;
  /** Whether clients get answers while that many nodes are down. */
  "with f down": Served;
  "with f + 1 down": Served;
}>;

type Served = "goes on" | "stands still";

/**
 * All protocols for each f, crash fault tolerant ones first. Costs are for one command sent to the leader.
 */
export function faultToleranceTable({ fs }: { readonly fs: readonly number[] }): readonly ToleranceRow[] {
  const inOrder = [
    ...crashTolerantProtocols,
    ...comparedProtocols.filter(({ tolerates }) => tolerates === "lies"),
  ];
  return inOrder.flatMap((protocol) => fs.map((f) => toleranceRow(protocol, f)));
}

function toleranceRow(protocol: ComparedProtocol, f: number): ToleranceRow {
  const { name, tolerates, nodesFor, calm } = protocol;
  const { atLeader } = calm({ f, seed: 1 });
  const unknown = "not all answered";
  return {
    protocol: name,
    "faulty nodes may": tolerates === "crashes" ? "crash" : "lie",
    f,
    nodes: nodesFor(f),
    "message delays": atLeader?.delays ?? unknown,
    messages: atLeader === null ? unknown : rounded(atLeader.messages, 1),
    bytes: atLeader === null ? unknown : rounded(atLeader.bytes),
    "with f down": availabilityWithDown(protocol, f, f),
    "with f + 1 down": availabilityWithDown(protocol, f, f + 1),
  };
}

const from = opening + milliseconds(300);
const to = from + milliseconds(2_000);

/** Whether clients still get answers a second after `down` followers have crashed. */
function availabilityWithDown({ trial }: ComparedProtocol, f: number, down: number): Served {
  const places = Array.from({ length: down }, (_, index) => index + 1);
  const schedule: FaultSchedule = { troubles: [{ kind: "crash", from, to, places }], until: to };
  const { answers } = trial(f, { schedule, seed: 1, rate: 40 });
  const late = answers.filter(({ at }) => at > from + milliseconds(1_000) && at < to);
  return late.length > 0 ? "goes on" : "stands still";
}

/**
 * Compares Multi-Paxos, which accepts slots in any order, with Raft, whose logs have no gaps and whose
 * leaders have all committed entries.
 */
export function paxosAgainstRaft(options: TableOptions): readonly FactRow[] {
  return protocolTable(["Multi-Paxos", "Raft"], options);
}

/**
 * Compares Zab, which keeps the order of a primary's proposals, with Multi-Paxos, which does not guarantee
 * it.
 */
export function zabAgainstPaxos(options: TableOptions): readonly FactRow[] {
  return protocolTable(["Zab", "Multi-Paxos"], options);
}

/**
 * Compares protocols by the same measurements, with the same seeds.
 *
 * @throws RangeError for an unknown protocol.
 */
export function protocolTable(protocols: readonly string[], options: TableOptions): readonly FactRow[] {
  const columns = protocols.map((protocol) => [protocol, factsOf(protocol, options)] as const);
  const questions = Object.keys(columns[0]?.[1] ?? {});
  return questions.map((question) => ({
    question,
    ...Object.fromEntries(columns.map(([protocol, facts]) => [protocol, facts[question as keyof Facts]])),
  }));
}

type Facts = ReturnType<typeof factsOf>;

function factsOf(protocol: string, { f, seeds }: TableOptions) {
  const { nodesFor, calm, trial, closely } = findComparedProtocol(protocol);
  const { atLeader, atFollower } = calm({ f, seed: 1 });
  const trials = seedsUpTo(seeds).map((seed) => trial(f, { schedule: randomSchedule({ f, seed }), seed }));
  const inspections = closely === null ? null : seedsUpTo(seeds).map((seed) => closely({ f, seed }));
  const faults = trials.flatMap((report) => report.troubles);
  const gapOf = (name: string): number =>
    mean(faults.filter(({ trouble }) => faultKindOf(trouble) === name).map(({ gap }) => gap));
  const inMilliseconds = (gap: number): number => rounded(gap / 1_000);
  const unknown = "not all answered";
  return {
    nodes: nodesFor(f),
    "message delays, asked at the leader": atLeader?.delays ?? unknown,
    "message delays, asked at another node": atFollower?.delays ?? unknown,
    "messages for a command": atLeader === null ? unknown : rounded(atLeader.messages, 1),
    "bytes for a command": atLeader === null ? unknown : rounded(atLeader.bytes),
    "nobody is answered when the leader crashes (ms)": inMilliseconds(gapOf("leader crashes")),
    "nobody is answered when the leader is cut off (ms)": inMilliseconds(gapOf("leader cut off")),
    ...logFacts(inspections),
    "commands lost or executed twice": trials.reduce((sum, { lost, doubled }) => sum + lost + doubled, 0),
  };
}

/**
 * For each protocol, counts the runs out of `nights` in which clients see a second outage when a partitioned
 * leader rejoins.
 */
export function nightsWithSecondGap(nights: number) {
  const protocols = [...crashTolerantProtocols, raftWithPreVote];
  const seeds = seedsUpTo(nights);
  return protocols.map((protocol) => ({
    protocol: protocol.name,
    [`nights of ${nights} with a second gap`]: seeds.filter((seed) =>
      stopsAfterRepair(compare({ protocol, f: 1, seed })),
    ).length,
  }));
}

/** One line for each fault: `at 1.6 s, for 1.2 s: the leader and 1 other crash`. */
export function describeSchedule({ troubles: faults }: FaultSchedule): readonly string[] {
  return faults.map((fault) => {
    const { from, to } = fault;
    return `at ${formatDuration(from)}, for ${formatDuration(to - from)}: ${describeFault(fault)}`;
  });
}

/** The fault without its time: `the leader and 1 other crash`. */
export function describeFault(fault: ScheduledFault): string {
  if (fault.kind === "bad links") {
    const [lost, doubled] = [fault.loss, fault.duplication].map((share) => `${Math.round(share * 100)} %`);
    return `${lost} of the messages are lost, ${doubled} arrive twice`;
  }
  const { places } = fault;
  const others = places.filter((offset) => offset !== 0).length;
  const leads = places.includes(0);
  const othersText = others === 1 ? "1 other" : `${others} others`;
  const followers = others === 1 ? "1 follower" : `${others} followers`;
  const subject = leads ? `the leader${others === 0 ? "" : ` and ${othersText}`}` : followers;
  const [singular, plural] = {
    crash: ["crashes", "crash"],
    "cut off": ["is cut off", "are cut off"],
    standstill: ["stands still", "stand still"],
    slow: ["is slow", "are slow"],
  }[fault.kind];
  return `${subject} ${places.length === 1 ? singular : plural}`;
}
