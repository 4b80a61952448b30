// The check under a lesson's protocol: exhaustive searches at small bounds, and then random runs at larger ones.
import type { Model } from "../../engine/check/index.ts";
import { SettingError, type ProtocolTypes, type Script } from "../../protocols/core/index.ts";
import { escapeXml, formatCount } from "../../text/index.ts";
import { playbackHtml, playbackText, withDisplay, type Playback } from "../../figures/index.ts";
import { NotebookProgress, resultHtml, verdictHtml } from "./display.ts";
import {
  assuming,
  evidenceLines,
  headline,
  resultText,
  statesOf,
  type VerificationResult,
} from "./result.ts";
import { verify, walk } from "./verify.ts";
import { adversary } from "./walk.ts";

/** One model for {@link verifyInStages}. */
export interface Stage<V extends ProtocolTypes> {
  /** The bounds and the workload in a few words, such as "two values, three ballots and a crash". */
  readonly name: string;
  readonly model: Model<V>;
  /** How many runs the branching search tries. Without this, the model is searched exhaustively. */
  readonly runs?: number;
}

/** The result of {@link verifyInStages}. It displays itself in a notebook. */
export interface StagedResult<V extends ProtocolTypes> {
  /** "inconclusive" means that an exhaustive stage did not finish, was skipped because an earlier one did not, or held only vacuously. */
  readonly verdict: "passed" | "violated" | "inconclusive";
  /** The result of each stage, up to the first violation. */
  readonly results: readonly VerificationResult<V>[];
}

/** What other checks than the stages add to a verdict that has no violation. */
export interface Addenda {
  /** A sentence on each check that has passed. */
  readonly findings: readonly string[];
  /** Replaces the title, and makes the verdict inconclusive. */
  readonly doubt?: { readonly title: string; readonly playback?: Playback | undefined } | undefined;
}

interface StageOptions<V extends ProtocolTypes> {
  readonly seed?: number;
  readonly notChecked?: string;
  /** Supplies the player's data for a counterexample in the stage with this index. @internal */
  readonly draw?: (stage: number, script: Script<V>) => Playback | undefined;
}

/**
 * An edit can make a small model infinite, and the random stages must still get their turn. The limits count work and not time, so
 * that a slow machine reaches the same verdict.
 */
const limits = { states: 2_000_000, effort: 30_000_000 };

/** A lesson's step takes microseconds, and an endless loop that allocates would fill the memory in much more time than this. */
const stepSeconds = 2;

const isOutOfWork = <V extends ProtocolTypes>({ report }: VerificationResult<V>): boolean =>
  report.ended === "stopped" || report.ended === "state limit";

/** Whether an exhaustive stage is skipped after these results. What made an earlier model infinite would do the same to it. */
const isSkipped = <V extends ProtocolTypes>(
  { runs }: Stage<V>,
  earlier: readonly VerificationResult<V>[],
): boolean => runs === undefined && earlier.some(isOutOfWork);

/**
 * Checks several models of one protocol in turn, until one has a violation. The verdict says which were proved and which only tried.
 * `notChecked` names the bugs that these stages cannot notice, and is shown with any verdict that finds none.
 *
 * @throws StepFault if the protocol's code breaks its contract.
 * @throws ModelFault if another function of a model does, or any of them does not return within two seconds.
 * @throws RangeError if a stage is invalid.
 */
export async function verifyInStages<V extends ProtocolTypes>(
  stages: readonly Stage<V>[],
  options: StageOptions<V> = {},
): Promise<StagedResult<V>> {
  const { seed = 1 } = options;
  if (stages.length === 0) throw new SettingError("verifyInStages needs at least one stage.");
  for (const { name, runs = 1 } of stages)
    if (!Number.isSafeInteger(runs) || runs < 1)
      throw new SettingError(`The runs of the stage "${name}" must be a positive integer, not ${runs}.`);
  const [line, start] = [new NotebookProgress(), performance.now()];
  const results: VerificationResult<V>[] = [];
  for (const [index, stage] of stages.entries()) {
    const title = `Stage ${index + 1} of ${stages.length} (${stage.name})`;
    const result = await checkStage(stage, seed, isSkipped(stage, results), (progress) =>
      line.showText(`${title}: ${progress}`, (performance.now() - start) / 1000),
    );
    results.push(result);
    if (result.outcome.kind === "violated") break;
  }
  line.end();
  return stagedResult(stages, results, options);
}

async function checkStage<V extends ProtocolTypes>(
  { model, runs }: Stage<V>,
  seed: number,
  skips: boolean,
  show: (progress: string) => void,
): Promise<VerificationResult<V>> {
  if (runs === undefined)
    return verify(model, {
      ...limits,
      // A skipped stage still has a result, which says that its search was stopped.
      shouldStop: () => skips,
      stepSeconds,
      walkers: [],
      onProgress: ({ states, reducedStates = 0 }) => show(formatCount(states + reducedStates, "state")),
    });
  return walk(model, {
    seed,
    // Keeps the later batches of neighbouring seeds apart.
    stride: 1_000,
    walks: runs,
    stepSeconds,
    walkers: [adversary(model)],
    onProgress: (progress) => show(`${progress.walks.toLocaleString("en")} of ${formatCount(runs, "run")}`),
  });
}

/** What a stage without a violation has shown. */
function findingOf<V extends ProtocolTypes>(
  stage: Stage<V>,
  result: VerificationResult<V>,
  earlier: readonly VerificationResult<V>[],
): { readonly isInconclusive: boolean; readonly text: string } {
  const { name, runs } = stage;
  const { outcome, report, vacuous, gaps } = result;
  const doubt = (why: string) => ({ isInconclusive: true, text: `Inconclusive for ${name}. ${why}` });
  if (isSkipped(stage, earlier))
    return {
      isInconclusive: true,
      text: `Skipped for ${name}, because an earlier search reached its limit on work.`,
    };
  if (runs === undefined && isOutOfWork(result))
    return doubt(
      `The search reached its limit on work after ${statesOf(report)}. ` +
        (report.warning ??
          report.growth ??
          "Look for a counter or a list that can grow without bound, or make the model smaller."),
    );
  if (outcome.kind !== (runs === undefined ? "held" : "bound reached")) return doubt(headline(result));
  if (runs !== undefined) {
    const text = `Only tried for ${name}: no violation in ${formatCount(report.walks!.walks, "random run")}.`;
    return { isInconclusive: false, text };
  }
  if (vacuous.length > 0) return doubt(`Expected but never reached: ${vacuous.join("; ")}.`);
  if (gaps.length > 0) return doubt(gaps.join(" "));
  return {
    isInconclusive: false,
    text: `Proved for ${name}: every property holds in all ${statesOf(report)}${assuming(report)}.`,
  };
}

/** @param results one for each stage, up to the first violation. */
export function stagedResult<V extends ProtocolTypes>(
  stages: readonly Stage<V>[],
  results: readonly VerificationResult<V>[],
  { seed = 1, notChecked, draw }: StageOptions<V>,
  { findings: more, doubt }: Addenda = { findings: [] },
): StagedResult<V> {
  const last = results.at(-1)!;
  if (last.outcome.kind === "violated") {
    const { name, runs } = stages[results.length - 1]!;
    const source = `Found with ${name}${runs === undefined ? "" : `, by random runs with seed ${seed}`}.`;
    // Safety must not depend on timing, so a remark that exact clocks rule this run out would only cast doubt on a real bug.
    const shown = { ...last, counterexample: { ...last.counterexample!, timing: "possible" as const } };
    const playback = draw?.(results.length - 1, shown.counterexample.script);
    return withDisplay({ verdict: "violated", results }, () => ({
      "text/html": resultHtml(shown, `<p>${escapeXml(source)}</p>`, playback),
      "text/plain": `${resultText(shown)}\n${source}`,
    }));
  }
  const findings = results.map((result, index) => findingOf(stages[index]!, result, results.slice(0, index)));
  const isDoubtful = doubt !== undefined || findings.some(({ isInconclusive }) => isInconclusive);
  const title =
    doubt?.title ??
    `No violation found in ${last.protocol}${isDoubtful ? ", but the check is inconclusive" : ""}.`;
  const sections = results.map((result, index) => {
    const evidence =
      stages[index]!.runs === undefined ? evidenceLines(result) : evidenceLines(result).slice(0, 1);
    const details = [`Bounds: ${result.bounds.join("; ")}.`, ...evidence].map(
      (text) => `<p>${escapeXml(text)}</p>`,
    );
    return `<details><summary>${escapeXml(findings[index]!.text)}</summary>${details.join("")}</details>`;
  });
  const caveats = [...more, ...(notChecked === undefined ? [] : [`Not checked: ${notChecked}`])];
  const run = doubt?.playback;
  const body = [
    run ? playbackHtml(run) : "",
    ...sections,
    ...caveats.map((text) => `<p>${escapeXml(text)}</p>`),
  ].join("");
  return withDisplay({ verdict: isDoubtful ? "inconclusive" : "passed", results }, () => ({
    "text/html": verdictHtml({ kind: "held", isDoubtful, title }, body),
    "text/plain": [
      title,
      ...(run ? [playbackText(run)] : []),
      ...findings.map(({ text }) => text),
      ...caveats,
    ].join("\n"),
  }));
}
