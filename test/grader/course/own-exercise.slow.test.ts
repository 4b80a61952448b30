import { cp, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeAll, describe, expect, it } from "vitest";
import { newProgram } from "../../../src/cli/main.ts";
import { addExercises, Graders } from "../../../src/grader/index.ts";
import { addCourseExercise, isPass, loadExercise } from "../../../src/judge/core/index.ts";
import { checkFile } from "../../../src/judge/study/index.ts";
import { judgedText } from "../../judge/core/from-text.ts";
import { folderOfSuite, folderOfTest, writeFiles } from "../../support/folders.ts";

/** The example of docs/custom-exercises.md. */
const example = join(import.meta.dirname, "../../../docs/example-course");

const right =
  "export const nextTicket = (given: number[]): number => given.reduce((a, b) => Math.max(a, b), 0) + 1;";
const counting = "export const nextTicket = (given: number[]): number => given.length + 1;";
const odd = "export const nextTicket = (given: number[]) => ({ number: given.length + 1 });";

/** Makes more than half as many calls as the grader allows, so that repeating all of them would exceed the limit. */
const counterJudge = `export default {
  title: "Counter",
  solution: { initial: () => ({ sum: 0 }), step: ({ sum }, add) => ({ state: { sum: sum + add }, effects: [sum + add] }) },
  cases: [{ name: "counts", points: 1, why: "A counter must count.", run({ initial, step }) {
    for (let count = 1, state = initial(); count <= 11_000; count++) {
      const next = step(state, 1);
      if (next.effects[0] !== count) return "The count is wrong.";
      state = next.state;
    }
    return null;
  } }],
  wrong: {},
};`;

const folder = folderOfSuite();
beforeAll(async () => {
  await addExercises(["tickets"], join(example, "course.yaml"));
  await addCourseExercise({ slug: "counter", folder, script: counterJudge });
});

describe("a custom exercise", () => {
  it("takes precedence over a built-in project with the same name", async () => {
    await addCourseExercise({ slug: "kv-server", folder, script: counterJudge });
    expect((await loadExercise("kv-server")).cases.map(({ name }) => name)).toEqual(["counts"]);
  });

  it.each(["judge.ts", "tickets.ts", "README.md"])("is protected from `grade --out`: %s", async (name) => {
    const course = writeFiles(folderOfTest(), { "class/asha.ts": right });
    await cp(example, course, { recursive: true });
    const out = join(course, "tickets", name);
    const flags = ["--exercise", "tickets", "--course", join(course, "course.yaml"), "--out", out];
    await expect(
      newProgram().parseAsync(["grade", join(course, "class"), ...flags], { from: "user" }),
    ).rejects.toThrow("is one of the inputs");
    expect(await readFile(out, "utf8")).toBe(await readFile(join(example, "tickets", name), "utf8"));
  });

  it("is graded in a sandbox like those of the package", async () => {
    const graders = new Graders({ isolation: { kind: "quickjs" } });
    const verdictOn = async (text: string) =>
      (await graders.grade({ exercise: "tickets", text, seed: 1 })).verdict;
    try {
      expect(await verdictOn(right)).toMatchObject({ points: 3, of: 3 });
      expect(await verdictOn(counting)).toMatchObject({ points: 0, behavesLike: "counts the tickets" });
      const [first] = (await verdictOn(odd)).cases;
      expect(first?.outcome).toMatchObject({
        kind: "misbehaved",
        fault: { kind: "answers the wrong shape", sentence: expect.stringContaining("expected number") },
      });
    } finally {
      await graders.close();
    }
  });

  it.each([
    ["a local variable that an inner function changes", "", "const out = [];"],
    ["a harmless variable outside its functions", "const out = [];", "out.pop();"],
  ])("accepts state of the student's own design with %s, after many calls", async (_, outside, inside) => {
    const text = `
      ${outside}
      export const initial = () => ({ stable: [0] });
      export function step(state, add) {
        ${inside}
        const tell = (sum) => out.push(sum);
        tell(state.stable[0] + add);
        return { state: { stable: [state.stable[0] + add] }, effects: out };
      }`;
    const verdict = await judgedText(await loadExercise("counter"), text);
    expect(verdict).toMatchObject({ points: 1, disqualified: null, questions: 11_001 });
  });

  it("is checked on a learner's own machine", async () => {
    const file = join(folder, "tickets.ts");
    await writeFile(file, right);
    const checked = await checkFile("tickets", file, { seconds: 60 });
    expect(checked.kind === "judged" && isPass(checked.verdict)).toBe(true);
  });
});

describe("loading a custom exercise fails with an explanation if", () => {
  /** A copy of the example with another `judge.ts`. */
  async function changed(slug: string, change: (judge: string) => string): Promise<void> {
    await cp(join(example, "tickets"), join(folder, slug), { recursive: true });
    const judge = join(folder, slug, "judge.ts");
    await writeFile(judge, change(await readFile(judge, "utf8")));
    return addExercises([slug], join(folder, "course.yaml"));
  }

  it.each([
    [
      "its cases miss a planted bug",
      "lazy",
      "wrong: {",
      'wrong: { "is right": {},',
      /“is right” is wrong but gets all points: no call exposes its bug, so add one that always does; the first call is nextTicket\(\[.*\]\)\./,
    ],
    [
      "its cases miss a planted bug with some seeds",
      "lucky",
      "wrong: {",
      'wrong: { "is rarely wrong": { nextTicket: (drawn) => Math.max(0, ...drawn) + (drawn[0] === 2 ? 2 : 1) },',
      /“is rarely wrong” is wrong but gets all points with \d of 10 seeds, such as \d+: no call exposes/,
    ],
    [
      "a case does not mind a wrong answer",
      "blind",
      "return next === wanted ?",
      "return next !== undefined ?",
      /“counts the tickets” is wrong but gets all points: no check notices that nextTicket\(\[.*\]\) returns 4 instead of \d+\./,
    ],
    [
      "its solution loses points",
      "strict",
      "=== 1",
      "=== 2",
      /“the solution” is correct but loses points: “begins with 1” says: The first ticket is 1\. Fix/,
    ],
    [
      "a case has a slip",
      "slip",
      "run({ nextTicket }, random)",
      "run({ nextTickt: nextTicket }: any, random)",
      /“the solution” is correct but loses points: “goes on above the highest ticket” says: The check could not process a result \(TypeError: nextTicket\d* is not a function/,
    ],
    [
      "points are no number",
      "text",
      "points: 2",
      'points: "2"',
      /text\/judge\.ts: points of the case “goes on above the highest ticket”: .*number/,
    ],
    [
      "it does not compile",
      "broken",
      "export default {",
      "export default {{",
      /judge\.ts cannot be read: .*Expected/,
    ],
  ])("%s", async (_, slug, from, to, message) => {
    await expect(changed(slug, (judge) => judge.replace(from, to))).rejects.toThrow(message);
  });

  it("it has a built-in exercise's name, or no judge", async () => {
    await expect(changed("acceptor", (judge) => judge)).rejects.toThrow(/has an exercise "acceptor" already/);
    await expect(addExercises(["nowhere"], join(folder, "course.yaml"))).rejects.toThrow(
      /File not found: .*judge\.ts/,
    );
    await expect(loadExercise("nowhere")).rejects.toThrow(/There is no exercise "nowhere"/);
  });
});
