/**
 * Detects a spreadsheet that is out of step with the downloaded submissions. The two are fetched separately and neither
 * has a timestamp, so only a comparison with the previous run, or with an earlier download, reveals a file that changed
 * without its time, or the reverse.
 */
import type { Directory } from "../class/matching.ts";
import { nameOf } from "../class/roster.ts";
import type { TimedFiles } from "../class/schema.ts";
import { correctionsFile, type Work } from "../class/work.ts";
import { askForTimes, type Doubt, type InputPaths } from "./doubts.ts";

/**
 * @param earlier the `timed` result of the previous run.
 * @returns the files that belong to each time. A suspect pair keeps its old value, so that it is reported until
 * resolved.
 */
export function staleTimes(
  work: readonly Work[],
  exercises: readonly string[],
  earlier: readonly TimedFiles[],
  roster: Directory,
): { readonly timed: readonly TimedFiles[]; readonly doubts: (paths: InputPaths) => readonly Doubt[] } {
  const known = new Map(earlier.map((record) => [record.submission, record]));
  const found = work.flatMap(({ member, entries, corrections }) =>
    entries.flatMap(({ account, grades, row }) => {
      if (row === undefined) return [];
      const digestOf = (slug: string): string =>
        grades.find((grade) => grade.exercise === slug)?.file?.sha256 ?? "";
      const leftovers = account.grades
        .flatMap((grade) => grade.leftovers ?? [])
        .flatMap(({ sha256 }) => sha256 ?? []);
      const now: TimedFiles = {
        submission: account.isGroup
          ? `${account.student}: ${member.email ?? nameOf(member)}`
          : account.student,
        at: row.handedInAt!,
        // Adding a row to times.csv changes this label, which lets the instructor confirm the time for the current files.
        table: row.isOfMoodle ? worksheet : `${row.table}${corrections > 1 ? ` (row ${corrections})` : ""}`,
        files: Object.fromEntries(exercises.map((slug) => [slug, digestOf(slug)])),
        ...(leftovers.length > 0 && { leftovers }),
      };
      const isRepeated = grades.every((grade) => grade.isRepeated);
      const then = known.get(now.submission) ?? { ...now, at: (isRepeated && row.replacedTime) || now.at };
      const stale = stalePart(then, now);
      // A student's row in times.csv applies to a submission without a time, so it cannot also confirm this one.
      const isRowTaken = row.isOfMoodle && entries.some((entry) => entry.row?.table === correctionsFile);
      return { student: roster.label(member), stale, isRowTaken, timed: stale === null ? now : then };
    }),
  );
  const doubts = (paths: InputPaths): readonly Doubt[] =>
    (["time", "file"] as const).flatMap((part) => {
      const affected = found.filter(({ stale }) => stale === part);
      const verb = affected.some(({ isRowTaken }) => isRowTaken)
        ? `move the dates of emailed files from ${correctionsFile} into the files' names, and confirm`
        : "confirm";
      const students = affected.map(({ student }) => student);
      return students.length === 0 ? [] : askForTimes(`${texts[part]} ${verb}`, students, paths);
    });
  return { timed: found.map(({ timed }) => timed), doubts };
}

/** A fixed label for Moodle's worksheet, whose file name may differ with each download. */
const worksheet = "Moodle's worksheet";

const texts = {
  time: "These students' files have changed, but their times have not. If the table is older than the download, replace it. Otherwise,",
  file: "These students' times in Moodle's worksheet have changed, but their files have not. If the download is older than the worksheet, replace it. Otherwise,",
};

function stalePart(then: TimedFiles, now: TimedFiles): "time" | "file" | null {
  if (then.table !== now.table) return null;
  const changed = Object.entries(now.files).filter(
    ([slug, digest]) => (then.files[slug] ?? digest) !== digest,
  );
  if (then.at === now.at)
    return changed.some(([, digest]) => !then.leftovers?.includes(digest)) ? "time" : null;
  return changed.length === 0 && now.table === worksheet ? "file" : null;
}
