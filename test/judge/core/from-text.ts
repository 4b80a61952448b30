import { pathToFileURL } from "node:url";
import { inspect } from "node:util";
import { runInThisContext } from "node:vm";
import {
  allowedImports,
  anyPort,
  judge,
  Misbehaviour,
  type AnyExercise,
  type AnyPort,
  type JudgeOptions,
  type Subject,
  type Verdict,
} from "../../../src/judge/core/index.ts";
import { answering, type Responder, type Loader } from "../../../src/judge/submission/answering.ts";
import { parseAnswer, withQuestionLimit } from "../../../src/judge/submission/answers.ts";
import { defaultLimits, limitsOf } from "../../../src/judge/submission/limits.ts";
import { prepareSubmission } from "../../../src/judge/submission/read.ts";
import { sourceOf } from "../../support/source-of.ts";

/** The verdict on a submitted text. It is read and questioned as in the grader, but has no process of its own. */
export async function judgedText(
  exercise: AnyExercise,
  text: string,
  options: JudgeOptions = { seed: 1 },
): Promise<Verdict> {
  const port = anyPort(exercise.port);
  const prepared = prepareSubmission(text, port);
  if (prepared.kind === "fault") throw new Error(prepared.fault.sentence);
  const { script, outside } = prepared;
  const limits = limitsOf(exercise);
  const open = await openerOf(port, script);
  // The first question loads the module, so that a failure to load becomes a part of the verdict.
  let current: Responder | null = null;
  const subject: Subject = {
    ask: (question) =>
      parseAnswer((current ??= open()).ask(JSON.stringify(question)), question.call, limits.answer),
    restart: () => void (current = null),
  };
  return judge(exercise, withQuestionLimit(subject, limits), { ...options, outside });
}

async function openerOf(port: AnyPort, script: string): Promise<() => Responder> {
  const modules = Object.keys(allowedImports(port)).map(async (name) => {
    const file = sourceOf(name);
    return [name, (await import(pathToFileURL(file).href)) as object] as const;
  });
  const provided = Object.fromEntries(await Promise.all(modules));
  const load = runInThisContext(script, { filename: `/${port.file}` }) as Loader;
  return () => {
    const opened = answering(port, provided, load);
    parseAnswer(opened.open(), port.file, defaultLimits.answer);
    return opened;
  };
}

/**
 * Pastes the printed calls at the end of the solution, as the feedback tells students to. Returns what is wrong if they do not
 * log the value that the feedback quotes, or else null. The quoted value lacks the fields that the judge ignores.
 */
export async function pasteProblem(
  exercise: AnyExercise,
  text: string,
  calls: readonly string[],
): Promise<string | null> {
  const port = anyPort(exercise.port);
  const quoted = calls.find((line) => line.startsWith("// returned: "))?.slice("// returned: ".length);
  const isComplete = quoted !== undefined && !quoted.endsWith(" …");
  const logQuoted = `import * as library from "paxoslab/core"; ((core) => console.log(${quoted}))(library);`;
  const prepared = prepareSubmission([text, ...calls, isComplete ? logQuoted : ""].join("\n"), port);
  if (prepared.kind === "fault") return prepared.fault.sentence;
  const open = await openerOf(port, prepared.script);
  const { log } = console;
  const logged: unknown[] = [];
  console.log = (value: unknown) => void logged.push(value);
  try {
    open();
  } catch (error) {
    if (!(error instanceof Misbehaviour)) throw error;
    return error.message;
  } finally {
    console.log = log;
  }
  // Without a quoted value, the last call is one that fails, and its error is logged.
  const last = logged.at(-1);
  if (typeof last === "string" && last.startsWith("ReferenceError")) return last;
  const [actual, claimed] = logged.slice(-2);
  return !isComplete || contains(actual, claimed)
    ? null
    : `it logs ${inspect(actual, { depth: 9 })}, not ${quoted}`;
}

const contains = (whole: unknown, part: unknown): boolean =>
  typeof part !== "object" || part === null || typeof whole !== "object" || whole === null
    ? whole === part || Object.is(whole, part)
    : (!Array.isArray(part) || part.length === (whole as unknown[]).length) &&
      Object.entries(part).every(([key, value]) => contains(Reflect.get(whole, key), value));
