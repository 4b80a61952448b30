/** Some exercises have renamed their functions and fields since release 0.4.0, and must treat a solution of that time as before. */
import { spawnSync } from "node:child_process";
import { mkdir, readFile, realpath, writeFile } from "node:fs/promises";
import { join } from "node:path";
import MarkdownIt from "markdown-it";
import { afterAll, describe, expect, it, onTestFinished } from "vitest";
import { judgeFunctions } from "../../src/judge/core/lesson-functions.ts";
import { callsOf, complaint, isPass, loadExercise } from "../../src/judge/core/index.ts";
import { Graders } from "../../src/grader/index.ts";
import { declaresExports } from "../../src/judge/submission/source-text.ts";
import { checkFile } from "../../src/judge/study/check-exercise.ts";
import { forLibrary } from "../../src/judge/study/notebook-check.ts";
import { ownLedger } from "../../src/judge/study/own-module.ts";
import { hintsFor, layOut, reset, updateExercise } from "../../src/judge/study/stubs.ts";
import { soundBatching } from "../../src/protocols/leaderless-log/index.ts";
import { defaultRules, noOp, type Rules } from "../../src/protocols/multi-paxos/index.ts";
import { solutionOf } from "../judge/core/bank.ts";
import { judgedText } from "../judge/core/from-text.ts";
import { root } from "../judge/stubs/slugs.ts";
import { folderOfTest, writeFiles } from "../support/folders.ts";
import { renamedExercises, textIn040 } from "./solutions/index.ts";

const pointsOfStubs: Readonly<Record<string, number>> = {
  batcher: 5,
  "byzantine-quorum": 5,
  capstone: 0,
  "fast-quorum": 5,
  "flexible-quorum": 3,
  leader: 2,
  lease: 3,
  reconfiguration: 0,
};

/** A learner's folder of exercises, in which each of these solutions was written before the update. */
async function folderWith(slugs: readonly string[]): Promise<string> {
  const exercises = join(await realpath(folderOfTest()), "exercises");
  for (const slug of slugs) {
    await layOut(slug, exercises);
    await writeFile(join(exercises, slug, `${slug}.ts`), textIn040(slug, "reference"));
    await updateExercise(slug, exercises);
  }
  return exercises;
}

describe("the judge", () => {
  const graders = new Graders({ isolation: { kind: "quickjs" } });
  afterAll(() => graders.close());

  it.each(renamedExercises)("gives the stub and the reference of %s their points", async (slug) => {
    const stub = await graders.grade({ exercise: slug, text: textIn040(slug, "stub"), seed: 1 });
    const reference = await judgedText(await loadExercise(slug), textIn040(slug, "reference"));
    expect([stub.verdict.points, isPass(reference)]).toEqual([pointsOfStubs[slug], true]);
  });

  it("words its feedback in the solution's names, in the grader and in a local check", async () => {
    const text = textIn040("lease", "stub");
    const checked = await checkFile("lease", "lease.ts", { text });
    const { verdict } = await graders.grade({ exercise: "lease", text, seed: 1 });
    const { outcome } = verdict.cases[0]!;

    expect(complaint(outcome)).toContain("isLoyal returns false");
    expect(callsOf(outcome)[0]).toBe(
      'console.log(isLoyal({ kind: "following", leader: null, isPatient: true }, 0));',
    );
    expect(checked).toMatchObject({ verdict: { points: 3, cases: verdict.cases } });
  });

  it.each(renamedExercises)("recognises a file as a solution of %s by its former names", async (slug) => {
    const { port } = await loadExercise(slug);
    expect(declaresExports(port, textIn040(slug, "reference"))).toBe(true);
  });

  it("does not mistake an old solution's helper for the function that has that name now", async () => {
    const text = `${textIn040("fast-quorum", "reference")}\nexport const smallestFast = () => 0;`;
    expect(isPass(await judgedText(await loadExercise("fast-quorum"), text))).toBe(true);
  });

  it("accepts a notebook's functions under their former names, and passes them the former fields", async () => {
    const [exercise, reference] = [await loadExercise("batcher"), await solutionOf("batcher")];
    expect(judgeFunctions(exercise, reference, { ...soundBatching }, 1)).toMatchObject({
      functions: ["nextBatch", "afterDecision"],
      isRight: true,
    });
  });
});

describe("a learner who began before the update", () => {
  it("passes the current visible tests", async () => {
    const exercises = await folderWith(renamedExercises);
    const config = `export default { resolve: { alias: { vitest: ${JSON.stringify(join(root, "node_modules/vitest/dist/index.js"))} } } };`;
    writeFiles(exercises, { "vitest.config.js": config });
    const vitest = [
      join(root, "node_modules/vitest/vitest.mjs"),
      "run",
      "--reporter=json",
      "--outputFile=report.json",
    ];
    spawnSync(process.execPath, [...vitest, "-t", "^(?!passes the judge)"], {
      cwd: exercises,
    });

    const json = await readFile(join(exercises, "report.json"), "utf8");
    const report = JSON.parse(json) as { success: boolean; testResults: readonly unknown[] };
    expect(report.success, json).toBe(true);
    expect(report.testResults).toHaveLength(renamedExercises.length);
  });

  it("reads the task in the former names, until a reset brings the current stub", async () => {
    const exercises = await folderWith(["lease"]);
    const task = (): Promise<string> => readFile(join(exercises, "lease/README.md"), "utf8");
    expect(await task()).toContain("its timeout is running (`role.isPatient`)");

    await reset("lease", exercises);
    expect(await task()).toContain("its timeout is running (`role.isTimerRunning`)");
  });

  it("finds no current name in the code of a task or of its hints", async () => {
    const exercises = await folderWith(renamedExercises);
    const names = [];
    for (const slug of renamedExercises) {
      const current = Object.keys((await loadExercise(slug)).port.formerNames ?? {});
      const task = await readFile(join(exercises, slug, "README.md"), "utf8");
      const texts = [task, ...(await hintsFor(slug, exercises)).map(({ text }) => text)];
      const html = texts.map((text) => new MarkdownIt().render(text)).join("");
      const words = html.match(/<code[^]*?<\/code>/g)!.flatMap((code) => code.match(/\w+/g) ?? []);
      expect(
        words.filter((word) => current.includes(word)),
        slug,
      ).toEqual([]);
      names.push(...words);
    }
    expect(names).toEqual(expect.arrayContaining(["agenda", "patience"]));
  });

  it("runs the last lesson with that leader", async () => {
    const notebooks = join(await folderWith(["leader"]), "../notebooks");
    const before = process.cwd();
    await mkdir(notebooks);
    process.chdir(notebooks);
    onTestFinished(() => process.chdir(before));

    const { parts, sentences } = await ownLedger();

    expect(sentences).toContain("The new leader: your own code from here on.");
    expect(parts.leader.agenda([[{ slot: 1, ballot: { round: 1, node: 0 }, value: noOp }]], 0, [])).toEqual([
      noOp,
      noOp,
    ]);
  });
});

describe("a solution in the current names", () => {
  it("serves the library's leader part", async () => {
    const leader = (await solutionOf("leader")) as Readonly<Record<string, unknown>>;
    expect(await forLibrary("leader", leader)).toMatchObject({
      agenda: leader["valuesToPropose"],
      asksFrom: leader["firstSlotToPrepare"],
    });
  });

  it("gives lessons rules that understand the library's fields", async () => {
    const lease = (await forLibrary("lease", await solutionOf("lease"))) as { leaseRules(): Rules };
    const { isLoyal, leaseLength } = lease.leaseRules();

    expect(isLoyal({ kind: "following", leader: null, isPatient: true }, 1)).toBe(true);
    expect(leaseLength(100_000, 0.1)).toBe(defaultRules().leaseLength(100_000, 0.1));
  });
});
