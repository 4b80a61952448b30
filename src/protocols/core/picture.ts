import type { Name, NodeId } from "./nodes.ts";
import type { LogSheetLens, PbftSheetLens, SheetLens } from "./sheet.ts";
import type { ProtocolTypes } from "./vocabulary.ts";

/** Describes how the stage draws a protocol's nodes and messages. No verdict depends on it. */
export interface Picture<V extends ProtocolTypes> {
  /** The stable storage, which is null before the first write. */
  readonly disk: (disk: V["persisted"] | null, self: NodeId, name: Name) => Glyphs;
  /** The part of a state that belongs on disk. Wherever it differs from the real disk, it is also drawn in memory. */
  readonly durable?: (state: V["state"]) => unknown;
  readonly memory: (state: V["state"], self: NodeId, name: Name) => Glyphs;
  /** What the node is doing, in two or three words. */
  readonly role?: (state: V["state"], self: NodeId, name: Name) => string;
  readonly isLeader?: (state: V["state"], self: NodeId) => boolean;
  readonly face: (message: V["message"], name: Name) => Face;
  /** The kinds of message in the order of the protocol's phases, in which they line up at a node. */
  readonly kinds?: readonly string[];
  /** What may have made a node refuse or ignore a message, the best explanation first. False entries are skipped. */
  readonly obstacles?: (arrival: Arrival<V>, name: Name) => readonly (Obstacle | false)[];
  /** How close a run is to a violation. By default, there is a meter for each value, which shows who has decided it. */
  readonly meters?: (run: MeteredRun<V>, name: Name) => readonly Meter[];
  /** @internal How to read a run as a vote sheet. */
  readonly sheet?: SheetLens<V["message"]>;
  /** @internal How to read a run as one vote sheet for each slot. */
  readonly logSheet?: LogSheetLens<V["message"], V["decision"]>;
  /** @internal How to read a run as a vote sheet with prepares and commits. */
  readonly pbftSheet?: PbftSheetLens<V["message"]>;
}

/**
 * A badge shows a ballot, term or round, a token a value, a tally who has been counted, and a log its entries. Null draws an
 * empty outline, and a string is shown as text.
 */
export type Glyph =
  | { readonly badge: string | null }
  | { readonly token: string | null; readonly at?: string }
  | { readonly tally: readonly Voter[]; readonly needed?: number }
  | { readonly log: readonly (LogBox | null)[]; readonly firstIndex: number; readonly isZeroBased?: boolean }
  | string;

/** Glyphs by their labels. */
export type Glyphs = Readonly<Record<string, Glyph>>;

/** A seat in a tally. */
export interface Voter {
  readonly name: string;
  readonly value?: string;
  /** The vote is remembered, but does not count towards the quorum. */
  readonly isVoid?: boolean;
}

/** An entry of a log. */
export interface LogBox {
  /** The entry's term or ballot. */
  readonly term?: string;
  readonly value?: string;
  /** Written in place of a value, in a box that takes the colour of its term. */
  readonly text?: string;
  /** An expected entry is one that a message refers to without carrying it. */
  readonly status?: "expected" | "committed";
}

/** A message as it is drawn: a word, and at most two or three glyphs. */
export interface Face {
  readonly word: string;
  readonly glyphs: readonly Glyph[];
  /** The message tells its receiver that a request was refused. */
  readonly isRefusal?: boolean;
}

/** A message, with the state in which it finds its receiver. */
export interface Arrival<V extends ProtocolTypes> {
  readonly state: V["state"];
  readonly message: V["message"];
  readonly from: NodeId;
  readonly self: NodeId;
}

/** A possible reason for a refusal. It is shown only if `step` acts on the message once the obstacle is removed. */
export interface Obstacle<V extends ProtocolTypes = ProtocolTypes> {
  /** The node's own words: "1:0 is below my promise, 1:1." */
  readonly text: string;
  /** The label of the glyph that shows the obstacle. */
  readonly label?: string;
  /** The state without the obstacle or, if the obstacle is in the message, the message without it. */
  readonly without: { readonly state?: V["state"]; readonly message?: V["message"] };
}

/** The run so far, from which meters are computed. */
export interface MeteredRun<V extends ProtocolTypes> {
  readonly sent: readonly { readonly from: NodeId; readonly message: V["message"] }[];
  readonly decided: readonly { readonly node: NodeId; readonly decision: V["decision"] }[];
  /** The states of all nodes at the start and after each step. A node that is down has null. */
  readonly states: readonly (readonly (V["state"] | null)[])[];
  /** The values that compete in this run, including those that have not been proposed yet. */
  readonly values: readonly string[];
}

/** One half of a violation, such as one of two chosen values. */
export interface Meter {
  readonly subject: Glyph;
  /** A word or two before the glyphs: "votes", "chosen". */
  readonly status: string;
  readonly glyphs: readonly Glyph[];
  readonly isFull: boolean;
}
