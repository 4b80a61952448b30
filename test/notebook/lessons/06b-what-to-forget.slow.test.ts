import { expect, test } from "vitest";
import { runLesson } from "./support/run-lesson.ts";

const { read, textOf, correctChoice } = await runLesson("06b-what-to-forget");

test("the log grows until snapshots bound it", async () => {
  const disk = await read(({ disks }, { meanOf }) => ({
    early: meanOf(disks, { keeps: "one promise", after: 0.125 }, "disk"),
    late: meanOf(disks, { keeps: "one promise", after: 0.875 }, "disk"),
    lateWithSnapshots: meanOf(disks, { keeps: "one promise and snapshots", after: 0.875 }, "disk"),
  }));
  expect(disk.late).toBeGreaterThan(5 * disk.early);
  expect(disk.lateWithSnapshots).toBeLessThan(2 * disk.early);
});

test("keeping one vote per proposer loses four of five acknowledged payments", async () => {
  const { paid, left } = await read(({ afterFlood }) => afterFlood[1]!);
  const [bandra, ...others] = left;
  expect(new Set(others).size).toBe(1);
  expect(correctChoice("books-question")).toBe(`${others[0]} crore`);
  expect(textOf("books-question")).toMention(others[0]);
  expect(textOf("compressed-after")).toMentionInOrder(paid, (others[0]! - bandra!) / 50);
});
