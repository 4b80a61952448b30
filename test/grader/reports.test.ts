import Papa from "papaparse";
import { SaxesParser } from "saxes";
import { assert, describe, expect, it } from "vitest";
import { parse, safeParse } from "valibot";
import { parseReport, render, type ClassReport } from "../../src/grader/index.ts";
import { numberOf } from "../../src/grader/reports/gradebooks.ts";
import { names, onlyOf, right, six, absent } from "./class-of-six.ts";
import { classroom50Result, exercismResults, gradescopeResults, junit10 } from "./published.ts";
import { runner, textIn, pagesIn, reportOf } from "./fixtures.ts";

const everybody = Object.entries(names).map(([what, student]) => ({ what, student }));

describe.each(everybody)("reports for a submission that is $what", ({ student }) => {
  it("the Gradescope report matches its schema, and the scores add up", () => {
    const results = parse(gradescopeResults, JSON.parse(textIn(onlyOf(student), "gradescope")));
    const sum = results.tests.reduce((total, { score }) => total + score, 0);
    expect(results.score).toBeCloseTo(sum, 6);
    expect(results.tests.reduce((total, test) => total + test.max_score, 0)).toBeCloseTo(right.of, 6);
  });

  it("the Classroom 50 report matches its schema", () => {
    const result = parse(classroom50Result, JSON.parse(textIn(onlyOf(student), "classroom50")));
    expect(result["max-score"]).toBe(right.of);
  });

  it("the Exercism report matches its schema", () => {
    const results = safeParse(exercismResults, JSON.parse(textIn(onlyOf(student), "exercism")));
    expect(results.issues).toBeUndefined();
  });
});

describe("single-submission report formats", () => {
  it.each(["gradescope", "classroom50", "exercism"] as const)("%s rejects several submissions", (format) => {
    expect(() => render(six, format, runner)).toThrow(/on one submission, but 6 were given/);
  });

  it("Exercism puts the explanation in message, not in test_code", () => {
    const results = JSON.parse(textIn(onlyOf(names.wrong), "exercism"));
    const failed = results.tests.find(({ status }: { status: string }) => status === "fail");
    expect(failed.message).toContain("Why it matters: ");
    expect(failed).not.toHaveProperty("test_code");
  });

  it("Classroom 50 reports a missing environment variable", () => {
    expect(() => render(onlyOf(names.right), "classroom50", {})).toThrow(/needs the environment variable/);
  });

  it("Classroom 50 uses the runner's variables, and the commit URL if there is no review URL", () => {
    const said = { ...runner, ASSIGNMENT_TYPE: "group", REVIEW_URL: "  " };
    expect(JSON.parse(textIn(onlyOf(names.right), "classroom50", said))).toMatchObject({
      owner: "ana",
      assignment_type: "group",
      review: runner.COMMIT_URL,
    });
  });
});

describe("the JUnit report", () => {
  interface Element {
    readonly name: string;
    readonly attributes: Readonly<Record<string, string>>;
  }

  /** @throws at whatever is not well-formed XML 1.0. */
  function elements(xml: string): readonly Element[] {
    const found: Element[] = [];
    const parents: string[] = [];
    const parser = new SaxesParser();
    parser.on("error", (error) => {
      throw error;
    });
    parser.on("opentag", ({ name, attributes }) => {
      const parent = parents.at(-1);
      if (parent !== undefined) expect(junit10[parent]?.children, parent).toContain(name);
      parents.push(name);
      found.push({ name, attributes });
    });
    parser.on("closetag", () => parents.pop());
    parser.write(xml).close();
    return found;
  }

  it("matches Jenkins' schema, even with unusual student names", () => {
    for (const { name, attributes } of elements(textIn(six, "junit"))) {
      const rule = junit10[name];
      assert(rule !== undefined, `There is no <${name}> in the schema.`);
      expect(Object.keys(attributes)).toEqual(expect.arrayContaining([...rule.needs]));
      expect([...rule.needs, ...rule.may]).toEqual(expect.arrayContaining(Object.keys(attributes)));
    }
  });

  it("has a suite per student, with correct failure and error counts", () => {
    const all = elements(textIn(six, "junit"));
    const suites = all.filter(({ name }) => name === "testsuite");
    const readable = (text: string): string =>
      text.replaceAll("\u0000", "\uFFFD").replaceAll("\u001B", "\uFFFD");
    expect(suites.map(({ attributes }) => attributes["name"])).toEqual(
      Object.values(names).map((name) => readable(name)),
    );
    for (const kind of ["failure", "error"]) {
      const counted = suites.reduce((sum, { attributes }) => sum + Number(attributes[`${kind}s`]), 0);
      expect(all.filter(({ name }) => name === kind)).toHaveLength(counted);
      expect(counted).toBeGreaterThan(0);
    }
  });
});

describe("the CSV report", () => {
  it("has a row for everybody, with the same columns", () => {
    const { data, errors } = Papa.parse<Record<string, string>>(textIn(six, "csv"), {
      header: true,
      skipEmptyLines: true,
    });
    expect(errors).toEqual([]);
    expect(data.map(({ student, result }) => [student?.replace(/^'/, ""), result])).toEqual([
      [names.right, "judged"],
      [names.wrong, "judged"],
      [names.alsoWrong, "judged"],
      [names.worthless, "judged"],
      [names.unreadable, "not readable"],
      [names.absent, "not handed in"],
    ]);
  });

  it("has no cell that a spreadsheet would treat as a formula", () => {
    const { data } = Papa.parse<readonly string[]>(textIn(six, "csv"));
    for (const cell of data.flat()) expect(cell).not.toMatch(/^[=+\-@\t\r]/);
  });
});

describe("the Markdown report", () => {
  it("has one table row per student and escapes markup", () => {
    const text = textIn(six, "markdown");
    const [first = ""] = text.split("\n## ");
    const rows = first.split("\n").filter((line) => line.startsWith("|"));
    expect(rows).toHaveLength(2 + everybody.length);
    // Cells are parted by bars that are not escaped.
    for (const row of rows) expect(row.split(/(?<!\\)\|/)).toHaveLength(5);
    expect(text).not.toMatch(/(?<!\\)<script/);
    expect(text.replaceAll("\n", "")).not.toMatch(/[\p{Cc}\p{Cf}]/u);
  });

  it("lists all checks, including those that every student passed", () => {
    const { result } = right;
    assert(result.kind === "judged");
    const one = textIn(onlyOf(names.right), "markdown");
    for (const { name } of result.verdict.cases) expect(one).toContain(`| ${name} | 1 of 1 |`);
  });

  it("counts a check only for the students whose solution ran it", () => {
    const { result } = right;
    assert(result.kind === "judged");
    const [first, second] = result.verdict.cases;
    const cases = [first!, { ...second!, outcome: { kind: "not run", because: "a stage failed" } as const }];
    const stuck = { ...right, student: "Zoya", result: { ...result, verdict: { ...result.verdict, cases } } };
    const text = textIn({ ...six, grades: [right, stuck] }, "markdown");
    expect(text).toContain(`| ${first!.name} | 2 of 2 |`);
    expect(text).toContain(`| ${second!.name} | 1 of 1 |`);
  });

  it("lists submissions without points, common mistakes, the seed and the isolation", () => {
    const text = textIn(six, "markdown");
    expect(text).toContain("## Submissions without points");
    expect(text).toContain("behaves like a solution that …");
    expect(text).toContain("Seed 7; isolation: bubblewrap.");
  });
});

describe("parseReport", () => {
  it("round-trips the JSON report", () => {
    expect(parseReport(textIn(six, "json"), "grades.json")).toEqual(JSON.parse(JSON.stringify(six)));
  });

  it.each([
    ["nothing", "", /grades\.json is not JSON/],
    ["a list", "[]", /not a report from "paxoslab grade/],
    ["another format's", `{"score":4,"tests":[]}`, /not a report from/],
    ["a report of another version", `{"version":2,"seed":1,"exercises":[],"grades":[]}`, /not a report from/],
    [
      "an unknown exercise",
      `{"version":1,"seed":1,"exercises":["knitting"],"grades":[]}`,
      /not a report from/,
    ],
    [
      "a grade without its verdict",
      `{"version":1,"seed":1,"exercises":["acceptor"],"grades":[{"student":"a","exercise":"acceptor","of":1,"result":{"kind":"judged"}}]}`,
      /not a report from/,
    ],
  ])("refuses %s", (_, text, sentence) => {
    expect(() => parseReport(text, "grades.json")).toThrow(sentence);
  });
});

describe("the HTML report", () => {
  it("gives each student a page with a unique, portable file name", () => {
    const files = [...pagesIn(six).keys()];
    expect(files).toHaveLength(1 + everybody.length);
    expect(new Set(files.map((name) => name.toLowerCase())).size).toBe(files.length);
    for (const name of files) expect(name).toMatch(/^[\p{L}\p{M}\p{N}][\p{L}\p{M}\p{N}.-]*\.html$/u);
    expect(files).not.toContain("con.html");
  });
});

/** Two students as a platform calls them: one with all points, and one who has handed in nothing. */
const named = (first: string, second: string): ClassReport =>
  reportOf({ ...right, student: first }, { ...absent, student: second });

it.each([
  ["moodle", "Asha Rao_4711", "4711"],
  ["moodle", "Asha Rao_4711 (2)", "4711"],
  ["moodle", "Asha Rao", null],
  ["canvas", "raoasha_4711", "4711"],
  ["canvas", "raoasha_4711_90210", "4711"],
  ["canvas", "raoasha_LATE_4711_90210", "4711"],
  ["canvas", "raoasha", null],
] as const)("numberOf reads the %s ID in %s as %s", (platform, student, number) => {
  expect(numberOf(student, platform)).toBe(number);
});

it("the Canvas export omits students without a submission", () => {
  const { of } = right;
  expect(textIn(named("raoasha_4711", "senbela_4712"), "canvas")).toBe(
    `Student,ID,Section,acceptor\nPoints Possible,,,${of}\nraoasha_4711,4711,,${of}\n`,
  );
});

it("the Moodle export has the columns of a grading worksheet", () => {
  const { of } = right;
  const [header, ...rows] = textIn(named("Asha Rao_4711", "Bela Sen_4712"), "moodle").trim().split("\n");
  expect(header).toBe("Identifier,Full name,Grade,Maximum grade,Last modified (grade),Feedback comments");
  expect(rows).toEqual([expect.stringMatching(`^Participant 4711,Asha Rao,${of},${of},2`)]);
});

it("the Excel format is the CSV format with a byte order mark", () => {
  const text = textIn(six, "csv");
  expect(text).toMatch(/^student,exercise,points,of,passed,result,problem,behaves like,isolation,seed,/);
  expect(textIn(six, "excel")).toBe(`\uFEFF${text}`);
});

it("reports include the submission's seed and the class seed", () => {
  const { data } = Papa.parse<Record<string, string>>(textIn(six, "csv"), { header: true });
  const { result } = right;
  assert(result.kind === "judged");
  expect(data[0]).toMatchObject({ seed: String(result.verdict.seed), "class seed": "7" });
  for (const format of ["markdown", "junit", "gradescope"] as const) {
    const text = textIn(onlyOf(names.right), format);
    expect(text).toContain(String(result.verdict.seed));
    expect(text).toMatch(/seed\D+7\b/i);
  }
});
