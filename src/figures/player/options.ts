import type { Phrasebook, Protocol, ProtocolTypes, Time } from "../../protocols/core/index.ts";
import type { Milestone } from "../space-time/view.ts";
import type { KeyMoment, Turn } from "../scene/index.ts";

/** The options of `player`. With `you` and `ask`, the run becomes a game. */
export interface PlayerOptions<V extends ProtocolTypes> {
  /** One sentence that says what the run shows or what goes wrong in it. */
  readonly title: string;
  /** The names of the nodes to draw. Default: the most relevant ones. */
  readonly nodes?: readonly string[];
  /** The name of the node that the learner plays. */
  readonly you?: string;
  /** The steps at which the learner chooses what that node does. The run then continues from the choice. */
  readonly ask?: readonly Turn<V>[];
  /**
   * Who the learner is and what they want. It is shown first, and turns `ask` into a game that grades the answers. In such
   * a game an answer stays in force for the rest of the run, and only the listed choices are offered.
   */
  readonly goal?: string;
  /** The closing message for the answers that meet the goal. Default: a summary of the run. */
  readonly success?: string;
  /** The moment to mark after an answer, for the runs in which the player finds none by itself. */
  readonly keyMoment?: KeyMoment;
  /** Whether the goal is to violate a property. By default, it is met by answering as the protocol does. */
  readonly isSabotage?: boolean;
  /** The closing message for a run that is safe, but in which the learner's node never decides. */
  readonly undecided?: string;
  /** The correct protocol. If given, the learner must find the step in which a node deviates from it. */
  readonly diagnose?: Protocol<V>;
  /** The phrasebook used to narrate the run. Default: the protocol's own. */
  readonly phrases?: Partial<Phrasebook<V>>;
  /** Global events that no node observes, such as those from `chosenIn(trace)`, which mark when a value is chosen. */
  readonly milestones?: readonly Milestone[];
  /** The period to show. Default: the whole run. */
  readonly from?: Time;
  readonly until?: Time;
  /**
   * What the run is played on. The sheet is that of `voteSheet`, and needs a run of Multi-Paxos. At a question, it shows only what
   * the learner's node knows, and no verdicts. Default: the stage.
   */
  readonly picture?: "stage" | "sheet";
  /** The first and the last slot of the sheet. Default: those in which something happens during the period. */
  readonly slots?: { readonly from?: number; readonly to?: number };
  /** A remark shown below the player. */
  readonly note?: string;
  /** Returns the line of the learner's code that created a message. */
  readonly lineOf?: (message: V["message"]) => number | null;
}
