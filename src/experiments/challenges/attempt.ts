import { checkDesign } from "../../course/designs/index.ts";
import { findHost, formatValue, mimeBundle, show } from "../../figures/index.ts";
import { Process } from "../../protocols/core/index.ts";
import { formatList } from "../../text/index.ts";
import { inSlices, showReplaceable } from "../../tools/verify/index.ts";
import { drawUnsafeRun, type ProtocolClass } from "../compare/index.ts";
import type { Challenge } from "./challenges.ts";
import { challengeChart, isMet, type Safety } from "./chart.ts";
import { measure, runs, type Score } from "./measure.ts";

export interface Attempt {
  readonly outcome: "missed" | "unsafe" | "not judged" | "met";
  readonly scores: readonly Score[];
}

/**
 * Charts a design against a challenge's goals. If it meets them, the checker attacks it, and the chart then shows the verdict.
 * @throws TypeError if the design is not a class that extends `Process`.
 */
export async function attempt(challenge: Challenge, Design: ProtocolClass): Promise<Attempt> {
  if (!(Design?.prototype instanceof Process))
    throw new TypeError(
      `A design must be a class that extends the lesson's class; got ${formatValue(Design, 60)}.`,
    );
  const { name } = Design;
  const total = runs * challenge.cases.length;
  const { scores, unsafe } = await inSlices(
    measure(challenge, Design),
    (done) => `Measuring ${name}: ${done} of ${total} runs`,
  );
  const chartOf = (safety: Safety) => mimeBundle(challengeChart(challenge, name, scores, safety));
  const redraw = showReplaceable(chartOf(unsafe ? "unsafe" : "unknown"));
  const end = (outcome: Attempt["outcome"], text: string): Attempt => {
    findHost().publish({ "text/plain": text });
    return { outcome, scores };
  };
  const missed = scores.filter((score) => !isMet(score)).map((score) => `"${score.name}"`);
  if (!unsafe && missed.length > 0)
    return end(
      "missed",
      `Not yet: ${name} misses the goal for ${formatList(missed)}. The checker attacks a design once it meets every goal.`,
    );
  const verdict = await checkDesign(challenge.check, Design);
  if (verdict.kind === "unsafe" || unsafe) {
    if (!unsafe) redraw(chartOf("unsafe"));
    const result = end(
      "unsafe",
      unsafe
        ? `✗ ${name} is unsafe.`
        : `✗ ${name} is fast enough, but unsafe, although none of the ${total} random runs showed it.`,
    );
    // The checker's attack is far shorter than a random run.
    show(
      verdict.kind === "unsafe"
        ? verdict.result
        : drawUnsafeRun(name, unsafe!.entrant, unsafe!.trial, unsafe!.seed),
    );
    return result;
  }
  if (verdict.kind === "not judged") {
    const result = end(
      "not judged",
      `${name} is fast enough, but the checker cannot pass it, so the challenge is still open.\n${verdict.reason}`,
    );
    if (verdict.result) show(verdict.result);
    return result;
  }
  redraw(chartOf("no violation"));
  const bounds = verdict.bounds.map((bound) => `\n  ${bound}`).join("");
  return end(
    "met",
    `✓ Challenge met: ${name} reaches every goal, and the checker found no violation.\nThis is not a proof. It lost, repeated and reordered messages, and fired timers at any moment, in a sample of the states of:${bounds}`,
  );
}
