/** Obtains the verdicts of a semester's homework, either in one run or from shards. */
import { existsSync } from "node:fs";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { namesText } from "../../class/members.ts";
import { normalizedName } from "../../class/names.ts";
import { changedSince, listStudents, type ClassReport, type Homework } from "../../index.ts";
import { expandPatterns, type Shard, badUsage } from "../../../platform/command/index.ts";
import { gradeExitCode } from "../exit-codes.ts";
import { fileError } from "./course.ts";
import { writeReport, type GradeFlags } from "./deliver.ts";
import { gradeSubmissions, openVerdictFile, sharedSeedText } from "./run.ts";
import { filesOf, isTable, shardFilesIn, storedReport, type SemesterFolder } from "./semester-folder.ts";
import { readMerged } from "./stored-reports.ts";

export interface JudgingFlags extends Pick<GradeFlags, "seed" | "jobs" | "shard" | "allowWeakIsolation"> {
  /** The reports of shards, which take the place of judging. */
  readonly from?: readonly string[];
  /** A student whose submission is judged even if it has not changed. */
  readonly again?: string;
}

type Files = ReturnType<typeof filesOf>;

/** Verdict files are kept, so that a later run judges only new or changed files, however it divides the class. */
const verdictFilesOf = ({ verdicts, shards }: Files): readonly string[] => [
  verdicts,
  ...shardFilesIn(shards).filter((file) => file.endsWith(".jsonl")),
];

/**
 * Judges a homework, or merges its shards, and saves the report. Returns null if interrupted.
 * @param stored the report of an earlier run, whose seed is reused.
 */
export async function judgeHomework(
  homework: Homework,
  semesterFolder: SemesterFolder,
  { from, again, ...flags }: JudgingFlags,
  stored: ClassReport | null,
): Promise<ClassReport | null> {
  const files = filesOf(homework, semesterFolder);
  const run = {
    verdictPath: files.verdicts,
    otherVerdicts: verdictFilesOf(files),
    members: [],
    ...(again !== undefined && { again: await submissionsOf(again, homework, files) }),
    ...(stored !== null && { earlierSeed: stored.seed }),
  };
  const judged =
    from === undefined
      ? await gradeSubmissions([files.submissions], homework.exercises, { ...flags, format: "json" }, run)
      : await mergeShards(await expandPatterns(from), homework, files, flags.seed);
  if (judged === null) return null;
  // Only the tables directly in the folder are read, so one inside a download is left over.
  const isRead = (path: string): boolean => isTable(path) && existsSync(join(files.submissions, path));
  const report = { ...judged, leftOut: (judged.leftOut ?? []).filter(({ path }) => !isRead(path)) };
  await writeReport(report, { format: "json", out: files.judged }, [], { isQuiet: true });
  return report;
}

/** The submissions that have this in their names. @throws CliError if there is none. */
async function submissionsOf(
  student: string,
  { exercises }: Homework,
  { submissions }: Files,
): Promise<readonly string[]> {
  const all = (await listStudents([submissions], { slugs: exercises, isSingle: false })).flat();
  const found = all.filter((name) => normalizedName(name).includes(normalizedName(student)));
  if (found.length > 0) return found;
  throw badUsage(
    `--again: no submission in ${submissions} has "${student}" in its name. There are: ${namesText(all)}.`,
  );
}

/**
 * Judges one shard. It writes only its own files, so that shards can share a folder, and leaves all flags to the merge.
 * @returns the exit code.
 */
export async function judgeShard(
  homework: Homework,
  semesterFolder: SemesterFolder,
  { from: _from, ...flags }: JudgingFlags,
  { index, count }: Shard,
): Promise<number> {
  const files = filesOf(homework, semesterFolder);
  const seed = flags.seed ?? (await storedReport(files.judged))?.seed;
  if (seed === undefined) throw badUsage(sharedSeedText);
  const stem = join(files.shards, `${index}-of-${count}`);
  // If this run fails, the report of an earlier one must not stand in for it.
  await rm(`${stem}.json`, { force: true });
  const report = await gradeSubmissions(
    [files.submissions],
    homework.exercises,
    { ...flags, seed, format: "json" },
    { verdictPath: `${stem}.jsonl`, otherVerdicts: verdictFilesOf(files), members: [] },
  );
  if (report === null) return gradeExitCode.interrupted;
  await writeReport(report, { format: "json", out: `${stem}.json` });
  return gradeExitCode.ok;
}

async function mergeShards(
  paths: readonly string[],
  { name, exercises }: Homework,
  files: Files,
  seed?: number,
): Promise<ClassReport> {
  const report = await readMerged(paths);
  if (seed !== undefined && seed !== report.seed)
    throw badUsage("The shards were judged with another --seed. Omit it to use theirs.");
  const absent = exercises.find((slug) => !report.exercises.includes(slug));
  if (absent !== undefined)
    throw fileError(`These are not the reports of ${name}, because they lack ${absent}.`);
  const changed = await changedSince(report, [files.submissions], exercises);
  if (changed.length > 0)
    throw fileError(
      `The reports do not match these submissions in ${files.submissions}: ${namesText(changed)}. ` +
        "Run all shards again; they judge only new or changed files.",
    );
  // The next run takes its seed from the verdict file.
  const verdicts = await openVerdictFile(files.verdicts);
  await verdicts.begin(report.seed).finally(() => verdicts.close());
  return report;
}
