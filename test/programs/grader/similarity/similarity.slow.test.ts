import { expect, it } from "vitest";
import { catalogue } from "../../../../src/course/judge/index.ts";
import {
  withoutStub,
  isSimilar,
  overlapOf,
  readProgram,
  type Overlap,
} from "../../../../src/programs/grader/class/similarity.ts";
import { parseReport, render, type ClassReport, type Grade } from "../../../../src/programs/grader/index.ts";
import { givenTexts, solutionText, stubText } from "../../../../src/programs/study/stubs.ts";
import { unjudged, reportOf } from "../fixtures.ts";
import { disguises, honestSolutions, withAllDisguises } from "./programs.ts";

async function overlap(slug: string, one: string, other: string): Promise<Overlap> {
  const stub = readProgram(await stubText(slug));
  return overlapOf(withoutStub(stub, readProgram(one)), withoutStub(stub, readProgram(other)));
}

// Why the threshold is 80%; docs/grading.md has the sums there. The programs are the solutions and 24 that a model has written.
// Each is disguised in ten ways, and in all at once.
it.each([
  ["quorum", 66, [44, 44, 44, 44, 44, 42], 15, [0, 0, 0, 0, 0, 0]],
  ["acceptor", 77, [77, 77, 77, 77, 75, 67], 21, [2, 2, 2, 1, 1, 0]],
  ["learner", 77, [77, 77, 77, 77, 73, 67], 21, [0, 0, 0, 0, 0, 0]],
  ["proposer", 55, [55, 55, 55, 55, 53, 45], 10, [7, 2, 1, 0, 0, 0]],
  ["lease", 44, [44, 44, 44, 44, 44, 42], 6, [3, 2, 1, 0, 0, 0]],
])("%s: copies and honest pairs that are listed, by threshold", async (slug, ...wanted) => {
  const texts = [await solutionText(slug), ...(await honestSolutions(slug))];
  const ways = [...Object.values(disguises), withAllDisguises];
  const copies = await Promise.all(
    texts.flatMap((text) => ways.map(async (hide) => overlap(slug, text, hide(text)))),
  );
  const honest = await Promise.all(
    texts.flatMap((text, nth) => texts.slice(0, nth).map(async (other) => overlap(slug, text, other))),
  );
  const listed = (pairs: readonly Overlap[]) =>
    [0.5, 0.6, 0.7, 0.8, 0.9, 1].map((least) => pairs.filter((pair) => isSimilar(pair, least)).length);
  expect([copies.length, listed(copies), honest.length, listed(honest)]).toEqual(wanted);
});

it.each(Object.entries(disguises))("the disguise “%s” changes a program", async (_, hide) => {
  const [text] = await honestSolutions("lease");
  const words = (program: string) => program.match(/\w+|\S/g);
  expect(words(hide(text!))).not.toEqual(words(text!));
});

it.each(catalogue)("$slug: the published solution is listed", async ({ slug }) => {
  const solution = await solutionText(slug);
  expect(isSimilar(await overlap(slug, solution, `${solution}\nconst unused = 1 + 1;`))).toBe(true);
});

it("lists a very short program only with the same comments, and the stub never", async () => {
  const [stub, solution] = [await stubText("backoff"), await solutionText("backoff")];
  expect(isSimilar(await overlap("backoff", solution, disguises["other names"]!(solution)))).toBe(true);
  expect(
    isSimilar(await overlap("backoff", solution, disguises["other comments and layout"]!(solution))),
  ).toBe(false);
  expect(isSimilar(await overlap("backoff", stub, stub))).toBe(false);
});

it.each(["(", "[{", "a.b(", "`${", "<T>(", "\0§"])("reads a file that is full of %j", (text) => {
  expect(() => readProgram(text.repeat(2_000))).not.toThrow();
});

const classOf = (programs: Readonly<Record<string, Partial<Grade>>>): ClassReport =>
  reportOf(...Object.entries(programs).map(([student, more]) => unjudged(student, "lease", more)));

function rowsOf(report: ClassReport): readonly string[] {
  const stored = parseReport(JSON.stringify(report), "grades.json");
  return (
    (render(stored, "markdown", {}, undefined, givenTexts) as { text: string }).text.match(
      /^\| lease \|.*/gm,
    ) ?? []
  );
}

it("the class's page has both programs of each pair as text, and no student's page names a pair", async () => {
  const [first = "", second = ""] = await honestSolutions("lease");
  const report = classOf({
    Asha: { program: first },
    "<Ben>": { program: `${disguises["other names"]!(first)}// </pre><script>` },
    Cem: { program: second },
    Dev: { program: withAllDisguises(await solutionText("lease")) },
  });
  expect(rowsOf(report)).toEqual([
    expect.stringContaining("| \\<Ben\\> | Asha | 100%"),
    expect.stringContaining("| Dev | the published solution | 100%"),
  ]);
  const rendered = render(report, "html", {}, undefined, givenTexts);
  const pages =
    rendered.kind === "pages" ? rendered.pages.filter(({ text }) => /similar|published/i.test(text)) : [];
  expect(pages.map(({ name }) => name)).toEqual(["index.html"]);
  expect(pages[0]!.text).toMatch(/<mark>[^<]*my_members\.push[^]*<mark>[^<]* members\.push/);
  expect(pages[0]!.text).not.toMatch(/<script>|<Ben>/);
});

it("lists each of thirty copies once", async () => {
  const [program = ""] = await honestSolutions("lease");
  const students = Array.from({ length: 30 }, (_, nth) => [`s${nth}`, { program }]);
  expect(rowsOf(classOf(Object.fromEntries(students)))).toHaveLength(29);
});

it("lists the copies in a report that has digests and no programs", () => {
  const report = classOf({
    Asha: { likeness: "a" },
    Ben: { likeness: "a" },
    Cem: { likeness: "b", isPublished: true },
    Dev: { likeness: "c" },
  });
  expect(rowsOf(report)).toEqual([
    expect.stringContaining("| Ben | Asha |"),
    expect.stringContaining("| Cem | the published solution |"),
  ]);
});
