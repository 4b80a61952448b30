/** Makes sure that the shards of a class are complete, because the students of a missing one would seem to have no work. */
import { createHash } from "node:crypto";
import type { ClassReport } from "./schema.ts";

/** Students are dealt to shards by position, so shards fit together only if they have seen the same list. */
export const digestOfClass = (exercises: readonly string[], students: readonly string[]): string =>
  createHash("sha256")
    .update(JSON.stringify([exercises.toSorted(), students]))
    .digest("hex")
    .slice(0, 16);

const maxListed = 10;

/** @throws RangeError if a shard is missing or repeated. The reports may be those of several assignments. */
export function requireAllShards(reports: readonly (readonly [file: string, report: ClassReport])[]): void {
  const shards = reports.flatMap(([file, { shard, exercises }]) =>
    shard ? { ...shard, file, exercises } : [],
  );
  for (const run of Map.groupBy(shards, ({ digest, count }) => `${digest} ${count}`).values()) {
    const { count, file, exercises } = run[0]!;
    const byIndex = Map.groupBy(run, ({ index }) => index);
    for (const [index, [first, second]] of byIndex)
      if (second !== undefined)
        throw new RangeError(
          `Shard ${index}/${count} was given twice, as ${first!.file} and ${second.file}.`,
        );
    const other = shards.find(
      (shard) => !run.includes(shard) && shard.exercises.some((slug) => exercises.includes(slug)),
    );
    // An older report of the same exercises may be any of the shards.
    const older = reports.filter(
      ([, report]) => report.shard === undefined && report.exercises.join() === exercises.join(),
    );
    if (run.length + older.length >= count) continue;
    const missing: string[] = [];
    for (let index = 0; index < count && missing.length <= maxListed; index++)
      if (!byIndex.has(index)) missing.push(missing.length < maxListed ? `${index}/${count}` : "…");
    const advice =
      other === undefined
        ? "Grade every shard, and pass all their reports together."
        : `${other.file} belongs to another run, with different submissions, exercises or number of shards.`;
    const subject = missing.length === 1 ? `Shard ${missing[0]} is` : `Shards ${missing.join(", ")} are`;
    throw new RangeError(`${subject} missing from the run that wrote ${file}. ${advice}`);
  }
}
