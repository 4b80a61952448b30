/** A failing run in a report: its broken rule with the vote sheet, and its steps with their marks. */
import { escapeXml, formatCount as count } from "../../text/index.ts";
import { type BrokenRule, imageHtml } from "../../figures/index.ts";
import { describeSheet, drawSheet, sheetText } from "../../figures/sheet/index.ts";
import type { FailingRun } from "./exercise.ts";

export function marksOf(broken: BrokenRule | undefined): NonNullable<BrokenRule["marks"]> {
  if (broken === undefined) return [];
  const { rule, step, earlierStep, marks } = broken;
  return (
    marks ?? [
      { step, text: `This step breaks the ${rule}.`, isFault: true },
      ...(earlierStep === undefined
        ? []
        : [
            {
              step: earlierStep,
              text:
                rule === "learning rule"
                  ? `Step ${step} may rely on this vote.`
                  : `Step ${step} contradicts this one.`,
            },
          ]),
    ]
  );
}

const defaultTitle = "The votes at the end of the run";

export function brokenRuleLines(broken: BrokenRule | undefined): readonly string[] {
  if (broken === undefined) return [];
  const { sentence, votes } = broken;
  if (votes === undefined) return [sentence];
  return [sentence, `${votes.title ?? defaultTitle}:`, ...sheetText(votes.sheet).map((line) => `  ${line}`)];
}

export function brokenRuleHtml(broken: BrokenRule | undefined): string {
  if (broken === undefined) return "";
  const { sentence, votes } = broken;
  const words = `<p><strong>${escapeXml(sentence)}</strong></p>`;
  if (votes === undefined) return words;
  const { sheet, values, title = defaultTitle } = votes;
  const alt = describeSheet(sheet).join(" ");
  return words + imageHtml(drawSheet(sheet, { title, alt, width: 780, values }), alt);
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
      ...marksOf(broken).flatMap((mark) =>
        mark.step === step ? `${indent}${mark.isFault ? "✗" : "!"} ${mark.text}` : [],
      ),
      ...others.map((line) => indent + line),
    ];
  });
}
