import {
  exactSymmetry,
  explorer,
  racingExplorer,
  vacuous,
  type Explorer,
  type Limits,
  type Model,
  type Report,
  type SavedSearch,
  type Violation,
  askInOtherOrders,
  Interruption,
  interruptWhen,
  requireKeys,
  stepLimits,
  withServerRequests,
  withWorkMeter,
  WorkMeter,
} from "../../engine/check/index.ts";
import {
  type Phrasebook,
  type Protocol,
  type ProtocolTypes,
  invariantsOf,
} from "../../protocols/core/index.ts";
import { withDisplay } from "../../figures/index.ts";
import { escapeXml } from "../../text/index.ts";
import { counterexample, type Counterexample } from "./counterexample.ts";
import { followUpSeconds, shorteningSeconds, stopCondition } from "./deadline.ts";
import { NotebookProgress, resultHtml, typicalRunsHtml } from "./display.ts";
import { describeBounds, weakEvidenceNotes, type Progress } from "./effort.ts";
import { explainingFaults } from "./faulty-run.ts";
import { search, type Drivable, type SearchOptions } from "./search.ts";
import { withSecondOpinion } from "./second-opinion.ts";
import { withWatchdog, type Watch } from "./step-watchdog.ts";
import { outcomeOf, resultText, type Outcome, type VerificationResult } from "./result.ts";
import {
  branchingWalker,
  localWalker,
  reportOfWalks,
  shareWalks,
  defaultWalks,
  ConcurrentWalks,
  type Walker,
  type WalkOptions,
} from "./walk.ts";

/** Options of {@link verify}: limits on the search, how to save and resume it, and how to describe a counterexample. */
export interface VerifyOptions<V extends ProtocolTypes> extends SearchOptions {
  /** The phrasebook with which to narrate counterexamples. */
  readonly phrases?: Partial<Phrasebook<V>>;
  /**
   * Loads a fresh copy of the protocol's code. After the search, some steps are repeated on a few such copies, to detect code
   * that caches results outside its state.
   */
  readonly again?: () => Promise<Protocol<V>>;
  /** A saved search to resume. `verify` throws a ChangedModelError if it belongs to a different model. */
  readonly resume?: SavedSearch;
  /** Called if a limit stops the search, with the data needed to resume it, or with null if it cannot be saved. */
  readonly keep?: (saved: SavedSearch | null) => Promise<void>;
  /**
   * By default, a randomised search that branches from new situations runs alongside once the search has become long, taking
   * turns with random walks, and a violation ends them all. With `off` neither runs and only the exact search reports
   * violations, so every counterexample is a shortest one.
   */
  readonly walks?: "beside the search" | "off";
  /**
   * By default, a reduced search takes turns with the exact one wherever it is sound, and finishes far larger models. With `exact`
   * it does not, so that `states` counts the states of the model. `depth` and `resume` imply this.
   */
  readonly exact?: boolean;
  /** Walkers, such as worker threads, that take random walks alongside the search instead. @internal */
  readonly walkers?: readonly Walker<V>[];
  /** Stops the search after this much counted work, in units of about a microsecond. @internal */
  readonly effort?: number;
}

const optionKeys: Readonly<Record<keyof VerifyOptions<ProtocolTypes>, true>> = {
  phrases: true,
  depth: true,
  states: true,
  megabytes: true,
  seconds: true,
  onProgress: true,
  signal: true,
  shouldStop: true,
  again: true,
  resume: true,
  keep: true,
  walks: true,
  exact: true,
  walkers: true,
  effort: true,
  help: true,
  stepSeconds: true,
};

/**
 * Model-checks a protocol by exploring every run that the model allows. The result displays itself in a notebook.
 * The search yields to the event loop several times a second, so `options.signal` or a notebook's stop button can
 * cancel it.
 *
 * @throws StepFault if the protocol's code breaks its contract.
 * @throws ModelFault if another function of the model breaks its contract, or any of them does not return within ten seconds.
 * @throws RangeError if the model or the options are invalid.
 * @example
 * const result = await verify(singleDecreeModel({ nodes: 3, proposers: 2, ballots: 2 }));
 * console.log(result.outcome.kind); // "held"
 */
export async function verify<V extends ProtocolTypes>(
  model: Model<V>,
  options: VerifyOptions<V> = {},
): Promise<VerificationResult<V>> {
  requireKeys("option", options, Object.keys(optionKeys));
  const { stepSeconds = stepLimits.seconds, seconds = Infinity } = options;
  const start = performance.now();
  // A check that starts again gets only the time that is left.
  const secondsLeft = (): number => seconds - (performance.now() - start) / 1000;
  return withWatchdog(
    stepSeconds,
    async (watch) => searchModel(withServerRequests(model), { ...options, seconds: secondsLeft() }, watch),
    // This leaves part of the time for a search without speculation.
    Math.max(1, seconds / 2),
  );
}

async function searchModel<V extends ProtocolTypes>(
  model: Model<V>,
  options: VerifyOptions<V>,
  watch: Watch,
): Promise<VerificationResult<V>> {
  const line = new NotebookProgress();
  const {
    phrases,
    again,
    resume,
    keep,
    exact = false,
    effort = Infinity,
    walks = options.depth === undefined && model.time === undefined ? "beside the search" : "off",
    walkers = [branchingWalker(model, true)],
    onProgress = (progress: Progress): void => line.show(progress),
    ...others
  } = options;
  const shouldStop = stopCondition(options);
  let exploration!: Explorer<V>;
  let latest: Report<V>;
  const begin = (limits: Limits): Drivable<Report<V>> => {
    const meter = effort === Infinity ? undefined : new WorkMeter(effort);
    const within = meter ? { ...limits, shouldStop: () => shouldStop() || meter.isSpent } : limits;
    exploration =
      exact || resume !== undefined
        ? explorer(model, within, resume)
        : racingExplorer(model, within, walks === "off");
    return {
      advance: (states) =>
        explainingFaults(model, () => withWorkMeter(meter, () => exploration.advance(states))),
      report: () => (latest = exploration.report()),
      willBeSaved: keep !== undefined,
    };
  };
  const beside = new ConcurrentWalks(walkers, { shouldStop, watch, megabytes: options.megabytes });
  // A search that continues although it has a violation is looking for a shorter one.
  let shortening: (() => boolean) | undefined;
  const meanwhile = (progress: Progress): boolean =>
    latest.violation === null
      ? walks !== "off" && beside.follow(progress)
      : (shortening ??= stopCondition({ seconds: shorteningSeconds }))();
  const searched = await search(begin, { ...others, onProgress }, meanwhile, watch).finally(() =>
    beside.end(),
  );
  let report = await beside.addTo(searched.report);
  line.end();
  if (again !== undefined) {
    const deadline = stopCondition({
      shouldStop,
      seconds: report.violation === null ? Infinity : followUpSeconds,
    });
    const isChecked = await checkWithFreshCopies(exploration, again, deadline);
    if (!isChecked && report.ended === "exhausted") report = { ...report, ended: "stopped" };
  }
  report = await withSecondOpinion(model, { report, calls: exploration.calls }, shouldStop, watch);
  const { violation } = report;
  if (violation === null && report.ended !== "exhausted") await keep?.(exploration.save?.() ?? null);
  const found = violation && narrated(model, violation, phrases, shouldStop, watch);
  return verificationResult({ ...searched, model, report, counterexample: found, phrases });
}

/** The analysis of a counterexample's timing may take steps that the search has not reached. */
const narrated = <V extends ProtocolTypes>(
  model: Model<V>,
  violation: Violation<V>,
  phrases: Partial<Phrasebook<V>> | undefined,
  shouldStop: () => boolean,
  watch: Watch,
): Counterexample<V> =>
  watch(
    () => interruptWhen(shouldStop, () => counterexample(model, violation, phrases)),
    2 * followUpSeconds,
  );

/** Repeats steps on fresh copies of the code, to detect data kept in module variables. Returns false if it was stopped early. */
async function checkWithFreshCopies<V extends ProtocolTypes>(
  exploration: Explorer<V>,
  again: () => Promise<Protocol<V>>,
  shouldStop: () => boolean,
): Promise<boolean> {
  if (shouldStop()) return false;
  try {
    await askInOtherOrders((copy) => interruptWhen(shouldStop, () => exploration.askAgain?.(copy)), again);
    return true;
  } catch (error) {
    if (error instanceof Interruption) return false;
    throw error;
  }
}

/**
 * Takes random walks through a model that is too large to search, until one violates a property. The result displays
 * itself in a notebook.
 * @throws StepFault if the protocol's code breaks its contract.
 * @throws RangeError if the model is invalid.
 */
export async function walk<V extends ProtocolTypes>(
  model: Model<V>,
  options: WalkOptions<V> = {},
): Promise<VerificationResult<V>> {
  const { stepSeconds = stepLimits.seconds, ...others } = options;
  return withWatchdog(stepSeconds, async (watch) => walkModel(withServerRequests(model), others, watch));
}

async function walkModel<V extends ProtocolTypes>(
  model: Model<V>,
  { phrases, walkers = [localWalker(model)], ...plan }: WalkOptions<V>,
  watch: Watch,
): Promise<VerificationResult<V>> {
  const start = performance.now();
  const shouldStop = stopCondition(plan);
  const walked = reportOfWalks(await shareWalks(walkers, { ...plan, watch }));
  const seconds = (performance.now() - start) / 1000;
  const findings = { model, seconds, phrases };
  const { violation, walks, gaps } = walked;
  if (violation !== null) {
    const found = narrated(model, violation, phrases, shouldStop, watch);
    return verificationResult({ ...findings, report: walked, counterexample: found });
  }
  await withSecondOpinion(model, { report: walked }, shouldStop, watch);
  const report: Report<V> = {
    ...walked,
    ended: walks.walks < (plan.walks ?? defaultWalks) || shouldStop() ? "stopped" : "walks ended",
    gaps: weakEvidenceNotes({ properties: propertiesOf(model), unseen: [], gaps, steps: walks.steps }),
    undecided: (model.eventually ?? []).map(({ name }) => name),
  };
  return verificationResult({ ...findings, report, counterexample: null });
}

export interface SearchFindings<V extends ProtocolTypes> {
  readonly model: Model<V>;
  readonly report: Report<V>;
  readonly seconds: number;
  /** For a resumed search, the number of states that had already been found. */
  readonly before?: number;
  readonly counterexample: Counterexample<V> | null;
  readonly phrases?: Partial<Phrasebook<V>> | undefined;
}

export function verificationResult<V extends ProtocolTypes>(
  findings: SearchFindings<V>,
): VerificationResult<V> {
  const { model, report, seconds, before = 0, counterexample, phrases } = findings;
  // The bounds mention symmetry only if it explains the exact search's count of states.
  const { symmetry: _, ...asymmetric } = model;
  const found: VerificationResult<V> = {
    outcome: outcomeInTime(report, counterexample),
    protocol: model.protocol.name,
    properties: propertiesOf(model),
    bounds: describeBounds(report.search === "reduced" || !exactSymmetry(model) ? asymmetric : model, report),
    report,
    seconds,
    statesPerSecond: Math.round((report.states - before) / Math.max(seconds, 1e-6)),
    vacuous: isCutShort(report) ? [] : vacuous(report),
    gaps: report.gaps,
    counterexample,
  };
  return withDisplay(found, () => ({
    "text/html": resultHtml(found, typicalRunsHtml(model, phrases)),
    "text/plain": resultText(found),
  }));
}

/** Whether a search has reached a limit, so that what it has not found may still be reachable. */
const isCutShort = <V extends ProtocolTypes>({ ended }: Report<V>): boolean =>
  !["exhausted", "violation", "runs cut off", "walks ended"].includes(ended);

function outcomeInTime<V extends ProtocolTypes>(
  report: Report<V>,
  counterexample: Counterexample<V> | null,
): Outcome {
  const outcome = outcomeOf(report);
  if (outcome.kind === "held" && report.readsClock) return { kind: "not decided" };
  if (outcome.kind === "violated" && counterexample?.timing === "unknown")
    return { ...outcome, kind: "not decided" };
  return outcome;
}

/** The names of all safety and liveness properties of a model. */
export const propertiesOf = <V extends ProtocolTypes>(model: Model<V>): readonly string[] =>
  [
    ...(model.properties ?? []),
    ...invariantsOf(model),
    ...(model.stepInvariants ?? []),
    ...(model.eventually ?? []),
  ].map(({ name }) => name);

/** The results by version. They display themselves together. */
export type VersionResults<V extends ProtocolTypes, Version extends string> = Readonly<
  Record<Version, VerificationResult<V>>
>;

/**
 * Verifies several versions of a protocol for comparison, such as one with a bug and one with its fix. Give all of
 * their models the same bounds.
 */
export async function verifyVersions<V extends ProtocolTypes, Version extends string>(
  versions: Readonly<Record<Version, Model<V>>>,
  options: VerifyOptions<V> = {},
): Promise<VersionResults<V, Version>> {
  const results: [string, VerificationResult<V>][] = [];
  for (const [version, model] of Object.entries<Model<V>>(versions)) {
    results.push([version, await verify(model, options)]);
  }
  return withDisplay(Object.fromEntries(results) as VersionResults<V, Version>, () => ({
    "text/html": results
      .map(([version, result]) => `<p><strong>${escapeXml(version)}</strong></p>${resultHtml(result)}`)
      .join(""),
    "text/plain": results.map(([version, result]) => `${version}\n${resultText(result)}`).join("\n\n"),
  }));
}
