import { judgedStyle, playbackHtml } from "../../figures/index.ts";
import { escapeXml as escapeHtml } from "../../text/index.ts";
import { brokenRuleHtml, numberedSteps } from "./broken-rule-report.ts";
import {
  behavesLikeText,
  callsOf,
  callsTitle,
  needsText,
  pointsNotes,
  type CaseResult,
  complaint,
  harmfulCase,
  headline,
  inDisplayOrder,
  pointsLabel,
  runOf,
  sameMistakeText,
  isOffer,
  signOf,
  summaryTitle,
  type TextOptions,
  type Verdict,
} from "./verdict.ts";
import type { FailingRun } from "./exercise.ts";

/** A verdict as HTML. With `details: "first"`, only the first mistake and the first safety violation are expanded. */
export function verdictHtml(
  verdict: Verdict,
  { details = "all", draw = givenRun }: TextOptions & { readonly draw?: DrawRun } = {},
): string {
  const { behavesLike, points, of, remarks = [] } = verdict;
  const notes = pointsNotes(verdict);
  const inOrder = inDisplayOrder(verdict);
  const expanded = [inOrder.find(({ outcome }) => outcome.kind !== "passed"), harmfulCase(inOrder)];
  return (
    `<div class="paxoslab-judged${points === of ? " passed" : ""}"><style>${judgedStyle}</style>` +
    `<p class="headline">${escapeHtml(headline(verdict))}</p>` +
    (notes === null ? "" : `<p class="wrong">${escapeHtml(notes)}</p>`) +
    (behavesLike === null ? "" : `<p>${escapeHtml(behavesLikeText(behavesLike))}</p>`) +
    `<ul>${inOrder.map((one) => caseHtml(one, details === "all" || expanded.includes(one), draw)).join("")}</ul>` +
    remarks.map((remark) => `<p>${escapeHtml(remark)}</p>`).join("") +
    `</div>`
  );
}

function caseHtml(result: CaseResult, isOpen: boolean, draw: DrawRun): string {
  const { name, outcome, why, followsFrom } = result;
  const line =
    `<span class="sign" aria-label="${isOffer(result) ? "optional" : outcome.kind}">${signOf(result)}</span>` +
    `${escapeHtml(name)} <span class="points">${pointsLabel(result)}</span>`;
  const sentence = complaint(outcome);
  if (sentence === null) {
    const needs = needsText(result);
    return `<li class="passed"><div class="case">${line}</div>${needs === null ? "" : `<p>${escapeHtml(needs)}</p>`}</li>`;
  }
  if (outcome.kind === "not run")
    return `<li class="not-run"><div class="case">${line}</div><p>${escapeHtml(sentence)}</p></li>`;
  const run = runOf(outcome);
  return (
    (isOffer(result) ? `<li class="not-run"><details>` : `<li><details${isOpen ? " open" : ""}>`) +
    `<summary class="case">${line} <span class="more">why?</span></summary>` +
    (followsFrom === undefined ? "" : `<p>${escapeHtml(sameMistakeText(followsFrom))}</p>`) +
    `<p>${escapeHtml(sentence)}</p>` +
    brokenRuleHtml(run?.breach) +
    (followsFrom === undefined && why !== "" ? `<p class="why">Why it matters: ${escapeHtml(why)}</p>` : "") +
    callsHtml(callsTitle, callsOf(outcome)) +
    (run?.summary === undefined
      ? ""
      : `<p>${summaryTitle}</p><ol>${run.summary.map((line) => `<li>${escapeHtml(line)}</li>`).join("")}</ol>`) +
    (run === null || (run.story.length === 0 && run.playback === undefined)
      ? ""
      : `<details><summary>${run.isBeginning ? "The beginning of the failing run" : "The failing run"}</summary>${(run.stepNumbers === undefined ? draw : givenRun)({ isShortest: false, ...run })}</details>`) +
    `</details></li>`
  );
}

/** A block of code that scrolls instead of wrapping, so that it can be pasted. The style is inline, because lessons have no style sheet. */
export const callsHtml = (title: string, calls: readonly string[]): string =>
  calls.length === 0
    ? ""
    : `<p>${escapeHtml(title)}</p><pre tabindex="0" style="white-space:pre;overflow-x:auto">${escapeHtml(calls.join("\n"))}</pre>`;

/** Renders a failing run as HTML. */
export type DrawRun = (run: FailingRun) => string;

/**
 * Shows the player that came with the verdict, or else lists the steps. `drawnRun` can build a player for any run, but it needs
 * the simulator, which a notebook would then have to load before its first check.
 */
export const givenRun: DrawRun = (run) => {
  if (run.playback !== undefined) return playbackHtml(run.playback);
  if (run.stepNumbers !== undefined)
    return `<pre style="white-space:pre-wrap">${escapeHtml(numberedSteps(run).join("\n"))}</pre>`;
  return `<ol>${run.story.map((text) => `<li>${escapeHtml(text)}</li>`).join("")}</ol>`;
};
