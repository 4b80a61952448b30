import {
  type Broken,
  ModelFault,
  namesOf,
  unmetIn,
  waitingProblem,
  type Loop,
  type Model,
  type Violation,
  outcomeAfter,
  muted,
  pacesIn,
  exactPace,
} from "../../engine/check/index.ts";
import {
  formatValue,
  invariantsOf,
  milliseconds,
  sameData,
  TwinError,
  type NodeId,
  type Observation,
  type Phrasebook,
  type Script,
  type ScriptAction,
  type StepSeen,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";
import type { Milestone } from "../../figures/index.ts";
import { judgesCalls, type JudgedCalls } from "../../protocols/properties/index.ts";
import {
  play,
  describeViolation,
  ScriptError,
  type Run,
  type Sentence,
  type TraceEvent,
} from "../../engine/sim/index.ts";
import { storyLines, type DrawnLap } from "./drawn-run.ts";
import { tellWithAnomalies } from "./failing-story.ts";
import { phrasesForRun } from "./field-hints.ts";
import { timingOf, type Timing } from "./timing.ts";

/** A run that violates a property, in forms that can be read, drawn, replayed and turned into a test. */
export interface Counterexample<V extends ProtocolTypes> {
  readonly property: string;
  /** What is wrong, in one sentence. */
  readonly problem: string;
  readonly kind: Violation<V>["kind"];
  readonly script: Script<V>;
  /** For an infinite run, the cycle that repeats forever. */
  readonly loop?: Loop;
  /** Where that cycle begins in {@link story}, and which span of virtual time it covers in {@link run}. */
  readonly lap?: DrawnLap;
  /** Whether the run is feasible in real time. This is not checked for infinite runs. */
  readonly timing: Timing;
  /** For a model with `time`, a sentence on which clocks drift; empty if all are exact. */
  readonly clocks?: string;
  /** The script replayed in the simulator. */
  readonly run: Run<V>;
  /** A sentence for each step. Unlike the script, it counts first starts that have effects, and crashes within an action. */
  readonly story: readonly Sentence[];
  /** The property's own account of the run, such as the client calls, one line each. */
  readonly history: readonly string[];
  /** The client calls, for drawing; null if the property is not about calls. */
  readonly calls: JudgedCalls | null;
  /** Global events that no single node observes, such as a value being chosen, for the diagram. */
  readonly milestones: readonly Milestone[];
  /** The phrases with which the run is narrated. */
  readonly phrases?: Partial<Phrasebook<V>>;
}

/**
 * Replays a violation in the simulator and narrates it.
 * @throws ModelFault if the replay does not reproduce the violation.
 */
export function counterexample<V extends ProtocolTypes>(
  model: Model<V>,
  violation: Violation<V>,
  phrases?: Partial<Phrasebook<V>>,
  asksTiming = true,
): Counterexample<V> {
  const run = muted(() => replayOf(model, violation));
  if (run.violation?.property !== violation.property) {
    throw new ModelFault(
      `The checker found a violation of "${violation.property}" that the simulator does not reproduce from the same script. Either the ` +
        "model's functions are not deterministic, or checker and simulator disagree, which is a bug in paxoslab.",
    );
  }
  const hinted = phrasesForRun(model, run.trace, phrases);
  const story = tellWithAnomalies(run.trace, hinted);
  const broken = model.properties?.find(({ name }) => name === violation.property);
  const seen = stepsSeen(run, story);
  const name = (node: NodeId): string => run.trace.names[node] ?? `node ${node}`;
  return {
    ...violation,
    problem: describeViolation(run) ?? violation.problem,
    timing:
      asksTiming && violation.loop === undefined && model.time === undefined
        ? muted(() => timingOf(model, violation.script, violation.property))
        : "possible",
    ...(model.time && { clocks: describeClocks(model, violation.script) }),
    run,
    story,
    history: broken?.history?.(seen, name) ?? [],
    calls: broken !== undefined && judgesCalls(broken) ? broken.judged(seen, name) : null,
    milestones: (broken?.unseen?.(seen) ?? []).map(({ step, words }) => ({ at: story[step - 1]!.at, words })),
    ...(violation.loop && { lap: cycleOf(violation.loop, violation.script.length, story) }),
    phrases: hinted,
  };
}

/** If one step violates both a property and an invariant, the simulator names the property, whereas the checker names the invariant. */
function replayOf<V extends ProtocolTypes>(
  model: Model<V>,
  { script, loop, property }: Violation<V>,
): Run<V> {
  const run = playIn(model, script, loop);
  if (run.violation === null || run.violation.property === property) return run;
  const broken = brokenAfter(model, script);
  return broken === null ? run : violated(run, broken);
}

/** What a script violates, in the invariant's own words if it has any. A faulty `explain` must not cost the user the counterexample. */
function brokenAfter<V extends ProtocolTypes>(model: Model<V>, script: Script<V>): Broken | null {
  const { broken, state } = outcomeAfter(model, script);
  const invariant = invariantsOf(model).find(({ name, holds }) => name === broken?.property && !holds(state));
  if (broken === null || invariant?.explain === undefined) return broken;
  const unexplained = (why: string) => ({ ...broken, problem: `${broken.problem} (its \`explain\` ${why})` });
  try {
    const problem: unknown = invariant.explain(state);
    return typeof problem === "string"
      ? { ...broken, problem }
      : unexplained(`returned ${formatValue(problem)}`);
  } catch (error) {
    return unexplained(`threw ${String(error)}`);
  }
}

/** Describes the drifting clocks, as in "Clocks that run 10 % slow: Ann." */
function describeClocks<V extends ProtocolTypes>(model: Model<V>, script: Script<V>): string {
  const paces = pacesIn(model, script) ?? [];
  const share = `${Number(((model.time?.drift ?? 0) * 100).toPrecision(3))} %`;
  const nodeNames = (isThis: (pace: number) => boolean): string =>
    namesOf(model)
      .filter((_, node) => isThis(paces[node] ?? exactPace))
      .join(", ");
  const [slow, fast] = [nodeNames((pace) => pace > exactPace), nodeNames((pace) => pace < exactPace)];
  return [
    ...(slow === "" ? [] : [`Clocks that run ${share} slow: ${slow}.`]),
    ...(fast === "" ? [] : [`Clocks that run ${share} fast: ${fast}.`]),
  ].join(" ");
}

function stepsSeen<V extends ProtocolTypes>(
  { trace }: Run<V>,
  story: readonly Sentence[],
): readonly StepSeen<V>[] {
  return story.flatMap(({ from, to }, index) =>
    trace.events.slice(from, to).flatMap((event) => {
      const observation = observationIn(event);
      return observation === null || !("node" in event)
        ? []
        : [{ step: index + 1, node: event.node, event: observation }];
    }),
  );
}

/** The virtual time between consecutive actions in a replay. */
const pace = milliseconds(10);

/**
 * Locates the cycle of a script in its narration.
 * @param length the length of the script.
 */
export function cycleOf({ from, rise }: Loop, length: number, story: readonly Sentence[]): DrawnLap {
  const begin = (from + 0.5) * pace;
  return {
    from: begin,
    to: (length + 0.5) * pace,
    sentence: story.findIndex(({ at }) => at > begin),
    ...(rise !== undefined && { rise }),
  };
}

/** The run that results from playing a script in a model. */
export interface PlayedRun<V extends ProtocolTypes> extends Run<V> {
  /** If an action was impossible, a sentence that says why; the run then ends before that action. Otherwise null. */
  readonly impossible: string | null;
}

/**
 * Replays a script against a model's protocol and properties. It stops at the first action that is not possible,
 * since a counterexample may no longer be feasible after a fix.
 *
 * @param loop where the cycle begins, if the end of the script repeats forever.
 */
export function playIn<V extends ProtocolTypes>(
  model: Model<V>,
  script: Script<V>,
  loop?: Loop,
): PlayedRun<V> {
  const { protocol, nodes, properties = [] } = model;
  const network = model.network?.kind === "set" ? ({ network: "set" } as const) : {};
  const written = script.map((action) => withOriginalKeyOrder(model, action));
  const playing = (actions: Script<V>): Run<V> =>
    play({ protocol, nodes, properties, script: actions, pace, ...network });
  try {
    return { ...withModelViolations(model, script, playing(written), loop), impossible: null };
  } catch (error) {
    if (error instanceof TwinError) throw new ModelFault(error.message, { cause: error });
    if (!(error instanceof ScriptError)) throw error;
    return { ...playing(written.slice(0, error.position - 1)), impossible: error.message };
  }
}

/** Restores the model's key order in a request, because a script has its keys sorted. */
function withOriginalKeyOrder<V extends ProtocolTypes>(
  { requests = [] }: Model<V>,
  action: ScriptAction<V>,
): ScriptAction<V> {
  if (action.kind !== "request") return action;
  const { request } = requests.find((other) => sameData(other.request, action.request)) ?? action;
  return { ...action, request };
}

/** Formats the result of {@link playIn} as plain text: the steps of the run, followed by any violation. */
export function playedText<V extends ProtocolTypes>(run: PlayedRun<V>): string {
  const story = storyLines(tellWithAnomalies(run.trace).map(({ text }) => text));
  return [...story, "", endingOf(run)].join("\n");
}

/** Summarises the outcome of a replay in one sentence. */
export function endingOf<V extends ProtocolTypes>(run: PlayedRun<V>): string {
  const { violation, impossible } = run;
  if (violation !== null) return `Violated: ${violation.property}: ${describeViolation(run)}.`;
  return impossible === null
    ? "This run violates no property."
    : `This run is not possible here, and no property is violated up to that point. ${impossible}`;
}

/**
 * Adds the violations that the simulator cannot detect: false invariants, and `eventually` properties that stay
 * pending.
 */
function withModelViolations<V extends ProtocolTypes>(
  model: Model<V>,
  script: Script<V>,
  run: Run<V>,
  loop?: Loop,
): Run<V> {
  // The simulator does not evaluate invariants on the global state.
  const hasInvariants = (model.invariants ?? model.stepInvariants) !== undefined;
  const untrue = run.violation === null && hasInvariants ? brokenAfter(model, script) : null;
  if (untrue !== null) return violated(run, untrue);
  if (run.violation !== null || model.eventually === undefined) return run;
  const unmet = unmetIn(model, script, loop);
  if (unmet === null) return run;
  const { property, state } = unmet;
  const isUp = state.nodes.map((node) => node.isUp);
  const problem = waitingProblem(model, property.name, isUp, loop !== undefined);
  return violated(run, { property: property.name, problem });
}

const violated = <V extends ProtocolTypes>(run: Run<V>, broken: Broken): Run<V> => ({
  ...run,
  ended: "violation",
  violation: { ...broken, seed: null, at: run.endedAt, events: run.trace.events.length },
});

/** Converts a trace event to an observation; null for faults and for setting a timer. */
function observationIn<V extends ProtocolTypes>(event: TraceEvent<V>): Observation<V> | null {
  switch (event.kind) {
    case "deliver":
      return { kind: "message", from: event.from, message: event.message };
    case "start":
      return { kind: "start", persisted: event.persisted };
    case "timer":
    case "cancel-timer":
      return { kind: event.kind, timer: event.timer };
    case "request":
      return { kind: "request", request: event.request };
    case "persist":
      return { kind: "persist", value: event.value };
    case "send":
      return { kind: "send", to: event.to, message: event.message };
    case "decide":
      return { kind: "decide", decision: event.decision };
    default:
      return null;
  }
}
