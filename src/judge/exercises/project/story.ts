/** Turns the playback of a project's failing run into text that fits a terminal. */
import { stepLimits } from "../../../engine/check/index.ts";
import { capitalise, formatCount, formatList, truncate } from "../../../text/index.ts";
import { applyChanges, expandTrees, formatTree, type Tree } from "../../../figures/index.ts";
import type { Move, Playback } from "../../../figures/player/index.ts";
import { marksOf } from "../../core/broken-rule-report.ts";
import type { FailingRun } from "../../core/exercise.ts";
import { oneLine } from "../../core/sentences.ts";
import { excerptAround, excerptOf } from "./excerpt.ts";

/** The number of steps up to which a run is listed in full. */
const shortRun = 60;
/** The length at which the sentence about a step is cut off. */
const maxSentence = 1_200;
/** The length at which the message of a marked step is cut off. */
const maxMessage = 4_000;
/** How much of a step's output is listed. */
const perStep = { lines: 8, columns: 200 };

/** The general narration has a request come from a client outside the run, whereas a project's clients are nodes. */
export function withClientWording(playback: Playback): Playback {
  const reworded = (text: string): string =>
    capitalise(
      text
        .replace(/^A client asks (client \d+) for (.*); \1 sends/, "$1 calls $2; it sends")
        .replace(/^((?:Duplicate: )?client .*); it decides /, "$1; its call returns "),
    );
  const situations = playback.situations.map(({ moves, ...situation }) => ({
    ...situation,
    moves: moves.map((move) => ({ ...move, text: reworded(move.text) })),
  }));
  return { ...playback, situations };
}

interface Focus {
  /** The run as its clients saw it, which makes up for the steps that are left out. */
  readonly summary: readonly string[];
  /** The positions, among all calls of the run, of those that the failure is about. */
  readonly suspectCalls: readonly number[];
  /** The numbers of the steps that a diagnosis rests on, if it needs no others. */
  readonly context: readonly number[] | undefined;
  /** Whether a server's state is small enough to be listed at a marked step. */
  readonly showsState: boolean;
}

export function storyOf(
  playback: Playback,
  { summary, suspectCalls, context, showsState }: Focus,
): Pick<FailingRun, "story" | "stepNumbers" | "summary"> {
  const { situations, lanes, debug, breach: broken } = playback;
  const moves = situations.flatMap((situation) => situation.moves);
  const { landmark, failingStep, inspected } = debug!;
  const marks = marksOf(broken);
  const marked = marks.map(({ step }) => step - 1);
  const isUnexplained = landmark !== undefined && !marks.some(({ isFault }) => isFault);
  const statuses = isUnexplained ? inspected.map((lane) => finalStatus(moves, lane, lanes[lane]!)) : [];
  const safeSummary = [...summary, ...statuses].map((line) => oneLine(line, maxSentence));
  const trees = marked.length > 0 ? expandTrees(debug!.trees) : [];
  const textOf = (step: number): string =>
    [
      oneLine(moves[step]!.text, maxSentence),
      ...(marked.includes(step) ? messageLines(moves[step]!, trees) : []),
      ...(marked.includes(step) && showsState ? stateLines(moves, step, trees) : []),
      ...outputLines(moves[step]!.details?.printed ?? []),
    ].join("\n");
  if (moves.length <= shortRun) return { story: [...moves.keys()].map(textOf), summary: safeSummary };
  const suspects =
    landmark === undefined
      ? [...marked.toSorted((a, b) => a - b), ...suspectCalls.map((call) => endOfCall(moves, call))]
      : [failingStep - 1, ...marked, ...inspected.flatMap((lane) => Object.values(lastSteps(moves, lane)))];
  const shown =
    context === undefined
      ? excerptOf(
          moves,
          suspects.filter((step) => step >= 0),
        )
      : excerptAround(
          moves,
          marked,
          context.map((step) => step - 1),
        );
  return { story: shown.map(textOf), stepNumbers: shown.map((step) => step + 1), summary: safeSummary };
}

/** The sentence about a step shortens long fields, which may hold the very values that conflict. */
function messageLines({ text, details }: Move, trees: readonly Tree[]): readonly string[] {
  if (!text.includes("…") || details?.input === undefined) return [];
  return [`The message in full: ${oneLine(formatTree(trees[details.input]!, maxMessage), 2 * maxMessage)}`];
}

/** A step that does nothing can only be understood from the state that it has found. */
function stateLines(moves: readonly Move[], step: number, trees: readonly Tree[]): readonly string[] {
  const { lane, details } = moves[step]!;
  const changes = moves
    .slice(0, step + 1)
    .flatMap((move) => (move.lane === lane && move.details?.state) || []);
  const state = oneLine(formatTree(applyChanges("null", changes, trees), maxSentence), 2 * maxSentence);
  const fields = new Set((details?.state ?? []).map(([path]) => path[0] ?? "everything"));
  const change = fields.size === 0 ? "unchanged" : `${oneLine(formatList(fields))} changed`;
  return [`State afterwards (${change}): ${state}`];
}

/** The index of the step in which a call returned or was last retried. A client ignores later replies, so they have no effects. */
function endOfCall(moves: readonly Move[], call: number): number {
  const [start, ...later] = [...moves.keys()].filter((step) => moves[step]!.kind === "request").slice(call);
  const { lane } = moves[start!]!;
  const next = later.find((step) => moves[step]!.lane === lane);
  return moves
    .slice(0, next)
    .findLastIndex((move) => move.lane === lane && move.details?.effects !== undefined);
}

/** The indices of a server's last step, and of the last ones that changed its state and its set of running timers; -1 for none. */
function lastSteps(moves: readonly Move[], lane: number) {
  const last = (matches: (move: Move) => boolean): number =>
    moves.findLastIndex((move) => move.lane === lane && matches(move));
  return {
    step: last(({ kind }) => kind !== "loss"),
    state: last(({ details }) => details?.state !== undefined),
    timers: last(({ details }) => details?.timers !== undefined),
  };
}

function finalStatus(moves: readonly Move[], lane: number, name: string): string {
  const last = lastSteps(moves, lane);
  if (last.step < 0) return `At the end, ${name} has not started.`;
  if (moves[last.step]!.kind === "crash")
    return `At the end, ${name} is down: it crashed in step ${last.step + 1}.`;
  const timers = moves[last.timers]?.details?.timers ?? [];
  const running =
    timers.length > 0
      ? `has ${formatCount(timers.length, "timer")} running (${formatList(timers)})`
      : `has no timer running${last.timers < 0 ? "" : ` (none since step ${last.timers + 1})`}`;
  const changed = last.state < 0 ? "never changed" : `last changed in step ${last.state + 1}`;
  return `At the end, ${name} ${running}. Its last step was step ${last.step + 1}, and its state ${changed}.`;
}

function outputLines(printed: readonly string[]): readonly string[] {
  const lines = printed.flatMap((text) => text.split(/\r\n?|\n/));
  const more = lines.length - perStep.lines;
  return [
    ...lines.slice(0, perStep.lines).map((line) => truncate(line, perStep.columns, " …")),
    ...(more > 0 ? [`… ${formatCount(more, "more line")}`] : []),
  ].map((line) => `│ ${line}`);
}

/** If the whole run has printed too much, keeps the output that is nearest to the failure. */
export function boundedOutput(printed: readonly (readonly string[])[]): readonly (readonly string[])[] {
  let left: number = stepLimits.printed.run;
  const bounded = printed.toReversed().map((lines) => {
    if (lines.length > 0 && left <= 0) return ["(omitted, because the run prints too much)"];
    left -= lines.join("\n").length;
    return lines;
  });
  return bounded.reverse();
}
