/** The broken rule of a failing run, with its vote sheet, as text and as HTML. */
import { escapeXml } from "../../text/index.ts";
import { type BrokenRule, imageHtml } from "../../figures/index.ts";
import { describeSheet, drawSheet, sheetText } from "../../figures/sheet/index.ts";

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
