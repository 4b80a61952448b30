import { existsSync } from "node:fs";
import { catalogued, type FunctionVerdict, type OwnFunctions } from "../core/index.ts";
import { bundleModule } from "../submission/bundle-module.ts";
import { checkFile, type Checked, type CheckOptions } from "./check-exercise.ts";
import {
  areFunctions,
  checkFunctions,
  chooseModule,
  displayed,
  notBegun,
  ledgerFrom,
  referenceOfJudge,
  type OwnModule,
  type OwnLedger,
} from "./notebook-check.ts";
import { defaultWorkFolder, exercisesHere, solutionFile } from "./folders.ts";
import { afterAttempt } from "./progress-record.ts";
import { noteProgress, ProgressError } from "./progress.ts";
import { ReadyChecker } from "./ready-checker.ts";
import { isUntouched } from "./stubs.ts";
import { solutionPath } from "./reference-solutions.ts";
import { migrateSolutions } from "./migrate-solutions.ts";

/**
 * Loads your solution of an exercise if it passes, and otherwise the reference, so that a lesson can continue either way.
 *
 * @template Module what the exercise's file exports.
 * @throws RangeError if there is no such exercise.
 */
export async function ownModule<Module = object>(slug: string): Promise<OwnModule<Module>> {
  // Throws if there is no such exercise.
  catalogued(slug);
  await migrateSolutions();
  const file = solutionFile(slug, exercisesHere());
  const isBegun = existsSync(file) && !(await isUntouched(slug, file));
  return chooseModule<Module>(slug, isBegun ? await checkFile(slug, file) : null, async (whose) =>
    whose === "yours" ? importFile(file) : loadReference(slug),
  );
}

/** What the exercise's reference exports. If the course has deleted the solution, the judge's own copy stands in. */
const loadReference = async (slug: string): Promise<object> =>
  existsSync(solutionPath(slug)) ? importFile(solutionPath(slug)) : referenceOfJudge(slug);

/** The ledger of lesson 13 from your own solutions. Where one does not pass yet, the reference takes its place. */
export const ownLedger = async (): Promise<OwnLedger> => ledgerFrom(ownModule);

/** Compiles the file first, because Node only strips types, which is not enough for enums and parameter properties. */
async function importFile(file: string): Promise<object> {
  const text = await bundleModule(file);
  return (await import(`data:text/javascript;base64,${Buffer.from(text).toString("base64")}`)) as object;
}

/**
 * Judges functions that you have written in a notebook as parts of an exercise: `await check("ballots", { isHigher })`. The
 * reference solution supplies the exercise's other functions. For a project, pass `{ server }`. The result displays itself.
 *
 * @param slug the name of the exercise's folder.
 * @param functions your functions, by name. The lessons say which ones an exercise accepts, and the error lists them too.
 * @throws RangeError if there is no such exercise, or if it does not accept one of the functions.
 */
export async function check(slug: string, functions: OwnFunctions): Promise<FunctionVerdict>;
/**
 * Judges your solution of an exercise: `await check("acceptor")` in a notebook. The result displays itself, with a
 * diagram of a failing run if there is one. An unchanged stub is not judged.
 *
 * @param slug the name of the exercise's folder.
 * @throws RangeError if there is no such exercise.
 */
export async function check(slug: string, options?: CheckOptions): Promise<Checked>;
export async function check(
  slug: string,
  options: CheckOptions | OwnFunctions = {},
): Promise<Checked | FunctionVerdict> {
  // Throws if there is no such exercise.
  catalogued(slug);
  return areFunctions(options) ? checkFunctions(slug, options, loadReference) : checkOwnFile(slug, options);
}

async function checkOwnFile(slug: string, options: CheckOptions): Promise<Checked> {
  await migrateSolutions();
  const checked = await checkUnlessStub(slug, solutionFile(slug, exercisesHere()), {
    work: defaultWorkFolder(),
    ...options,
  });
  if (checked.kind === "judged") {
    await noteProgress(slug, (before) => afterAttempt(before, checked.verdict, new Date())).catch(
      (error: unknown) => {
        if (!(error instanceof ProgressError)) throw error;
        process.stderr.write(`${error.message}\n`);
      },
    );
  }
  return displayed(checked);
}

/** Whoever has checked a solution is likely to change it and to check it again. */
const checker = new ReadyChecker();

/** Skips an unedited stub, because a learner who runs a whole lesson does not want a list of the stub's failures. */
async function checkUnlessStub(slug: string, file: string, options: CheckOptions): Promise<Checked> {
  const isStub = !existsSync(file) || (await isUntouched(slug, file));
  return isStub ? notBegun(slug, file, howToBegin(slug, file)) : checker.check(slug, file, options);
}

/** Instructions for frontends other than the lab, which has a page for each exercise. */
function howToBegin(slug: string, file: string): string | undefined {
  if (process.env["PAXOSLAB_FRONTEND"] === "lab") return undefined;
  const work = process.env["PAXOSLAB_WORK"];
  const command = `npx paxoslab check ${slug}${work ? ` --work "${work}"` : ""}`;
  const where = "in the folder where you installed Paxos Lab";
  const edit = `Write your solution in ${file}; the task is in README.md beside it.`;
  return existsSync(file)
    ? `${edit} To check it, run this cell again, or run \`${command}\` ${where}.`
    : `Run \`${command}\` ${where} to create the exercise's files. ${edit} To check it, run the command or this cell again.`;
}
