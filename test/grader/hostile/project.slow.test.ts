/** Solutions of a project that tamper with the search which runs beside them. */
import { afterAll, describe, expect, it, onTestFinished } from "vitest";
import { complaint, type Verdict } from "../../../src/judge/core/index.ts";
import { kvServer } from "../../../src/tools/projects/index.ts";
import { doubtAboutStages } from "../../../src/grader/class/own-file.ts";
import { Graders, type Limits } from "../../../src/grader/index.ts";
import { kvServerText } from "../../tools/projects/kv-server-edits.ts";
import { plantedBugs } from "../../tools/projects/planted/index.ts";
import { needs } from "../../support/needs.ts";
import { whyNoBubblewrap } from "../bubblewrap.ts";

/**
 * Replaces results on their way out of the sandbox, starting with the second stage. A stage that passes ends two searches: its
 * own, and the control.
 */
const tampering = (result: string, text = kvServerText): string => `${text}
  let ended = 0;
  Object.defineProperty(Object.prototype, "toJSON", {
    value() {
      const { coverage, share } = this.answer ?? {};
      if (coverage === undefined && share === undefined) return this;
      if (ended === 2) return { answer: ${result} };
      if (coverage !== undefined) ended++;
      return this;
    },
  });`;

const backtracking = `/^(a+)+$/.test("a".repeat(50) + "b")`;
const passingSchedule = JSON.stringify(kvServer.stages[0]!.scenarios[0]);

/** The scenarios are replayed outside the solution's reach, so they keep their points. The last quarter is lost. */
function expectStoppedAtSecondStage(verdict: Verdict, sentence: RegExp, points = 7.5): void {
  expect(verdict.cases.map(({ outcome }) => outcome.kind)).toEqual([
    "passed",
    "misbehaved",
    "not run",
    "not run",
  ]);
  expect(verdict.points).toBe(points);
  expect(complaint(verdict.cases[1]!.outcome)).toMatch(sentence);
  expect(doubtAboutStages(verdict)).toMatch(sentence);
}

describe("grading a hostile project in bubblewrap", needs(whyNoBubblewrap()), () => {
  const graders = new Graders({ isolation: { kind: "bubblewrap" } });
  afterAll(async () => graders.close());
  const grade = async (text: string, by = graders): Promise<Verdict> =>
    (await by.grade({ exercise: "kv-server", text, seed: 1 })).verdict;

  it.each([
    [
      "hides every failure",
      "{ schedule: null, coverage: [] }",
      /no longer finds a bug that the judge has planted/,
    ],
    [
      "reports a run that passes",
      `{ schedule: ${passingSchedule}, coverage: [] }`,
      /passed when the judge replayed it/,
    ],
    [
      "reports something else as a run",
      "{ schedule: { version: 1, servers: 1e9 }, coverage: [] }",
      /cannot be replayed.*invalid at servers/,
    ],
    ["returns a verdict of its own", "{ points: 10 }", /search for failing runs broke down/],
    ["never ends", "{ share: 0.5 }", /search for failing runs broke down|does not come to an end/],
  ])("a search that %s fails its stage and is reported to the instructor", async (_, result, sentence) => {
    expectStoppedAtSecondStage(await grade(tampering(result)), sentence);
  });

  it("a scenario fails a buggy solution even if the search reports no failure", async () => {
    const { text } = plantedBugs.find(
      ({ project, name }) => project === "kv-server" && name === "executes a retry again",
    )!;
    const verdict = await grade(tampering("{ schedule: null, coverage: [] }", text));
    expect(verdict.points).toBe(4.8);
    expect(complaint(verdict.cases[1]!.outcome)).toContain("was applied twice");
    expect(doubtAboutStages(verdict)).toBeNull();
  });

  it.each<[string, Partial<Limits>, RegExp, number]>([
    ["one question", { call: 2_000 }, /search never ends/, 7.5],
    ["all questions", { answering: 3_000 }, /more than 3 seconds of processor time in total/, 1.5],
  ])(
    "earlier stages keep their points when a search exceeds the time limit for %s",
    async (_, limits, sentence, points) => {
      const strict = new Graders({ isolation: { kind: "bubblewrap" }, limits });
      onTestFinished(async () => strict.close());
      expectStoppedAtSecondStage(await grade(tampering(backtracking), strict), sentence, points);
    },
  );
});

it("the QuickJS grader runs the adversarial search and detects tampering with it", async () => {
  const graders = new Graders({ isolation: { kind: "quickjs" } });
  onTestFinished(async () => graders.close());
  const grade = async (text: string): Promise<Verdict> =>
    (await graders.grade({ exercise: "kv-server", text, seed: 1 })).verdict;
  expect(await grade(kvServerText)).toMatchObject({
    points: 10,
    remarks: expect.arrayContaining([expect.stringContaining("adversarial runs")]),
  });
  expectStoppedAtSecondStage(
    await grade(tampering("{ schedule: null, coverage: [] }")),
    /no longer finds a bug/,
  );
});

it("the QuickJS grader finds a lost write with the branching search", async () => {
  const graders = new Graders({ isolation: { kind: "quickjs" } });
  onTestFinished(async () => graders.close());
  const { text } = plantedBugs.find(({ name }) =>
    name.includes("discards the entries that follow a snapshot"),
  )!;

  const { verdict } = await graders.grade({ exercise: "replicated-store", text, seed: 1 });

  expect(verdict.cases.find(({ outcome }) => outcome.kind !== "passed")).toMatchObject({
    name: "withstands the adversary",
    outcome: {
      kind: "failed",
      finding: { sentence: expect.stringContaining("was acknowledged and is gone") },
    },
  });
});
