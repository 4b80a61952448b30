import { expect, it } from "vitest";
import { catalogue } from "../../../src/judge/core/index.ts";
import { compareClass } from "../../../src/grader/class/similarity.ts";
import { parseReport, render, type ClassReport, type Grade } from "../../../src/grader/index.ts";
import { givenTexts, solutionText } from "../../../src/judge/study/reference-solutions.ts";
import { unjudged, reportOf } from "../fixtures.ts";
import { disguises, honestSolutions, withAllDisguises } from "./programs.ts";

/** The positions of the listed programs. */
function listedIn(slug: string, texts: readonly string[]): readonly number[] {
  const programs = texts.map((text, nth) => ({ author: String(nth), text }));
  const authors = compareClass(programs, givenTexts(slug)).pairs.flatMap(({ sides }) =>
    sides.map(({ author }) => author),
  );
  return texts.flatMap((_, nth) => (authors.includes(String(nth)) ? nth : []));
}

// The table in bench/README.md. A copy of each program joins the class in turn.
it.each([
  { slug: "ballots", students: 12, falseAlarms: 0, renamed: 12, disguised: 5 },
  { slug: "quorum", students: 12, falseAlarms: 0, renamed: 7, disguised: 3 },
  { slug: "acceptor", students: 12, falseAlarms: 0, renamed: 11, disguised: 1 },
  { slug: "learner", students: 12, falseAlarms: 0, renamed: 12, disguised: 7 },
  { slug: "fast-quorum", students: 10, falseAlarms: 0, renamed: 10, disguised: 4 },
])(
  "$slug: the similarity check flags the expected number of copies among held-out programs",
  async ({ slug, ...wanted }) => {
    const texts = await honestSolutions(slug, "held-out");
    const found = (hide: (text: string) => string): number =>
      texts.filter((text) => listedIn(slug, [hide(text), ...texts]).includes(0)).length;
    expect({
      students: texts.length,
      falseAlarms: listedIn(slug, texts).length,
      renamed: found(disguises["other names"]!),
      disguised: found(withAllDisguises),
    }).toEqual(wanted);
  },
);

it.each(["quorum", "acceptor", "learner", "proposer", "lease"])(
  "%s: the similarity check flags no program in its tuning set",
  async (slug) => {
    const texts = [...(await honestSolutions(slug)), ...(await honestSolutions(slug, "held-out"))];
    expect(listedIn(slug, texts)).toEqual([]);
  },
);

it.each(Object.entries(disguises))(
  "the similarity check detects a copy of a long program with the disguise “%s”",
  async (_, hide) => {
    const [text = "", ...others] = await honestSolutions("lease");
    const words = (program: string) => program.match(/\w+|\S/g);
    expect(words(hide(text))).not.toEqual(words(text));
    expect(listedIn("lease", [text, hide(text), ...others])).toEqual([0, 1]);
  },
);

it.each(catalogue)(
  "$slug: the similarity check flags the published solution, but not the stub",
  ({ slug }) => {
    const { stub, solution } = givenTexts(slug);
    expect(listedIn(slug, [`${solution}\nconst unused = 1 + 1;`, stub, stub])).toEqual([0]);
  },
);

const classOf = (slug: string, programs: Readonly<Record<string, Partial<Grade>>>): ClassReport =>
  reportOf(...Object.entries(programs).map(([student, more]) => unjudged(student, slug, more)));

function sectionOf(report: ClassReport): string {
  const stored = parseReport(JSON.stringify(report), "grades.json");
  const { text } = render(stored, "markdown", {}, undefined, givenTexts) as { text: string };
  return text.split(/^## /m).find((part) => part.startsWith("Similar programs"))!;
}

it("similar programs are shown on the class's page, but on no student's page", async () => {
  const [first = "", second = ""] = await honestSolutions("lease");
  const report = classOf("lease", {
    Asha: { program: first },
    "<Ben>": { program: `${disguises["other names"]!(first)}// </pre><script>` },
    Cem: { program: second },
    Dev: { program: withAllDisguises(await solutionText("lease")) },
  });
  expect(sectionOf(report)).toMatchInlineSnapshot(`
    "Similar programs

    These programs have more in common than the task explains. That is a reason to read them, but not proof of copying.

    - lease: 3 of 4 programs listed. The class has too few different programs to tell what is rare, so only equal texts, equal comments and long programs were compared.

    | exercise | student | similar to | in common |
    | --- | --- | --- | --- |
    | lease | \\<Ben\\> | Asha | the same text, except perhaps for comments, layout and names |
    | lease | Dev | the published solution | 57 expressions |

    With --format html, the report shows both programs of each pair.

    "
  `);
  const rendered = render(report, "html", {}, undefined, givenTexts);
  const pages =
    rendered.kind === "pages" ? rendered.pages.filter(({ text }) => /similar|published/i.test(text)) : [];
  expect(pages.map(({ name }) => name)).toEqual(["index.html"]);
  expect(pages[0]!.text).toMatch(/<mark>[^<]*my_members\.push[^]*<mark>[^<]* members\.push/);
  expect(pages[0]!.text).not.toMatch(/<script>|<Ben>/);
});

it("the similarity report warns if an exercise is too short to detect copies", async () => {
  const students = (await honestSolutions("acceptor", "held-out")).map((program, nth) => [
    `s${nth}`,
    { program },
  ]);
  expect(sectionOf(classOf("acceptor", Object.fromEntries(students)))).toMatchInlineSnapshot(`
    "Similar programs

    - acceptor: 0 of 12 programs listed. This exercise is too short to tell. In 11 of the programs, so little is rare that a disguised copy would look like independent work.

    "
  `);
});

it("the similarity report lists copies from digests alone", () => {
  const report = classOf("lease", {
    Asha: { likeness: "a" },
    Ben: { likeness: "a" },
    Cem: { likeness: "b", isPublished: true },
    Dev: { likeness: "c" },
  });
  expect(sectionOf(report).match(/^\| lease \|.*/gm)).toEqual([
    expect.stringContaining("| Ben | Asha |"),
    expect.stringContaining("| Cem | the published solution |"),
  ]);
});
