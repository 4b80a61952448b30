import { formatBallot, formatDuration, type ProtocolTypes } from "../../protocols/core/index.ts";
import type { Trace, TraceEvent } from "../sim/index.ts";
import type { Alarm, AlarmReport } from "./alarms.ts";
import { reachedAt, type MonitoringLens, type Proposal } from "./lens.ts";
import { Leaders, Proposals, QuorumProgress } from "./trackers.ts";

/** Severity as pino numbers it, so that `pino-pretty` shows it by name and `jq 'select(.level >= 40)'` finds it. */
export const levels = { debug: 20, info: 30, warn: 40, error: 50 } as const;

/** The severity of a log line. */
export type Level = keyof typeof levels;

/** One log record. `level`, `time`, `name` and `msg` are pino's standard fields. */
export interface LogRecord {
  readonly level: (typeof levels)[Level];
  /** Virtual time in milliseconds since the run began. */
  readonly time: number;
  /** The name of the node; `network` for events of no node. */
  readonly name: string;
  /** The node id; missing for network events. */
  readonly node?: number;
  /** The kind of event, as a fixed string to search for. */
  readonly event: string;
  /** The following fields are present where they apply. */
  readonly ballot?: string;
  readonly slot?: number;
  readonly phase?: 1 | 2;
  /** Progress towards a quorum: the votes received, and the total needed. */
  readonly got?: number;
  readonly needs?: number;
  readonly session?: number;
  readonly sequence?: number;
  readonly from?: number;
  readonly rule?: string;
  /** In milliseconds. */
  readonly took?: number;
  /** The record in one sentence. */
  readonly msg: string;
}

/** A log record without its time and node. */
type Entry = Omit<LogRecord, "level" | "time" | "name" | "node"> & { readonly severity: Level };

/** The options of `logLines`. */
export interface LogOptions {
  /** The minimum severity to include. The default is `info`. */
  readonly level?: Level;
  /** Alarms of this run, to include in the log. */
  readonly alarms?: AlarmReport;
}

/** A run as structured log records, in the order of time. */
export function logRecords<V extends ProtocolTypes>(
  { events, names }: Trace<V>,
  lens: MonitoringLens<V>,
  { level = "info", alarms }: LogOptions = {},
): readonly LogRecord[] {
  const formatter = new LogFormatter(lens);
  const minLevel = levels[level];
  const records: LogRecord[] = [];
  const append = (at: number, node: number | null, { severity, ...entry }: Entry): void => {
    if (levels[severity] < minLevel) return;
    const who = node === null ? { name: "network" } : { name: names[node] ?? `node ${node}`, node };
    records.push({ level: levels[severity], time: at / 1_000, ...who, ...entry });
  };
  for (const event of events) {
    for (const entry of formatter.entries(event))
      append(event.at, "node" in event ? event.node : null, entry);
  }
  if (alarms === undefined) return records;
  for (const { at, node, entry } of alarmEntries(alarms)) append(at, node, entry);
  return records.sort((a, b) => a.time - b.time);
}

/** Formats a run as a structured log with one JSON object on each line, which `jq` and `pino-pretty` can read. */
export function logLines<V extends ProtocolTypes>(
  trace: Trace<V>,
  lens: MonitoringLens<V>,
  options: LogOptions = {},
): string {
  return logRecords(trace, lens, options)
    .map((record) => `${JSON.stringify(record)}\n`)
    .join("");
}

interface TimedEntry {
  readonly at: number;
  readonly node: number;
  readonly entry: Entry;
}

/** An entry each time an alarm is raised, changes or is cleared. */
function alarmEntries({ alarms }: AlarmReport): readonly TimedEntry[] {
  return alarms.flatMap((alarm) => [...raised(alarm), ...cleared(alarm)]);
}

function raised({ observer: node, rule, findings }: Alarm): readonly TimedEntry[] {
  return findings.map(({ at, severity, words }) => ({
    at,
    node,
    entry: { severity, event: "alarm", rule, msg: `alarm (${rule}): ${words}` },
  }));
}

function cleared({ observer: node, raisedAt, clearedAt: at, rule, why }: Alarm): readonly TimedEntry[] {
  if (at === null) return [];
  const lasted = at - raisedAt;
  const msg = `alarm cleared (${rule}) after ${formatDuration(lasted)}: ${why === "it no longer asks" ? "the node has stopped sending requests" : "the rule is satisfied again"}`;
  return [{ at, node, entry: { severity: "info", event: "alarm over", rule, took: lasted / 1_000, msg } }];
}

/** Turns trace events into log entries, using a protocol's monitoring adapter. */
class LogFormatter<V extends ProtocolTypes> {
  readonly #lens: MonitoringLens<V>;
  readonly #proposals = new Proposals();
  readonly #leaders = new Leaders();
  readonly #progress: QuorumProgress;
  readonly #campaigns = new Map<number, string>();
  readonly #crashed = new Set<number>();

  constructor(lens: MonitoringLens<V>) {
    this.#lens = lens;
    this.#progress = new QuorumProgress(lens);
  }

  entries(event: TraceEvent<V>): readonly Entry[] {
    switch (event.kind) {
      case "request":
        return this.#request(event);
      case "decide":
        return this.#decision(event);
      case "send":
        return this.#send(event);
      case "deliver":
        return this.#delivery(event);
      case "set-timer":
        if (!this.#lens.isFollowersTimer(event.timer)) return [];
        return this.#resignation(event.node, "stepped down", event.at);
      case "start":
        if (!this.#crashed.delete(event.node)) return [];
        return [{ severity: "info", event: "restart", msg: "restarts after a crash" }];
      case "crash":
        this.#crashed.add(event.node);
        return [
          ...this.#resignation(event.node, "crashed", event.at),
          { severity: "error", event: "crash", msg: "crashes" },
        ];
      case "pause":
        return [{ severity: "warn", event: "pause", msg: "pauses" }];
      case "resume":
        return [{ severity: "info", event: "resume", msg: "resumes" }];
      case "drop": {
        const msg = `its ${this.#lens.kind(event.message)} to node ${event.to} is lost (${event.why})`;
        return [{ severity: "debug", event: "message lost", msg }];
      }
      case "partition":
        return [{ severity: "warn", event: "partition", msg: `is partitioned: ${event.label}` }];
      case "cut":
        return [{ severity: "warn", event: "cut", msg: `is cut in one direction: ${event.label}` }];
      case "heal":
        return [{ severity: "info", event: "heal", msg: `heals: ${event.label}` }];
      case "timer":
      case "persist":
      case "cancel-timer":
        return [];
    }
  }

  #request(event: TraceEvent<V> & { kind: "request" }): readonly Entry[] {
    const { request, node } = event;
    const proposal = this.#lens.asked(request, node);
    if (proposal === null) return [];
    const { change, abandoned } = this.#proposals.ask(proposal, reachedAt(event));
    const asked: Entry = {
      severity: "debug",
      event: change,
      ...nameOf(proposal),
      msg: `is ${change} for ${describeProposal(proposal)}`,
    };
    if (abandoned === null) return [asked];
    const msg = `the client abandons ${describeProposal(abandoned)}, which was never answered`;
    return [{ severity: "warn", event: "given up", ...nameOf(abandoned), msg }, asked];
  }

  #decision({ decision, node, at }: TraceEvent<V> & { kind: "decide" }): readonly Entry[] {
    const outcome = this.#lens.settled(decision, node);
    if (outcome === null) return [];
    const { change, took } = this.#proposals.settle(outcome, at);
    if (change === "nothing") return [];
    const how = change === "succeeded" ? "is decided" : "has failed: another value is chosen";
    const msg = `${describeProposal(outcome)} ${how}, after ${formatDuration(took)}`;
    const severity = change === "succeeded" ? "debug" : "warn";
    return [{ severity, event: change, ...nameOf(outcome), took: took / 1_000, msg }];
  }

  #send({ node, message, at }: TraceEvent<V> & { kind: "send" }): readonly Entry[] {
    const led = this.#lens.leads(message);
    if (led !== null && this.#leaders.lead(node, led, at)) {
      const ballot = formatBallot(led);
      return [{ severity: "info", event: "leads", ballot, msg: `leads ballot ${ballot}` }];
    }
    const campaign = this.#lens.campaign(message);
    if (campaign === null) return [];
    const ballot = formatBallot(campaign);
    if (this.#campaigns.get(node) === ballot) return [];
    this.#campaigns.set(node, ballot);
    return [{ severity: "info", event: "campaigns", phase: 1, ballot, msg: `prepares ballot ${ballot}` }];
  }

  #delivery({ node, from, message }: TraceEvent<V> & { kind: "deliver" }): readonly Entry[] {
    const refusal = this.#lens.refusal(message);
    if (refusal !== null) {
      const [ballot, promised] = [formatBallot(refusal.ballot), formatBallot(refusal.promised)];
      const msg = `ballot ${ballot} is refused by node ${from}, which has promised ${promised}`;
      return [{ severity: "warn", event: "refused", ballot, from, msg }];
    }
    const vote = this.#lens.vote(message);
    const progress = vote && this.#progress.count(node, from, vote);
    if (vote === null || progress === null) return [];
    const { got, needs, completesQuorum } = progress;
    const ballot = formatBallot(vote.ballot);
    const what = vote.phase === 1 ? "promises" : "accepted";
    const where = vote.slot === null ? `ballot ${ballot}` : `slot ${vote.slot} at ballot ${ballot}`;
    const slot = vote.slot === null ? {} : { slot: vote.slot };
    const fields = { phase: vote.phase, ballot, ...slot, from, got, needs };
    const [event, rest] = completesQuorum ? ["quorum", ": a quorum"] : ["vote", `, needs ${needs}`];
    return [{ severity: "debug", event, ...fields, msg: `got ${got} ${what} for ${where}${rest}` }];
  }

  #resignation(node: number, how: "crashed" | "stepped down", at: number): readonly Entry[] {
    const period = this.#leaders.resign(node, how, at);
    if (period === null) return [];
    const ballot = formatBallot(period.ballot);
    const took = (at - period.from) / 1_000;
    const msg = `no longer leads ballot ${ballot}, after ${formatDuration(at - period.from)}`;
    return [{ severity: "warn", event: how === "crashed" ? "leader lost" : "steps down", ballot, took, msg }];
  }
}

const nameOf = ({ session, sequence }: Proposal) => ({ session, sequence });

const describeProposal = ({ session, sequence }: Proposal): string =>
  `proposal ${sequence} of session ${session}`;
