import type { Decided, Explanation, Trace } from "./trace.ts";
import {
  carriesClientId,
  formatDuration,
  plainState,
  type Duration,
  type Property,
  type Protocol,
  type Time,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";
import type { Snapshot, SimulatedCluster, StepTaken } from "./cluster.ts";
import type { Setup } from "./setup.ts";

/**
 * The result of a simulation: its trace, the final state and storage of each node, the decisions, and the violation
 * that ended it, if any.
 */
export interface Run<V extends ProtocolTypes> {
  /** All events, or none if the setup turned the trace off. */
  readonly trace: Trace<V>;
  /** The state of each node at the end; null for one that is down. */
  readonly states: readonly (V["state"] | null)[];
  /** What each node's disk holds at the end; null for one that never wrote. */
  readonly disks: readonly (V["persisted"] | null)[];
  readonly decisions: readonly Decided<V>[];
  /** Virtual time at the end. */
  readonly endedAt: Time;
  readonly ended: Ending;
  /** Why nothing more can be decided; null if progress is still possible. */
  readonly explanation: Explanation | null;
  /** The real time that each node spent on completed steps; all 0 without a work model. */
  readonly busy: readonly Duration[];
  /** The number of inputs that nodes have handled. */
  readonly steps: number;
  /** The violation, if any. The trace then ends with the event that caused it. */
  readonly violation: Violation | null;
}

export interface Heading<V extends ProtocolTypes> extends Omit<Trace<V>, "events" | "explanation"> {
  readonly ended: Ending;
  readonly explanation: Explanation | null;
}

/** The run so far, or up to a snapshot. */
export function report<V extends ProtocolTypes>(
  cluster: SimulatedCluster<V>,
  { ended, explanation, ...heading }: Heading<V>,
  { events, now, steps, eventCount, ...nodes }: Snapshot<V> = cluster.snapshot(),
): Run<V> {
  const { broken } = cluster;
  const { seed } = heading;
  if (events < cluster.events.length) cluster.events.length = events;
  return {
    trace: { ...heading, ...(explanation === null ? {} : { explanation }), events: cluster.events },
    states: nodes.states.map(plainState),
    disks: nodes.disks,
    decisions: cluster.decisions,
    endedAt: now,
    ended,
    explanation,
    busy: nodes.busy,
    steps,
    violation: broken && { ...broken, seed, at: now, events: eventCount },
  };
}

/** Why a simulation stopped. */
export type Ending =
  /** No event was pending. */
  | "quiet"
  /** The setup's `untilTime` or `untilSteps` was reached. */
  | "time limit"
  | "step limit"
  /** The nodes kept running, but nothing more could be decided; `explanation` says why. */
  | "no progress"
  | "violation";

/** Describes which property a run violated and when, with the seed that reproduces it. */
export interface Violation {
  readonly property: string;
  /** What is wrong, in one sentence. */
  readonly problem: string;
  /** The seed that reproduces it; null if the run followed a script. */
  readonly seed: number | null;
  readonly at: Time;
  /** The length of the shortest prefix of the trace that contains the violation. */
  readonly events: number;
}

/** The error for a run that violated a property. Its message includes the seed that reproduces the run. */
export class PropertyViolation extends Error {
  override readonly name = "PropertyViolation";
  readonly violation: Violation;

  constructor(violation: Violation) {
    const { property, problem, seed, at, events } = violation;
    super(
      `${property} is violated: ${problem} ` +
        (seed === null
          ? `(after ${events} events; the same script replays it.)`
          : `(seed ${seed}, after ${events} events, at ${formatDuration(at)}; the same setup and seed replay it.)`),
    );
    this.violation = violation;
  }
}

/**
 * Asserts that a run violated no property, and returns it.
 *
 * @throws PropertyViolation otherwise.
 */
export function assertNoViolation<V extends ProtocolTypes>(run: Run<V>): Run<V> {
  if (run.violation !== null) throw new PropertyViolation(run.violation);
  return run;
}

/**
 * Describes a run's violation in a sentence without a full stop, or returns null if there is none. Node ids are
 * replaced by names, and so is a client id that equals the id of the node at which the violation occurred, unless
 * requests carry client ids of their own.
 */
export function describeViolation<V extends ProtocolTypes>({ violation, trace }: Run<V>): string | null {
  const { names, events } = trace;
  const last = events.at(-1);
  const broken = last !== undefined && "node" in last ? last.node : null;
  const areNodesClients = !events.some(carriesClientId);
  const nameOf = (number: string): string => names[Number(number)] ?? `node ${number}`;
  return (
    violation?.problem
      .replace(/\.$/, "")
      .replace(/\bnodes (\d+(?:(?:, | and )\d+)+)\b/g, (_, list: string) => list.replace(/\d+/g, nameOf))
      .replace(/\b(node|client) (\d+)\b/g, (whole, noun: string, number: string) =>
        noun === "node" || (areNodesClients && Number(number) === broken)
          ? (names[Number(number)] ?? whole)
          : whole,
      ) ?? null
  );
}

/** Overrides for repeating a run. Everything else stays the same. */
export interface Repetition<V extends ProtocolTypes> {
  /** A replacement for the protocol's code. */
  readonly protocol?: Protocol<V>;
  /** Receives each step of a node before its effects happen. */
  readonly onStep?: (step: StepTaken<V>) => void;
}

/** The inputs of a run, with which it can be repeated under the same faults and delays. */
export interface Origin<V extends ProtocolTypes> {
  readonly protocol: Protocol<V>;
  readonly properties: readonly Property<V>[];
  /** Null if the run followed a script. */
  readonly setup: Setup<V> | null;
  repeat(change: Repetition<V>): Run<V>;
}

const origins = new WeakMap<object, unknown>();

/** Associates a run with its origin for as long as its trace is reachable. */
export function withOrigin<V extends ProtocolTypes>(run: Run<V>, origin: Origin<V>): Run<V> {
  origins.set(run.trace, origin);
  return run;
}

/** Null if the run cannot be repeated: it was read from a file, or its schedule can be used only once. */
export function originOf<V extends ProtocolTypes>(trace: Trace<V>): Origin<V> | null {
  return (origins.get(trace) as Origin<V> | undefined) ?? null;
}
