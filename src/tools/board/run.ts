import {
  apply,
  arriving,
  initialOutcome,
  isWithin,
  pacesIn,
  successors,
  type Model,
  type Outcome,
} from "../../engine/check/index.ts";
import { sameData, type ProtocolTypes, type Script, type ScriptAction } from "../../protocols/core/index.ts";
import type { Step } from "../verify/moves.ts";

/** A run of a model that grows one action at a time, by the checker's reference semantics. It ends at its first violation. */
export interface BoardRun<V extends ProtocolTypes> extends Pick<Outcome<V>, "state" | "broken"> {
  readonly model: Model<V>;
  readonly steps: readonly Step<V>[];
}

/** A tap asks for nearly the same run several times, so the steps that it shares with the latest are not taken again. */
const latestRuns = new WeakMap<object, unknown>();

/** The run of the model's `startAfter`, followed by a script whose actions are known to be possible. */
export function runOf<V extends ProtocolTypes>(model: Model<V>, script: Script<V> = []): BoardRun<V> {
  const actions = [...(model.startAfter ?? []), ...script];
  // With clocks, the initial state depends on the whole script.
  const known = (model.time === undefined && (latestRuns.get(model) as BoardRun<V> | undefined)?.steps) || [];
  const firstOther = known.findIndex(({ action }, index) => action !== actions[index]);
  const steps = firstOther === -1 ? known : known.slice(0, firstOther);
  const { state, broken } = steps.at(-1)?.outcome ?? initialOutcome(model, pacesIn(model, script));
  const run = actions.slice(steps.length).reduce(take<V>, { model, steps, state, broken });
  if (steps.length < actions.length) latestRuns.set(model, run);
  return run;
}

export function take<V extends ProtocolTypes>(run: BoardRun<V>, action: ScriptAction<V>): BoardRun<V> {
  const { model, steps, state: before } = run;
  const outcome = apply(model, before, action);
  return {
    model,
    steps: [...steps, { action, before, outcome }],
    state: outcome.state,
    broken: outcome.broken,
  };
}

/** Like {@link take}, but returns null if the run has ended, or if the action is impossible or exceeds the model's bounds. */
export function attempt<V extends ProtocolTypes>(
  run: BoardRun<V>,
  action: ScriptAction<V>,
): BoardRun<V> | null {
  if (run.broken !== null || !isEnabled(run, action)) return null;
  const next = take(run, action);
  return isWithin(run.model, next.state) ? next : null;
}

function isEnabled<V extends ProtocolTypes>({ model, state }: BoardRun<V>, action: ScriptAction<V>): boolean {
  // Most actions are plain deliveries, which can be recognised without computing every successor.
  const isDelivery =
    model.time === undefined &&
    arriving(model.network?.kind ?? "unordered", state.inFlight).some(
      (envelope) => state.nodes[envelope.to]!.isUp && sameData({ kind: "deliver", ...envelope }, action),
    );
  return isDelivery || successors(model, state).some((step) => sameData(step.action, action));
}

export const scriptOf = <V extends ProtocolTypes>({ steps }: BoardRun<V>): Script<V> =>
  steps.map(({ action }) => action);

/** Whether the node did nothing with its input. */
export const hasNoEffect = <V extends ProtocolTypes>({ before, outcome }: Omit<Step<V>, "action">): boolean =>
  outcome.seen.length > 0 &&
  outcome.seen.every(({ event }) => event.kind !== "send" && event.kind !== "decide") &&
  sameData(before.nodes, outcome.state.nodes);
