import type { Service } from "../../course/scenarios/index.ts";
import type { Trace } from "../../engine/sim/index.ts";
import type { SheetFigure } from "../../figures/index.ts";
import {
  milliseconds,
  type Duration,
  type LogSheetLens,
  type NodeId,
  type Protocol,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";
import type { LogLens } from "../../protocols/properties/index.ts";
import type { Conditions } from "./options.ts";

type V = ProtocolTypes;

/** A protocol, ready to run under given conditions. */
export interface Entrant extends Service<V> {
  readonly protocol: Protocol<V>;
  /** Otherwise it makes one decision, which counts as the entry in slot 0. */
  readonly isLog: boolean;
  readonly logEventIn: LogLens<V>;
  /** Whom a client asks, unless the protocol has a proxy. */
  readonly asks: "leader" | "all" | "own replica";
  readonly commandOf: (client: number) => unknown;
  /** The leader, if it never changes. */
  readonly coordinator?: NodeId;
  /** What a liar asks of its second face, if that is not a client's request. */
  readonly secondRequest?: (command: unknown) => V["request"];
  /** For a log without timers: the request that makes a node the leader. */
  readonly election?: V["request"];
  /** The kinds of message that an idle cluster sends. */
  readonly isHeartbeat?: (message: V["message"]) => boolean;
  /** What a reader must know in order to compare its numbers with the others. */
  readonly notes: readonly string[];
  /** How a sheet reads this run, if the protocol does not declare it. */
  readonly logSheetFor?: (trace: Trace) => LogSheetLens<unknown, unknown> | undefined;
  /** Replaces `voteSheet`. */
  readonly sheetOf?: (trace: Trace, title: string, liars: readonly NodeId[]) => SheetFigure;
}

const values = ["drains", "pumps", "roads", "lights", "parks"];

export const valueOf = (client: number): string => values[client] ?? `value ${client}`;

/** What all protocols that decide one value have in common. */
export const oneDecision = {
  isLog: false,
  commandOf: valueOf,
  answerIn: (decision) => ({ result: valueIn(decision) }),
  logEventIn: (decision) => ({ kind: "applied", slot: 0, entry: valueIn(decision), executed: [] }),
  leads: () => null,
} satisfies Partial<Entrant>;

const valueIn = (decision: unknown): unknown =>
  typeof decision === "object" && decision !== null && "value" in decision ? decision.value : decision;

/** The times that follow from the conditions, in whole microseconds. */
export function timesOf({ delay, disk, timeout }: Conditions) {
  const [hop, patience]: readonly [Duration, Duration] = [milliseconds(delay + disk), milliseconds(timeout)];
  return {
    /** A message and a write. */
    hop,
    patience,
    heartbeat: Math.min(Math.ceil(patience / 4), Math.max(milliseconds(50), 5 * hop)),
    /** Longer than the slowest protocol takes when nothing fails. */
    retry: 15 * hop,
    /** How long a client waits before its run counts as unanswered. */
    limit: 150 * hop + 10 * patience,
  };
}
