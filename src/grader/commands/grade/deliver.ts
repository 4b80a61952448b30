import { spawnSync } from "node:child_process";
import { accessSync, constants, statSync, existsSync, realpathSync } from "node:fs";
import { rm } from "node:fs/promises";
import { dirname, join, basename, isAbsolute, relative, resolve } from "node:path";
import { buffer } from "node:stream/consumers";
import { ZipFile } from "yazl";
import {
  fileLimits,
  makeFolder,
  writeAtomically,
  readStored,
  AccessError,
} from "../../../platform/files/index.ts";
import {
  classroom50Needs,
  oneLine,
  openForeignGrades,
  pagesLinkedIn,
  render,
  studentsUnknownTo,
  isArchive,
  type ClassReport,
  type Format,
  type Member,
  type Page,
  type Rendered,
  type Upload,
} from "../../index.ts";
import { type Shard, badUsage, CliError, cannotBeWritten, warn } from "../../../platform/command/index.ts";
import { givenTexts } from "../../../judge/study/reference-solutions.ts";
import { gradeExitCode } from "../exit-codes.ts";
import { fileError } from "./course.ts";

export interface GradeFlags {
  readonly exercise?: readonly string[];
  readonly seed?: number;
  readonly jobs?: number;
  readonly shard?: Shard;
  readonly format: Format;
  readonly out?: string;
  readonly from?: true;
  readonly roster?: string;
  readonly course?: string;
  readonly compare?: string;
  readonly single?: true;
  readonly allowWeakIsolation?: true;
  readonly init?: "gradescope" | "actions";
}

/** Formats of platforms that run the grader once for each submission. */
export const singleSubmissionFormats: readonly Format[] = ["gradescope", "classroom50", "exercism"];

/** Rejects invalid combinations of options before anything is graded. */
export function validateFlags(
  paths: readonly string[],
  { format, out, from, exercise, roster, course, compare, shard }: GradeFlags,
): void {
  if (format === "html" && out === undefined)
    throw badUsage("--format html writes a folder of pages. Specify the folder with --out.");
  if (format === "feedback" && out === undefined)
    throw badUsage("--format feedback writes a zip file. Specify the file with --out.");
  if (out !== undefined) validateOut(out, format);
  if (from === true) return;
  const [classWideFlag] =
    Object.entries({ roster, course, compare }).find(([, file]) => file !== undefined) ?? [];
  if (classWideFlag !== undefined && shard !== undefined)
    throw badUsage(
      `A shard covers only part of the class. Use --${classWideFlag} when you merge the shards with --from.`,
    );
  if (singleSubmissionFormats.includes(format) && paths.length > 1)
    throw badUsage(`--format ${format} reports on one submission, but ${paths.length} were given.`);
  if (format === "exercism" && exercise?.length !== 1)
    throw badUsage("--format exercism reports on one exercise. Specify it with --exercise.");
  const missing = classroom50Needs.find((name) => (process.env[name] ?? "") === "");
  if (format === "classroom50" && missing !== undefined)
    throw badUsage(
      `--format classroom50 needs the environment variable ${missing}, which the platform's runner sets.`,
    );
}

function validateOut(out: string, format: GradeFlags["format"]): void {
  const existing = statSync(out, { throwIfNoEntry: false });
  if (existing === undefined) requireWritableFolder(out, format === "html" ? out : dirname(out));
  if (existing === undefined || existing.isDirectory() === (format === "html")) return;
  const message = existing.isDirectory()
    ? `${out} is a folder, but --out needs a file for this format.`
    : `${out} is a file, but --out needs a folder for this format.`;
  throw fileError(message);
}

/** Checks that the report can be written before grading starts, because grading may take an hour. */
function requireWritableFolder(out: string, folder: string): void {
  try {
    makeFolder(folder);
    accessSync(folder, constants.W_OK);
  } catch (error) {
    throw cannotBeWritten(out, error, gradeExitCode.file);
  }
}

/** Writes the report in the requested format, to `--out` or to standard output. */
export async function writeReport(
  report: ClassReport,
  { format, out }: GradeFlags,
  members: readonly Member[] = [],
  { isQuiet = false, assignment }: { readonly isQuiet?: boolean; readonly assignment?: string } = {},
): Promise<void> {
  const maximum = members.find((member) => member.maximum !== undefined)?.maximum;
  const replacesGrades = format === "canvas" || format === "moodle";
  const isUpload = replacesGrades || format === "feedback";
  const markedByHand = new Set(
    replacesGrades ? openForeignGrades(report.grades).map(({ student }) => student) : [],
  );
  const grades = report.grades.filter(
    ({ isUnassigned, student }) => !(isUpload && isUnassigned) && !markedByHand.has(student),
  );
  const rendered = renderOrRefuse({ ...report, grades }, format, {
    madeAt: new Date(),
    hasGradebook: members.some(({ isOfCanvas }) => isOfCanvas),
    ...(maximum !== undefined && { maximum }),
    ...(assignment !== undefined && { assignment }),
  });
  if (isQuiet) return write(rendered, out!, isQuiet);
  if (replacesGrades) warnOfUnknownStudents(studentsUnknownTo(format, { ...report, grades }), format);
  if (rendered.kind === "text" && out === undefined) process.stdout.write(rendered.text);
  else await write(rendered, out!);
  const notes = rendered.kind === "pages" ? [] : (rendered.notes ?? []);
  for (const note of notes) warn(note);
}

export async function write(rendered: Rendered, out: string, isQuiet = false): Promise<void> {
  try {
    if (rendered.kind === "text") await writeFile(out, rendered.text);
    else if (rendered.kind === "archive")
      await writeFile(
        out,
        await createZip(rendered.pages.map(({ name, text }) => ({ path: name, content: text }))),
      );
    else await writePages(out, rendered.pages);
    const written = rendered.kind === "pages" ? join(out, "index.html") : out;
    if (!isQuiet) process.stderr.write(`Wrote ${written}\n`);
  } catch (error) {
    if (error instanceof AccessError) throw fileError(error.message, error);
    throw cannotBeWritten(out, error, gradeExitCode.file);
  }
}

/** Warns about students without a platform ID, because the platform would silently ignore their grades. */
function warnOfUnknownStudents(students: readonly string[], platform: string): void {
  if (students.length === 0) return;
  warn(
    `${platform} cannot identify these students, because their names contain no ID: ${students.map((name) => oneLine(name)).join("; ")}.`,
  );
}

function renderOrRefuse(report: ClassReport, format: GradeFlags["format"], upload: Upload): Rendered {
  try {
    const moment = format === "classroom50" ? { SUBMITTED_AT: submittedAt() } : {};
    return render(report, format, { ...moment, ...process.env }, upload, givenTexts);
  } catch (error) {
    if (error instanceof RangeError)
      throw new CliError(error.message, gradeExitCode.badUsage, { cause: error });
    throw error;
  }
}

/**
 * The submission time for Classroom 50, where students submit by committing: the time of the checked-out commit, or the
 * current time outside a Git checkout.
 */
function submittedAt(): string {
  const { status, stdout } = spawnSync("git", ["rev-list", "--max-count=1", "--timestamp", "HEAD"], {
    encoding: "utf8",
  });
  const at = status === 0 ? new Date(Number.parseInt(stdout, 10) * 1_000) : new Date();
  return at.toISOString().replace(/\.\d+Z$/, "Z");
}

async function writeFile(out: string, content: string | Buffer): Promise<void> {
  makeFolder(dirname(out));
  await writeAtomically(out, content);
}

export interface GeneratedFile {
  /** Relative to the destination folder or archive. */
  readonly path: string;
  readonly content: string | Uint8Array;
  readonly inZip?: { readonly mode: number; readonly compress?: false };
}

export async function createZip(files: readonly GeneratedFile[]): Promise<Buffer> {
  const zip = new ZipFile();
  for (const { path, content, inZip } of files) zip.addBuffer(Buffer.from(content), path, inZip);
  zip.end();
  return buffer(zip.outputStream);
}

/** Writes the pages of a class, and removes those of students who are no longer in it. */
export async function writePages(folder: string, pages: readonly Page[]): Promise<void> {
  makeFolder(folder);
  const before = (await readStored(join(folder, "index.html"), fileLimits.report)) ?? "";
  for (const { name, text } of pages) await writeAtomically(join(folder, name), text);
  // Names that differ only in case are the same file on Windows and macOS.
  const kept = new Set(pages.map(({ name }) => name.toLowerCase()));
  const old = pagesLinkedIn(before).filter((name) => !kept.has(name.toLowerCase()));
  for (const name of old) await rm(join(folder, name), { force: true });
}

/**
 * The path of the verdict file, which lets an interrupted run resume. It is kept beside the report.
 *
 * That file determines the seed and the verdicts, so it must never be inside a folder that is being graded, where a
 * student could have planted it.
 *
 * @returns null if the report is inside such a folder.
 */
export function verdictFileFor(out: string, paths: readonly string[]): string | null {
  const verdicts = realPath(`${resolve(out)}.ledger.jsonl`);
  const [first = "", ...others] = paths;
  // If the input is one archive, students cannot have put files beside it.
  const isOneArchive = others.length === 0 && isArchive(first) && !isFolder(first);
  return !isOneArchive && paths.some((path) => isWithin(verdicts, folderOf(path))) ? null : verdicts;
}

/** The path itself if it is a folder, and otherwise its parent. */
function folderOf(path: string): string {
  return realPath(isFolder(path) ? path : dirname(resolve(path)));
}

const isFolder = (path: string): boolean => statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;

function isWithin(file: string, folder: string): boolean {
  const relativePath = relative(folder, file);
  return relativePath.split(/[\\/]/)[0] !== ".." && !isAbsolute(relativePath);
}

/** Resolves symbolic links in a path, even if the file does not exist yet. */
function realPath(path: string): string {
  const whole = resolve(path);
  if (existsSync(whole)) return realpathSync(whole);
  const parent = dirname(whole);
  return parent === whole ? whole : join(realPath(parent), basename(whole));
}
