import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, expect, it } from "vitest";
import { parse } from "yaml";
import { catalogue } from "../../src/judge/core/index.ts";
import { questionsIn, readPlan } from "../../src/workshop/plan.ts";
import { questionKey } from "../../src/workshop/room/state.ts";
import { folderOfSuite } from "../support/folders.ts";
import { lessonsOfCourse } from "../workshop/course.ts";
import { unpackSamples } from "./samples.ts";

const folder = folderOfSuite();
const lessons = await lessonsOfCourse("*.ipynb");
const course = { lessons, exercises: catalogue };
const questions = questionsIn(lessons);
const read = (name: string): string => readFileSync(join(folder, name), "utf8");
beforeAll(async () => unpackSamples("plans", folder));

it("every plan of every release opens with all its steps and questions", () => {
  const names = readdirSync(folder).filter((name) => name.endsWith(".yaml"));
  const counts = names.sort().map((name) => {
    const written = parse(read(name)).steps as readonly { minutes: number; question?: unknown }[];
    const { steps, warnings } = readPlan(read(name), name, course);
    const opened = steps.map(({ minutes, place, question, own }) => ({
      minutes,
      asks: own !== null || (question !== null && questions.has(questionKey(place!.slug, question))),
    }));
    expect(opened, name).toEqual(
      written.map(({ minutes, question }) => ({ minutes, asks: question !== undefined })),
    );
    const asked = opened.filter(({ asks }) => asks).length;
    return `${name}: ${asked} questions, ${warnings.length} sections moved`;
  });
  expect(counts).toMatchInlineSnapshot(`
    [
      "01e32498-20-minutes.yaml: 0 questions, 0 sections moved",
      "01e32498-90-minutes.yaml: 9 questions, 0 sections moved",
      "01e32498-one-day.yaml: 16 questions, 0 sections moved",
      "01e32498-three-hours.yaml: 11 questions, 0 sections moved",
      "28cd3314-20-minutes.yaml: 0 questions, 0 sections moved",
      "28cd3314-90-minutes.yaml: 8 questions, 0 sections moved",
      "28cd3314-one-day.yaml: 16 questions, 0 sections moved",
      "28cd3314-three-hours.yaml: 10 questions, 0 sections moved",
      "4cf650b4-20-minutes.yaml: 0 questions, 0 sections moved",
      "4cf650b4-90-minutes.yaml: 2 questions, 0 sections moved",
      "4cf650b4-one-day.yaml: 8 questions, 0 sections moved",
      "4cf650b4-three-hours.yaml: 4 questions, 0 sections moved",
      "509acf58-20-minutes.yaml: 0 questions, 0 sections moved",
      "509acf58-90-minutes.yaml: 4 questions, 0 sections moved",
      "509acf58-one-day.yaml: 8 questions, 0 sections moved",
      "509acf58-three-hours.yaml: 4 questions, 0 sections moved",
      "a66399b5-90-minutes.yaml: 9 questions, 2 sections moved",
      "a66399b5-one-day.yaml: 16 questions, 2 sections moved",
      "a66399b5-three-hours.yaml: 11 questions, 2 sections moved",
      "d8b131c4-90-minutes.yaml: 9 questions, 2 sections moved",
      "d8b131c4-one-day.yaml: 17 questions, 3 sections moved",
      "d8b131c4-three-hours.yaml: 11 questions, 2 sections moved",
      "f1643c5e-20-minutes.yaml: 0 questions, 0 sections moved",
      "f1643c5e-90-minutes.yaml: 9 questions, 0 sections moved",
      "f1643c5e-one-day.yaml: 16 questions, 0 sections moved",
      "f1643c5e-three-hours.yaml: 11 questions, 0 sections moved",
      "f2ae0208-20-minutes.yaml: 0 questions, 0 sections moved",
      "f2ae0208-90-minutes.yaml: 4 questions, 0 sections moved",
      "f2ae0208-one-day.yaml: 11 questions, 0 sections moved",
      "f2ae0208-three-hours.yaml: 6 questions, 0 sections moved",
    ]
  `);
});

it("a plan can ask any question that a release had, which record-plans.ts ensures", () => {
  const asked = read("questions.txt")
    .split("\n")
    .map((line) => line.split(" "));
  const steps = asked.map(([lesson, question]) => ({ minutes: 1, lesson, question }));
  const plan = readPlan(JSON.stringify({ title: "All", steps }), "all.json", course);
  expect(plan.warnings).toEqual([]);
  expect(
    plan.steps.filter(({ place, question }) => !questions.has(questionKey(place!.slug, question!))),
  ).toEqual([]);
});
