import {
  dependsOnTime,
  checkpoint,
  unlessInterrupted,
  type Model,
  apply,
  explore,
  guardedModel,
  initialOutcome,
  ModelFault,
  StepFault,
  at,
  isDue,
  nextMoment,
} from "../../engine/check/index.ts";
import {
  type Protocol,
  type Script,
  type Time,
  type TimerSpan,
  type Transition,
  type ProtocolTypes,
  milliseconds,
  seconds,
  type Duration,
  type ScriptAction,
  runOutcome,
  type SystemState,
} from "../../protocols/core/index.ts";
import { play, type StepTaken } from "../../engine/sim/index.ts";
import { isPossible } from "../../figures/player/index.ts";
import { followUpSeconds, stopCondition } from "./deadline.ts";

/**
 * Whether a counterexample is feasible in real time, given that a search freezes clocks and fires timers in any order.
 *
 * - `unknown`: a timer fires, and some step depends on its clock.
 * - `not in this order`: exact clocks rule out this order of steps, but another order may violate the property.
 * - `only with wrong clocks`: with exact clocks, no run violates it.
 */
export type Timing = "possible" | "unknown" | "not in this order" | "only with wrong clocks";

/**
 * Checks a script against the durations of its timers. A run in which no timer fires is always possible, because it can
 * happen in an instant.
 * @param property the violated property. If it is given, other orders of the steps are considered too.
 */
export function timingOf<V extends ProtocolTypes>(
  model: Model<V>,
  script: Script<V>,
  property?: string,
): Timing {
  if (!script.some(({ kind }) => kind === "timer")) return "possible";
  const { protocol, nodes } = model;
  const taken: StepTaken<V>[] = [];
  const network = model.network?.kind === "set" ? ({ network: "set" } as const) : {};
  const { trace } = play({ protocol, nodes, script, ...network, onStep: (step) => taken.push(step) });
  // The steps in `taken` begin with the start of each node. Those starts are not in the script, so they have no entry here.
  const outcomes = script.flatMap((action) =>
    action.kind === "drop" || action.kind === "crash" ? [] : [action.outcome],
  );
  const starts = taken.length - outcomes.length;
  if (taken.some((step, index) => readsClock(protocol, step, outcomes[index - starts]))) return "unknown";
  const bounds = new DifferenceConstraints();
  const running = new Map<string, Running>();
  let [moment, steps] = [0, 0];
  let spans: readonly TimerSpan[] = [];
  const stop = (key: string): void => {
    const timer = running.get(key);
    if (timer !== undefined) bounds.add(moment, timer.since, timer.span.max);
    running.delete(key);
  };
  for (const event of trace.events) {
    switch (event.kind) {
      case "start":
      case "deliver":
      case "request":
      case "timer": {
        bounds.add(moment, ++moment, 0);
        spans = spansIn(taken[steps++]!.transition);
        if (event.kind !== "timer") break;
        const key = `${event.node} ${event.timer}`;
        const { since, span } = running.get(key)!;
        bounds.add(since, moment, -span.min);
        stop(key);
        break;
      }
      case "set-timer":
      case "cancel-timer": {
        const key = `${event.node} ${event.timer}`;
        stop(key);
        if (event.kind === "cancel-timer") break;
        const [span, ...others] = spans;
        running.set(key, { since: moment, span: span! });
        spans = others;
        break;
      }
      case "crash":
        bounds.add(moment, ++moment, 0);
        for (const key of running.keys()) if (key.startsWith(`${event.node} `)) stop(key);
        break;
      default:
    }
  }
  for (const key of running.keys()) stop(key);
  if (bounds.isSatisfiable(moment + 1)) return "possible";
  if (property === undefined) return "not in this order";
  const lengths = taken
    .flatMap(({ transition }) => spansIn(transition))
    .flatMap(({ min, max }) => [min, max]);
  return timings[allowsOtherOrder(model, script, property, lengths)];
}

const timings = { yes: "possible", perhaps: "not in this order", no: "only with wrong clocks" } as const;

interface Running {
  /** The index of the step in which the timer was set. */
  readonly since: number;
  readonly span: TimerSpan;
}

const spansIn = <V extends ProtocolTypes>({ effects }: Transition<V>): readonly TimerSpan[] =>
  effects.flatMap((effect) => (effect.kind === "set-timer" ? [effect.after] : []));

/** Whether the result of a step depends on its clock. */
function readsClock<V extends ProtocolTypes>(
  protocol: Protocol<V>,
  { node: self, before, input, transition }: StepTaken<V>,
  outcome = 0,
): boolean {
  const stepAt = (now: Time): Transition<V> =>
    runOutcome(outcome, (choose) => protocol.step(before, input, { self, now, choose })).result;
  return dependsOnTime(transition, stepAt);
}

/** A system of difference constraints on the times of a run's steps. */
class DifferenceConstraints {
  readonly #bounds: { readonly later: number; readonly earlier: number; readonly max: number }[] = [];

  /** Adds the constraint time(later) − time(earlier) ≤ max. */
  add(later: number, earlier: number, max: number): void {
    this.#bounds.push({ later, earlier, max });
  }

  /** Whether the constraints are satisfiable, which Bellman–Ford decides by looking for a negative cycle. */
  isSatisfiable(moments: number): boolean {
    const times = Array.from({ length: moments }, () => 0);
    for (let round = 0; round <= moments; round++) {
      let hasChanged = false;
      for (const { later, earlier, max } of this.#bounds) {
        if (times[later]! <= times[earlier]! + max) continue;
        times[later] = times[earlier]! + max;
        hasChanged = true;
      }
      if (!hasChanged) return true;
    }
    return false;
  }
}

/**
 * The state limits of the two searches in {@link allowsOtherOrder}: one guided by the script, and one of the whole model. In the
 * guided search, each message in flight counts as an extra state.
 */
const stateLimits = { guided: 10_000, whole: 20_000 };

/**
 * Given a script that is infeasible with exact clocks, decides whether some feasible run violates the same property. Returns
 * `perhaps` if that is too expensive to decide.
 *
 * The answer only annotates a known violation, so the search has a deadline. For the same reason, an error in another run gives
 * `perhaps` instead of being reported.
 *
 * @param spans the durations of the timers in the script.
 */
export function allowsOtherOrder<V extends ProtocolTypes>(
  model: Model<V>,
  script: Script<V>,
  property: string,
  spans: readonly Duration[],
): "yes" | "perhaps" | "no" {
  const { eventually: _, fairness: _fairness, symmetry: __, listeners: ___, ...rest } = model;
  if (rest.timers === "when quiet") return "perhaps";
  const answer = (): "yes" | "perhaps" | "no" => {
    if (
      isFeasibleWithExtraTimers(guardedModel({ ...rest, time: { tick: seconds(3_600) } }), script, property)
    )
      return "yes";
    const tick = spans.reduce(greatestCommonDivisor, 0) || milliseconds(1);
    const limits = { states: stateLimits.whole, memory: 2 ** 26, surroundings: "not watched" } as const;
    const { ended, violation } = explore({ ...rest, time: { tick } }, limits);
    if (violation !== null) return violation.property === property ? "yes" : "perhaps";
    return ended === "exhausted" ? "no" : "perhaps";
  };
  try {
    return unlessInterrupted(answer, stopCondition({ seconds: followUpSeconds })) ?? "perhaps";
  } catch (error) {
    // A RangeError means that more messages are in flight than a state can hold.
    if (error instanceof StepFault || error instanceof ModelFault || error instanceof RangeError)
      return "perhaps";
    throw error;
  }
}

const greatestCommonDivisor = (a: number, b: number): number =>
  b === 0 ? a : greatestCommonDivisor(b, a % b);

/**
 * A guided search that takes the script's steps in order, as early as exact clocks allow, and lets other timers fire in
 * between.
 */
function isFeasibleWithExtraTimers<V extends ProtocolTypes>(
  model: Model<V>,
  script: Script<V>,
  property: string,
): boolean {
  const open = [{ state: initialOutcome(model).state, next: 0 }];
  for (let looked = 0; open.length > 0;) {
    const { state, next } = open.pop()!;
    const wanted = script[next]!;
    const ahead: typeof open = [];
    for (let moment: SystemState<V> | null = state; moment !== null; moment = later(model, moment)) {
      checkpoint();
      looked += 1 + moment.inFlight.length;
      if (looked > stateLimits.guided) return false;
      for (const action of [wanted, ...timerActions(moment)]) {
        if (!isPossible(moment, action) || !isDue(model, moment, action)) continue;
        const outcome = apply(model, moment, { ...action, at: moment.time!.now });
        if (outcome.broken?.property === property) return true;
        if (action !== wanted) ahead.push({ state: outcome.state, next });
        else if (next + 1 < script.length) ahead.unshift({ state: outcome.state, next: next + 1 });
      }
    }
    // The stack's top is explored first: the script's next step, at its earliest time.
    open.push(...ahead.sort((a, b) => a.next - b.next || b.state.time!.now - a.state.time!.now));
  }
  return false;
}

function later<V extends ProtocolTypes>(model: Model<V>, state: SystemState<V>): SystemState<V> | null {
  const next = nextMoment(model, state);
  return next === null ? null : at(state, next);
}

const timerActions = <V extends ProtocolTypes>({ time }: SystemState<V>): readonly ScriptAction<V>[] =>
  time!.rings.map(({ node, timer }) => ({ kind: "timer", node, timer }));
