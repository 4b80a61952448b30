import { existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { forget } from "../../../../src/grader/commands/grade/forget.ts";
import { grade as gradeCommand } from "../../../../src/grader/commands/grade/run.ts";
import { oneHomework, right, wrong } from "./one-homework.ts";

/** Two students in three shards, so that one is empty. */
async function inShards() {
  const homework = await oneHomework({
    "Asha Rao 2026-10-13 ballots.ts": right,
    "Bela Sen 2026-10-10 ballots.ts": wrong,
  });
  for (const index of [0, 1, 2])
    expect(await homework.grade({ seed: 7, shard: { index, count: 3 } })).toBe(0);
  const reports = (...indices: number[]) =>
    indices.map((index) => homework.path(`shards/${index}-of-3.json`));
  return { ...homework, reports };
}

it("shards merge with the roster and the penalties, and a later run reuses their seed and verdicts", async () => {
  const { grade, reports, points, read, folder, path } = await inShards();
  expect(await grade({ from: reports(2, 0, 1) })).toBe(0);
  expect(points()).toEqual([8, expect.any(Number), 0]);
  const merged: unknown = JSON.parse(read("grades.json"));
  await grade();
  expect(JSON.parse(read("grades.json"))).toEqual(merged);
  expect(read("verdicts.jsonl")).toBe('["seed of the class",7]\n');
  await forget(folder, true);
  expect([...reports(0), path("shards/0-of-3.jsonl")].filter((file) => existsSync(file))).toEqual([]);
});

it("a missing, repeated or outdated shard is refused", async () => {
  const { grade, reports, submissions, path } = await inShards();
  await expect(grade({ from: reports(0, 2) })).rejects.toThrow("Shard 1/3 is missing");
  await expect(gradeCommand(reports(0), { from: true, format: "csv" })).rejects.toThrow(
    "Shards 1/3, 2/3 are missing",
  );
  await expect(grade({ from: reports(0, 1, 2, 2) })).rejects.toThrow("Shard 2/3 was given twice");
  await expect(grade({ shard: { index: 0, count: 3 } })).rejects.toThrow("same seed");
  writeFileSync(join(submissions, "Chitra Das 2026-10-10 ballots.ts"), right);
  await expect(grade({ from: reports(0, 1, 2) })).rejects.toThrow(/do not match .*: Chitra Das/);
  await grade({ seed: 7, shard: { index: 2, count: 3 } });
  await expect(grade({ from: reports(0, 1, 2) })).rejects.toThrow("2-of-3.json belongs to another run");
  expect(existsSync(path("judged.json"))).toBe(false);
});

it("reports that record no shard merge with a warning, unless a student is missing", async () => {
  const { grade, reports, said, read, path } = await inShards();
  for (const name of ["shards/0-of-3.json", "shards/1-of-3.json"])
    writeFileSync(path(name), JSON.stringify({ ...JSON.parse(read(name)), shard: undefined }));
  expect(await grade({ from: reports(0, 1, 2) })).toBe(0);
  expect(said()).toContain("do not record their shard");
  await expect(grade({ from: reports(0) })).rejects.toThrow("Bela Sen");
});
