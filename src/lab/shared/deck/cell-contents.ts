/** A cell's question, code and outputs, as slides and as notes. Decks with and without slide marks share these. */
import Anser from "anser";
import { levelIn, readQuestion, type Question } from "../../../kernel/ipynb/browser.ts";
import { knobMime } from "../../../figures/index.ts";
import { openingLevel, rounds } from "../../../course/repair/index.ts";
import type { CodeCell, LessonCell, Output } from "../../host/lessons.ts";
import { fenced } from "./prose.ts";
import { letterOf, type Content } from "./slide.ts";

export const questionOf = (cell: LessonCell): Question | null =>
  cell.kind === "markdown" && cell.rightChoice !== undefined
    ? readQuestion(cell.source, cell.rightChoice)
    : null;

/** The answer, and why the other choices are wrong. */
export const notesOfPoll = ({ right, explanation, reasons = [] }: Question): readonly string[] => [
  `**The answer is ${letterOf(right)}.** ${explanation}`,
  ...reasons.flatMap((why, index) => (why ? `**${letterOf(index)}:** ${why}` : [])),
];

/** The source as Markdown, or nothing if it is blank. */
export function markdownOf({ kind, source }: LessonCell): readonly string[] {
  if (source.trim() === "") return [];
  return [kind === "markdown" ? source : fenced(source, kind === "code" ? "ts" : "")];
}

export const notesOfCode = (cell: CodeCell): readonly string[] => [
  ...markdownOf(cell),
  ...withoutKnobs(cell.outputs).map(noteOfOutput),
];

export function noteOfOutput(output: Output): string {
  if (output.output_type === "stream") return fenced(Anser.ansiToText(output.text));
  if (output.output_type === "error") return fenced(Anser.ansiToText(`${output.ename}: ${output.evalue}`));
  const {
    "text/markdown": markdown,
    "image/png": png,
    "text/plain": plain,
  } = "data" in output ? output.data : {};
  if (typeof markdown === "string") return markdown;
  if (typeof png === "string") return `![An output](data:image/png;base64,${png.replaceAll(/\s/g, "")})`;
  return fenced(
    typeof plain === "string" ? Anser.ansiToText(plain) : "An output that only the notebook can show.",
  );
}

export const withoutKnobs = (outputs: readonly Output[]): readonly Output[] =>
  outputs.filter((output) => !("data" in output && knobMime in output.data));

/** @param index the output's place among those of its cell, not counting knobs. */
export function contentsOf(output: Output, index: number): readonly Content[] {
  const level = "data" in output ? levelIn(output.data["text/html"]) : null;
  if (level === null) return [{ kind: "output", index }];
  if (level !== openingLevel) return [{ kind: "level", level }];
  return Array.from({ length: rounds.length + 1 }, (_, round) => ({ kind: "round", round }));
}
