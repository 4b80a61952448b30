import { expect, test } from "vitest";
import { neighboursOf, partsOf } from "../../../src/lab/shared/paths.ts";
import { written } from "../../lessons/lessons.ts";

test("a lesson's neighbours are in its own part of the course", () => {
  const around = (slug: string) => Object.values(neighboursOf(slug, written)).map((lesson) => lesson?.slug);
  expect(around("05-multi-paxos")).toEqual(["04-duels", "08-fast-paxos"]);
  expect(around("09-byzantine")).toEqual(["08-fast-paxos", undefined]);
});

test("an instructor's own lesson comes last", () => {
  const own = { slug: "05c-ours" };
  expect(partsOf([own, ...written]).at(-1)).toEqual({ title: "Other lessons", lessons: [own] });
});

test("a folder of unrelated notebooks is one part, in the order of its files", () => {
  const lessons = [{ slug: "00-hello" }, { slug: "10-goodbye" }];
  expect(partsOf(lessons)).toEqual([{ title: null, lessons }]);
  expect(neighboursOf("00-hello", lessons)).toEqual({ next: lessons[1] });
});
