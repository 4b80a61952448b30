import { findHost, scoresChart, scoresTable, show, tableText, withDisplay } from "../../figures/index.ts";
import { escapeXml as escapeHtml } from "../../text/index.ts";
import {
  anyPort,
  catalogued,
  inProcess,
  judge,
  runOf,
  type AnyExercise,
  type CapturePrinted,
  loadExercise,
  referenceOf,
  isPass,
  verdictText,
  type TextOptions,
  verdictHtml,
  type FunctionVerdict,
  type OwnFunctions,
} from "../core/index.ts";
import { formatData } from "../../protocols/core/index.ts";
import type { Joints, Parts } from "../../protocols/joined-log/index.ts";
import type { LedgerCommand, LedgerResult, LedgerState } from "../../protocols/services/index.ts";
import type { Checked } from "./solution-runner.ts";

// The parts of `check`, `ownModule` and `ownLedger` that the kernel and the browser share. Do not import Node's modules here.

/**
 * A result that displays itself in a notebook. The chart of its scores is shown at once, as a separate output, because a notebook
 * renders each output in only one format.
 */
export function displayed(checked: Checked): Checked {
  if (checked.kind === "judged" && checked.scores !== undefined && findHost().name !== "terminal")
    show(scoresChart(checked.scores));
  return withDisplay(checked, () => ({
    "text/html": checkedHtml(checked),
    "text/plain": checkedText(checked),
  }));
}

/** The solution that a lesson continues with. */
export interface OwnModule<Module> {
  readonly whose: "yours" | "the reference";
  /** Says whose solution it is, and why. */
  readonly sentence: string;
  readonly module: Module;
}

/**
 * Chooses the learner's solution if it passes, and else the reference.
 *
 * @param checked null if the learner has not started the exercise.
 */
export async function chooseModule<Module>(
  slug: string,
  checked: Checked | null,
  load: (whose: OwnModule<Module>["whose"]) => Promise<object>,
): Promise<OwnModule<Module>> {
  const isOwn = checked?.kind === "judged" && isPass(checked.verdict);
  const whose = isOwn ? "yours" : "the reference";
  const why = checked === null ? "you have not started it yet" : "your solution does not pass yet";
  const what = isOwn ? "your own code from here on" : `${why}, so the lesson uses the reference`;
  const module = await forLibrary(slug, await load(whose));
  return { whose, sentence: `${catalogued(slug).title}: ${what}.`, module: module as Module };
}

/** Adds the exports with which a lesson plugs a solution into the library's protocol. */
export async function forLibrary(slug: string, module: object): Promise<object> {
  const { rules } = anyPort((await loadExercise(slug)).port);
  return { ...rules?.(module as never), ...module };
}

/** The reference for lessons to use when a course hides the solution file. @throws RangeError if the judge has none. */
export async function referenceOfJudge(slug: string): Promise<object> {
  const exercise = await loadExercise(slug);
  const reference = referenceOf(exercise);
  if (reference === undefined) throw new RangeError(`This course does not show the solution of ${slug}.`);
  return { ...reference, ...exercise.lessonExports };
}

export function checkedText(checked: Checked, options: TextOptions = {}): string {
  const output = checked.printed === "" ? "" : `\n\nYour solution printed:\n${checked.printed.trimEnd()}`;
  if (checked.kind !== "judged") return `${notJudged(checked)}${output}`;
  const { verdict, scores, finale } = checked;
  const parts = [verdictText(verdict, options), scores && tableText(scoresTable(scores)), finale];
  return `${parts.filter((part) => part !== undefined).join("\n\n")}${output}`;
}

function checkedHtml(checked: Checked): string {
  const output =
    checked.printed === ""
      ? ""
      : `<details><summary>Your solution printed</summary><pre>${escapeHtml(checked.printed)}</pre></details>`;
  if (checked.kind !== "judged") return `<p>${escapeHtml(notJudged(checked))}</p>${output}`;
  const { verdict, finale } = checked;
  return [
    verdictHtml(verdict, { details: "first" }),
    finale && `<p>${escapeHtml(finale).replace(/`(.*)`/, "<code>$1</code>")}</p>`,
    output,
  ].join("");
}

/** The result for an exercise whose file is still the stub. @param howToBegin the default suits the lab. */
export const notBegun = (
  slug: string,
  file: string,
  howToBegin = "Open the exercise to begin.",
): Checked => ({
  slug,
  file,
  printed: "",
  kind: "not judged",
  sentence: `${notBegunYet} ${howToBegin}`,
});

const notBegunYet = "Not started yet.";

function notJudged({ slug, sentence, isRefused }: Checked & { readonly kind: "not judged" }): string {
  if (sentence.startsWith(notBegunYet)) return sentence;
  const points = isRefused === true ? " The grader gives no points for this file." : "";
  return `${catalogued(slug).title}: ${sentence}${points}`;
}

/** Distinguishes a learner's functions from the options of `check`, among which `judged` is also a function. */
export const areFunctions = (given: object): given is OwnFunctions => {
  const { judged: _, ...others } = given as Readonly<Record<string, unknown>>;
  const values = Object.values(others);
  return values.length > 0 && values.every((value) => typeof value === "function");
};

/** Judges functions from a lesson's cells in the kernel itself, because they may refer to the lesson's other variables. */
export async function checkFunctions(
  slug: string,
  functions: OwnFunctions,
  loadReference: (slug: string) => Promise<object>,
): Promise<FunctionVerdict> {
  if (catalogued(slug).isProject) return checkServer(await loadExercise(slug), functions);
  // Loaded on demand, to keep importing `paxoslab/study` fast.
  const [exercise, reference, { judgeFunctions, functionsHtml, functionsText }, { drawnRun }] =
    await Promise.all([
      loadExercise(slug),
      loadReference(slug),
      import("../core/lesson-functions.ts"),
      import("../../tools/verify/drawn-run.ts"),
    ]);
  const verdict = withLimitedPrinting(() => judgeFunctions(exercise, reference, functions, 1));
  return withDisplay(verdict, () => ({
    "text/html": functionsHtml(verdict, drawnRun),
    "text/plain": functionsText(verdict),
  }));
}

/** Takes a project's `server` through the stages. As for a file, what it prints appears only in the failing run. */
function checkServer(project: AnyExercise, functions: OwnFunctions): FunctionVerdict {
  const unknown = Object.keys(functions).find((name) => name !== "server");
  if (unknown !== undefined)
    throw new RangeError(
      `The project "${project.slug}" does not use a function ${unknown}. It accepts: server.`,
    );
  const textOf = (value: unknown): string => (typeof value === "string" ? value : formatData(value));
  const capturePrinted: CapturePrinted = (lines, work) =>
    withLog((...values) => void lines.push(values.map(textOf).join(" ")), work);
  const subject = inProcess(anyPort(project.port), functions);
  const verdict = withLog(
    () => {},
    () => judge(project, subject, { seed: 1, capturePrinted }),
  );
  const mistake = verdict.cases.find(({ outcome }) => outcome.kind !== "passed") ?? null;
  const summary: FunctionVerdict = {
    exercise: project.slug,
    functions: ["server"],
    isRight: mistake === null,
    holds: mistake === null ? verdict.cases.map(({ name }) => name) : [],
    mistake,
    consequence: mistake !== null && runOf(mistake.outcome) !== null ? mistake : null,
  };
  return withDisplay(summary, () => ({
    "text/html": verdictHtml(verdict, { details: "first" }),
    "text/plain": verdictText(verdict),
  }));
}

/** The judge calls a function thousands of times. Only its first few lines of output are shown. */
function withLimitedPrinting<T>(work: () => T): T {
  const { log } = globalThis.console;
  let printed = 0;
  return withLog((...values) => {
    if (++printed <= maxPrinted) log(...values);
  }, work);
}

/** Runs `work` with `print` in place of `console.log`. */
function withLog<T>(print: (...values: readonly unknown[]) => void, work: () => T): T {
  const { console } = globalThis;
  const { log } = console;
  Object.assign(console, { log: print });
  try {
    return work();
  } finally {
    Object.assign(console, { log });
  }
}

const maxPrinted = 10;

type LedgerParts = Parts<LedgerState, LedgerCommand, LedgerResult>;

export interface OwnLedger {
  readonly parts: LedgerParts;
  /** The glue code from the exercise `capstone`: the functions that connect the parts. */
  readonly joints: Joints<LedgerCommand>;
  /** A sentence for each exercise that says whose solution is used. */
  readonly sentences: readonly string[];
}

/** The ledger of lesson 13 from your own solutions. Where one does not pass yet, the reference takes its place. */
export async function ledgerFrom(
  ownModule: <Module>(slug: string) => Promise<OwnModule<Module>>,
): Promise<OwnLedger> {
  const [acceptor, proposer, leader, replica, capstone] = await Promise.all([
    ownModule<{ acceptorRole(): LedgerParts["acceptor"] }>("acceptor"),
    ownModule<{ proposerRole(): LedgerParts["proposer"] }>("proposer"),
    ownModule<LedgerParts["leader"]>("leader"),
    ownModule<LedgerParts["replica"]>("replica"),
    ownModule<Joints<LedgerCommand>>("capstone"),
  ]);
  const { acceptorAt, withAcceptor, proposals, recovered } = capstone.module;
  return {
    parts: {
      acceptor: acceptor.module.acceptorRole(),
      proposer: proposer.module.proposerRole(),
      leader: leader.module,
      replica: replica.module,
    },
    joints: { acceptorAt, withAcceptor, proposals, recovered },
    sentences: [acceptor, proposer, leader, replica, capstone].map(({ sentence }) => sentence),
  };
}
