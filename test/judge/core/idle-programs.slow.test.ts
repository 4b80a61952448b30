import { expect, test } from "vitest";
import type { AnyExercise } from "../../../src/judge/core/index.ts";
import { exercises, projects } from "./all-exercises.ts";
import { judgedText } from "./from-text.ts";
import { idlePrograms } from "./idle-programs.ts";
import { idleServers } from "./idle-servers.ts";

async function thoseThatScore(exercise: AnyExercise, programs: readonly string[]) {
  const scoring = [];
  for (const text of programs)
    if ((await judgedText(exercise, text, { seed: 1, isScoreOnly: true })).points > 0) scoring.push(text);
  return scoring;
}

test.each(exercises)(
  "the stub of $slug gets no points, and nor does a program that does nothing",
  async (exercise) => {
    const programs = idlePrograms(exercise.slug, 15);
    expect(programs.length).toBeGreaterThan(2);
    expect(await thoseThatScore(exercise, programs)).toEqual([]);
  },
);

test.each(projects)(
  "the stub of $slug gets no points, and nor does a server with constant replies",
  async (project) => {
    expect(await thoseThatScore(project, [...idlePrograms(project.slug, 0), ...idleServers])).toEqual([]);
  },
);

test("without the needs, some of those programs would score", async () => {
  const learner = exercises.find(({ slug }) => slug === "learner")!;
  const cases = learner.cases.map((check) => ({ ...check, needs: [] }));
  expect(await thoseThatScore({ ...learner, cases }, idlePrograms("learner", 0))).not.toEqual([]);
});
