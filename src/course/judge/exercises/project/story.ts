/** Turns the playback of a project's failing run into text that fits a terminal. */
import { stepLimits } from "../../../../engine/check/index.ts";
import { formatCount } from "../../../../text/index.ts";
import type { Playback } from "../../../player/index.ts";
import type { FailingRun } from "../../exercise.ts";
import { capitalised, oneLine } from "../../sentences.ts";

/** The number of steps up to which a run is listed in full. */
const shortRun = 60;
/** A longer run is listed by its last steps, and the last of those that printed something. */
const listed = { last: 10, printing: 20 };
/** How much of a step's output is listed. */
const perStep = { lines: 8, columns: 200 };

/** The general narration has a request come from a client outside the run, whereas a project's clients are nodes. */
export function withClientWording(playback: Playback): Playback {
  const reworded = (text: string): string =>
    capitalised(
      text
        .replace(/^A client asks (client \d+) for (.*); \1 sends/, "$1 calls $2; it sends")
        .replace(/^(client .*); it decides /, "$1; its call returns "),
    );
  const situations = playback.situations.map(({ moves, ...situation }) => ({
    ...situation,
    moves: moves.map((move) => ({ ...move, text: reworded(move.text) })),
  }));
  return { ...playback, situations };
}

/** @param summary the run as its clients saw it, which makes up for the steps that are left out. */
export function storyOf(
  { situations }: Playback,
  summary: readonly string[],
): Pick<FailingRun, "story" | "stepNumbers" | "summary"> {
  const steps = situations
    .flatMap(({ moves }) => moves)
    .map(({ text, details }, index) => ({ number: index + 1, text, printed: details?.printed ?? [] }));
  const textOf = ({ text, printed }: (typeof steps)[number]): string =>
    [oneLine(text), ...outputLines(printed)].join("\n");
  const safeSummary = summary.map((line) => oneLine(line));
  if (steps.length <= shortRun) return { story: steps.map(textOf), summary: safeSummary };
  const printing = steps.slice(0, -listed.last).filter(({ printed }) => printed.length > 0);
  const shown = [...printing.slice(-listed.printing), ...steps.slice(-listed.last)];
  return { story: shown.map(textOf), stepNumbers: shown.map(({ number }) => number), summary: safeSummary };
}

function outputLines(printed: readonly string[]): readonly string[] {
  const lines = printed.flatMap((text) => text.split(/\r\n?|\n/));
  const more = lines.length - perStep.lines;
  return [
    ...lines.slice(0, perStep.lines).map((line) => shortened(line, perStep.columns)),
    ...(more > 0 ? [`… ${formatCount(more, "more line")}`] : []),
  ].map((line) => `│ ${line}`);
}

const shortened = (text: string, length: number): string =>
  text.length > length ? `${text.slice(0, length)} …` : text;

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
