import {
  asStorms,
  datedLines,
  leftToSearch,
  describeViolation,
  refereeOf,
  phrasesForRun,
  phrasesOf,
  StormSightings,
  runLines,
  statesIn,
  type AnyStormTest,
  type SightingCounts,
  type AnyModel,
  shorteningSeconds,
  stopCondition,
  tellWithAnomalies,
  weakEvidenceNotes,
  timesSeen,
  StormActivity,
} from "../../verify/index.ts";
import {
  guardedModel,
  type GuardedModel,
  type GuardedProperty,
  checkpoint,
  unlessInterrupted,
  muted,
} from "../../../engine/check/index.ts";
import { runStorm, swarmStepwise, type StormFailure, type Swarm } from "../../../engine/sim/index.ts";
import { type ProtocolTypes, constraintOf, invariantsOf } from "../../../protocols/core/index.ts";
import { formatCount } from "../../../text/index.ts";
import { impureFile } from "./replay.ts";
import type { Verdict } from "./worker-client.ts";
import { withStepFaultTrace } from "./step-fault.ts";

interface FaultRunOptions {
  readonly runs: number;
  readonly seed: number;
  /** Called with the number of fault runs ("storms") completed so far. */
  readonly onProgress: (storms: number) => void;
  readonly signal: AbortSignal;
  readonly seconds?: number | undefined;
  /** Polled before each step. */
  readonly shouldStop?: () => boolean;
  /** The model's file, if it has one. A failing run is confirmed on a fresh copy. */
  readonly file?: { readonly path: string; readonly loadAgain: () => Promise<AnyModel> };
}

/** The step limit for protocols that never become quiescent while clients are still waiting. */
const maxSteps = 10_000;
/** Once all clients have their responses, a run ends after this many further steps per node. */
const idleSteps = 100;

/**
 * Simulates randomised fault runs, for models that are too large to search, and shrinks the first run that fails.
 *
 * @param customTest the file's own fault schedule, if it has one that goes beyond the model's bounds.
 */
export async function simulateFaultRuns(
  model: AnyModel,
  customTest: AnyStormTest | undefined,
  options: FaultRunOptions,
): Promise<Verdict> {
  const test = customTest ?? testOf(guardedModel(model));
  const { runs, seed, onProgress } = options;
  const { nodes } = test.storms;
  const sightings = new StormSightings(test.sometimes);
  const activity = customTest === undefined ? new StormActivity(model) : null;
  const timers = { set: new Set<string>(), rung: new Set<string>() };
  let steps = 0;
  const shouldStop = stopCondition(options);
  /** Null until a run has failed. After that, a stop request ends only the shrinking, and the failure is still reported. */
  let shouldStopShrinking: (() => boolean) | null = null;
  const protocol: typeof test.protocol = {
    name: test.protocol.name,
    initial: (self) => test.protocol.initial(self),
    step(state, input, context) {
      if (shouldStopShrinking !== null) return muted(() => test.protocol.step(state, input, context));
      checkpoint();
      if (input.kind !== "start") steps++;
      if (input.kind === "timer") timers.rung.add(input.timer);
      const transition = test.protocol.step(state, input, context);
      for (const effect of transition.effects) if (effect.kind === "set-timer") timers.set.add(effect.timer);
      return transition;
    },
  };
  const plan: Swarm<ProtocolTypes> = {
    ...test,
    untilSteps: maxSteps,
    untilIdle: idleSteps * (typeof nodes === "number" ? nodes : nodes.length),
    trace: "off",
    from: seed,
    runs,
  };
  const search = swarmStepwise({
    ...plan,
    protocol,
    properties: [...test.properties, sightings.property, ...(activity ? [activity.property] : [])],
    shouldStopShrinking: () => shouldStopShrinking!(),
    onRun({ violation }) {
      if (violation !== null) shouldStopShrinking = stopCondition({ seconds: shorteningSeconds, shouldStop });
      sightings.next();
      activity?.endStorm();
    },
  });
  for (let done = 0, since = performance.now(); ;) {
    const current = seed + sightings.counts.storms;
    const next = (): ReturnType<typeof search.next> | undefined =>
      unlessInterrupted(() => search.next(), shouldStop);
    const step = withStepFaultTrace(
      { ...plan, from: current },
      { phrases: phrasesOf(model), shouldStop },
      next,
    );
    const { runs: count = done, failure = null } = step?.value ?? {};
    if (failure !== null && customTest === undefined) await confirm(failure, plan, options);
    if (failure !== null) return failingVerdict(failure, count, model);
    if (step?.done !== false || shouldStop()) {
      const silent = model.timers === "off" ? [] : [...timers.set].filter((timer) => !timers.rung.has(timer));
      return passingVerdict(test, { ...sightings.counts, steps, silent, activity }, options, model);
    }
    if (count === done || performance.now() - since < 50) continue;
    done = count;
    onProgress(count);
    await new Promise((resolve) => setImmediate(resolve));
    since = performance.now();
  }
}

async function confirm(
  { shrunk, violation: { property } }: StormFailure<ProtocolTypes>,
  plan: Swarm<ProtocolTypes>,
  { file }: FaultRunOptions,
): Promise<void> {
  if (file === undefined) return;
  const fresh = testOf(guardedModel(await file.loadAgain()));
  if (muted(() => runStorm({ ...plan, ...fresh }, shrunk)).violation?.property !== property)
    throw impureFile(file.path, property);
}

/** Derives randomised fault runs that stay within the bounds of a model. */
const testOf = (model: GuardedModel<ProtocolTypes>): GuardedTest => ({
  protocol: model.protocol,
  properties: model.properties ?? [],
  ...(model.stepInvariants && { stepInvariants: model.stepInvariants }),
  sometimes: model.sometimes ?? [],
  storms: asStorms(model),
  referee: () => refereeOf(model),
});

interface GuardedTest extends AnyStormTest {
  readonly properties: readonly (AnyStormTest["properties"][number] &
    Pick<Partial<GuardedProperty<ProtocolTypes>>, "gap">)[];
}

interface RunStatistics extends SightingCounts {
  readonly steps: number;
  /** The timers that were set and never fired. */
  readonly silent: readonly string[];
  /** Null if the runs use their own requests instead of the model's. */
  readonly activity: StormActivity<ProtocolTypes> | null;
}

function passingVerdict(
  test: GuardedTest,
  seen: RunStatistics,
  { runs: requested, seed }: FaultRunOptions,
  model: AnyModel,
): Verdict {
  const { storms: count, decided, sometimes, steps, silent, activity } = seen;
  const unseen = sometimes.filter(({ storms }) => storms === 0).map(({ name }) => name);
  const { properties } = test;
  const open = properties.flatMap(({ gap }) => gap?.() ?? []);
  const gaps = weakEvidenceNotes({
    properties: [...properties, ...(test.stepInvariants ?? [])],
    unseen,
    gaps: [...open, ...(activity?.gaps ?? [])],
    steps,
    silent,
  });
  const ofStates = [...invariantsOf(model), ...test.sometimes.filter((property) => "state" in property)];
  const unchecked = [...ofStates, ...(model.eventually ?? [])].map(({ name }) => name);
  const constraint = constraintOf(model);
  const outcome = count < requested ? "bound reached" : gaps.length > 0 ? "vacuous" : "held";
  return {
    outcome,
    text: [
      ...gaps.map((gap) => `VACUOUS: ${gap}`),
      `No violation in ${formatCount(count, "randomised fault run")}${count === 0 ? "" : ` (seeds ${seed} to ${seed + count - 1})`}. ` +
        (gaps.length > 0
          ? "This is weak evidence, for the reasons above."
          : "This is evidence, not proof, because these are only a sample of all possible runs."),
      `Something was decided in ${decided.toLocaleString("en")} of them.`,
      ...(activity?.summary ?? []),
      ...timesSeen(sometimes.map(({ name, storms }) => [name, storms])),
      ...leftToSearch(model, ofStates),
      ...(constraint === null ? [] : [`Fault runs do not stop at the constraint "${constraint.name}".`]),
      ...((test.stepInvariants?.length ?? 0) > 0 && (model.crashes?.most ?? 0) > 0
        ? ["Step invariants do not compare the state before a crash with the state after it."]
        : []),
    ].join("\n"),
    json: {
      kind: "random",
      outcome,
      gaps,
      storms: count,
      decided,
      sometimes,
      ...activity?.counts,
      unchecked,
      seed,
      violation: null,
    },
  };
}

function failingVerdict(
  { storm, shrunk, run, violation }: StormFailure<ProtocolTypes>,
  count: number,
  model: AnyModel,
): Verdict {
  const phrases = phrasesForRun(model, run.trace);
  const narration = tellWithAnomalies(run.trace, phrases);
  const story = narration.map(({ text }, index) => `${index + 1}. ${text}`);
  const seed = storm.seed;
  const problem = describeViolation(run) ?? violation.problem;
  return {
    outcome: "violated",
    text: [
      `Violated: ${violation.property}, in run ${count} (seed ${seed}): ${problem}.`,
      `Shrinking kept ${shrunk.happenings.length} of the run's ${storm.happenings.length} requests and faults:`,
      "",
      ...runLines(datedLines(narration), statesIn(run.trace, narration, phrases)),
      "",
      `To reproduce it, run the same command with --random 1 --seed ${seed}.`,
    ].join("\n"),
    json: {
      kind: "random",
      outcome: "violated",
      storms: count,
      seed,
      violation: { ...violation, problem },
      happenings: shrunk.happenings,
      story,
    },
  };
}
