import type { Run, Like } from "../../engine/sim/index.ts";
import type { Input, Phrasebook, Protocol, ProtocolTypes, Transition } from "../../protocols/core/index.ts";

/**
 * A short run in which the learner plays one of the nodes: `player(scene.run, scene)`.
 *
 * To keep it short, a scene usually starts from a prepared state. A `ScriptWriter` drives the protocol to
 * that state, `startingFrom` makes the nodes start there, and `withoutMessages` drops the messages that would distract.
 * Each {@link Turn} then pauses the run at one input and offers wrong steps alongside the protocol's own.
 *
 * Invariant: `run` is what happens when the learner chooses the protocol's step at every turn.
 */
export interface Scene<V extends ProtocolTypes> {
  readonly run: Run<V>;
  readonly title: string;
  /** Who the learner is and what they want. It is shown first, and the answers are graded against it. */
  readonly goal?: string;
  /** The closing message for the answers that meet the goal. */
  readonly success?: string;
  /** The moment to mark after an answer, for the runs in which the player finds none by itself. */
  readonly keyMoment?: KeyMoment;
  /** The nodes that get a lane in the diagram. Default: those involved in the run. */
  readonly nodes?: readonly string[];
  /** The name of the node that the learner plays. */
  readonly you: string;
  /** Default: the protocol's own phrasebook. */
  readonly phrases?: Phrasebook<V>;
  readonly ask: readonly Turn<V>[];
  /**
   * The closing message for a run in which no property is violated but the learner's node decides nothing.
   */
  readonly undecided?: string;
}

/** The step that explains the outcome of a game. */
export interface KeyMoment {
  /** Words from the step's narration, such as `Bandra crashes`. The first step that contains them is marked, if the run has one. */
  readonly step: string;
  /** Its label in the diagram. */
  readonly label: string;
  /** One sentence that says who knew what. */
  readonly text: string;
}

/** A step in which the learner decides what the node does. */
export interface Turn<V extends ProtocolTypes> {
  /**
   * Pauses at an input that matches this pattern, such as `{ kind: "prepare" }`. A string matches a timer by
   * name.
   */
  readonly on: Like | string;
  /** Which of the matching inputs to pause at, counted from 1. Default: the first. */
  readonly nth?: number;
  /** Default: “What do you do?” The player describes the input above the question. */
  readonly question?: string;
  /** The alternative steps, keyed by button label. A player without a `goal` also offers to do nothing. */
  readonly choices?: Readonly<Record<string, OtherStep<V>>>;
  /** In a game with a `goal`, the closing messages that say what an answer cost or risked, keyed by button label. */
  readonly outcomes?: Readonly<Record<string, string>>;
  /** The button label for the protocol's own step. Default: a generated description of it. */
  readonly right?: string;
  /** The rule behind the right answer, shown afterwards: `a promise reports the last vote.` */
  readonly rule?: string;
}

/**
 * An alternative step: either another protocol's step, or a function that modifies the real one. In a game with a `goal`,
 * the node keeps running that protocol, or applies that function to every later input that matches the turn's pattern.
 */
export type OtherStep<V extends ProtocolTypes> =
  | Pick<Protocol<V>, "step">
  | ((moment: Moment<V>) => Transition<V>);

/** The state and input of the learner's node when a game asks its question. */
export interface Moment<V extends ProtocolTypes> {
  readonly state: V["state"];
  readonly input: Input<V>;
  /** Runs the real protocol's step, by default on this state and input. */
  readonly step: (state?: V["state"], input?: Input<V>) => Transition<V>;
}
