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
  type Vocabulary,
  milliseconds,
  seconds,
  type Duration,
  type ScriptAction,
  inOutcome,
  type SystemState,
} from "../../protocols/core/index.ts";
import { play, type StepTaken } from "../../engine/sim/index.ts";
import { isPossible } from "../player/too-late.ts";
import { followUpSeconds, stopCondition } from "./deadline.ts";

/**
 * Whether what a search has found can happen in real time. In a search, clocks stand still and timers ring in any order. `unknown`: a
 * timer rings, and what a step does depends on its clock. `not in this order`: exact clocks do not allow these steps, and another order
 * may break the property or not. `only with wrong clocks`: exact clocks allow no run that breaks it.
 */
export type Timing = "possible" | "unknown" | "not in this order" | "only with wrong clocks";

/**
 * A run in which no timer rings can happen within a moment: then all clocks stand still in it.
 *
 * @param property what the run breaks: then other orders of its steps count, too.
 */
export function timingOf<V extends Vocabulary>(
  model: Model<V>,
  script: Script<V>,
  property?: string,
): Timing {
  if (!script.some(({ kind }) => kind === "timer")) return "possible";
  const { protocol, nodes } = model;
  const taken: StepTaken<V>[] = [];
  const network = model.network?.kind === "set" ? ({ network: "set" } as const) : {};
  const { trace } = play({ protocol, nodes, script, ...network, onStep: (step) => taken.push(step) });
  // The first steps are the starts of the nodes, which no script has.
  const outcomes = script.flatMap((action) =>
    action.kind === "drop" || action.kind === "crash" ? [] : [action.outcome],
  );
  const starts = taken.length - outcomes.length;
  if (taken.some((step, index) => readsClock(protocol, step, outcomes[index - starts]))) return "unknown";
  const bounds = new TimeBounds();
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
  if (bounds.allow(moment + 1)) return "possible";
  if (property === undefined) return "not in this order";
  const lengths = taken
    .flatMap(({ transition }) => spansIn(transition))
    .flatMap(({ min, max }) => [min, max]);
  return timings[allowsOtherOrder(model, script, property, lengths)];
}

const timings = { yes: "possible", perhaps: "not in this order", no: "only with wrong clocks" } as const;

interface Running {
  /** The moment when it was set. */
  readonly since: number;
  readonly span: TimerSpan;
}

const spansIn = <V extends Vocabulary>({ effects }: Transition<V>): readonly TimerSpan[] =>
  effects.flatMap((effect) => (effect.kind === "set-timer" ? [effect.after] : []));

/** Whether what a step does depends on its clock. */
function readsClock<V extends Vocabulary>(
  protocol: Protocol<V>,
  { node: self, before, input, transition }: StepTaken<V>,
  outcome = 0,
): boolean {
  const stepAt = (now: Time): Transition<V> =>
    inOutcome(outcome, (choose) => protocol.step(before, input, { self, now, choose })).result;
  return dependsOnTime(transition, stepAt);
}

/** Differences between the moments of a run: which times could they have? */
class TimeBounds {
  readonly #bounds: { readonly later: number; readonly earlier: number; readonly most: number }[] = [];

  /** The moment `later` is at most so much after `earlier`. */
  add(later: number, earlier: number, most: number): void {
    this.#bounds.push({ later, earlier, most });
  }

  /** Whether some times keep all bounds: the system has no negative cycle (Bellman and Ford). */
  allow(moments: number): boolean {
    const times = Array.from({ length: moments }, () => 0);
    for (let round = 0; round <= moments; round++) {
      let hasChanged = false;
      for (const { later, earlier, most } of this.#bounds) {
        if (times[later]! <= times[earlier]! + most) continue;
        times[later] = times[earlier]! + most;
        hasChanged = true;
      }
      if (!hasChanged) return true;
    }
    return false;
  }
}

/** How many states each search may look at. In the guided one, each message in flight counts as another state. */
const most = { guided: 10_000, whole: 20_000 };

/**
 * Whether exact clocks allow a run that breaks the same property as this script, which they do not allow as it is. `perhaps`: that was
 * too much to find out. The answer is only a remark on a known violation, so it has a deadline, and faults in other runs do not
 * replace that violation.
 *
 * @param spans how long the timers in the script run.
 */
export function allowsOtherOrder<V extends Vocabulary>(
  model: Model<V>,
  script: Script<V>,
  property: string,
  spans: readonly Duration[],
): "yes" | "perhaps" | "no" {
  const { eventually: _, fairness: _fairness, symmetry: __, listeners: ___, ...rest } = model;
  if (rest.timers === "when quiet") return "perhaps";
  const answer = (): "yes" | "perhaps" | "no" => {
    if (happensWithMoreRings(guardedModel({ ...rest, time: { tick: seconds(3_600) } }), script, property))
      return "yes";
    const tick = spans.reduce(greatestCommonDivisor, 0) || milliseconds(1);
    const limits = { states: most.whole, memory: 2 ** 26, surroundings: "not watched" } as const;
    const { ended, violation } = explore({ ...rest, time: { tick } }, limits);
    if (violation !== null) return violation.property === property ? "yes" : "perhaps";
    return ended === "exhausted" ? "no" : "perhaps";
  };
  try {
    return unlessInterrupted(answer, stopCondition({ seconds: followUpSeconds })) ?? "perhaps";
  } catch (error) {
    // A RangeError says that messages have piled up beyond what a state can hold.
    if (error instanceof StepFault || error instanceof ModelFault || error instanceof RangeError)
      return "perhaps";
    throw error;
  }
}

const greatestCommonDivisor = (a: number, b: number): number =>
  b === 0 ? a : greatestCommonDivisor(b, a % b);

/** Takes the steps of the script in their order, as soon as exact clocks allow it, and lets other timers ring in between. */
function happensWithMoreRings<V extends Vocabulary>(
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
      if (looked > most.guided) return false;
      for (const action of [wanted, ...ringsIn(moment)]) {
        if (!isPossible(moment, action) || !isDue(model, moment, action)) continue;
        const outcome = apply(model, moment, { ...action, at: moment.time!.now });
        if (outcome.broken?.property === property) return true;
        if (action !== wanted) ahead.push({ state: outcome.state, next });
        else if (next + 1 < script.length) ahead.unshift({ state: outcome.state, next: next + 1 });
      }
    }
    // The last one is looked at first: the step of the script, at the earliest time.
    open.push(...ahead.sort((a, b) => a.next - b.next || b.state.time!.now - a.state.time!.now));
  }
  return false;
}

function later<V extends Vocabulary>(model: Model<V>, state: SystemState<V>): SystemState<V> | null {
  const next = nextMoment(model, state);
  return next === null ? null : at(state, next);
}

const ringsIn = <V extends Vocabulary>({ time }: SystemState<V>): readonly ScriptAction<V>[] =>
  time!.rings.map(({ node, timer }) => ({ kind: "timer", node, timer }));
