/** The broken rule of a failing run, with its vote sheet, as text and as HTML. */
import { escapeXml } from "../../text/index.ts";
import type { Breach } from "../figures/playback/data.ts";
import { describeSheet, drawSheet, sheetText } from "../figures/sheet/index.ts";
import { imageHtml } from "../figures/still/image.ts";

export const stepsIn = (breach: Breach | undefined): readonly number[] =>
  [breach?.earlierStep, breach?.step].filter((step) => step !== undefined);

const title = "The votes at the end of the run";

export function breachLines(breach: Breach | undefined): readonly string[] {
  if (breach === undefined) return [];
  const { sentence, votes } = breach;
  return [sentence, ...(votes ? [`${title}:`, ...sheetText(votes.sheet).map((line) => `  ${line}`)] : [])];
}

export function breachHtml(breach: Breach | undefined): string {
  if (breach === undefined) return "";
  const { sentence, votes } = breach;
  const words = `<p><strong>${escapeXml(sentence)}</strong></p>`;
  if (votes === undefined) return words;
  const alt = describeSheet(votes.sheet).join(" ");
  return words + imageHtml(drawSheet(votes.sheet, { title, alt, width: 780, values: votes.values }), alt);
}
