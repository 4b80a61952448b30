// Apart from the results of searches: the verdicts on exercises have it too, and load no model checker.
import { formatDuration, type Phrasebook, type Time, type Vocabulary } from "../../protocols/core/index.ts";
import type { Milestone } from "../figures/space-time/view.ts";
import { playbackHtml } from "../figures/playback/html.ts";
import type { Playback } from "../figures/playback/data.ts";
import { playbackOf } from "../player/player.ts";
import type { Trace } from "../../engine/sim/index.ts";

export interface DrawnLap extends Lap {
  readonly from: Time;
  readonly to: Time;
}

/** A failing run as a diagram, with its story step by step below. */
export interface RunToDraw<V extends Vocabulary> {
  /** What it breaks. */
  readonly property: string;
  /** What goes wrong, in one sentence. */
  readonly problem?: string;
  /** The run as data, if somebody has made them: where the run was judged, more is known of it than its trace says. */
  readonly playback?: Playback;
  /** The line of the learner's text that made a message. */
  readonly lineOf?: (message: V["message"]) => number | null;
  readonly trace: Trace<V>;
  readonly story: readonly string[];
  /** Whether no shorter run breaks the property. By default true. */
  readonly isShortest?: boolean;
  /** If it never ends: the part that repeats. */
  readonly lap?: DrawnLap;
  /** What no node could see, such as that a value was chosen. */
  readonly milestones?: readonly Milestone[];
  /** For the labels in the drawing. */
  readonly phrases?: Partial<Phrasebook<V>>;
}

/** Markup for a page: the run in a player, and where no script runs, a list of its steps of class `story`. */
export function drawnRun<V extends Vocabulary>(run: RunToDraw<V>): string {
  return playbackHtml(run.playback ?? playbackOfRun(run));
}

/** The run as data for the player. */
export function playbackOfRun<V extends Vocabulary>({
  property,
  problem = `A run that violates “${property}”`,
  trace,
  isShortest = true,
  lap,
  milestones = [],
  phrases,
  lineOf,
}: RunToDraw<V>): Playback {
  const note =
    lap === undefined
      ? `${isShortest ? "No shorter run violates" : "There may be a shorter run that violates"} “${property}”.`
      : backWords(lap);
  return playbackOf(trace, {
    title: problem,
    milestones,
    note,
    ...(phrases && { phrases }),
    ...(lineOf && { lineOf }),
  });
}

/** The lap of an endless run: the sentences from this one on repeat for ever. */
export interface Lap {
  readonly sentence: number;
  /** How much higher the model's counters are each time. */
  readonly rise?: number;
}

export const timeOf = (at: Time): string => (at === 0 ? "0 ms" : formatDuration(at));

/** A story in which each line begins with its time, such as "110 ms". */
export function datedLines(
  story: readonly { readonly at: Time; readonly text: string }[],
): readonly string[] {
  const dates = story.map(({ at }) => timeOf(at));
  const width = Math.max(...dates.map(({ length }) => length));
  return story.map(({ text }, index) => `${dates[index]!.padStart(width)}  ${text}`);
}

/** A numbered story for a console. A line on the left leads from the end of the lap back to its beginning. */
export function storyLines(story: readonly string[], lap?: Lap): readonly string[] {
  const width = `${story.length}`.length;
  const numbered = story.map((line, index) => `${`${index + 1}`.padStart(width)}. ${line}`);
  if (lap === undefined) return numbered;
  const last = story.length - 1;
  const margin = (index: number): string => {
    if (index < lap.sentence) return "   ";
    if (lap.sentence === last) return "↻  ";
    if (index === lap.sentence) return "┌▶ ";
    return index === last ? "└─ " : "│  ";
  };
  return [...numbered.map((line, index) => `${margin(index)}${line}`), "", backWords(lap)];
}

const backWords = ({ sentence, rise = 0 }: Lap): string =>
  `The run then repeats from step ${sentence + 1} forever${rise === 0 ? "" : `, each time with counters ${rise} higher`}.`;
