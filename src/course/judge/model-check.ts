import {
  explore,
  StepFault,
  SymmetryError,
  vacuous,
  type Model,
  type Report,
} from "../../engine/check/index.ts";
import { sameData, type Phrasebook, type Vocabulary, type Random } from "../../protocols/core/index.ts";
import { canonicalText } from "../../engine/check/canonical.ts";
import { counterexample } from "../verify/counterexample.ts";
import { unsafeRun, type FailingRun, type Finding } from "./exercise.ts";
import { capitalised } from "./sentences.ts";
import { misbehaviourIn } from "./subject.ts";
import type { CallsOf } from "./port.ts";

/** With a correct solution, every model is smaller than this, unless the solution keeps counters in its state. */
const maxStates = 400_000;

export interface Stages<V extends Vocabulary> {
  /** Whether the solution simulates the reference: then it violates nothing in any run. */
  readonly isLikeReference: boolean;
  /** The smallest model, which shows whether the solution makes progress. */
  readonly smallest: () => Model<V>;
  /** Searches for a shortest violation, the cheapest first. */
  readonly models: readonly (() => Finding | null)[];
}

/** Model-checks a solution in stages, and stops as soon as the result is certain. */
export function modelCheckInStages<V extends Vocabulary>(
  { isLikeReference, smallest, models }: Stages<V>,
  phrases?: Phrasebook<V>,
): Finding | null {
  // Detecting dead messages may not end if a solution counts messages; the smallest model does not need it.
  const first = modelCheck({ ...smallest(), deadMessages: "kept" }, phrases);
  const isIdle = first !== null && first.counterexample === undefined && first.costs !== "nothing";
  if (isLikeReference || isIdle) return first;
  let harmless: Finding | null = null;
  for (const search of models) {
    const finding = search();
    if (finding !== null && finding.costs !== "nothing") return finding;
    harmless ??= finding;
  }
  return harmless;
}

/**
 * Explores all runs of a model that contains a solution. Returns a shortest violation, or a goal that no run reaches, or null.
 */
export function modelCheck<V extends Vocabulary>(model: Model<V>, phrases?: Phrasebook<V>): Finding | null {
  const report = explored(model);
  if (report instanceof StepFault) {
    const why = report.cause instanceof Error ? report.cause.message : report.detail;
    return {
      sentence: `In one run, your solution returns something that the rest of the protocol cannot process: ${why}`,
    };
  }
  if (report.violation !== null) return findingOf(failingRun(model, report.violation, phrases));
  const [missing] = vacuous(report);
  if (missing !== undefined)
    return { sentence: `The protocol is safe, but nothing gets done: there is no run in which ${missing}.` };
  return report.ended === "exhausted"
    ? null
    : {
        sentence: `The model checker found no violation in ${maxStates.toLocaleString("en")} states and then stopped, because the extra data in your state makes the state space too large.`,
        costs: "nothing",
      };
}

/**
 * A valid answer can still make no sense, such as a message to a node that does not exist. If the solution does not treat all
 * acceptors alike, the search runs again without symmetry reduction.
 */
function explored<V extends Vocabulary>(model: Model<V>): Report<V> | StepFault {
  try {
    // A sandboxed solution has time limits, which need a clock.
    return explore(model, { states: maxStates, surroundings: "not watched" });
  } catch (error) {
    if (error instanceof SymmetryError) return explored(withoutSymmetry(model));
    if (error instanceof StepFault && misbehaviourIn(error) === null) return error;
    throw error;
  }
}

function withoutSymmetry<V extends Vocabulary>(model: Model<V>): Model<V> {
  const { symmetry: _, ...rest } = model;
  return rest;
}

function failingRun<V extends Vocabulary>(
  model: Model<V>,
  violation: Parameters<typeof counterexample<V>>[1],
  phrases?: Phrasebook<V>,
): FailingRun & { readonly problem: string } {
  const { property, problem, story, run, milestones } = counterexample(model, violation, phrases);
  return {
    property,
    problem,
    story: story.map(({ text }) => text),
    trace: run.trace,
    milestones,
    isShortest: true,
  };
}

function findingOf({ problem, ...counterexample }: ReturnType<typeof failingRun>): Finding {
  const steps = counterexample.story.length;
  return unsafeRun(
    `${capitalised(problem)}. The shortest run that shows it has ${steps} steps.`,
    counterexample,
  );
}

/** A question of a search, and the answer. */
interface Asked {
  readonly call: string;
  readonly args: readonly never[];
  readonly answer: unknown;
}

/** The questions and answers of each search with its reference, recorded once. */
const transcripts = new Map<unknown, Map<string, readonly Asked[]>>();

/**
 * Skips a search if the solution answers all its questions like the reference. The search depends on the answers alone, so it
 * would find nothing, as with the reference.
 *
 * @param reference the same object in every call.
 * @param name identifies the search and everything that it depends on, except the solution.
 * @throws Error if the search finds a mistake in the reference.
 */
export function searchUnlessLikeReference<Calls extends CallsOf<Calls>>(
  reference: Calls,
  name: string,
  module: Calls,
  search: (module: Calls) => Finding | null,
): Finding | null {
  const known = transcripts.get(reference) ?? new Map<string, readonly Asked[]>();
  transcripts.set(reference, known);
  const transcript = known.get(name) ?? transcribed(reference, name, search);
  known.set(name, transcript);
  const isAlike = transcript.every(({ call, args, answer }) =>
    sameData(module[call as keyof Calls](...args), answer),
  );
  return isAlike ? null : search(module);
}

function transcribed<Calls extends CallsOf<Calls>>(
  reference: Calls,
  name: string,
  search: (module: Calls) => Finding | null,
): readonly Asked[] {
  const asked = new Map<string, Asked>();
  const listening = Object.entries<(...args: never[]) => unknown>(reference).map(([call, answerTo]) => [
    call,
    (...args: never[]) => {
      const answer = answerTo(...args);
      asked.set(JSON.stringify([call, args]), { call, args, answer });
      return answer;
    },
  ]);
  const finding = search(Object.fromEntries(listening) as Calls);
  if (finding !== null) throw new Error(`“${name}” finds fault with the reference: ${finding.sentence}`);
  return [...asked.values()];
}

/** The states of a specification and a solution after the same inputs. */
export interface Pair<Spec, Solution> {
  readonly spec: Spec;
  readonly solution: Solution;
}

export interface Simulation<Spec, Solution, Input> {
  readonly start: Pair<Spec, Solution>;
  /** All inputs that are possible in this state of the specification. */
  readonly inputs: (spec: Spec) => readonly Input[];
  /**
   * The states that may follow. Null if the solution does something that the specification does not allow.
   */
  readonly follow: (pair: Pair<Spec, Solution>, input: Input) => readonly Pair<Spec, Solution>[] | null;
  /** The most inputs that one node gets in a run. */
  readonly longest: number;
  /** For random histories, if there are too many pairs for a full search. */
  readonly random: Random;
}

/** Right solutions have dozens of pairs, or hundreds if they count messages. */
const mostPairs = 600;
const histories = 200;

/**
 * Whether the specification allows everything that the solution does (a forward simulation, Lynch and Vaandrager 1995). Then
 * every safety property of the specification holds for the solution, and no model checking is necessary.
 *
 * The solution's own state makes no difference. If there are too many states, the search continues along random histories.
 */
export function simulates<Spec, Solution, Input>(simulation: Simulation<Spec, Solution, Input>): boolean {
  try {
    return breadthFirst(simulation) ?? alongHistories(simulation);
  } catch (error) {
    // The question may occur in no real run, so the model checker decides.
    if (misbehaviourIn(error)?.isDisqualifying === false) return false;
    throw error;
  }
}

/** Null if there are too many pairs. */
function breadthFirst<Spec, Solution, Input>({
  start,
  inputs,
  follow,
  longest,
}: Simulation<Spec, Solution, Input>): boolean | null {
  const seen = new Set([canonicalText(start)]);
  let latest = [start];
  for (let length = 0; length < longest && latest.length > 0; length++) {
    const next: Pair<Spec, Solution>[] = [];
    for (const pair of latest) {
      for (const input of inputs(pair.spec)) {
        const after = follow(pair, input);
        if (after === null) return false;
        for (const one of after) {
          const key = canonicalText(one);
          if (seen.has(key)) continue;
          if (seen.size === mostPairs) return null;
          seen.add(key);
          next.push(one);
        }
      }
    }
    latest = next;
  }
  return true;
}

function alongHistories<Spec, Solution, Input>({
  start,
  inputs,
  follow,
  longest,
  random,
}: Simulation<Spec, Solution, Input>): boolean {
  for (let history = 0; history < histories; history++) {
    let pair = start;
    for (let length = 0; length < longest; length++) {
      const possible = inputs(pair.spec);
      if (possible.length === 0) break;
      const after = follow(pair, random.pick(possible));
      if (after === null) return false;
      if (after.length > 0) pair = random.pick(after);
    }
  }
  return true;
}
