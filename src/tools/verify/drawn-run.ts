// Draws a failing run. This module is separate from the search results because the verdicts of exercises also draw runs, and they
// must not load the model checker.
import {
  formatDuration,
  type Phrasebook,
  type Time,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";
import { type Milestone, playbackHtml, type BrokenRule, type Playback } from "../../figures/index.ts";
import { counterexamplePlaybackOf } from "../../figures/player/index.ts";
import type { Trace } from "../../engine/sim/index.ts";

/** The cycle of a liveness counterexample, with the times at which it begins and ends in the diagram. */
export interface DrawnLap extends Lap {
  readonly from: Time;
  readonly to: Time;
}

/** A failing run to draw as a diagram, with its narration below. */
export interface RunToDraw<V extends ProtocolTypes> {
  /** The name of the violated property. */
  readonly property: string;
  /** What goes wrong, in one sentence. */
  readonly problem?: string;
  /** Precomputed data for the player. The process that judged the run supplies it, because it knows more than the trace does. */
  readonly playback?: Playback;
  /** @internal */
  readonly breach?: BrokenRule;
  /** The line of the learner's code that created a message. */
  readonly lineOf?: (message: V["message"]) => number | null;
  readonly trace: Trace<V>;
  readonly story: readonly string[];
  /** Whether no shorter run violates the property. The default is true. */
  readonly isShortest?: boolean;
  /** For an infinite run, the cycle. */
  readonly lap?: DrawnLap;
  /** Whether each step begins with its time. */
  readonly isDated?: boolean;
  /** Global events that no single node observes, such as a value being chosen. */
  readonly milestones?: readonly Milestone[];
  /** The phrasebook for the labels in the diagram. */
  readonly phrases?: Partial<Phrasebook<V>>;
}

/** Renders a run as an HTML player, with a fallback list of steps (class `story`) for pages without scripts. */
export function drawnRun<V extends ProtocolTypes>(run: RunToDraw<V>): string {
  return playbackHtml(run.playback ?? playbackOfRun(run));
}

/** The run as data for the player. */
export function playbackOfRun<V extends ProtocolTypes>({
  property,
  problem = `A run that violates “${property}”`,
  trace,
  isShortest = true,
  lap,
  isDated = false,
  milestones = [],
  phrases,
  lineOf,
  breach,
}: RunToDraw<V>): Playback {
  const note =
    lap === undefined
      ? `${isShortest ? "No shorter run violates" : "There may be a shorter run that violates"} “${property}”.`
      : describeCycle(lap);
  const playback = counterexamplePlaybackOf(trace, {
    title: problem,
    milestones,
    note,
    isDated,
    ...(phrases && { phrases }),
    ...(lineOf && { lineOf }),
  });
  return { ...playback, ...(lap && { cycleStart: lap.sentence }), ...(breach && { breach }) };
}

/** The cycle of an infinite run: the sentences from this index on repeat forever. */
export interface Lap {
  readonly sentence: number;
  /** The amount by which the model's counters increase in each cycle. */
  readonly rise?: number;
}

export const timeOf = (at: Time): string => (at === 0 ? "0 ms" : formatDuration(at));

/** Prefixes each line of a narration with its time, such as "110 ms". */
export function datedLines(
  story: readonly { readonly at: Time; readonly text: string }[],
): readonly string[] {
  const dates = story.map(({ at }) => timeOf(at));
  const width = Math.max(...dates.map(({ length }) => length));
  return story.map(({ text }, index) => `${dates[index]!.padStart(width)}  ${text}`);
}

/** Numbers the lines of a narration for a terminal. An arrow in the margin leads from the end of a cycle to its start. */
export function storyLines(story: readonly string[], cycle?: Lap): readonly string[] {
  const width = `${story.length}`.length;
  const numbered = story.map((line, index) => `${`${index + 1}`.padStart(width)}. ${line}`);
  if (cycle === undefined) return numbered;
  const last = story.length - 1;
  const margin = (index: number): string => {
    if (index < cycle.sentence) return "   ";
    if (cycle.sentence === last) return "↻  ";
    if (index === cycle.sentence) return "┌▶ ";
    return index === last ? "└─ " : "│  ";
  };
  return [...numbered.map((line, index) => `${margin(index)}${line}`), "", describeCycle(cycle)];
}

const describeCycle = ({ sentence, rise = 0 }: Lap): string =>
  `The run then repeats from step ${sentence + 1} forever${rise === 0 ? "" : `, each time with counters ${rise} higher`}.`;
