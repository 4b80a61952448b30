import type { GenericSchema } from "valibot";
import type { Random } from "../../protocols/core/index.ts";
import type { Trace } from "../../engine/sim/index.ts";
import type { Milestone, BrokenRule, Playback } from "../../figures/index.ts";
import type { TestCase } from "../../course/scenarios/learner-functions.ts";
import type { Json } from "./plain-data.ts";
import type { CallSources, Transcript } from "./transcript.ts";
import { portOfFunctions, type CallsOf, type Port, type AnyPort } from "./port.ts";

/** An exercise as the judge sees it: its calls, the schemas of their results, its checks, and solutions that test those checks. */
export interface Exercise<Module = never, Calls extends CallsOf<Calls> = never> {
  readonly slug: string;
  readonly port: Port<Module, Calls>;
  /**
   * Set if the port merely calls the exported functions by name. Otherwise, the sandbox loads the port from the exercise's
   * `port.ts`.
   */
  readonly hasPlainPort?: true;
  readonly answers: AnswersOf<Calls>;
  /** The maximum. By default it is the sum of the checks' points. */
  readonly points?: number;
  readonly cases: readonly Case<Calls>[];
  /** Set for a project. Its checks are stages, and those after a failed stage only get their `credit`. */
  readonly isStaged?: true;
  /** A last stage that is reported, but is worth no points and is not needed to pass. */
  readonly bonus?: Case<Calls>;
  /** For a project: the names of its stages, by their ids. */
  readonly stageNames?: ReadonlyMap<string, string>;
  /** For a project: why some data is not a schedule that its stages can replay, or null if it is one. */
  readonly scheduleProblem?: (data: unknown) => string | null;
  /** Planted bugs. Each must lose points. */
  readonly mutants: readonly NamedSolution<Module>[];
  /** Unusual but correct solutions, which must get all points. The package keeps its own in test/judge/right. */
  readonly variants?: readonly NamedSolution<Module>[];
  /** How to write a question as source code in the feedback, if the question is not simply a call of an export. */
  readonly sources?: CallSources<Calls>;
  /**
   * The safety violation that an unsafe solution causes, as a clause such as "two different values are chosen". The feedback
   * prints it after "a run in which". Required if a check tests an invariant.
   */
  readonly harm?: string;
  /**
   * The small functions that learners write in lessons, by name. `check(slug, { name })` accepts them as well as the exercise's
   * own exports.
   */
  readonly lessonFunctions?: Readonly<Record<string, LessonFunction<Module>>>;
  /** Further exports of the solution file that lessons use. When a course hides that file, the lessons get them from here. */
  readonly lessonExports?: object;
}

type Definition<Module, Calls extends CallsOf<Calls>> = Omit<Exercise<Module, Calls>, "slug" | "port">;

/** An exercise in which the judge calls the exported functions as they are. The schemas of the answers name these functions. */
export function exerciseOfFunctions<Module extends CallsOf<Module>>(
  slug: string,
  {
    provides = {},
    state,
    ...rest
  }: Definition<Module, Module> & Partial<Pick<AnyPort, "provides" | "state">>,
): Exercise<Module, Module> {
  const exports = Object.keys(rest.answers) as (keyof Module & string)[];
  const port = portOfFunctions<Module>(`${slug}.ts`, exports, { provides, ...(state && { state }) });
  return { slug, port, hasPlainPort: true, ...rest };
}

/**
 * An exercise with a custom port, which turns the judge's questions into calls of the solution. The slug and the types come from
 * the port.
 */
export const exerciseWithPort = <Module, Calls extends CallsOf<Calls>>(
  port: Port<Module, Calls>,
  rest: NoInfer<Definition<Module, Calls>>,
): Exercise<Module, Calls> => ({ slug: port.file.replace(/\.ts$/, ""), port, ...rest });

/** Adapts a small function that a learner writes in a lesson, so that the exercise's checks can judge it. */
export interface LessonFunction<Module> {
  /** @param rest the reference, which supplies everything else. */
  readonly build: (own: never, rest: Module) => Partial<Module>;
  /** Direct calls of the lesson's function. They run before the checks, because their feedback uses the lesson's terms. */
  readonly examples?: readonly TestCase[];
  /** The number of parameters of the lesson's function, which distinguishes it from an export of the same name. */
  readonly parameters?: number;
  /** The names of checks to skip, because they depend on arguments that the lesson's function does not get. */
  readonly without?: readonly string[];
}

/** Adapts a lesson's function that differs from an export of the exercise only in its name. */
export const exportedAs = <Module>(name: keyof Module & string): LessonFunction<Module> => ({
  build: (own: unknown) => ({ [name]: own }) as Partial<Module>,
});

/**
 * Lets a learner supply any single function of a role, such as the acceptor. The reference supplies the role's other functions.
 */
export function functionsOfRole<Module extends CallsOf<Module>>(
  exported: keyof Module & string,
  names: readonly string[],
): Readonly<Record<string, LessonFunction<Module>>> {
  const alone = (name: string): LessonFunction<Module> => ({
    build: (own: unknown, rest) =>
      ({ [exported]: () => ({ ...(rest[exported]() as object), [name]: own }) }) as Partial<Module>,
  });
  return Object.fromEntries(names.map((name) => [name, alone(name)]));
}

/** An exercise with its type parameters erased, so that all exercises fit into one list. */
export type AnyExercise = Exercise;

/** The schema of the answer to each question. The judge validates answers before it computes with them. */
export type AnswersOf<Calls extends CallsOf<Calls>> = {
  readonly [Name in keyof Calls]: GenericSchema<unknown, ReturnType<Calls[Name]>>;
};

export interface NamedSolution<Module> {
  /** What is wrong or unusual about it, in a few words: "accepts without raising its promise". */
  readonly name: string;
  readonly module: Module;
  /** The correct solution from which it was derived. */
  readonly reference?: Module;
}

/** The name of a planted bug that combines several independent mistakes, so that no failed check follows from another. */
export const unchangedStub = "still makes all the mistakes of the stub";

/** The judge's own correct solution, if it has one. */
export const referenceOf = ({ mutants }: Pick<Exercise<unknown>, "mutants">): object | undefined =>
  mutants.find(({ reference }) => reference !== undefined)?.reference as object | undefined;

/**
 * Derives named solutions from the reference: planted bugs, or unusual but correct ones.
 *
 * @param changes by name, the functions that differ from the reference.
 * @param moduleOf what a solution exports, if that is not the role itself.
 */
export const variationsOf = <Role extends object, Module = Role>(
  reference: Role,
  changes: Readonly<Record<string, Partial<Role>>>,
  moduleOf: (role: Role) => Module = (role) => role as unknown as Module,
): readonly NamedSolution<Module>[] => {
  const whole = moduleOf(reference);
  return Object.entries(changes).map(([name, changed]) => ({
    name,
    module: moduleOf({ ...reference, ...changed }),
    reference: whole,
  }));
};

/** Changes for {@link variationsOf} that all replace the same function. */
export const inPlaceOf = <Role, Name extends keyof Role>(
  replaced: Name,
  functions: Readonly<Record<string, NoInfer<Role[Name]>>>,
): Readonly<Record<string, Partial<Role>>> =>
  Object.fromEntries(
    Object.entries(functions).map(([name, one]) => [name, { [replaced]: one } as unknown as Partial<Role>]),
  );

/** A check: one requirement, worth points. */
export interface Case<Calls> {
  /** What a correct solution does: "refuses a prepare below its promise". */
  readonly name: string;
  /** Its weight among the checks that share three quarters of the maximum. It is 0 for a check of safety or of supplied code. */
  readonly points: number;
  /**
   * For a check that code could pass by doing nothing: it counts only if one of these passes too. Each is the name of a check, or
   * enough of its beginning.
   */
  readonly needs?: readonly string[];
  /** The part of the check that the solution passes, if that can be between 0 and 1. @internal */
  readonly credit?: (module: Calls, judging: Judging) => number;
  /** Why it matters: one or two sentences for a learner who failed it. */
  readonly why: string;
  /**
   * The number of the hint in the exercise's README that helps with it: 2 for "Hint 2". If there is none, the reason why.
   * A check with `isRun` needs no hint, because it takes the hint of its cause.
   */
  readonly hint?: number | { readonly none: string };
  /**
   * The check runs the whole protocol around the solution. If it fails together with a more specific check, it is reported as a
   * consequence of that one.
   */
  readonly isRun?: true;
  /** Returns what is wrong, or null. It must let {@link Misbehaviour} propagate to the judge. */
  readonly run: Run<Calls>;
}

/**
 * @param random is only for a course's own exercises. The package's checks do not draw from it, so that their scores do not
 * depend on the seed.
 */
export type Run<Calls> = (module: Calls, random: Random, judging: Judging) => Problem;

/** The factor by which the search that a student can ask for after a pass exceeds the grader's. */
export const longerSearch = 5;

/** What all checks share while one solution is being judged. */
export interface Judging {
  /** Chooses only the labels in the questions, that is, the concrete names and numbers. */
  readonly seed: number;
  /** Chooses the generated inputs and the seeds of simulations. It is 0 for every student. */
  readonly corpus: number;
  /** The seed for a longer search of a project, if a student has asked for one. */
  readonly longerSeed: number | null;
  /** Whether only the score is needed, so that a check may skip the work of explaining a failure. */
  readonly isScoreOnly: boolean;
  /** Whether the solution has already failed a check. */
  readonly isSuspect: () => boolean;
  readonly transcript: () => Transcript;
  /** A fresh copy of the generator that the check of this name is given. */
  readonly randomFor: (name: string) => Random;
  /** The schedules with which an earlier version of this solution failed, by the name of the stage. The grader has none. */
  readonly savedFailures: SavedFailures;
  readonly onProgress: (progress: StageProgress) => void;
  /** Null in the grader, where a solution's output is discarded. */
  readonly capturePrinted: CapturePrinted | null;
}

/** Runs `work`, during which the solution's console output is appended to `lines`, up to the limit for one step. Emptying `lines` begins the next step. */
export type CapturePrinted = <T>(lines: string[], work: () => T) => T;

export type SavedFailures = Readonly<Record<string, Json>>;

/** News about a stage that has no result yet. */
export type StageProgress = { readonly stage: string } & (
  | { /** The part of the stage that is done, from 0 to 1. */ readonly share: number }
  | { /** Whether the stage's saved run still fails, in any way. */ readonly stillFails: boolean }
);

/** What a check found wrong: a sentence, or a finding if there is more to say. Null if the check passed. */
export type Problem = string | Finding | null;

export const asFinding = (problem: Problem): Finding | null =>
  typeof problem === "string" ? { sentence: problem } : problem;

/** The mistake that a check found. */
export interface Finding {
  /** What happened, with every fact that decides it. */
  readonly sentence: string;
  /** Replaces the check's `why`, where that does not fit this mistake. */
  readonly why?: string;
  /** Replaces the check's `hint`, where the failing run shows what the mistake is about. @internal */
  readonly hint?: number;
  readonly counterexample?: FailingRun;
  /** The lines of a program that reproduces the failure when pasted at the end of the solution. */
  readonly calls?: readonly string[];
  /** In a project, the schedule that replays the failure. */
  readonly schedule?: Json;
  /**
   * `nothing` marks a remark, with which the check still passes. `half`, a name that stored verdicts share, marks a violated safety
   * invariant; the violating run is in `counterexample` or `calls`.
   */
  readonly costs?: "nothing" | "half";
  /**
   * The rule that this finding is about, and the first rule that the same input violated. Used only to work out which failed
   * checks share a cause.
   */
  readonly rules?: { readonly violated: string; readonly first: string };
}

export const isUnsafe = ({ costs }: Finding): boolean => costs === "half";

/** A violated safety invariant, with the simulated or model-checked run that shows it. */
export const unsafeRun = (sentence: string, counterexample: FailingRun): Finding => ({
  sentence,
  costs: "half",
  counterexample,
});

/** A run that violates a property, as text and as a trace. */
export interface FailingRun {
  readonly property: string;
  readonly story: readonly string[];
  readonly trace: Trace;
  /** Events that no single node could observe, such as a value becoming chosen. */
  readonly milestones?: readonly Milestone[];
  /** No run of the same model violates the property in fewer steps. */
  readonly isShortest?: boolean;
  /** The run continues beyond the steps that are listed. */
  readonly isBeginning?: true;
  /**
   * Set if the story lists only some steps of a long run: the number of each of them, counted from 1. The trace then has no
   * events.
   */
  readonly stepNumbers?: readonly number[];
  /** In a project, the calls, replies and faults of the run, in a few sentences. */
  readonly summary?: readonly string[];
  /** In a run of Paxos or Multi-Paxos, the first rule that is broken, if the messages show one. In a project, otherwise the steps that explain the failure. */
  readonly breach?: BrokenRule;
  /** The data for the player, which animates the run. Only a local check adds it, not the grader. @internal */
  readonly playback?: Playback;
}
