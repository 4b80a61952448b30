// `verify --rounds` for a model that was built with `withClients`.
import {
  asTest,
  counterexample,
  frozenClockNotes,
  inRounds,
  leftToSearch,
  phrasesOf,
  shorteningSeconds,
  runLines,
  statesIn,
  stopCondition,
  StormSightings,
  storyLines,
  tellWithAnomalies,
  timesSeen,
  weakEvidenceNotes,
  type AnyModel,
  type ModelSource,
  type Recording,
} from "../../verify/index.ts";
import {
  guardedModel,
  ModelFault,
  muted,
  type ClientPlan,
  type StepFault,
} from "../../../engine/check/index.ts";
import {
  messageStorm,
  randomSchedules,
  recordSchedule,
  runSchedule,
  scriptOf,
  shrinkSchedule,
  type Schedule,
  type System,
} from "../../../engine/rounds/index.ts";
import { constraintOf, invariantsOf } from "../../../protocols/core/index.ts";
import { formatCount } from "../../../text/index.ts";
import { recordingOf } from "./formats.ts";
import type { Verdict } from "./worker-client.ts";

export interface RoundsOptions {
  /** The budget in steps of servers. */
  readonly steps: number;
  readonly seed: number;
  readonly seconds?: number | undefined;
  readonly shouldStop: () => boolean;
  readonly onProgress: (line: string) => void;
  /** What a saved run refers to. */
  readonly subject: Recording["subject"];
}

/** Returns a function that reports the steps so far, at most ten times a second. */
export function progressReporter({ onProgress }: RoundsOptions): (label: string, steps: number) => void {
  let since = performance.now();
  return (label, steps) => {
    if (performance.now() - since < 100) return;
    since = performance.now();
    onProgress(`${label}: ${formatCount(steps, "step")} (Ctrl-C stops and reports)`);
  };
}

export const onlyASample =
  "This is evidence, not proof, because these are only a sample of all possible runs.";

/** @param source how a generated test imports the model. */
export function searchInRounds(
  author: AnyModel,
  plan: ClientPlan,
  options: RoundsOptions,
  source: ModelSource,
): Verdict {
  const model = guardedModel(author);
  const { system, profile, readsClock } = inRounds(model, plan);
  const sightings = new StormSightings(model.sometimes ?? []);
  const watched = { ...system, properties: [...system.properties!, sightings.property] };
  const [shouldStop, report] = [stopCondition(options), progressReporter(options)];
  const schedules = randomSchedules(profile, options.seed);
  const seen = { runs: 0, steps: 0, calls: 0, answered: 0 };
  while (seen.steps < options.steps && !shouldStop()) {
    const schedule = schedules.next().value;
    const { problem, steps, calls } = muted(() => runSchedule(watched, schedule));
    sightings.next();
    seen.runs++;
    seen.steps += steps;
    seen.calls += calls.length;
    seen.answered += calls.filter(({ returnedAt }) => returnedAt !== null).length;
    if (problem !== null)
      return failingVerdict(author, system, shrunk(system, schedule, options), {
        ...options,
        ...seen,
        source,
      });
    report("Adversarial runs", seen.steps);
  }
  const { sometimes } = sightings.counts;
  const gaps = weakEvidenceNotes({
    properties: [...(model.properties ?? []), ...(model.stepInvariants ?? [])],
    unseen: sometimes.filter(({ storms }) => storms === 0).map(({ name }) => name),
    gaps: (model.properties ?? []).flatMap(({ gap }) => gap() ?? []),
    steps: seen.steps,
    silent: [],
  });
  const ofStates = [...invariantsOf(model), ...(model.sometimes ?? []).filter((one) => "state" in one)];
  const constraint = constraintOf(model);
  const isStopped = seen.steps < options.steps;
  const finalOutcome = readsClock() ? "not decided" : gaps.length > 0 ? "vacuous" : "held";
  const outcome = isStopped ? "bound reached" : finalOutcome;
  const text = [
    ...gaps.map((gap) => `VACUOUS: ${gap}`),
    ...(isStopped ? [stoppedEarly(options)] : []),
    ...(readsClock() ? [`Not decided: ${frozenClockNotes[0]}`] : []),
    `No violation in ${formatCount(seen.runs, "adversarial run")} (${formatCount(seen.steps, "step")}, seed ${options.seed}). ${onlyASample}`,
    `Clients made ${formatCount(seen.calls, "call")}, of which ${seen.answered.toLocaleString("en")} got an answer.`,
    ...timesSeen(sometimes.map(({ name, storms }) => [name, storms])),
    ...leftToSearch(model, ofStates),
    ...(constraint === null ? [] : [`These runs do not stop at the constraint "${constraint.name}".`]),
  ].join("\n");
  const unchecked = [...ofStates, ...(model.eventually ?? [])].map(({ name }) => name);
  return {
    outcome,
    text,
    json: { kind: "rounds", outcome, seed: options.seed, ...seen, gaps, unchecked, violation: null },
  };
}

const stoppedEarly = ({ steps, shouldStop }: RoundsOptions): string =>
  `The search ${shouldStop() ? "was interrupted" : "reached --max-seconds"} before it had taken its ${formatCount(steps, "step")}.`;

/** A stop request or the time limit ends the shrinking, but the failure is still reported. */
function shrunk(system: System, schedule: Schedule, { shouldStop }: RoundsOptions): Schedule {
  const shrinking = shrinkSchedule(
    () => system,
    schedule,
    stopCondition({ seconds: shorteningSeconds, shouldStop }),
  );
  for (;;) {
    const next = muted(() => shrinking.next());
    if (next.done === true) return next.value;
  }
}

/** @throws StepFault if the run ends because a step breaks its contract. */
function failingVerdict(
  model: AnyModel,
  system: System,
  schedule: Schedule,
  {
    seed,
    runs,
    steps,
    subject,
    source,
  }: RoundsOptions & { readonly runs: number; readonly source: ModelSource },
): Verdict {
  const run = recordSchedule(system, schedule);
  const again = `To reproduce it, run the same command with --seed ${seed}`;
  if (run.problem?.kind === "contract") {
    const story = storyLines(
      tellWithAnomalies(run.trace, phrasesOf(model), run.taken).map(({ text }) => text),
    );
    throw (run.problem.error.cause as StepFault).withLines([
      "",
      "The last step of this run is the one that fails:",
      ...story,
      "",
      `${again}.`,
    ]);
  }
  if (run.problem?.kind !== "property") throw notRepeatable(run.problem?.kind === "message storm");
  const script = muted(() => scriptOf(run, model.protocol));
  const found = counterexample(model, { ...run.problem, kind: "always", script });
  const { property, problem, history } = found;
  const story = found.story.map(({ text }) => text);
  return {
    outcome: "violated",
    text: [
      `Violated: ${property}, in adversarial run ${runs}: ${problem}.`,
      "",
      ...runLines(story, statesIn(found.run.trace, found.story, found.phrases)),
      ...(history.length > 0 ? ["", ...history] : []),
      "",
      `${again}, or keep it with --save.`,
    ].join("\n"),
    json: { kind: "rounds", outcome: "violated", seed, runs, steps, violation: { property, problem }, story },
    recording: recordingOf(found, subject),
    test: asTest(found, source),
  };
}

const notRepeatable = (isStorm: boolean): ModelFault =>
  new ModelFault(
    isStorm
      ? messageStorm
      : "A run violated a property, but did not when it was repeated, so the model is not deterministic.",
  );
