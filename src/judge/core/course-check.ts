/**
 * Adapts the checks of a course's own exercise to the judge.
 *
 * An instructor writes no schemas, so the expected types are learned by running the same checks against the reference. A result
 * that a check passes back as an argument is state, and may have any type.
 *
 * Invariant: the reference never receives a value that came from a submission.
 */
import { sameData, type Random } from "../../protocols/core/index.ts";
import type { Case, Judging } from "./exercise.ts";
import { kindOf } from "./plain-data.ts";
import { callText, show } from "./sentences.ts";
import { Misbehaviour, misbehaviourIn, thrown } from "./subject.ts";
import { Transcript, type Call } from "./transcript.ts";

/** The exports of a solution: functions from plain data to plain data. */
export type Functions = Readonly<Record<string, (...args: never[]) => unknown>>;

/** A check of a course's own exercise. */
export interface CourseCase<Solution extends object> {
  /** What a correct solution does: "counts from 1". */
  readonly name: string;
  /** Its weight, or 0 for a check of safety or of supplied code. The exercise is worth the sum of these. */
  readonly points: number;
  /** For a check that code could pass by doing nothing: the names of checks, of which one must pass too. */
  readonly needs?: readonly string[];
  /** One sentence for students who fail the check, on why it matters. */
  readonly why: string;
  /** The number of the hint in the README that helps with it: 2 for "Hint 2". */
  readonly hint?: number;
  /** Calls the submission, and returns a sentence that says what is wrong, or null if the check passes. */
  readonly run: (submission: Solution, random: Random) => string | null;
}

export function checksOf(cases: readonly CourseCase<Functions>[], reference: Functions): Case<Functions>[] {
  const learned = new WeakMap<Judging, ResultTypes>();
  return cases.map(({ name, points, needs, why, hint, run }) => ({
    name,
    points,
    ...(needs && { needs }),
    why,
    ...(hint !== undefined && { hint }),
    run(submission, random, judging) {
      const types = learned.get(judging) ?? resultTypes(cases, reference, judging);
      learned.set(judging, types);
      const log = new CallLog();
      try {
        const sentence = run(log.recording(typeChecked(submission, types)), random);
        return sentence === null ? null : { sentence, calls: log.lines() };
      } catch (error) {
        // The reference passes this check, so any other error comes from a result that the check cannot work with.
        const { kind, message } =
          misbehaviourIn(error) ??
          new Misbehaviour(
            "answers the wrong shape",
            `The check could not process a result (${thrown(error)}).`,
          );
        throw new Misbehaviour(kind, message, { cause: error, calls: log.lines() });
      }
    },
  }));
}

/** By function, the types of its results other than null. Functions that return state are absent. */
type ResultTypes = ReadonlyMap<string, ReadonlySet<string>>;

/**
 * Learns the result types by running the checks against the reference. The checks draw the same random numbers as for the
 * student, so that the reference is asked the same questions.
 */
function resultTypes(
  cases: readonly CourseCase<Functions>[],
  reference: Functions,
  { randomFor }: Judging,
): ResultTypes {
  const log = new CallLog();
  for (const { name, run } of cases) {
    try {
      run(log.recording(reference), randomFor(name));
    } catch {
      // `misjudged` reports a check that the reference cannot pass, before anybody is graded.
    }
  }
  const stateful = returningState(log.calls);
  const types = new Map<string, Set<string>>();
  for (const { name, answer } of log.calls) {
    if (answer === undefined || answer.value === null || stateful.has(name)) continue;
    types.set(name, (types.get(name) ?? new Set<string>()).add(typeOf(answer.value)));
  }
  return types;
}

/**
 * Finds the functions that return state, which are those whose whole result is later passed as an argument. For an object, one
 * such call proves it. A number or a string can equal an argument by chance, so then most of the function's results must be
 * passed on.
 */
function returningState(calls: readonly Call[]): ReadonlySet<string> {
  const laterArgs = new Set<unknown>();
  const balance = new Map<string, number>();
  for (const { name, args, answer } of calls.toReversed()) {
    const vote = laterArgs.has(answer?.value) ? (isObject(answer?.value) ? Infinity : 1) : -1;
    balance.set(name, (balance.get(name) ?? 0) + vote);
    for (const arg of args) laterArgs.add(arg);
  }
  return new Set([...balance].flatMap(([name, votes]) => (votes > 0 ? name : [])));
}

function typeChecked(submission: Functions, types: ResultTypes): Functions {
  const checked = Object.entries(submission).map(([name, call]) => [
    name,
    (...args: never[]): unknown => {
      const result = call(...args);
      const expected = types.get(name);
      if (result === null || expected === undefined || expected.has(typeOf(result))) return result;
      const problem = `expected ${[...expected].join(" or ")}, received ${kindOf(result) ?? typeOf(result)}`;
      const sentence = `${callText(name, args)} returned ${show(result, 160)}: ${problem}.`;
      throw new Misbehaviour("answers the wrong shape", sentence);
    },
  ]);
  return Object.fromEntries(checked) as Functions;
}

const typeOf = (value: unknown): string => (Array.isArray(value) ? "array" : typeof value);

interface LoggedCall extends Call {
  /** The earlier calls whose results appear in its arguments. */
  readonly needs: ReadonlySet<LoggedCall>;
}

/** If a check made no more than this many calls, all of them are printed. */
const maxCalls = 12;
/** If the last call depends on more than this many, it is printed alone, with its arguments written out. */
const maxDependencies = 40;

/**
 * Records calls and the flow of results between them. Arguments and results are copied, because an instructor's check may modify
 * them, while the judge's cache and the printed calls rely on their staying the same.
 */
class CallLog {
  readonly calls: LoggedCall[] = [];
  /** Maps each copy that was handed to the check to the original object, and to the call that returned the original. */
  readonly #origins = new WeakMap<object, { readonly original: object; readonly call: LoggedCall }>();

  recording(module: Functions): Functions {
    const functions = Object.entries(module).filter(([, call]) => typeof call === "function");
    const recorded = functions.map(([name, call]) => [
      name,
      (...given: unknown[]): unknown => {
        const needs = new Set<LoggedCall>();
        const args = given.map((arg) => this.#snapshot(arg, needs));
        const entry: LoggedCall = { name, args, needs };
        this.calls.push(entry);
        entry.answer = { value: call(...(args as never[])) };
        return this.#handOut(entry.answer.value, entry);
      },
    ]);
    return Object.fromEntries(recorded) as Functions;
  }

  #handOut(original: unknown, call: LoggedCall): unknown {
    if (!isObject(original)) return original;
    const copy = mapFields(original, (item) => this.#handOut(item, call));
    this.#origins.set(copy, { original, call });
    return copy;
  }

  #snapshot(arg: unknown, needs: Set<LoggedCall>): unknown {
    if (!isObject(arg)) return arg;
    const origin = this.#origins.get(arg);
    if (origin === undefined || (arg !== origin.original && !sameData(arg, origin.original)))
      return mapFields(arg, (item) => this.#snapshot(item, needs));
    needs.add(origin.call);
    return origin.original;
  }

  lines(): readonly string[] {
    const transcript = new Transcript();
    for (const call of this.#relevantCalls()) transcript.add(call);
    return transcript.lines();
  }

  #relevantCalls(): readonly LoggedCall[] {
    if (this.calls.length <= maxCalls) return this.calls;
    const last = this.calls.slice(-1);
    const needed = new Set(last);
    for (const { needs } of needed) for (const call of needs) needed.add(call);
    return needed.size > maxDependencies ? last : this.calls.filter((call) => needed.has(call));
  }
}

const isObject = (value: unknown): value is object => typeof value === "object" && value !== null;

/** Copies an array or a plain object. Anything else, such as a `Map` in the reference's state, is returned as it is. */
function mapFields(value: object, map: (item: unknown) => unknown): object {
  if (Array.isArray(value)) return value.map(map);
  if (Object.getPrototypeOf(value) !== Object.prototype) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, map(item)]));
}
