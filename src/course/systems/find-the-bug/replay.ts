import { formatBallot, formatData, type Script, type ScriptAction } from "../../../protocols/core/index.ts";
import type { Tallies } from "../../../protocols/properties/index.ts";
import { singleDecreePhrases } from "../../../protocols/single-decree/index.ts";
import { apply, initialOutcome, type SystemState } from "../../../engine/check/index.ts";
import { play, describeTrace } from "../../../engine/sim/index.ts";
import { formatList } from "../../../text/index.ts";
import { quorums, suspects, type Suspect, type SuspectName, type V } from "./suspects.ts";
import { formatStep, linesOf, parseStep, StepError, type Step } from "./steps.ts";

/** The result of replaying a schedule. */
export interface Replay {
  readonly suspect: SuspectName;
  /** The steps that were taken. */
  readonly script: Script<V>;
  /** The property that the last step violated, and how, or null if none was. Later steps are ignored. */
  readonly broken: { readonly property: string; readonly problem: string } | null;
  /** A sentence explaining why the next line could not be played, or null if every line was. */
  readonly impossible: string | null;
  readonly state: SystemState<V>;
  /** The values that a majority accepted in a single ballot, in ballot order. */
  readonly chosen: readonly string[];
  /** The steps that are possible next, written as schedule lines. */
  readonly next: readonly string[];
}

/** The limit on a schedule's length. Twenty steps are enough to expose each suspect. */
const maxSteps = 500;

/**
 * Replays a learner's schedule against one of the buggy implementations. A schedule is text with one step per
 * line:
 *
 *   ask Bandra
 *   deliver prepare from Bandra to Kurla
 *   crash Kurla
 *
 * Each line is matched against the actions that are enabled in the model checker's current state. The replay
 * stops at the first violation, or at the first line that matches no action or several.
 *
 * Invariant: `state` is the result of applying `script` to the initial state.
 */
export function replay(name: SuspectName, schedule: string): Replay {
  const suspect = suspects[name];
  const { model } = suspect;
  let { state } = initialOutcome(model);
  const script: ScriptAction<V>[] = [];
  const result = (ending: Partial<Pick<Replay, "broken" | "impossible">>): Replay => {
    const possible = enabledActions(suspect, state);
    const next = possible.map((action) => formatStep(action, model.nodes, possible));
    const chosen = chosenIn(suspect, state);
    return { suspect: name, script, broken: null, impossible: null, state, chosen, next, ...ending };
  };
  for (const [index, line] of linesOf(schedule).entries()) {
    if (index === maxSteps) return result({ impossible: `The schedule has more than ${maxSteps} steps.` });
    try {
      const action = actionFor(parseStep(line, model.nodes), suspect, state);
      const outcome = apply(model, state, action);
      state = outcome.state;
      script.push(action);
      if (outcome.broken !== null) return result({ broken: outcome.broken });
    } catch (error) {
      if (!(error instanceof StepError)) throw error;
      return result({ impossible: `Step ${index + 1}, “${line}”: ${error.message}.` });
    }
  }
  return result({});
}

/** Reads the chosen values from the vote tallies that the "at most one value is chosen" property keeps. */
function chosenIn({ model }: Suspect, { memories }: SystemState<V>): readonly string[] {
  const votes = memories[model.properties!.findIndex(({ name }) => name === "at most one value is chosen")];
  const chosen = (votes as Tallies).filter(({ voters }) => quorums.isPhase2Quorum(voters));
  return chosen.map(({ value }) => value as string);
}

/** Every enabled action, including those that would change nothing. */
function enabledActions({ model }: Suspect, state: SystemState<V>): readonly ScriptAction<V>[] {
  const nodeActions = state.nodes.flatMap(({ isUp, timers }, node): readonly ScriptAction<V>[] => {
    if (!isUp) return [{ kind: "restart", node, disk: "kept" }];
    const mayCrash =
      state.faultsLeft.crashes > 0 &&
      model.listeners?.includes(node) !== true &&
      model.crashes?.nodes?.includes(node) !== false;
    return [
      ...timers.map((timer) => ({ kind: "timer" as const, node, timer })),
      ...(mayCrash ? [{ kind: "crash" as const, node }] : []),
    ];
  });
  return [
    ...state.requestsLeft
      .filter(({ node }) => state.nodes[node]!.isUp)
      .map((request) => ({ kind: "request" as const, ...request })),
    ...state.inFlight
      .filter(({ to }) => state.nodes[to]!.isUp)
      .map((envelope) => ({ kind: "deliver" as const, ...envelope })),
    ...nodeActions,
  ];
}

/**
 * Finds the enabled action that a step refers to.
 *
 * @throws StepError if there is none, or more than one.
 */
function actionFor(step: Step, suspect: Suspect, state: SystemState<V>): ScriptAction<V> {
  const possible = enabledActions(suspect, state);
  const found = possible.filter((action) => matchesStep(step, action));
  const [action, ...others] = found;
  if (action === undefined) throw new StepError(explainImpossible(step, suspect, state));
  if (others.length > 0) {
    const { nodes } = suspect.model;
    const lines = found.map((candidate) => `“${formatStep(candidate, nodes)}”`);
    throw new StepError(`several such messages are in flight; write ${lines.join(" or ")}`);
  }
  return action;
}

function matchesStep(step: Step, action: ScriptAction<V>): boolean {
  if (step.kind !== "deliver") {
    const kind = step.kind === "ask" ? "request" : step.kind;
    return action.kind === kind && action.node === step.ward;
  }
  return (
    action.kind === "deliver" &&
    action.from === step.from &&
    action.to === step.to &&
    action.message.kind === step.message &&
    (step.ballot === null || formatBallot(action.message.ballot) === step.ballot)
  );
}

function explainImpossible(step: Step, { model }: Suspect, state: SystemState<V>): string {
  const name = (node: number): string => model.nodes[node]!;
  const isDown = (node: number): boolean => !state.nodes[node]!.isUp;
  if (step.kind === "deliver") {
    const { from, to } = step;
    if (isDown(to)) return `${name(to)} is down`;
    const inFlight = state.inFlight.filter((envelope) => envelope.from === from && envelope.to === to);
    const descriptions = inFlight.map(({ message }) => `${message.kind} ${formatBallot(message.ballot)}`);
    return `no such message is in flight (from ${name(from)} to ${name(to)}: ${formatList(descriptions) || "none"})`;
  }
  const nodeName = name(step.ward);
  if (step.kind === "restart") return `${nodeName} is not down`;
  if (isDown(step.ward)) return `${nodeName} is down`;
  if (model.listeners?.includes(step.ward) === true) return `${nodeName} is only a learner`;
  switch (step.kind) {
    case "ask":
      return `${nodeName} has already been asked to propose`;
    case "timer":
      return `${nodeName} has no timer running`;
    case "crash": {
      const maxCrashes = model.crashes?.most ?? 0;
      return maxCrashes === 0 ? "this suspect allows no crashes" : "only one crash is allowed";
    }
  }
}

/** Formats a replay as text: the steps taken, each acceptor's state, and the possible next steps. */
export function replayText(replay: Replay): string {
  const { suspect, script, broken, impossible, next } = replay;
  const { protocol, nodes } = suspects[suspect].model;
  const narration = describeTrace(play({ protocol, nodes, script }).trace, singleDecreePhrases);
  return [
    ...narration.map(({ text }, index) => `${String(index + 1).padStart(3)}. ${text}`),
    ...(narration.length === 0 ? ["Nothing has happened yet."] : []),
    "",
    ...(broken === null ? [] : [`Violation: ${broken.problem}.`]),
    ...(impossible === null ? [] : [impossible]),
    ...(broken === null
      ? [...describeAcceptors(replay), "", "What can happen next:", ...next.map((line) => `  ${line}`)]
      : []),
  ].join("\n");
}

function describeAcceptors({ suspect, state }: Replay): readonly string[] {
  const { nodes, listeners = [] } = suspects[suspect].model;
  return state.nodes.flatMap(({ isUp, state: nodeState }, node) => {
    if (listeners.includes(node)) return [];
    if (!isUp || nodeState === null) return [`${nodes[node]} is down`];
    const { promised, accepted } = nodeState.acceptor;
    return [`${nodes[node]}: promised ${formatBallot(promised)}, accepted ${formatData(accepted)}`];
  });
}
