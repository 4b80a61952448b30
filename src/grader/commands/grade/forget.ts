/** `paxoslab forget`: deletes this program's files that contain personal data, and reports where names still occur. */
import { existsSync } from "node:fs";
import { readdir, rm, rmdir } from "node:fs/promises";
import { dirname, sep } from "node:path";
import * as v from "valibot";
import {
  notFoundMessage,
  fileLimits,
  LimitError,
  requireJsonLimits,
  retryWhileLocked,
  writeAtomically,
  describeFileError,
} from "../../../platform/files/index.ts";
import { pluralise } from "../../../text/index.ts";
import { oneLine } from "../../index.ts";
import { cannotBeRead, CliError, warn } from "../../../platform/command/index.ts";
import { gradeExitCode } from "../exit-codes.ts";
import { fileError, readUserFile, loadRoster } from "./course.ts";
import { searchNames, type Occurrence, type SearchResult } from "./name-search.ts";
import { findPersonalData, type PersonalData } from "./personal-data.ts";

export async function forget(folder: string, isConfirmed: boolean): Promise<void> {
  if (!existsSync(folder)) throw fileError(notFoundMessage("Folder", folder));
  const items = await findPersonalData(folder).catch((error: unknown) => {
    if (error instanceof CliError || error instanceof LimitError) throw error;
    throw cannotBeRead((error as NodeJS.ErrnoException).path ?? folder, error, gradeExitCode.file);
  });
  const names = await collectNames(items);
  const remaining = names.length === 0 ? null : await searchNames(folder, names, changesOf(items));
  for (const item of items) {
    if (isConfirmed) await remove(item, folder);
    console.log(`${item.location}: ${item.description}`);
  }
  if (items.length === 0) console.log(`${folder} contains no semester, report or workshop room.`);
  else if (isConfirmed)
    console.log(
      "\nDeleted. Copies elsewhere, such as downloads, backups and uploaded files, are not affected.",
    );
  else
    console.log(
      "\nNothing has been deleted yet. Close any open rooms and save the grades that you need to keep, then add --yes.",
    );
  if (remaining !== null) console.log(searchText(remaining, names));
  if (!items.some(({ roster }) => roster !== undefined))
    console.log(
      "\nWithout a semester's roster, only the students named in reports and course file entries are known. " +
        "Search for other names yourself, including in the comments of course.yaml and in files for Moodle and Canvas.",
    );
}

async function remove({ location, paths, replacement }: PersonalData, root: string): Promise<void> {
  try {
    if (replacement !== undefined) await writeAtomically(location, replacement);
    for (const path of paths) await retryWhileLocked(() => rm(path, { recursive: true, force: true }));
    if (location !== root) await removeEmptyFolders(paths, location);
  } catch (error) {
    throw fileError(`${location} cannot be deleted: ${describeFileError(error)}.`, error);
  }
}

/** Removes the folders from `top` downwards that the deletion of these paths has left empty. */
async function removeEmptyFolders(deleted: readonly string[], top: string): Promise<void> {
  const folders = new Set<string>();
  for (const path of deleted)
    for (let below = path; below.startsWith(top + sep); below = dirname(below)) folders.add(dirname(below));
  for (const folder of [...folders].sort((a, b) => b.length - a.length))
    if ((await readdir(folder)).length === 0) await retryWhileLocked(() => rmdir(folder));
}

const changesOf = (items: readonly PersonalData[]): ReadonlyMap<string, string | null> =>
  new Map<string, string | null>([
    ...items.flatMap(({ paths }) => paths.map((path) => [path, null] as const)),
    ...items.flatMap(({ location, replacement }) =>
      replacement === undefined ? [] : [[location, replacement] as const],
    ),
  ]);

/**
 * Collects the names (without platform IDs) and email addresses to search for. Reports are read as well as rosters, because
 * they also name students who have since left the course.
 */
async function collectNames(items: readonly PersonalData[]): Promise<readonly string[]> {
  const found: (readonly (string | undefined)[])[] = [];
  for (const { roster, reports = [], students = [] } of items) {
    const members = roster === undefined ? [] : await loadRoster(roster).catch(skipDamagedFile);
    found.push(students, ...members.map(({ student, email }) => [student, email]));
    for (const report of reports)
      found.push(await readUserFile(report, namesInReport).catch(skipDamagedFile));
  }
  const names = found.flat().map((name) => name?.replace(/_\d+$/, "") ?? "");
  return [...new Set(names)].filter((name) => /\p{L}/u.test(name));
}

/** A damaged file must not prevent the deletion. */
function skipDamagedFile(error: unknown): readonly never[] {
  if (!(error instanceof CliError)) throw error;
  warn(`${error.message} Its names are not searched for.`);
  return [];
}

/** Unlike `parseReport`, this accepts exercises of a course that has not been loaded. */
const peopleInReport = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({
    grades: v.array(
      v.object({ student: v.string(), name: v.optional(v.string()), email: v.optional(v.string()) }),
    ),
  }),
);

function namesInReport(text: string, file: string): readonly (string | undefined)[] {
  requireJsonLimits(file, text, fileLimits.report);
  const { success, output } = v.safeParse(peopleInReport, text);
  if (!success) throw new RangeError(`${file} is damaged.`);
  return output.grades.flatMap(({ student, name, email }) => [student, name, email]);
}

function searchText({ occurrences, notSearched }: SearchResult, names: readonly string[]): string {
  const indented = (lines: readonly string[]): string =>
    lines.map((line) => `\n  ${oneLine(line, 500)}`).join("");
  const found =
    occurrences.length === 0
      ? `\nThese names occur in no other file that could be searched: ${oneLine(firstOf(names, 3).join("; "), 500)}.`
      : `\nThe names still occur in these files, which you must edit or delete yourself:${indented(occurrences.map(occurrenceText))}`;
  return notSearched.length === 0 ? found : `${found}\n\nNot searched:${indented(firstOf(notSearched, 20))}`;
}

function occurrenceText({ location, lines, names }: Occurrence): string {
  const where =
    lines.length === 0 ? "its name" : `${pluralise(lines.length, "line")} ${firstOf(lines, 5).join(", ")}`;
  return `${location} (${where}): ${firstOf(names, 3).join("; ")}`;
}

const firstOf = (items: readonly (string | number)[], count: number): readonly string[] => [
  ...items.slice(0, count).map(String),
  ...(items.length > count ? [`and ${items.length - count} more`] : []),
];
