import { escapeXml as escapeHtml } from "../../text/index.ts";
import { findFailingCase } from "../../course/scenarios/learner-functions.ts";
import type { AnyExercise } from "./exercise.ts";
import { inProcess } from "./subject.ts";
import { judge } from "./judge.ts";
import { anyPort } from "./port.ts";
import { callsOf, complaint, runOf, runTitle, type CaseResult } from "./verdict.ts";
import { catalogued } from "./catalogue.ts";
import { callsHtml, type DrawRun } from "./verdict-html.ts";

/** Functions that a learner has written in a lesson, by their names. */
export type OwnFunctions = Readonly<Record<string, (...args: never[]) => unknown>>;

/** The judge's verdict on a learner's {@link OwnFunctions}. */
export interface FunctionVerdict {
  readonly exercise: string;
  readonly functions: readonly string[];
  readonly isRight: boolean;
  /** If they are not all right, the functions that pass on their own. */
  readonly rightFunctions?: readonly string[];
  /** The names of the checks that passed. Empty if any check failed, because a wrong function may pass the others by chance. */
  readonly holds: readonly string[];
  /** The first failed check, or null if all passed. */
  readonly mistake: CaseResult | null;
  /** The first failed check that has a run to show, which is often a consequence of the mistake. */
  readonly consequence: CaseResult | null;
}

/**
 * Judges a learner's functions as parts of an exercise. The reference supplies the rest, so a check counts only if it calls one
 * of them.
 *
 * @param reference what the exercise's solution exports.
 * @throws RangeError if the exercise does not accept one of the functions.
 */
export function judgeFunctions(
  exercise: AnyExercise,
  reference: object,
  functions: OwnFunctions,
  seed: number,
): FunctionVerdict {
  const port = anyPort(exercise.port);
  const counter = { calls: 0 };
  const { module, skipped, renamed } = withFunctions(exercise, reference, functions, counter);
  const isDirect = (name: string): boolean =>
    Object.hasOwn(functions, name) && lessonFunction(exercise, name, functions[name]!) === undefined;
  const unavailable = port.exports.filter((name) => !isDirect(name));
  const tried = (one: AnyExercise["cases"][number], isSuspect: boolean): CaseResult | null => {
    counter.calls = 0;
    const alone = { ...exercise, cases: [one], mutants: [] };
    const { cases } = judge(alone, inProcess(port, module), { seed, isSuspect });
    return counter.calls === 0 ? null : withLessonNames(withRunnableCalls(cases[0]!, unavailable), renamed);
  };
  const holds: string[] = [];
  let mistake =
    Object.entries(functions)
      .map(([name, own]) => wrongExample(exercise, name, own))
      .find((wrong) => wrong !== null) ?? null;
  let consequence: CaseResult | null = null;
  for (const one of exercise.cases) {
    const result = skipped.has(one.name) ? null : tried(one, mistake !== null);
    if (result === null) continue;
    if (result.outcome.kind === "passed") {
      holds.push(result.name);
      continue;
    }
    const hasRun = runOf(result.outcome) !== null;
    mistake ??= result;
    if (hasRun) {
      consequence = result;
      break;
    }
  }
  const isRight = mistake === null;
  const names = Object.keys(functions);
  const passesAlone = (name: string): boolean =>
    judgeFunctions(exercise, reference, { [name]: functions[name]! }, seed).holds.length > 0;
  const right = isRight || names.length === 1 ? [] : names.filter(passesAlone);
  return {
    exercise: exercise.slug,
    functions: names,
    isRight,
    ...(right.length > 0 && right.length < names.length && { rightFunctions: right }),
    holds: isRight ? holds : [],
    mistake,
    consequence,
  };
}

interface Built {
  readonly module: object;
  /** The checks that depend on arguments which the functions do not get. */
  readonly skipped: ReadonlySet<string>;
  /** Maps the exercise's names of the functions to the lesson's. */
  readonly renamed: ReadonlyMap<string, string>;
}

/** The reference with the learner's functions in it. */
function withFunctions(
  exercise: AnyExercise,
  reference: object,
  functions: OwnFunctions,
  counter: { calls: number },
): Built {
  const port = anyPort(exercise.port);
  const skipped = new Set<string>();
  const renamed = new Map<string, string>();
  const module = { ...reference };
  for (const [name, own] of Object.entries(functions)) {
    const counted = (...args: never[]): unknown => {
      counter.calls++;
      const answer = own(...args);
      return typeof answer === "object" && answer !== null && isOfOtherRealm(answer)
        ? structuredClone(answer)
        : answer;
    };
    const part = lessonFunction(exercise, name, own);
    if (part === undefined && !port.exports.includes(name)) throw unknownFunction(exercise, name);
    const built = part?.build(counted as never, { ...module } as never) ?? { [name]: counted };
    for (const one of part?.without ?? []) skipped.add(one);
    for (const theirs of Object.keys(built)) renamed.set(theirs, name);
    Object.assign(module, built);
  }
  return { module, skipped, renamed };
}

/** Some kernels run cells in a separate realm, whose plain objects have a different `Object.prototype`. */
function isOfOtherRealm(value: object): boolean {
  let root: unknown = null;
  for (let one: unknown = value; one !== null; one = Object.getPrototypeOf(one)) root = one;
  return root !== Object.prototype && root !== value;
}

function lessonFunction({ lessonFunctions = {} }: AnyExercise, name: string, own: OwnFunctions[string]) {
  const part = Object.hasOwn(lessonFunctions, name) ? lessonFunctions[name] : undefined;
  return part?.parameters === undefined || part.parameters === own?.length ? part : undefined;
}

/** The first example of the lesson that the function answers wrongly; null if there is none. */
function wrongExample(exercise: AnyExercise, name: string, own: OwnFunctions[string]): CaseResult | null {
  const wrong = findFailingCase(lessonFunction(exercise, name, own)?.examples, name, own);
  if (wrong === null) return null;
  const { sentence, ...asked } = wrong;
  return { ...asked, of: 0, outcome: { kind: "failed", finding: { sentence } } };
}

function unknownFunction({ slug, port, lessonFunctions = {} }: AnyExercise, name: string): RangeError {
  const known = [...new Set([...Object.keys(lessonFunctions), ...anyPort(port).exports])].join(", ");
  return new RangeError(`The exercise "${slug}" does not use a function ${name}. It accepts: ${known}.`);
}

/** Removes the printed calls if they use an export of the exercise that the notebook does not define. */
function withRunnableCalls(result: CaseResult, unavailable: readonly string[]): CaseResult {
  const { outcome } = result;
  const words = new Set(callsOf(outcome).flatMap((line) => line.match(/[\w$]+(?=\()/g) ?? []));
  if (!unavailable.some((name) => words.has(name))) return result;
  if (outcome.kind === "failed")
    return { ...result, outcome: { ...outcome, finding: { ...outcome.finding, calls: [] } } };
  if (outcome.kind === "misbehaved")
    return { ...result, outcome: { ...outcome, fault: { ...outcome.fault, calls: [] } } };
  return result;
}

/** Replaces the exercise's function names with those that the learner knows from the lesson. */
function withLessonNames(result: CaseResult, renamed: ReadonlyMap<string, string>): CaseResult {
  const { outcome } = result;
  if (outcome.kind !== "failed") return result;
  const { finding } = outcome;
  const sentence = finding.sentence.replaceAll(/\b[a-z]\w*\b/gi, (word) => renamed.get(word) ?? word);
  return { ...result, outcome: { ...outcome, finding: { ...finding, sentence } } };
}

/**
 * If the description of a mistake is longer than this and a later check has a failing run to show, the check's `why` replaces it.
 */
const maxSentenceLength = 160;

/** The name of the first failed check, and its explanation. */
function mistakeIn({ mistake, consequence }: FunctionVerdict): readonly string[] {
  if (mistake === null) return [];
  const sentence = complaint(mistake.outcome) ?? "";
  const isShown = sentence.length <= maxSentenceLength || consequence === null || consequence === mistake;
  return [`Not yet: ${mistake.name}.`, isShown || mistake.why === "" ? sentence : mistake.why];
}

function headlineOf({ functions, isRight, rightFunctions: right = [] }: FunctionVerdict): string {
  if (isRight) return `${functions.join(" and ")}: correct.`;
  const wrong = `${functions.filter((name) => !right.includes(name)).join(" and ")}: not correct yet.`;
  return right.length === 0 ? wrong : `${right.join(" and ")}: passed. ${wrong}`;
}

const runIn = ({ consequence }: FunctionVerdict) => consequence && runOf(consequence.outcome);

const callsIn = ({ mistake }: FunctionVerdict): readonly string[] =>
  mistake === null ? [] : callsOf(mistake.outcome);

const callsTitle = "To reproduce it, run this in a cell:";

export function functionsText(verdict: FunctionVerdict): string {
  const { exercise, holds, isRight } = verdict;
  const run = runIn(verdict);
  const story = run?.story.map((text, nth) => `${String(nth + 1).padStart(4)}. ${text}`) ?? [];
  return [
    headlineOf(verdict),
    ...holds.map((name) => `✓ ${name}`),
    ...mistakeIn(verdict),
    ...(callsIn(verdict).length === 0 ? [] : [callsTitle, ...callsIn(verdict)]),
    ...(run === null ? [] : [runTitle(run), ...story]),
    ...(isRight
      ? [`Continue with the exercise “${catalogued(exercise).title}”: npx paxoslab learn ${exercise}`]
      : []),
  ].join("\n");
}

/**
 * A verdict on functions as HTML. It deliberately has no style sheet, so that the lab renders it inline. With one, the lab would
 * put it in a frame, where the link to the exercise would not work.
 */
export function functionsHtml(verdict: FunctionVerdict, draw: DrawRun): string {
  const { exercise, holds, isRight } = verdict;
  const run = runIn(verdict);
  const bar = `border-left:4px solid ${isRight ? "#009e73" : "#d55e00"};padding-left:14px`;
  const [name, ...why] = mistakeIn(verdict).map(escapeHtml);
  const held = holds.map(escapeHtml).join("; ");
  const words = [
    `<p><strong>${escapeHtml(headlineOf(verdict))}</strong>${held === "" ? "" : ` Checks passed: ${held}.`}</p>`,
    name === undefined ? "" : `<p><strong>${name}</strong> ${why.join(" ")}</p>`,
    callsHtml(callsTitle, callsIn(verdict)),
    isRight
      ? `<p>Continue with the exercise <a href="../exercises/${exercise}/README.md">${escapeHtml(catalogued(exercise).title)}</a>.</p>`
      : "",
    run === null ? "" : draw({ isShortest: false, ...run }),
  ];
  return `<div style="${bar}">${words.join("")}</div>`;
}
