import { inProcess, placeOf, thrown, Misbehaviour, type Question, type Subject } from "../core/subject.ts";
import { neverEnds } from "../../engine/check/step-limits.ts";
import { OwnClasses, type Json } from "../core/plain-data.ts";
import type { AnyPort, Meter } from "../core/port.ts";
import type { MisbehaviourKind } from "../core/index.ts";

/**
 * The reply to a question, which is a call that the judge makes to the submission. It is sent as one line: the question's
 * random token, followed by this value as JSON.
 */
export type Reply =
  | { readonly answer: Json }
  | { readonly threw: { readonly kind: MisbehaviourKind; readonly sentence: string } };

/** The first message to the sandbox: the code of the exercise and of the submission. */
export interface SandboxCode {
  /** Evaluates to a function from a {@link Loader} to an {@link Responder}. */
  readonly exercise: string;
  /** Evaluates to a {@link Loader}. */
  readonly submission: string;
  /** The submission's file name, for the source locations in its errors. */
  readonly file: string;
}

/** Sent instead of a question to reload the submission, which discards its state. */
export const reloadMessage = "again";

/** The reply for a submission that the JavaScript engine cannot compile. */
export function compileErrorReply(file: string, error: unknown): string {
  // The error may come from another realm, so `instanceof` cannot be used.
  const { name, message } = error as Error;
  const problem =
    name === "SyntaxError" ? `${message}.` : "the compiler crashed. Is the code very deeply nested?";
  const sentence = `${file} cannot be read: ${problem}`;
  return JSON.stringify({ threw: { kind: "does not load", sentence } } satisfies Reply);
}

/** Loads a submission that has been instrumented to count its steps (`prepare/script.ts`). */
export type Loader = (module: CountedModule, require: (name: string) => object) => void;

interface CountedModule {
  /** The module sets this when it is loaded. */
  exports: object;
  /** The step budget for loading the module. */
  readonly steps: number;
  /** The submission calls this when no steps are left. */
  readonly stepsEnd: () => never;
  /** The submission calls this to register each of its classes. */
  readonly named: (made: { readonly prototype: object }, name: string) => void;
  /** Sets the step budget for the next call, and returns what was left of the previous one. The module defines this. */
  giveSteps(budget: number): number;
}

/**
 * The step budgets for one call and for all calls together. A step is a loop iteration or a function call, and a
 * correct solution needs a thousandth of the budget. Unlike a timeout, a budget stops an endless loop at the same point
 * on every machine.
 */
const stepsForAnswer = 10_000_000;
const stepsForAll = 200_000_000;
/**
 * The budget for each call that a metered port makes. It is smaller, because shrinking a run repeats an endless loop many times.
 * Such calls are too many to share a total, so only the time limits bound their sum.
 */
const stepsForMeteredCall = 1_000_000;

/** The exports that a submission may import, by module. */
export type ProvidedModules = Readonly<Record<string, object>>;

/** Answers the judge's questions. It exchanges only strings, so that no object enters or leaves the submission's realm. */
export interface Responder {
  /** @returns a {@link Reply} as JSON. */
  open(): string;
  /** @returns a {@link Reply} to the question, both as JSON. */
  ask(question: string): string;
}

/**
 * Creates the dispatcher that loads a submission and forwards the judge's calls to it. It runs in the same process as the
 * submission, which could tamper with it, so the judge does not trust its replies.
 *
 * @param port the exercise's interface: what a solution must export, and how the judge calls it.
 */
export function answering(port: AnyPort, provided: ProvidedModules, load: Loader): Responder {
  // Saved before the submission can change them.
  const { parse, stringify } = JSON;
  let subject: Subject | null = null;
  let used = 0;
  const classes = new OwnClasses(true);
  const module: CountedModule = {
    exports: {},
    steps: stepsForAnswer,
    stepsEnd() {
      throw new Error("no steps left");
    },
    named: ({ prototype }, name) => classes.add(prototype, name),
    giveSteps: () => 0,
  };
  /**
   * Runs a call within its step budget. The submission can catch the out-of-steps error, so an overrun is detected from the
   * step counter afterwards.
   */
  const withStepBudget = <T>(call: string, work: () => T, isMetered = false): T => {
    const limit = isMetered ? stepsForMeteredCall : stepsForAnswer;
    const budget = Math.min(limit, stepsForAll - used);
    module.giveSteps(budget);
    try {
      return work();
    } finally {
      const rest = module.giveSteps(stepsForAnswer);
      if (!isMetered) used += budget - Math.max(0, rest);
      if (rest < 0) {
        const sentence = budget < limit ? tooManyStepsInAll : tooManySteps(call, limit);
        // oxlint-disable-next-line no-unsafe-finally -- once the budget is exceeded, any result or error is a consequence of that.
        throw new Misbehaviour("takes too long", sentence);
      }
    }
  };
  const meter: Meter = (call, work) => withStepBudget(call, work, true);
  const serialiseReply = (work: () => Json): string => {
    try {
      return stringify({ answer: work() } satisfies Reply);
    } catch (error) {
      try {
        return stringify(asReply(error));
      } catch {
        return unprintableError;
      }
    }
  };
  return {
    open: () =>
      serialiseReply(() => {
        try {
          load(module, (name) => requireFrom(provided, name));
        } catch (error) {
          const message =
            module.giveSteps(0) < 0
              ? tooManySteps(port.file, stepsForAnswer)
              : `${port.file} throws while it is loaded: ${thrown(error)}${placeOf(error, port.file)}`;
          throw new Misbehaviour("does not load", message);
        }
        subject = inProcess(port, module.exports, classes, meter);
        return null;
      }),
    ask: (question) =>
      serialiseReply(() => {
        const parsed = parse(question) as Question;
        return withStepBudget(parsed.call, () => subject!.ask(parsed));
      }),
  };
}

const tooManyStepsInAll = `The solution takes more than ${stepsForAll / 1e6} million steps in total. A correct solution needs a thousandth of that.`;

const tooManySteps = (call: string, limit: number): string =>
  neverEnds(call, `${limit / 1e6} million loop iterations and calls`);

function requireFrom(provided: ProvidedModules, name: string): object {
  const found = Object.hasOwn(provided, name) ? provided[name] : undefined;
  if (found !== undefined) return found;
  throw new Error(`${name} is not part of the exercise`);
}

function asReply(error: unknown): Reply {
  if (error instanceof Misbehaviour) return { threw: { kind: error.kind, sentence: error.message } };
  return {
    threw: {
      kind: "throws",
      sentence: `The solution throws an error while its data is being read: ${thrown(error)}`,
    },
  };
}

const unprintableError =
  '{"threw":{"kind":"throws","sentence":"The solution throws a value that cannot be inspected."}}';
