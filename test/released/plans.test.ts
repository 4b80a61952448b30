import { readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, expect, it } from "vitest";
import { parse } from "yaml";
import { catalogue } from "../../src/course/judge/index.ts";
import { questionsIn, readPlan } from "../../src/programs/workshop/plan.ts";
import { questionKey } from "../../src/programs/workshop/room/state.ts";
import { folderOfSuite } from "../folders.ts";
import { lessonsOfCourse } from "../programs/workshop/course.ts";
import { unpackSamples } from "./samples.ts";

const folder = folderOfSuite();
const lessons = await lessonsOfCourse();
beforeAll(async () => unpackSamples("509acf58", folder));

it.each(["20-minutes", "90-minutes", "three-hours", "one-day"])(
  "the plan %s of release 509acf58 opens without warnings, with all its steps and questions",
  (name) => {
    const text = readFileSync(join(folder, `plans/${name}.yaml`), "utf8");
    const written = parse(text).steps as readonly { minutes: number; question?: unknown }[];
    const { steps, warnings } = readPlan(text, name, { lessons, exercises: catalogue });
    const questions = questionsIn(lessons);

    expect(warnings).toEqual([]);
    expect(
      steps.map(({ minutes, place, question, own }) => ({
        minutes,
        asks: own !== null || (question !== null && questions.has(questionKey(place!.slug, question))),
      })),
    ).toEqual(written.map(({ minutes, question }) => ({ minutes, asks: question !== undefined })));
  },
);
