import type { Face, Glyph } from "../../protocols/core/index.ts";
import type { Sheet } from "../sheet/sheet.ts";
import type { Listing, StoredSheets } from "./listing.ts";
import type { StoredTree, TreeChange } from "./trees.ts";

/**
 * A run, serialised for the player as a graph of situations (states) connected by moves (steps). Every branch that the
 * learner can choose has been simulated in advance, so the player needs neither a kernel nor a network.
 *
 * Invariant: cards, messages and values are stored once, and every number that refers to one is an index into `cards`,
 * `letters` or `values`. Nodes are referred to by their index in `lanes`, not by their node id.
 */
export interface Playback {
  /** One sentence that says what the run shows or what goes wrong in it. */
  readonly title: string;
  /**
   * Who the learner is and what they want, to be shown before anything else: `You are Kurla, an acceptor. …` Unlike the
   * title, it gives nothing away. In a game with a goal, every ending has a `grade`.
   */
  readonly goal?: string;
  /** The names of the nodes that are drawn. */
  readonly lanes: readonly string[];
  /** The number of nodes that take part but are not drawn. */
  readonly others: number;
  /** The lane of the node that the learner plays. */
  readonly you: number | null;
  /** The distinct node states. */
  readonly cards: readonly PlayerCard[];
  /** The distinct messages. */
  readonly letters: readonly ShownMessage[];
  /** The values that nodes agree on, in the order of their colours. */
  readonly values: readonly string[];
  /** For each lane, the index of its initial card. */
  readonly beginning: readonly number[];
  /** The messages in flight before the first step. Without it, the moves do not account for every message that leaves the network. */
  readonly inFlight?: readonly MessageInFlight[];
  /** The run starts in situation 0. */
  readonly situations: readonly Situation[];
  /**
   * The number of steps in the main run, which is the one shown first. It is set only when exploring a state space, where
   * the learner selects every event after reaching the end of the main run or leaving it.
   */
  readonly mainSteps?: number;
  /** For each step of the main run, the index of the move that it takes. Default: 0. */
  readonly main?: readonly number[];
  /** Marks a local view, which contains only what the node `you` has observed ("fog of war"). */
  readonly isFog?: true;
  /** Marks a puzzle in which the learner must find the step that deviates from the protocol. */
  readonly isRiddle?: true;
  /** Marks a failing run, which opens at its last step. */
  readonly isCounterexample?: true;
  /** In a run that never ends, the 0-based index of the step from which it repeats. */
  readonly cycleStart?: number;
  /** Marks a run in which what a node does depends on its clock. */
  readonly isTimed?: true;
  /** A remark about the whole run, for example that there is no shorter counterexample. */
  readonly note?: string;
  /** Marks a run to debug, in which every move has `details`. */
  readonly debug?: Debug;
  /** The rule that a failing run breaks. The player opens at that step. @internal */
  readonly breach?: BrokenRule;
  /** The code that the nodes run, if it is to be shown beside them. @internal */
  readonly listing?: Listing;
  /** The vote sheet in each situation, if it takes the place of the stage, and its values in the order of their colours. @internal */
  readonly votes?: { readonly sheets: StoredSheets; readonly values: readonly string[] };
  /** The run without each lettered line of the listing. This run is one of them. @internal */
  readonly strikes?: readonly Strike[];
}

/** The first of the five rules of Paxos that a failing run breaks. Steps are counted from 1. */
export interface BrokenRule {
  /** Its name in lesson 02, such as `promise rule`. A run in which none is seen to break has its violated property here. */
  readonly rule: string;
  readonly sentence: string;
  readonly step: number;
  /** The step that it contradicts. */
  readonly earlierStep?: number;
  /** The steps to mark, with their captions, if `step` does not simply break a rule. Only `isFault` accuses a step. @internal */
  readonly marks?: readonly { readonly step: number; readonly text: string; readonly isFault?: true }[];
  /** The vote sheet, and the values in the order of their colours. Without a title, it shows the end of the run. @internal */
  readonly votes?: { readonly sheet: Sheet; readonly values: readonly string[]; readonly title?: string };
}

/** A lettered line of a listing, and the run without it. */
export interface Strike {
  readonly letter: string;
  readonly method: string;
  readonly text: string;
  /** It has no steps if no attack was found. */
  readonly attack: Playback;
}

export interface Debug {
  /** The data that the details of the moves refer to by index. */
  readonly trees: readonly StoredTree[];
  /** The lanes whose state and disk are recorded. Both are `null` until a move changes them. */
  readonly inspected: readonly number[];
  /** The 1-based number of the step at which the run fails. */
  readonly failingStep: number;
  /** If no single step is at fault, `failingStep` is the place to start reading, and this names it: `end of the faults`. */
  readonly landmark?: string;
  /** An earlier step that leads to the failure: its 1-based number, its label in the diagram, and what is known about it. */
  readonly cause?: { readonly step: number; readonly label: string; readonly text: string };
}

/** Everything that a step received, did and changed. */
export interface StepDetails {
  /** The virtual time, in microseconds. */
  readonly at: number;
  /** The index in `trees` of the message or request. */
  readonly input?: number;
  readonly effects?: readonly DetailLine[];
  /** The lines that the step printed with `console.log`. */
  readonly printed?: readonly string[];
  /** The changes to the state and the disk of the node that takes the step. */
  readonly state?: readonly TreeChange[];
  readonly disk?: readonly TreeChange[];
  /** The names of that node's running timers after the step, if the step changes which are running. */
  readonly timers?: readonly string[];
}

export type DetailLine = readonly [label: string, tree?: number];

/** The moment that explains the outcome of the learner's answer. */
export interface Reveal {
  /** The 0-based index of its step, counted from the start of the run. */
  readonly step: number;
  /** The lane at which it happens; null if it concerns no single node that is drawn. */
  readonly lane: number | null;
  /** Its label in the diagram: `Bandra decides “drains”`. */
  readonly label: string;
  /** One sentence that says who knew what. */
  readonly text: string;
}

/** The state of a run between two steps. */
export interface Situation {
  /** The possible next steps; empty at the end of the run. The first is taken unless the learner chooses. */
  readonly moves: readonly Move[];
  /** If set, the learner must choose one of the moves. */
  readonly question?: string;
  /**
   * What the protocol prescribes here and why, shown after the learner has answered. In a game with a goal, it is shown
   * without praise or blame, because the goal may be to break the protocol.
   */
  readonly rule?: string;
  /** The local view of the learner's node, which is all that is shown until the question is answered. */
  readonly seen?: Playback;
  readonly ending?: Ending;
  /** At the end of a game, what explains the ending, if anything does. */
  readonly reveal?: Reveal;
  /** Marks a state whose successors were not explored. */
  readonly isOpen?: true;
}

export interface Ending {
  /** What became of the run: it violates a property, ends with a decision, or ends without one. */
  readonly verdict: "broken" | "good" | "undecided";
  /** The closing message. If there is a `grade`, it also says what the learner's answer achieved, cost or risked. */
  readonly text: string;
  /** The run would have finished sooner if the learner had followed the protocol. */
  readonly isSlow?: true;
  /**
   * How the learner's answers measure up to the game's goal: they meet it (green), miss it without doing harm (neutral),
   * or do harm (red). It takes precedence over `verdict`, since a liar meets the goal with a run that is `broken`.
   * Only games with a `goal` have it. An answer that leads on to another question is right so far.
   */
  readonly grade?: "met" | "missed" | "harmful";
  /** The learner's answer ended the run before the game's last question, so the game does not count as played. */
  readonly isEarly?: true;
}

/** One step of a run: a message delivery, a timeout, a client request or a fault. */
export interface Move {
  /** The index of the resulting situation. */
  readonly to: number;
  readonly text: string;
  /** The lane of the node that takes the step; null for a network event. */
  readonly lane: number | null;
  readonly kind: "message" | "request" | "timer" | "crash" | "restart" | "loss" | "network";
  /** The message that is delivered. `from` is null if its sender is not drawn. */
  readonly hears?: { readonly from: number | null; readonly letter: number };
  readonly sends?: readonly Sent[];
  /** The messages that the node sends to itself. They are not among `sends`, by which saved games are identified. */
  readonly toSelf?: readonly number[];
  /** The messages that have left the network by the end of this step, without getting a step of their own. */
  readonly skipped?: readonly MessageInFlight[];
  /** The message of `hears` is an extra copy, so its delivery removes nothing from the network. */
  readonly isDuplicate?: true;
  readonly refusal?: Refusal;
  /** If the node crashes within a step, what it has left undone: `write to disk`. */
  readonly undone?: string;
  /** Describes which of the messages sent in this step are lost. */
  readonly loss?: string;
  /** The message that is lost. */
  readonly loses?: Sent & { readonly from: number };
  /** A short label for a notable event at the node: `decides drains`. */
  readonly mark?: string;
  /** A global fact that becomes true in this step, although no node may know it: `chosen: drains`. */
  readonly milestone?: string;
  /** The new card of each node whose state changed. */
  readonly cards?: readonly (readonly [lane: number, card: number])[];
  /** The local time at the learner's node, in microseconds. */
  readonly clock?: number;
  /** The 1-based line of the learner's code that created the messages sent in this step. */
  readonly line?: number;
  /** Marks the point of no return, after which every delivery order leads to a violation. */
  readonly isTooLate?: true;
  /** The label of the button that selects this move. */
  readonly choice?: string;
  /** Whether this choice is the one that the protocol prescribes. */
  readonly isRule?: true;
  /** How this step deviates from the protocol, and what a correct node would do. */
  readonly mistake?: string;
  /** The 0-based index of the step that sent the message of `hears` or `loses`. Default: that of the oldest such message. */
  readonly sentIn?: number;
  readonly details?: StepDetails;
}

export type MessageInFlight = readonly [from: number, to: number, letter: number];

/** A node did not act on a message. */
export interface Refusal {
  /** Whether the node replies with a refusal, or does nothing at all. */
  readonly kind: "refuses" | "ignores";
  /** The node's own words. Invariant: without the obstacle that they name, the node acts on the message. */
  readonly reason?: string;
  /** The label of the fact that shows the obstacle. */
  readonly label?: string;
  /** The reason only names a field that has changed, because the protocol describes none that applies. */
  readonly isClue?: true;
}

export interface Sent {
  readonly to: number;
  readonly letter: number;
  readonly isLost?: true;
}

/** A message, as displayed on its arrow. */
export interface ShownMessage {
  readonly text: string;
  /** The index in `values` of the value that it carries. */
  readonly value?: number;
  readonly isRefusal?: true;
  /** How the stage draws it. Default: as its text. */
  readonly face?: Face;
}

/** A node's state, as labelled fields on its disk and in its memory. */
export interface PlayerCard {
  readonly role: string;
  readonly isUp: boolean;
  readonly disk: readonly Fact[];
  readonly memory: readonly Fact[];
  /** How the stage draws it. Default: as the lines above. */
  readonly picture?: NodePicture;
}

export interface NodePicture {
  readonly role: string;
  readonly isLeader?: true;
  readonly disk: readonly DrawnFact[];
  readonly memory: readonly DrawnFact[];
}

export type DrawnFact = readonly [label: string, glyph: Glyph];

export type Fact = readonly [name: string, value: string];
