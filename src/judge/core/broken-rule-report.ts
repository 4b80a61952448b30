/** A failing run in a report: its broken rule with the vote sheet, and its steps with their marks. */
import { escapeXml, formatCount as count } from "../../text/index.ts";
import { type BrokenRule, imageHtml } from "../../figures/index.ts";
import { describeSheet, drawSheet, sheetText } from "../../figures/sheet/index.ts";
import type { FailingRun } from "./exercise.ts";

export const stepsIn = (broken: BrokenRule | undefined): readonly number[] =>
  [broken?.earlierStep, broken?.step].filter((step) => step !== undefined);

const title = "The votes at the end of the run";

export function brokenRuleLines(broken: BrokenRule | undefined): readonly string[] {
  if (broken === undefined) return [];
  const { sentence, votes } = broken;
  return [sentence, ...(votes ? [`${title}:`, ...sheetText(votes.sheet).map((line) => `  ${line}`)] : [])];
}

export function brokenRuleHtml(broken: BrokenRule | undefined): string {
  if (broken === undefined) return "";
  const { sentence, votes } = broken;
  const words = `<p><strong>${escapeXml(sentence)}</strong></p>`;
  if (votes === undefined) return words;
  const alt = describeSheet(votes.sheet).join(" ");
  return words + imageHtml(drawSheet(votes.sheet, { title, alt, width: 780, values: votes.values }), alt);
}

/**
 * The steps of a run as numbered lines. Further lines of a step, which hold what it printed, are indented below it.
 *
 * @param width the minimum width of the numbers.
 */
export function numberedSteps(
  { story, stepNumbers, breach: broken }: FailingRun,
  width = 0,
): readonly string[] {
  return story.flatMap((text, index) => {
    const step = stepNumbers?.[index] ?? index + 1;
    const omitted = step - (stepNumbers?.[index - 1] ?? index) - 1;
    const number = `${step}. `.padStart(width + 2);
    const [first, ...others] = text.split("\n");
    const indent = " ".repeat(number.length);
    return [
      ...(omitted > 0 ? [`${indent}… ${count(omitted, "step")} omitted …`] : []),
      number + first,
      ...(step === broken?.step ? [`${indent}✗ This step breaks the ${broken.rule}.`] : []),
      ...(step === broken?.earlierStep ? [`${indent}! Step ${broken.step} contradicts this one.`] : []),
      ...others.map((line) => indent + line),
    ];
  });
}
