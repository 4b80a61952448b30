import {
  formatBallot,
  type Ballot,
  type QuorumSystem,
  type Time,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";
import type { LogLens } from "../../protocols/properties/index.ts";

/** How to read a protocol's log from a trace. */
export interface LogReader<V extends ProtocolTypes, Command> {
  /** Extracts the log from a node's persisted state. */
  readonly disk: (persisted: V["persisted"]) => LogOnDisk<Command>;
  /** Extracts the log event, if any, from a node's `decide` effect. */
  readonly event: LogLens<V>;
}

/** The part of the log that a node has in stable storage. */
export interface LogOnDisk<Command> {
  /** Slots below this one are truncated; a snapshot replaces them. */
  readonly start: number;
  readonly entries: readonly LogEntry<Command>[];
}

/** What a node has accepted in one slot, and at which ballot. */
export interface LogEntry<Command> {
  readonly slot: number;
  readonly ballot: Ballot;
  readonly commands: readonly Command[];
  /** The label of an entry that holds neither commands nor a no-op, such as the reconfiguration "members 2". */
  readonly other?: string;
}

/** The options of `logFigure`. */
export interface LogOptions<V extends ProtocolTypes, Command> {
  /** How to read the protocol's log from the trace. */
  readonly see: LogReader<V, Command>;
  /** By default the protocol and its seed. */
  readonly title?: string;
  /** A line below the title. */
  readonly subtitle?: string;
  /** The points in time to show, each in its own panel. Default: the end of the trace. */
  readonly at?: readonly Moment[];
  /** The label of a command in a cell. By default it is printed as data. */
  readonly words?: (command: Command) => string;
  /** The protocol's terms for its log. By default those of Paxos. */
  readonly speech?: LogTerms;
  /** If given, the last row shows what is chosen, even if no node knows it. */
  readonly quorums?: QuorumSystem;
  /** Labels for ranges of slots, such as the configuration in force. Each extends to the start of the next. */
  readonly spans?: readonly SlotSpan[];
  /** The first and the last slot to draw. By default the last 24 slots. */
  readonly from?: number;
  readonly to?: number;
  /** In pixels; narrower pages shrink the drawing. Default: 960. */
  readonly width?: number;
  /** How many panels to draw side by side, which suits short logs. Default: 1. */
  readonly columns?: number;
}

/** A label for the slots that begin at `from`. */
export interface SlotSpan {
  readonly from: number;
  readonly words: string;
}

/** A time at which the figure shows every node's log. */
export interface Moment {
  readonly at: Time;
  /** A label for this moment. */
  readonly words?: string;
}

/** A protocol's terms for its log. */
export interface LogTerms {
  /** The term for a position in the log ("slot", "index"), in the singular and the plural. */
  readonly place: string;
  readonly places: string;
  /** The number displayed for slot 0, since some protocols count log positions from 1. */
  readonly first: 0 | 1;
  /** Formats an entry's ballot or term briefly enough for a cell. */
  readonly number: (ballot: Ballot) => string;
  /** Formats a ballot or term for the legend, given the name of its leader. */
  readonly attempt: (ballot: Ballot, by: string) => string;
  /** Maps ballots that should share a colour to the same ballot. By default each ballot has its own colour. */
  readonly colouredAs?: (ballot: Ballot) => Ballot;
  /** The legend's label for an entry that is stored but not known to be committed. */
  readonly kept: string;
  /** The legend's label for an entry that is known to be committed. */
  readonly settled: string;
}

export const paxosLogTerms: LogTerms = {
  place: "slot",
  places: "slots",
  first: 0,
  number: formatBallot,
  attempt: (ballot, by) => `ballot ${formatBallot(ballot)} (${by})`,
  kept: "accepted",
  settled: "known to be chosen, applied",
};

/** Raft's log terminology. A term has at most one leader, so entries are labelled with the term number alone. */
export const raftLogTerms: LogTerms = {
  place: "index",
  places: "indices",
  first: 1,
  number: ({ round }) => `${round}`,
  attempt: ({ round }) => `term ${round}`,
  kept: "in the log",
  settled: "known to be committed, applied",
};
