// The learner waits for these modules to load, so they are not imported through `study`'s index file.
import { existsSync, statSync } from "node:fs";
import { basename, join } from "node:path";
import { catalogue, catalogued, isPass } from "../../core/index.ts";
import { notFoundMessage, isSamePath } from "../../../platform/files/index.ts";
import { checkFile, type CheckOptions, type PreparedChecker } from "../../study/check-exercise.ts";
import { learnersPath, migrateSolutions } from "../../study/migrate-solutions.ts";
import { nextStepAfter } from "../../study/next-exercise.ts";
import { checkedText } from "../../study/notebook-check.ts";
import { noteProgress, ProgressError, readProgress } from "../../study/progress.ts";
import { layOut } from "../../study/stubs.ts";
import { newSearchSeed } from "../../study/search-seed.ts";
import { afterAttempt, untouched } from "../../study/progress-record.ts";
import { stricterTaskNotice } from "../../study/stricter-judges.ts";
import {
  badUsage,
  CliError,
  requireCompleteInstallation,
  warn,
  ProgressLine,
} from "../../../platform/command/index.ts";
import { checkExitCode } from "../exit-codes.ts";
import { tryTypeCheck, typeErrorsText } from "../../../tools/protocol-file/type-errors.ts";
import { withRunPage } from "../../study/failure-files.ts";
import { defaultWorkFolder, exercisesHere, shownPath, solutionFile } from "../../study/folders.ts";
import { rungSigns, rungText, type Rung } from "../../study/ladder.ts";
import { followLadder } from "../../study/terminal-ladder.ts";
import type { LoadGraderReader, Solution } from "./grader-reader.ts";

export interface CheckFlags {
  readonly seed?: string;
  readonly longer?: boolean;
  readonly course?: string;
}

/**
 * Judges one file, prints the verdict and saves the progress.
 *
 * @param hasSeed whether the seed was given, and is not merely the default.
 * @param takeChecker hands over a judge's process that has been started already, if there still is one.
 */
export async function checkOnce(
  what: string,
  { seed = "1", longer = false, course }: CheckFlags,
  loadReader: LoadGraderReader,
  hasSeed = false,
  takeChecker: () => PreparedChecker | undefined = () => undefined,
): Promise<number> {
  // Only the judge's process loads the native parser, and it could not explain that one is missing.
  requireCompleteInstallation();
  if (!/^-?\d{1,15}$/.test(seed)) {
    throw badUsage(`--seed must be an integer, but got "${seed}".`);
  }
  if (course !== undefined) await (await loadReader()).loadCourseForLearners(course);
  const submitted = isSubmission(what) ? await (await loadReader()).solutionsIn(what) : [];
  const codes: number[] = [];
  for (const solution of submitted.length > 0 ? submitted : [await exerciseAndFile(what, loadReader)]) {
    const { slug, isProject = false } = catalogued(solution.slug);
    if (longer && !isProject) throw badUsage(`--longer is only for projects, and ${slug} is not one.`);
    if (isProject && hasSeed && !longer)
      warn(
        "a project is searched with the grader's fixed seed, whatever --seed is. To search with this seed, add --longer.",
      );
    const longerSeed = longer ? (hasSeed ? Number(seed) : newSearchSeed()) : undefined;
    const checker = takeChecker();
    codes.push(
      await checkSolution(solution, { seed: Number(seed), longerSeed, ...(checker && { checker }) }),
    );
  }
  return Math.max(...codes);
}

/** Whether this is a file that is not simply named after an exercise, as `acceptor.ts` is, so that the grader must read it. */
const isSubmission = (file: string): boolean =>
  !catalogue.some(({ slug }) => slug === basename(file, ".ts")) &&
  statSync(file, { throwIfNoEntry: false })?.isFile() === true;

async function checkSolution(
  { slug, file, text }: Solution,
  seeds: Pick<CheckOptions, "seed" | "longerSeed" | "checker">,
): Promise<number> {
  const line = new ProgressLine();
  const ladder = await followLadder(slug, (rungs) => line.show(() => ladderLine(rungs)));
  const options = { ...seeds, work: defaultWorkFolder(), ...ladder, ...(text !== undefined && { text }) };
  const [typeErrors, checked] = await Promise.all([
    // A submission is not type-checked: its imports do not resolve from its folder, and the grader ignores types anyway.
    text === undefined ? typeErrorsFirst(file) : "",
    checkFile(slug, file, options).then(withRunPage),
  ]);
  line.clear();
  const location = isLearnersFile(slug, file) ? `\nYour solution: ${shownPath(file)}\n` : "";
  process.stdout.write(`${typeErrors}${checkedText(checked, { isBrief: true })}\n${location}`);
  if (checked.kind === "not judged") return checkExitCode.notPassed;
  const progress = await readProgress();
  const stricter = stricterTaskNotice(slug, progress.exercises[slug] ?? untouched);
  if (!isPass(checked.verdict) && stricter !== null) process.stdout.write(`${stricter}\n`);
  const next = isPass(checked.verdict) && text === undefined ? nextStepAfter(slug, progress) : null;
  if (next !== null) process.stdout.write(`${next.sentence} To begin it: npx paxoslab learn ${next.slug}\n`);
  // Only the learner's own solution file counts as progress, because any other file may be somebody else's.
  if (isLearnersFile(slug, file)) {
    await noteProgress(slug, (before) => afterAttempt(before, checked.verdict, new Date())).catch(
      (error: unknown) => {
        if (!(error instanceof ProgressError)) throw error;
        process.stderr.write(`paxoslab: ${error.message}\n`);
      },
    );
  }
  return isPass(checked.verdict) ? checkExitCode.ok : checkExitCode.notPassed;
}

/** The ladder on one line: a sign for each stage, followed by the stage that is running. */
function ladderLine(rungs: readonly Rung[]): string {
  const current = rungs.filter(({ state, note }) => state === "running" || note !== null);
  return [rungs.map(({ state }) => rungSigns[state]).join(""), ...current.map(rungText)].join("  ");
}

/** Formats the file's type errors, which explain a failure better than its run-time symptoms do. Empty if there are none. */
export async function typeErrorsFirst(file: string): Promise<string> {
  const errors = await tryTypeCheck(file, { maySketch: false });
  if (errors.length === 0) return "";
  const heading = errors.length === 1 ? "Fix the type error first." : "Fix the type errors first.";
  return `${await typeErrorsText(errors, heading)}\n`;
}

const isLearnersFile = (slug: string, file: string): boolean =>
  isSamePath(file, solutionFile(slug, exercisesHere()));

async function exerciseAndFile(what: string, loadReader: LoadGraderReader): Promise<Solution> {
  const slug = basename(what, ".ts");
  if (!catalogue.some((entry) => entry.slug === slug)) {
    if (existsSync(join(what, "judge.ts")))
      throw badUsage(
        `${what} has a judge.ts: add it to "exercises" in course.yaml, and pass --course course.yaml.`,
      );
    if (/\.\w+$/.test(what) && !existsSync(what) && (await loadReader()).isSolutionName(what))
      throw new CliError(notFoundMessage("File", what), checkExitCode.noFile);
    const names = catalogue.map((entry) => entry.slug).join(", ");
    throw badUsage(
      `"${what}" is not an exercise. Give one of ${names}, or a file named after one, such as mine/acceptor.ts.`,
    );
  }
  if (!what.endsWith(".ts") && !/[\\/]/.test(what)) return { slug, file: await fileOf(slug) };
  const path = await learnersPath(what);
  const file = path.endsWith(".ts") ? path : join(path, `${slug}.ts`);
  if (isLearnersFile(slug, file)) await layOut(slug, exercisesHere());
  if (existsSync(file)) return { slug, file };
  throw new CliError(notFoundMessage("File", file), checkExitCode.noFile);
}

/** The learner's file, which is created if it is missing. A course's own exercise falls back to its stub instead. */
async function fileOf(slug: string): Promise<string> {
  await migrateSolutions();
  const file = solutionFile(slug, exercisesHere());
  const courseFolder = catalogued(slug).packed?.folder;
  if (!existsSync(file) && courseFolder !== undefined) return join(courseFolder, `${slug}.ts`);
  await layOut(slug, exercisesHere());
  return file;
}
