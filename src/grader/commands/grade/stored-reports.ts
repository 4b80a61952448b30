/** Reads the JSON reports of earlier runs. */
import { loadExercise } from "../../../judge/core/index.ts";
import { mergeReports, parseReport, requireAllShards, type ClassReport, type Member } from "../../index.ts";
import { warn } from "../../../platform/command/index.ts";
import { orFileError, readUserFile } from "./course.ts";

export async function readReport(path: string): Promise<ClassReport> {
  const report = await readUserFile(path, parseReport);
  await Promise.all(report.exercises.map(loadExercise));
  return report;
}

/** Merges shards, or the reports of several assignments. */
export async function readMerged(
  paths: readonly string[],
  members: readonly Member[] = [],
): Promise<ClassReport> {
  const reports: (readonly [string, ClassReport])[] = [];
  for (const path of paths) reports.push([path, await readReport(path)]);
  orFileError(() => requireAllShards(reports));
  const older = reports.flatMap(([path, { shard }]) => (shard === undefined ? path : []));
  if (older.length > 0 && (paths.length > 1 || members.length > 0))
    warn(
      `reports from older releases do not record their shard: ${older.join(", ")}. If the class was graded in shards, make sure that none is missing.`,
    );
  return orFileError(() =>
    mergeReports(
      reports.map(([, report]) => report),
      members,
    ),
  );
}
