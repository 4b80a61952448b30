import { format } from "node:util";
import { MagicString } from "magic-string";
import { parseSync, Visitor, type ObjectExpression } from "oxc-parser";
import {
  addCourseExercise,
  anyPort,
  inProcess,
  judge,
  loadExercise,
  Misbehaviour,
  allowedImports,
  referenceOf,
  type AnyExercise,
  type CapturePrinted,
  type CaseResult,
  type JudgeOptions,
  type Verdict,
  type AnyPort,
  type Question,
  type Subject,
} from "../core/index.ts";
import { counterexamplePlaybackOf } from "../../figures/player/index.ts";
import { excessText, OutputLimit } from "../../engine/check/index.ts";
import { milliseconds } from "../../protocols/core/index.ts";
import { answering, compileErrorReply, type Responder, type Loader } from "../submission/answering.ts";
import { purify } from "../submission/purity.ts";
import { withQuestionLimit, withStoppedCheck, parseAnswer } from "../submission/answers.ts";
import { limitsOf, type Limits } from "../submission/limits.ts";
import { prepareSubmission } from "../submission/read.ts";
import type { StepRecord } from "../../tools/step-guard/index.ts";
import { scoringOf } from "./scoring.ts";
import {
  lineOfMessage,
  messageText,
  type RunnerResult,
  type MessageLines,
  type StoppedQuestion,
  type Task,
  type RunnerMessage,
} from "./solution-runner.ts";

/**
 * Judges a solution in the current process or worker, which must be discarded afterwards. The solution is trusted, because this
 * verdict is only for its author. Grades come from the grader's sandbox.
 *
 * @param load loads a module of the package by its name.
 * @param record where a watchdog sees the solution's calls, on a platform that has one.
 */
export async function judgeSolution(
  {
    slug,
    packed,
    solution,
    seed,
    longerSeed,
    withLines: wantsLines,
    savedFailures = {},
    overruns = [],
    stopped,
  }: Task,
  send: (message: RunnerMessage) => void,
  load: (name: string) => Promise<object>,
  record?: StepRecord,
): Promise<RunnerResult> {
  if (packed !== undefined) await addCourseExercise(packed);
  const exercise = withStoppedCheck(await loadExercise(slug), stopped);
  const { port, score } = await scoringOf(slug, anyPort(exercise.port));
  const isProject = exercise.isStaged === true;
  // Recording lines would slow a project's search down several times.
  const withLines = wantsLines && !isProject;
  send({ kind: "begins", isProject });
  const options: JudgeOptions = {
    seed,
    longerSeed,
    judged: (result) => send({ kind: "case", result: isProject ? withoutRun(result) : result }),
    onProgress: (progress) => send({ kind: "progress", progress }),
    savedFailures,
    capturePrinted,
    survives: () => true,
  };
  if ("planted" in solution) {
    const { module } = exercise.mutants[solution.planted]!;
    return { kind: "judged", verdict: judge(exercise, inProcess(port, module), options) };
  }
  const prepared = prepareSubmission(solution.text, port, withLines ? markMessages : undefined);
  if (prepared.kind === "fault") return { kind: "does not load", sentence: prepared.fault.sentence };
  try {
    const direct = await directSubject(prepared.script, recordedPort(port, record), limitsOf(exercise), load);
    const subject = record === undefined ? direct : recordedSubject(direct, record, overruns);
    // A project takes hundreds of thousands of steps, so only its failing run is allowed to print.
    if (isProject) globalThis.console = silent!;
    const verdict = judge(exercise, subject, { ...options, outside: prepared.outside });
    const lines = withLines ? linesOfMessages() : {};
    return {
      kind: "judged",
      ...(isProject ? score(verdict, subject) : { verdict: withPlaybacks(verdict, lines) }),
      ...(withLines && { lines }),
    };
  } catch (error) {
    if (error instanceof Misbehaviour) return { kind: "does not load", sentence: error.message };
    throw error;
  }
}

const sample = `export function f(a: readonly number[], { b }: { b: number }): object | null {
  for (const c of a) if (c > b) return { kind: "x", c: [...a].map((d) => d + 1) };
  return null;
}`;

/**
 * Judges the reference while the learner is still typing, and discards the verdict. That loads the parsers and lets V8 compile
 * the judge. No code of the learner runs.
 */
export async function rehearse(
  exercise: AnyExercise,
  load: LoadModule,
  isTooLate: () => boolean,
): Promise<void> {
  const port = anyPort(exercise.port);
  await Promise.all(Object.keys(allowedImports(port)).map(load));
  // A task that has arrived during the loading gets its turn first.
  await new Promise((resolve) => setTimeout(resolve));
  if (isTooLate()) return;
  prepareSubmission(sample, { ...port, exports: ["f"] }, markMessages);
  const reference = referenceOf(exercise);
  if (reference === undefined || exercise.isStaged === true) return;
  judge(exercise, inProcess(port, reference), { seed: 1, survives: () => true });
}

/** One question to a project may take thousands of steps, each of which has its own limits. */
function recordedPort(port: AnyPort, record: StepRecord | undefined): AnyPort {
  const { metered } = port;
  if (metered === undefined || record === undefined) return port;
  return {
    ...port,
    metered: (module, meter) =>
      metered(module, (call, work) => {
        record.nextStep();
        return meter(call, work);
      }),
  };
}

/** Records each question by its number, and fails those at which earlier runners were stopped. */
function recordedSubject(
  subject: Subject,
  record: StepRecord,
  overruns: readonly StoppedQuestion[],
): Subject {
  let asked = 0;
  return {
    ...subject,
    ask(question) {
      asked++;
      const { excess } = overruns.find((one) => one.question === asked) ?? {};
      if (excess === undefined) return record.during(String(asked), () => subject.ask(question));
      throw new Misbehaviour(
        "seconds" in excess ? "takes too long" : "is gone",
        excessText(question.call, excess),
      );
    },
  };
}

/** A project's run may take megabytes, so it is sent only once, with the verdict. */
function withoutRun(result: CaseResult): CaseResult {
  if (result.outcome.kind !== "failed") return result;
  const { counterexample: _, ...finding } = result.outcome.finding;
  return { ...result, outcome: { kind: "failed", finding } };
}

/** How much of an endless run is shown. */
const shownOfEndlessRun = milliseconds(200);

/**
 * Adds the player's data to each failing run. This has to happen in the solution's process, because describing the state of a
 * node after each step calls the solution.
 */
function withPlaybacks(verdict: Verdict, lines: MessageLines): Verdict {
  const cases = verdict.cases.map((one): CaseResult => {
    const { outcome } = one;
    if (outcome.kind !== "failed" || outcome.finding.counterexample === undefined) return one;
    const { sentence, counterexample: run } = outcome.finding;
    const playback = counterexamplePlaybackOf(run.trace, {
      title: sentence,
      lineOf: (message) => lineOfMessage(lines, message),
      ...(run.milestones && { milestones: run.milestones }),
      ...(run.isBeginning && { until: shownOfEndlessRun, note: "This is only the beginning of the run." }),
      ...(run.isShortest === true && { note: "No shorter run of this model fails." }),
    });
    const finding = {
      ...outcome.finding,
      counterexample: { ...run, playback: { ...playback, ...(run.breach && { breach: run.breach }) } },
    };
    return { ...one, outcome: { ...outcome, finding } };
  });
  return { ...verdict, cases };
}

/** The maximum number of messages whose source line is recorded. Failing runs are short, so more would only cost time. */
const maxMessages = 50_000;

const lineByMessage = new Map<string, number | "several">();
const marker = "__paxoslabMade";

/**
 * Instruments the source to record the line that creates each message, which is any object literal with a `kind`. Line numbers
 * are preserved.
 */
function markMessages(source: string): string {
  // It is not configurable, so `purify` leaves it.
  Object.defineProperty(globalThis, marker, { value: recordLine });
  const { program, errors } = parseSync("solution.ts", source, { lang: "ts", sourceType: "module" });
  // The error is reported later, with a better message.
  if (errors.length > 0) return source;
  const text = new MagicString(source);
  const mark = (node: ObjectExpression): void => {
    if (!hasKind(node)) return;
    const line = source.slice(0, node.start).split("\n").length;
    text.appendLeft(node.start, `globalThis.${marker}(${line},`).appendRight(node.end, ")");
  };
  new Visitor({ ObjectExpression: mark }).visit(program);
  return text.toString();
}

/** The source line of each message so far, omitting messages that more than one line has created. */
function linesOfMessages(): MessageLines {
  return Object.fromEntries(
    [...lineByMessage].filter((entry): entry is [string, number] => entry[1] !== "several"),
  );
}

function recordLine<T>(line: number, message: T): T {
  if (lineByMessage.size >= maxMessages) return message;
  const text = messageText(message);
  const before = lineByMessage.get(text);
  lineByMessage.set(text, before === undefined || before === line ? line : "several");
  return message;
}

const hasKind = ({ properties }: ObjectExpression): boolean =>
  properties.some(
    (property) =>
      property.type === "Property" && property.key.type === "Identifier" && property.key.name === "kind",
  );

// Saved before `purify` replaces them. The console is restored, so that learners see what their solution prints.
const { console, eval: evaluate } = globalThis;
let silent: Console | null = null;

/** Removes the globals that solutions may not use, and returns a console that discards its output. */
function purified(): Console {
  purify(globalThis);
  return globalThis.console;
}

const capturePrinted: CapturePrinted = (lines, work) => {
  const before = globalThis.console;
  const limit = new OutputLimit(Infinity);
  const print = (...values: readonly unknown[]): void => {
    if (lines.length === 0) limit.beginStep();
    if (!limit.isReached) lines.push(limit.take(`${format(...values)}\n`).slice(0, -1));
  };
  globalThis.console = {
    ...silent!,
    log: print,
    info: print,
    debug: print,
    warn: print,
    error: print,
    dir: print,
    table: print,
  };
  try {
    return work();
  } finally {
    globalThis.console = before;
  }
};

/** Loads a module of the package by its name. */
type LoadModule = (name: string) => Promise<object>;

/**
 * Loads a solution into the judge's own process or worker. It is called by the same code as in the grader's sandbox, so the same
 * imports are allowed, the same globals are missing, and the same limits on steps and questions apply.
 *
 * @param script the output of `prepareSubmission`.
 * @throws Misbehaviour if it does not load.
 */
async function directSubject(
  script: string,
  port: AnyPort,
  limits: Limits,
  load: LoadModule,
): Promise<Subject> {
  const { file } = port;
  const modules = Object.entries(allowedImports(port)).map(async ([name, names]) => {
    const module = (await load(name)) as Readonly<Record<string, unknown>>;
    return [name, Object.fromEntries(names.map((one) => [one, module[one]]))] as const;
  });
  const provided = Object.fromEntries(await Promise.all(modules));
  silent ??= purified();
  globalThis.console = console;

  const loaded = (): Responder => {
    let loader: Loader;
    try {
      loader = evaluate(`${script}\n//# sourceURL=/${file}`) as Loader;
    } catch (error) {
      parseAnswer(compileErrorReply(file, error), file, limits.answer);
      throw error;
    }
    const opened = answering(port, provided, loader);
    parseAnswer(opened.open(), file, limits.answer);
    return opened;
  };
  let current = loaded();
  const subject: Subject = {
    ask(question: Question) {
      const text = current.ask(JSON.stringify(question));
      return parseAnswer(text, question.call, limits.answer);
    },
    restart() {
      // Silence the reloaded solution, because its output was already shown the first time.
      globalThis.console = silent!;
      current = loaded();
    },
  };
  return withQuestionLimit(subject, limits);
}
