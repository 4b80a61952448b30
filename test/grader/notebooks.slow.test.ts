import { afterAll, expect, it } from "vitest";
import { gradeClass, Graders, pointsOf, problemsToReview, VerdictFile } from "../../src/grader/index.ts";
import { givenTexts } from "../../src/judge/study/reference-solutions.ts";
import { folderOfSuite } from "../support/folders.ts";
import { writeFiles, type Files } from "./fixtures.ts";

const isolation = { kind: "quickjs" } as const;
const graders = new Graders({ isolation });
afterAll(() => graders.close());

const root = folderOfSuite();
let count = 0;

/** Grades the files of one student. */
async function graded(files: Files) {
  const report = await gradeClass({
    paths: [await writeFiles(`${root}/${++count}/Asha`, files)],
    exercises: ["ballots"],
    isSingle: true,
    seed: 7,
    graders,
    isolation,
    jobs: 1,
    verdicts: await VerdictFile.open(null),
  });
  const grade = report.grades[0]!;
  return { hasAllPoints: pointsOf(grade) === grade.of, listed: problemsToReview(report), grade };
}

const cell = (source: string, ...tags: readonly string[]) => ({
  cell_type: "code",
  source,
  metadata: { tags },
});
const tagged = (source: string) => cell(source, "exercise:ballots");
const notebook = (...cells: readonly object[]): string =>
  JSON.stringify({ cells: [{ cell_type: "markdown", source: "# Homework" }, ...cells] });

const { stub, solution } = givenTexts("ballots");
const withHelper = solution.replace("Number(match[1])", "toNumber(match[1])");

it.each([
  ["below the untouched stub", [tagged(stub), cell(solution)]],
  ["with a helper in a cell of its own", [cell("const toNumber = Number;"), tagged(withHelper)]],
  ["timed and displayed", [tagged(`%%time\n${solution}\ndisplay(parseBallot("1_2"));`)]],
  ["in two equal cells", [tagged(solution), tagged(solution)]],
  [
    "without its tag, above another exercise",
    [cell(solution), cell(givenTexts("acceptor").solution, "exercise:acceptor")],
  ],
])("a notebook's correct solution %s gets full marks", async (_, cells) => {
  expect(await graded({ "hw.ipynb": notebook(...cells) })).toMatchObject({ hasAllPoints: true, listed: [] });
});

it("a notebook that merely fails checks is not flagged for review", async () => {
  expect(await graded({ "hw.ipynb": notebook(tagged(stub)) })).toMatchObject({
    hasAllPoints: false,
    listed: [],
  });
});

it.each([
  [
    "has a syntax error",
    [cell("1"), tagged("\nfunction parseBallot( {")],
    /hw\.ipynb cannot be read: .* \(cell 3, line 2\)/,
  ],
  [
    "imports a file beside the notebook",
    [cell('\nimport { toNumber } from "./helpers.ts";'), tagged(withHelper)],
    /hw\.ipynb imports \.\/helpers\.ts \(cell 2, line 2\)/,
  ],
  [
    "needs a cell that was deleted",
    [tagged(withHelper)],
    /ReferenceError: .*toNumber.* \(hw\.ipynb, cell 2, line \d+\)/,
  ],
  ["is missing", [tagged("// I ran out of time.")], /hw\.ipynb must export a function compareBallots/],
  [
    "is replaced by a worse one",
    [tagged(solution), cell("const compareBallots = () => 0;")],
    /compareBallots in cell 3 was graded, not the one in cell 2/,
  ],
  ["crashes the parser", [tagged("[".repeat(60_000))], /hw\.ipynb cannot be read/],
])("a solution that %s is flagged under the notebook's name", async (_, cells, sentence) => {
  const { listed, grade } = await graded({ "hw.ipynb": notebook(...cells) });
  expect(listed).toEqual([expect.stringMatching(sentence)]);
  expect(JSON.stringify(grade)).not.toContain("ballots.ts");
});

it("a second notebook with another solution is judged too", async () => {
  const { grade } = await graded({
    "a.ipynb": notebook(tagged(stub)),
    "b.ipynb": notebook(tagged(solution)),
  });
  expect(grade.leftovers).toMatchObject([{ kind: "rival", name: "b.ipynb", points: grade.of }]);
});

it("the grader's error messages use the submitted file's name", async () => {
  const { grade } = await graded({ "homework.js": "function compareBallots( {" });
  expect(grade.result).toMatchObject({
    verdict: {
      disqualified: { sentence: expect.stringMatching(/^homework\.js cannot be read: .* \(line 1\)/) },
    },
  });
});

it.each(["ballots.ts", "hw.ipynb"])("%s is flagged for review if it has conflict markers", async (name) => {
  const { listed } = await graded({ [name]: `<<<<<<< HEAD\n${solution}\n=======\n>>>>>>> main\n` });
  expect(listed).toEqual([expect.stringContaining(`${name} cannot be read: it has Git conflict markers`)]);
});
