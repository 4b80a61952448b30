import {
  flexible,
  majority,
  milliseconds,
  nodes,
  type Duration,
  type QuorumSystem,
  type Time,
  type ProtocolTypes,
} from "../../../protocols/core/index.ts";
import { mimeBundle, table, withDisplay } from "../../../figures/index.ts";
import {
  counterSystem,
  logSystem,
  type CounterPaxos,
  type LogSystem,
} from "../../scenarios/comparison/systems.ts";
import { anyGroupOf } from "../../scenarios/quorums.ts";
import { siteLatency, type Answer, type Case, type Place } from "./cases.ts";

/** The choices that a learner makes when designing a system. */
export interface Design {
  readonly protocol:
    | "Multi-Paxos"
    | "Raft"
    | "PBFT"
    /**
     * Asynchronous replication: the primary answers immediately, and a replica takes over if it falls silent.
     */
    | "copies without a vote";
  /** The site of each machine. The first machine is the initial leader. */
  readonly places: readonly Place[];
  /** The phase 1 and phase 2 quorum sizes, for Multi-Paxos only. Default: majorities. */
  readonly quorums?: { readonly phase1: number; readonly phase2: number };
  readonly reads?: "through the log" | "by lease" | "from any copy";
  /**
   * The election timeout in milliseconds. A lease lasts as long, minus a margin for clock drift. Default:
   * 300.
   */
  readonly patience?: number;
  readonly alarm?: "none" | "when nothing works" | "when the next loss stops it";
}

/** What `playNight` accepts: a {@link Design} that may also serve its reads by quorum. */
export interface DesignOptions extends Omit<Design, "reads"> {
  readonly reads?: NonNullable<Design["reads"]> | "by quorum";
}

/** Builds the designed system and passes it to `use`, along with a function that creates a read request. */
export function withSystem<T>(
  { protocol, places, quorums, reads, patience: electionTimeout = 300 }: DesignOptions,
  use: <V extends ProtocolTypes>(system: LogSystem<V>, read: (client: number) => V["request"]) => T,
): T {
  const count = places.length;
  const timing = timingFor(protocol, places, milliseconds(electionTimeout));
  if (protocol === "Raft" || protocol === "PBFT") {
    if (quorums !== undefined)
      throw new RangeError(`${protocol} has fixed quorums; only Multi-Paxos lets you choose their sizes.`);
    if (reads === "by lease") throw new RangeError("In this lab, only Multi-Paxos supports lease reads.");
    if (reads === "by quorum") throw new RangeError("In this lab, only Multi-Paxos supports quorum reads.");
    if (protocol === "PBFT" && count < 4)
      throw new RangeError(`PBFT needs at least 4 machines; you have ${count}.`);
    return use(logSystem(protocol, { replicas: count, timing }), (client) => ({
      kind: "execute",
      client,
      sequence: 0,
      command: 0,
    }));
  }
  const system = counterSystem({
    nodes: count,
    timing,
    quorums: quorumsFor(protocol, count, quorums),
    ...(reads === "by lease" && { clockDrift: 0.05 }),
  });
  const by = reads === "by lease" ? "lease" : reads === "by quorum" ? "quorum" : "log";
  return use<CounterPaxos>(system, (client) => ({
    kind: "read",
    client,
    sequence: 0,
    command: 0,
    by,
  }));
}

function quorumsFor(protocol: Design["protocol"], count: number, sizes: Design["quorums"]): QuorumSystem {
  const everybody = nodes(count);
  if (protocol === "copies without a vote") return anyGroupOf(1, everybody);
  return sizes === undefined ? majority(everybody) : flexible(everybody, sizes);
}

/**
 * Derives the timeouts from a design. The leader sends several heartbeats per election timeout, and a retry is sent only once no
 * reply can still be in flight.
 */
function timingFor(protocol: Design["protocol"], places: readonly Place[], electionTimeout: Duration) {
  const farthest = Math.max(...places.flatMap((from) => places.map((to) => siteLatency(from, to))));
  return {
    heartbeat: Math.max(milliseconds(20), Math.round(electionTimeout / 5)),
    patience: electionTimeout,
    // Raft needs a spread of more than two round trips, or candidates in two cities keep splitting the vote.
    spread: Math.max(milliseconds(150), (protocol === "Raft" ? 5 : 3) * farthest),
    retry: Math.max(milliseconds(200), 4 * farthest),
  };
}

/** The result of a run: what customers observed, and what it cost. */
export interface TrialRun {
  readonly answers: readonly Answer[];
  /** The number of customers who got the same number as another. */
  readonly doubled: number;
  /** Acknowledged writes that were stored only on disks that were destroyed. */
  readonly lost: number;
  /** The number of stale reads. */
  readonly old: number;
  readonly unanswered: number;
  /** The longest time without an answer to a write. */
  readonly silence: Duration;
  /** The median write latency at each customer site, before the first fault. */
  readonly write: Readonly<Partial<Record<Place, Duration>>>;
  readonly read: Readonly<Partial<Record<Place, Duration>>>;
  readonly messages: number;
  /** The times at which an alarm paged somebody. */
  readonly woken: readonly Time[];
  readonly log: readonly { readonly at: Time; readonly what: string }[];
}

/** One of the case's goals, and whether the run met it. */
export interface Check {
  readonly goal: string;
  readonly wanted: string;
  readonly "that night": string;
  readonly reached: "yes" | "no";
}

/** A result that displays itself as three tables: the goals, the costs and the events. */
export interface ShownTrialRun extends TrialRun {
  readonly checks: readonly Check[];
  readonly isGood: boolean;
}

export function withReport(businessCase: Case, design: DesignOptions, run: TrialRun): ShownTrialRun {
  const checks = checksOf(businessCase, design, run);
  const missed = checks
    .filter(({ reached }) => reached === "no")
    .map((check) => `${check.goal} (${check["that night"]})`);
  const isGood = missed.length === 0;
  const verdict = isGood ? "All goals met." : `Failed: ${missed.join("; ")}.`;
  const { answers, messages, woken, log } = run;
  const costs = [
    {
      machines: design.places.length,
      "messages per reply": Math.round((10 * messages) / Math.max(1, answers.length)) / 10,
      "engineer paged": woken.length === 0 ? "never" : woken.length === 1 ? "once" : `${woken.length} times`,
    },
  ];
  const events = log.map(({ at, what: label }) => ({
    "time (s)": Math.round(at / 100_000) / 10,
    event: label,
  }));
  return withDisplay({ ...run, checks, isGood }, () => {
    const goals = checks.map(({ goal, wanted, "that night": measured, reached }) => ({
      goal,
      target: wanted,
      measured,
      met: reached,
    }));
    const parts = [goals, costs, events].map((rows) => mimeBundle(table(rows)));
    return {
      "text/html": `<p><b>${verdict}</b></p>${parts.map((part) => part["text/html"]).join("")}`,
      "text/plain": [verdict, ...parts.map((part) => part["text/plain"])].join("\n\n"),
    };
  });
}

function checksOf(
  { damage, goals, reads }: Case,
  { places }: DesignOptions,
  run: TrialRun,
): readonly Check[] {
  const { doubled, lost, old, silence, unanswered, write, read } = run;
  const row = (goal: string, limit: number, actual: number, unit = ""): Check => {
    const format = (value: number): string => `${Math.round(value).toLocaleString("en")}${unit}`;
    return {
      goal,
      wanted: limit === 0 ? "0" : `at most ${format(limit)}`,
      "that night": format(actual),
      reached: actual <= limit ? "yes" : "no",
    };
  };
  const ms = (span: Duration): number => span / 1_000;
  const latencyChecks = (label: string, waits: TrialRun["write"], limit: Duration): readonly Check[] =>
    Object.entries(waits).map(([place, wait]) => row(`${label} from ${place}`, ms(limit), ms(wait), " ms"));
  return [
    // If the system keeps running, a lost write's number is issued again and also counts as doubled, so the two are not added.
    row(damage, 0, old + Math.max(doubled, lost)),
    row("longest outage", ms(goals.silence), ms(silence), " ms"),
    row("unanswered requests", 0, unanswered),
    ...latencyChecks(reads > 0 ? "write latency" : "latency", write, goals.write),
    ...(goals.read === undefined ? [] : latencyChecks("read latency", read, goals.read)),
    row("machines", goals.machines, places.length),
  ];
}
