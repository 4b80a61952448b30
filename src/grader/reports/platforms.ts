/** The formats of platforms that run the grader on one submission and list its checks as tests. */
import {
  callsOf,
  callsTitle,
  complaint,
  brokenRuleLines,
  numberedSteps,
  runOf,
  summaryTitle,
  runTitle,
  sameMistakeText,
  earnedBy,
  lastQuarterOf,
  needsText,
  pointsNotes,
  isPass,
  type CaseResult,
} from "../../judge/core/index.ts";
import {
  marksOf,
  roundPoints,
  fileText,
  marksText,
  totalOf,
  leftoversText,
  problemOf,
  isolationsOf,
  isOfOldRule,
  shownVerdict,
  seedsOf,
} from "../class/grades.ts";
import type { ClassReport, Grade } from "../class/schema.ts";

/** One check of a grade, or the whole exercise if it was not judged. */
export interface TestResult {
  readonly exercise: string;
  readonly name: string;
  readonly points: number;
  readonly of: number;
  readonly outcome: "passed" | "failed" | "error" | "skipped";
  /** The problem, why it matters, and the calls or the run that demonstrate it. Empty for a check that has earned its points. */
  readonly message: string;
}

export function testsOf(grade: Grade): readonly TestResult[] {
  const { of, cases } = marksOf(grade);
  const lines = withLeftovers(judgedTests(grade), leftoversText(grade));
  if (grade.result.kind === "judged" && !isOfOldRule(grade) && of > 0) return lines;
  // Apply the course's weights, unless `judgedTests` has added a test for a problem that costs all points.
  if (cases !== undefined && cases.length === lines.length)
    return lines.map((line, index) => ({
      ...line,
      points: line.outcome === "passed" ? cases[index]! : 0,
      of: cases[index]!,
    }));
  const scale = grade.of === 0 ? 1 : of / grade.of;
  return lines.map((line) => ({
    ...line,
    points: roundPoints(line.points * scale),
    of: roundPoints(line.of * scale),
  }));
}

/** Most platforms show only tests, so the first failed one names the files that could explain the failure. */
function withLeftovers(tests: readonly TestResult[], text: string | null): readonly TestResult[] {
  const first = tests.find(({ outcome }) => outcome !== "passed");
  return tests.map((test) =>
    test === first && text !== null ? { ...test, message: `${test.message}\n\n${text}` } : test,
  );
}

function judgedTests(grade: Grade): readonly TestResult[] {
  const { exercise, result } = grade;
  const verdict = result.kind === "judged" ? shownVerdict(result.verdict, grade) : null;
  const { of } = verdict ?? grade;
  const cases = (verdict ? [...verdict.cases, ...lastQuarterOf(verdict)] : []).map((check) =>
    testOf(exercise, check),
  );
  const message = problemOf(grade);
  if (message === null) return cases;
  // The extra test for the whole exercise carries all the lost points.
  const whole = {
    exercise,
    name: `${exercise} can be judged`,
    points: 0,
    of,
    outcome: "error",
    message,
  } as const;
  return [whole, ...cases.map((test) => ({ ...test, points: 0, of: 0 }))];
}

function testOf(exercise: string, result: CaseResult): TestResult {
  const { name, of, outcome } = result;
  const message = needsText(result) ?? explanationOf(result);
  return { exercise, name, points: earnedBy(result), of, outcome: outcomes[outcome.kind], message };
}

const outcomes = { passed: "passed", failed: "failed", misbehaved: "error", "not run": "skipped" } as const;

function explanationOf({ outcome, why, followsFrom }: CaseResult): string {
  const message = complaint(outcome);
  if (message === null) return "";
  if (outcome.kind === "not run") return message;
  const run = runOf(outcome);
  const story = run === null ? [] : numberedSteps(run);
  const summary = run?.summary === undefined ? [] : ["", summaryTitle, "", ...run.summary];
  const narration = story.length === 0 ? [] : ["", runTitle(run), "", ...story];
  const same = followsFrom === undefined ? [] : [sameMistakeText(followsFrom), ""];
  const reason = why === "" ? [] : ["", `Why it matters: ${why}`];
  const calls = callsOf(outcome).length === 0 ? [] : ["", callsTitle, "", ...callsOf(outcome)];
  return [
    ...same,
    message,
    ...brokenRuleLines(run?.breach),
    ...reason,
    ...calls,
    ...summary,
    ...narration,
  ].join("\n");
}

/** The tests of one submission. With several exercises, each name begins with its exercise. */
const namedTests = (grades: readonly Grade[]): readonly TestResult[] =>
  grades
    .flatMap(testsOf)
    .map((test) => (grades.length > 1 ? { ...test, name: `${test.exercise}: ${test.name}` } : test));

/** The grades for formats with a single submission. @throws RangeError if there are several. */
function onlySubmission(report: ClassReport, format: string): readonly Grade[] {
  const students = [...new Set(report.grades.map(({ student }) => student))];
  if (students.length === 1) return report.grades;
  throw new RangeError(`--format ${format} reports on one submission, but ${students.length} were given.`);
}

/** The environment variables in which Classroom 50's runner describes the submission. */
export const classroom50Needs = [
  "CLASSROOM",
  "ASSIGNMENT",
  "USERNAME",
  "SUBMISSION_TAG",
  "COMMIT_URL",
  "RELEASE_URL",
] as const;

type RequiredVariable = (typeof classroom50Needs)[number];
type Variable = RequiredVariable | "ASSIGNMENT_TYPE" | "MODE" | "REVIEW_URL" | "SUBMITTED_AT";

export type Classroom50Context = Readonly<Partial<Record<Variable, string>>>;

const types = ["individual", "group", "team"];

/**
 * The result.json of Classroom 50 (schemas/result-v1.schema.json of foundation50/classroom50). Its runner
 * refuses fractions, and scores above the maximum.
 */
export function classroom50(report: ClassReport, context: Classroom50Context): string {
  const grades = onlySubmission(report, "classroom50");
  const perhaps = (name: Variable): string | undefined => context[name]?.trim() || undefined;
  const required = (name: Variable): string => {
    const value = perhaps(name);
    if (value !== undefined) return value;
    throw new RangeError(
      `--format classroom50 needs the environment variable ${name}, which the platform's runner sets.`,
    );
  };
  const type = perhaps("ASSIGNMENT_TYPE") ?? perhaps("MODE") ?? "individual";
  const commit = required("COMMIT_URL");
  const tests = inWholePoints(namedTests(grades)).map(({ name, points, of, outcome, message }) => ({
    "test-name": name,
    passed: outcome === "passed",
    score: points,
    "max-score": of,
    message,
  }));
  const total = totalOf(grades);
  const maxScore = Math.round(total.of);
  const result = {
    schema: "classroom50/result/v1",
    classroom: required("CLASSROOM"),
    assignment: required("ASSIGNMENT"),
    assignment_type: types.includes(type) ? type : "individual",
    owner: required("USERNAME"),
    submission: required("SUBMISSION_TAG"),
    commit,
    release: required("RELEASE_URL"),
    review: perhaps("REVIEW_URL") ?? commit,
    // The time of the submission, not of the grading.
    datetime: required("SUBMITTED_AT"),
    score: Math.min(maxScore, Math.round(total.points)),
    "max-score": maxScore,
    tests,
  };
  return jsonText(result);
}

/** Rounds each test's points to a whole number, carrying the rounding error forward so that the maximums keep their sum. */
function inWholePoints(lines: readonly TestResult[]): readonly TestResult[] {
  let sum = 0;
  return lines.map((line) => {
    const before = Math.round(sum);
    sum += line.of;
    const of = Math.round(sum) - before;
    return { ...line, of, points: line.of === 0 ? 0 : Math.round((line.points / line.of) * of) };
  });
}

/** The results.json of Gradescope's autograders (gradescope-autograders.readthedocs.io, "Autograder Specifications"). */
export function gradescope(report: ClassReport): string {
  const grades = onlySubmission(report, "gradescope");
  const summary = grades.flatMap((grade) => {
    const file = fileText(grade);
    const notes = grade.result.kind === "judged" ? pointsNotes(grade.result.verdict) : null;
    return [
      problemOf(grade) ?? notes ?? [],
      marksText(grade) ?? [],
      file === null ? [] : `File: ${file}`,
      leftoversText(grade) ?? [],
    ].flat();
  });
  const tests = namedTests(grades).map(({ name, points, of, outcome, message }, index) => ({
    name,
    number: String(index + 1),
    score: points,
    max_score: of,
    status: outcome === "passed" ? "passed" : "failed",
    output: message,
    output_format: "text",
    visibility: "visible",
  }));
  const results = {
    score: totalOf(grades).points,
    output: summary.join("\n"),
    output_format: "text",
    visibility: "visible",
    stdout_visibility: "hidden",
    tests,
    extra_data: { paxoslab: { seed: report.seed, seeds: seedsOf(grades), isolation: isolationsOf(report) } },
  };
  return jsonText(results);
}

/**
 * The results.json of an Exercism test runner, version 3
 * (exercism.org/docs/building/tooling/test-runners/interface).
 */
export function exercism(report: ClassReport): string {
  const grades = onlySubmission(report, "exercism");
  const [grade] = grades;
  if (grade === undefined || grades.length > 1) {
    throw new RangeError("--format exercism reports on one exercise. Specify it with --exercise.");
  }
  const problem = problemOf(grade);
  if (problem !== null) {
    return jsonText({ version: 3, status: "error", message: problem, tests: [] });
  }
  const hasPassed = grade.result.kind === "judged" && isPass(grade.result.verdict);
  const tests = testsOf(grade).map(exercismTest);
  return jsonText({ version: 3, status: hasPassed ? "pass" : "fail", message: null, tests });
}

/** `test_code` is omitted, because a check is a search or a series of calls rather than a piece of code. */
function exercismTest({ name, outcome, message }: TestResult): object {
  const status = outcome === "passed" ? "pass" : outcome === "error" ? "error" : "fail";
  return { name, status, message: message === "" ? null : message };
}

const jsonText = (results: object): string => `${JSON.stringify(results, null, 2)}\n`;
