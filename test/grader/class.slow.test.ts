import { cp, mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { summaryOf } from "../../src/grader/reports/class-page.ts";
import {
  gradeClass,
  Graders,
  VerdictFile,
  mergeReports,
  SandboxError,
  withoutUnsubmitted,
  type ClassOptions,
  type ClassReport,
  type Graded,
  type Submission,
} from "../../src/grader/index.ts";
import { folderOfSuite } from "../support/folders.ts";

const course = join(import.meta.dirname, "../..");
const isolation = { kind: "quickjs" } as const;

/** The real graders, and how often they were asked. */
class Counting extends Graders {
  asked = 0;

  override grade(submission: Submission): Promise<Graded> {
    this.asked++;
    if (submission.text.includes("the sandbox breaks down")) throw new SandboxError("It does not start.");
    return super.grade(submission);
  }
}

const root = folderOfSuite();
const submissions = join(root, "submissions");
/** What all this class is judged to, and a file of verdicts that knows it. */
let whole: ClassReport;
let judged: VerdictFile;
const graders = new Counting({ isolation, jobs: 2 });

beforeAll(async () => {
  const handIn = (student: string, from: string): Promise<void> =>
    cp(join(course, from), join(submissions, student, "ballots.ts"));
  await handIn("Asha", "solutions/ballots/ballots.ts");
  await handIn("Bela", "exercises/ballots/ballots.ts");
  await handIn("Chandra", "exercises/ballots/ballots.ts");
  await mkdir(join(submissions, "Dev"), { recursive: true });
  await mkdir(join(submissions, "Esha"), { recursive: true });
  await writeFile(join(submissions, "Esha/ballots.ts"), "");
  await cp(join(course, "solutions/quorum/quorum.ts"), join(submissions, "Esha/quorum.ts"));
  const path = join(root, "judged.jsonl");
  const verdicts = await VerdictFile.open(path);
  whole = await grade({ verdicts });
  await verdicts.close();
  judged = await VerdictFile.open(path);
});
afterAll(async () => {
  await judged.close();
  await graders.close();
});

async function grade(options: Partial<ClassOptions> = {}): Promise<ClassReport> {
  return gradeClass({
    paths: [submissions],
    exercises: ["ballots", "quorum"],
    seed: 7,
    graders,
    isolation,
    jobs: 2,
    verdicts: await VerdictFile.open(null),
    ...options,
  });
}

const kinds = ({ grades }: ClassReport): readonly string[] =>
  grades.map(({ student, exercise, result }) => `${student} ${exercise}: ${result.kind}`);

describe("grading a class", () => {
  it("gives one grade per student and exercise, in order", () => {
    expect(kinds(whole)).toEqual([
      "Asha ballots: judged",
      "Asha quorum: not handed in",
      "Bela ballots: judged",
      "Bela quorum: not handed in",
      "Chandra ballots: judged",
      "Chandra quorum: not handed in",
      "Dev ballots: not handed in",
      "Dev quorum: not handed in",
      "Esha ballots: not readable",
      "Esha quorum: judged",
    ]);
  });

  it("gives the same report with one job as with several", async () => {
    expect(await grade({ jobs: 1 })).toEqual(whole);
  });

  it("uses a different seed for each submission and each class seed", async () => {
    const seeds = ({ grades }: ClassReport): readonly number[] =>
      grades.flatMap(({ result }) => (result.kind === "judged" ? [result.verdict.seed] : []));
    const all = [...seeds(whole), ...seeds(await grade({ seed: 8 }))];
    expect(new Set(all).size).toBe(8);
  });

  it("marks a submission as not judged if its sandbox fails, and continues", async () => {
    const path = join(root, "broken");
    await mkdir(join(path, "Zoya"), { recursive: true });
    await writeFile(join(path, "Zoya/ballots.ts"), "// the sandbox breaks down");
    const report = await grade({ paths: [submissions, path], verdicts: judged });
    expect(report.grades.find(({ student }) => student === "Zoya")?.result).toEqual({
      kind: "not judged",
      sentence: "It does not start.",
    });
    expect(report.grades).toHaveLength(12);
  });

  it("summaryOf reports the passes, the hardest checks and common mistakes", () => {
    const ballots = summaryOf("ballots", whole);
    expect(ballots).toMatchObject({ students: 5, passed: 1, notHandedIn: 1 });
    expect(ballots.distribution.reduce((sum, count) => sum + count, 0)).toBe(4);
    const shares = ballots.cases.map(({ passed, judged }) => passed / judged);
    expect(shares).toEqual(shares.toSorted((a, b) => a - b));
    expect(ballots.mistakes.flatMap(({ students }) => students)).toEqual(["Bela", "Chandra"]);
  });
});

describe("withoutUnsubmitted", () => {
  it("drops exercises that nobody submitted, even if an archive is unreadable", async () => {
    const path = join(root, "few");
    await cp(join(course, "solutions/quorum/quorum.ts"), join(path, "Asha/quorum.ts"));
    await writeFile(join(path, "Frank.rar"), "Rar!");
    const report = withoutUnsubmitted(await grade({ paths: [path] }));
    expect(kinds(report)).toEqual(["Asha quorum: judged", "Frank quorum: not readable"]);
  });
});

describe("mergeReports on shards", () => {
  it("gives the same report as an unsharded run", async () => {
    const shards = [0, 1, 2].map((index) => grade({ shard: { index, count: 3 }, verdicts: judged }));
    expect(mergeReports(await Promise.all(shards))).toEqual(whole);
  });

  it("handles a shard that has no submission for an exercise", async () => {
    const shards = [0, 1].map(async (index) =>
      withoutUnsubmitted(await grade({ shard: { index, count: 2 }, verdicts: judged })),
    );
    expect(mergeReports(await Promise.all(shards)).grades).toMatchObject(
      whole.grades.map(({ leftovers: _leftovers, ...row }) => row),
    );
  });

  it("rejects different seeds, a duplicate shard and an empty list", async () => {
    const one = await grade({ shard: { index: 0, count: 2 }, verdicts: judged });
    const other = await grade({ shard: { index: 1, count: 2 }, seed: 8 });
    expect(() => mergeReports([one, other])).toThrowErrorMatchingInlineSnapshot(
      `[RangeError: The reports do not belong together: both have ballots, but one has seed 7 and another has seed 8.]`,
    );
    expect(() => mergeReports([one, one])).toThrow(/Asha is in two of the reports/);
    expect(() => mergeReports([])).toThrow(/no report/);
  });
});

describe("the verdict cache (VerdictFile)", () => {
  let count = 0;
  const fresh = (): string => join(root, `verdicts-${++count}.jsonl`);

  async function withVerdicts<T>(path: string, work: (verdicts: VerdictFile) => Promise<T>): Promise<T> {
    const verdicts = await VerdictFile.open(path);
    try {
      return await work(verdicts);
    } finally {
      await verdicts.close();
    }
  }

  it("avoids judging a submission twice", async () => {
    const path = fresh();
    const first = await withVerdicts(path, (verdicts) => grade({ verdicts }));
    const { asked } = graders;
    expect(await withVerdicts(path, (verdicts) => grade({ verdicts }))).toEqual(first);
    expect(graders.asked).toBe(asked);
  });

  it("misses when the seed changes", async () => {
    const path = fresh();
    await withVerdicts(path, (verdicts) => grade({ verdicts, exercises: ["quorum"] }));
    const { asked } = graders;
    await withVerdicts(path, (verdicts) => grade({ verdicts, exercises: ["quorum"], seed: 8 }));
    expect(graders.asked).toBe(asked + 1);
    expect(await withVerdicts(path, (verdicts) => Promise.resolve(verdicts.seed))).toBe(8);
  });

  it("tolerates truncated and invalid lines", async () => {
    const path = fresh();
    await withVerdicts(path, (verdicts) => grade({ verdicts }));
    const text = await readFile(path, "utf8");
    for (const cut of [24, text.length - 40]) {
      await writeFile(path, `null\n{}\n[1,2]\n["a",{"verdict":4}]\n${text.slice(0, cut)}`);
      expect(await withVerdicts(path, (verdicts) => grade({ verdicts }))).toEqual(whole);
    }
    const { asked } = graders;
    expect(await withVerdicts(path, (verdicts) => grade({ verdicts }))).toEqual(whole);
    expect(graders.asked).toBe(asked);
  });

  it("keeps exactly the verdicts from before an interruption", async () => {
    const path = fresh();
    const stop = new AbortController();
    const onProgress = (done: number): void => {
      if (done === 2) stop.abort();
    };
    const interrupted = withVerdicts(path, (verdicts) =>
      grade({ verdicts, jobs: 1, signal: stop.signal, onProgress }),
    );
    await expect(interrupted).rejects.toThrow(/abort/);
    const { asked } = graders;
    await withVerdicts(path, (verdicts) => grade({ verdicts }));
    // Asha's and Bela's were done; Chandra's and Esha's were not.
    expect(graders.asked).toBe(asked + 2);
  });
});
