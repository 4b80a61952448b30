import {
  milliseconds,
  nodes as nodesOf,
  type Duration,
  type NodeId,
  type Time,
  type ProtocolTypes,
} from "../../../protocols/core/index.ts";
import { distributionOf, type Distribution, type Meter } from "../../../engine/monitoring/index.ts";
import { reliableNetwork, type NetworkPeriod } from "../../../engine/sim/index.ts";
import {
  crashAndRestart,
  runWithClients,
  type Clients,
  type CounterSystem,
  type Moment,
} from "../monitoring/clients.ts";
import { numbersBelow } from "../scenario.ts";
import { longestSilence, watchClients, type Answered } from "./command-costs.ts";
import {
  opening,
  slowPause,
  slowTurn,
  type FaultSchedule,
  type NodeFault,
  type ScheduledFault,
} from "./schedule.ts";

export interface TrialOptions {
  readonly schedule: FaultSchedule;
  /** Determines latencies and timers. */
  readonly seed: number;
  /** New clients per second, each of which sends one command. Default: 100. */
  readonly rate?: number;
}

/** The result of a schedule, as seen by clients. */
export interface TrialReport {
  readonly asked: number;
  readonly answered: number;
  /** The number of commands executed, inferred from the highest counter value returned. */
  readonly executed: number;
  /** From the first request to the answer, including retries. */
  readonly latency: Distribution;
  readonly answers: readonly Answered[];
  /** All messages between nodes, divided by the answered commands. */
  readonly messages: number;
  /** The longest time between two answers. */
  readonly gap: Duration;
  readonly troubles: readonly FaultEffect[];
  /** Commands that were answered and then lost; must be 0. */
  readonly lost: number;
  /** Commands that were executed twice; must be 0. */
  readonly doubled: number;
  /** Describes the safety violation, or is null if there was none. */
  readonly problem: string | null;
}

/** A fault and its effect. */
export interface FaultEffect {
  readonly trouble: ScheduledFault;
  /** The nodes that it hit. */
  readonly victims: readonly NodeId[];
  /** The longest time without an answer between the start of this fault and the start of the next. */
  readonly gap: Duration;
}

/** How long a client waits for an answer before it tries the next node. */
const clientTimeout: Duration = milliseconds(500);

/** How long the run continues after the last request. */
const grace: Duration = milliseconds(1_500);

export function runTrial<V extends ProtocolTypes>(
  system: CounterSystem<V>,
  nodes: number,
  { schedule, seed, rate = 100 }: TrialOptions,
): TrialReport {
  const { troubles, until } = schedule;
  const endsAt = until + grace;
  const clientLog = watchClients(system);
  const victimsOf = new Map<ScheduledFault, readonly NodeId[]>();
  let messages = 0;
  const { run } = runWithClients(system, {
    nodes,
    seed,
    network: { ...reliableNetwork, spells: linkFaults(schedule) },
    endsAt,
    trace: "off",
    story: (clients, meter) => [
      ...clients.start(rate, opening, until),
      ...clients.retryAfter(clientTimeout, opening, endsAt),
      ...troubles.flatMap((fault, index) =>
        nodeFault(fault, `trouble ${index}`, { nodes, clients, meter, victimsOf }),
      ),
    ],
    observer: (event) => {
      clientLog.observe(event);
      if (event.kind === "send" && event.to !== event.node) messages++;
    },
  });
  const { askedAt, sums, answers } = clientLog;
  const executed = Math.max(0, ...sums.values());
  // No requests are sent after `until`, so a later gap is not an outage.
  const silence = (from: number, to: number) => longestSilence(answers, from, Math.min(to, until));
  return {
    asked: askedAt.size,
    answered: answers.length,
    executed,
    latency: distributionOf(answers.map(({ took }) => took)),
    answers,
    messages: messages / Math.max(1, answers.length),
    gap: silence(answers[0]?.at ?? opening, until),
    troubles: troubles.map((fault, index) => ({
      trouble: fault,
      victims: victimsOf.get(fault) ?? [],
      gap: silence(fault.from, troubles[index + 1]?.from ?? until),
    })),
    // If two clients got the same counter value, one of their increments was lost.
    lost: sums.size - new Set(sums.values()).size,
    doubled: Math.max(0, executed - askedAt.size),
    problem: run.violation?.problem ?? null,
  };
}

/** The group of nodes that a schedule applies to. */
interface FaultTarget<V extends ProtocolTypes> {
  readonly nodes: number;
  readonly clients: Clients<V>;
  readonly meter: Meter<V>;
  /** Filled in during the run with the nodes that each fault hit. */
  readonly victimsOf: Map<ScheduledFault, readonly NodeId[]>;
}

/** The link faults of a schedule. */
function linkFaults({ troubles }: FaultSchedule): readonly NetworkPeriod[] {
  return troubles.flatMap((fault) => {
    if (fault.kind !== "bad links") return [];
    const { from, to, loss, duplication } = fault;
    return [{ from, to, link: { loss, duplication } }];
  });
}

/**
 * Turns a node fault into timed actions. The victims are chosen when the fault begins, relative to the
 * current leader, or to node 0 if there is none.
 *
 * @throws RangeError if the cluster is too small for the fault.
 */
function nodeFault<V extends ProtocolTypes>(
  fault: ScheduledFault,
  label: string,
  { nodes, clients, meter, victimsOf }: FaultTarget<V>,
): readonly Moment<V>[] {
  if (fault.kind === "bad links") return [];
  validateOffsets(fault, nodes);
  const { from, to, places } = fault;
  function victims(): readonly NodeId[] {
    const chosen = victimsOf.get(fault) ?? places.map((offset) => ((meter.leader ?? 0) + offset) % nodes);
    victimsOf.set(fault, chosen);
    return chosen;
  }
  const others = () => nodesOf(nodes).filter((node) => !victims().includes(node));
  const pause = (at: Time, until: Time): readonly Moment<V>[] => [
    { at, actions: () => victims().map((node) => ({ kind: "pause", node })) },
    { at: until, actions: () => victims().map((node) => ({ kind: "resume", node })) },
  ];
  switch (fault.kind) {
    case "crash":
      return crashAndRestart({ at: from, restartAt: to, victims }, clients);
    case "cut off":
      return [
        { at: from, actions: () => [{ kind: "partition", label, groups: [victims(), others()] }] },
        { at: to, actions: () => [{ kind: "heal", label }] },
      ];
    case "standstill":
      return pause(from, to);
    case "slow":
      return numbersBelow(Math.floor((to - from) / slowTurn)).flatMap((index) =>
        pause(from + index * slowTurn, from + index * slowTurn + slowPause),
      );
  }
}

function validateOffsets({ kind, places }: NodeFault, nodes: number): void {
  const invalid = places.find((offset) => !Number.isInteger(offset) || offset < 0 || offset >= nodes);
  if (invalid === undefined) return;
  throw new RangeError(
    `The "${kind}" fault has ${invalid} in its places, but with ${nodes} nodes they must be from 0 to ${nodes - 1}.`,
  );
}
