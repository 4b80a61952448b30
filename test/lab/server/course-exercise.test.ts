import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { addExercises } from "../../../src/grader/index.ts";
import type { CheckLine, Exercise } from "../../../src/lab/host/exercises.ts";
import type { Course } from "../../../src/lab/host/lessons.ts";
import { serverOfSuite } from "./server-for-tests.ts";

const example = join(import.meta.dirname, "../../../docs/example-course");

beforeAll(async () => await addExercises(["tickets"], join(example, "course.yaml")));
const server = serverOfSuite({ hiddenSolutions: ["tickets"] });

const { get } = server;

test("an exercise that a course adds is listed, opened, saved and judged like those of the package", async () => {
  const { exercises } = await get<Course>("course");
  expect(exercises).toMatchObject([{ slug: "tickets", state: "untouched" }]);

  const { solution, hints, stub } = await get<Exercise>("exercises/tickets");
  expect(solution.text).toBe(stub);
  expect(hints.length).toBeGreaterThan(0);

  const text = await readFile(join(example, "tickets/solution.ts"), "utf8");
  const url = "/lab/api/exercises/tickets";
  const payload = { text, revision: null };
  await server.ask("PUT", `${url}/solution`, payload);
  const { body } = await server.ask("POST", `${url}/check`);
  const last = JSON.parse(body.trim().split("\n").at(-1)!) as CheckLine;
  expect(last).toMatchObject({ kind: "end", report: { points: 3, of: 3 } });
  expect((await get<Course>("course")).exercises).toMatchObject([{ state: "passed" }]);
});

test("the lab does not hand out a solution that the course hides", async () => {
  const reference = async (slug: string) => server.ask("POST", `/lab/api/exercises/${slug}/reference`);
  expect(await get<Exercise>("exercises/tickets")).toMatchObject({ isReferenceHidden: true });
  const refused = await reference("tickets");
  expect([refused.statusCode, refused.body]).toEqual([
    403,
    expect.stringContaining("does not show the solution"),
  ]);
  expect((await reference("quorum")).body).toContain("pigeonhole");
});
