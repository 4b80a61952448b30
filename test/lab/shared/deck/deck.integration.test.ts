import { describe, expect, it, test } from "vitest";
import { prepareForLearners, storedOutputsOf } from "../../../../src/kernel/ipynb/index.ts";
import type { CodeCell, LessonCell, ProseCell } from "../../../../src/lab/host/lessons.ts";
import { lessonCells } from "../../../../src/lab/shared/cells.ts";
import { deckOf, presentedCells } from "../../../../src/lab/shared/deck/deck.ts";
import { blocksOf, sentencesOf } from "../../../../src/lab/shared/deck/prose.ts";
import { findSlide } from "../../../../src/lab/shared/deck/slide.ts";
import { slugger, titlesIn } from "../../../../src/kernel/ipynb/browser.ts";
import { lessonsOfCourse } from "../../../workshop/course.ts";

const text = (source: string, more: Partial<ProseCell> = {}): ProseCell => ({
  kind: "markdown",
  id: "text",
  source,
  ...more,
});
const code = (source: string, more: Partial<CodeCell> = {}): CodeCell => ({
  kind: "code",
  id: "code",
  source,
  executionCount: null,
  outputs: [],
  run: null,
  ...more,
});
const figure = { output_type: "display_data", data: { "image/png": "" }, metadata: {} } as const;
const shown = (...cells: readonly LessonCell[]) =>
  deckOf(cells).flatMap(({ isHidden, content }) => (isHidden ? [] : content));

describe("deckOf", () => {
  it("makes a title slide of the first heading and its question", () => {
    expect(deckOf([text("# Paxos\n\n**Why?**")])).toMatchObject([
      { title: "Paxos", content: { kind: "title", question: "Why?" } },
    ]);
  });

  it("shows a paragraph's bold sentences, each with the sentence that it refers to", () => {
    const [slide] = deckOf([
      text("Nodes vote. Two majorities meet. This is **intersection**. More follows."),
    ]);

    expect(slide!.content).toMatchObject({ items: ["Two majorities meet. This is **intersection**."] });
    expect(slide!.notes).toEqual([
      "Nodes vote. Two majorities meet. This is **intersection**. More follows.",
    ]);
  });

  it("shows the opening of a paragraph without bold words, but only below its cell's heading", () => {
    const paragraph = "Why wait? Because the rival may be about to finish its ballot. It often is.";

    expect(shown(text(`## Backoff\n\n${paragraph}`))).toMatchObject([
      { items: ["Why wait? Because the rival may be about to finish its ballot."] },
    ]);
    expect(shown(text(paragraph))).toEqual([]);
  });

  it("gives a figure the paragraph after it as notes", () => {
    expect(deckOf([code("draw()", { outputs: [figure] }), text("The drains win.")])).toMatchObject([
      { content: { kind: "output", index: 0 }, notes: ["The drains win."] },
    ]);
  });

  it("reduces a proof to its steps", () => {
    expect(shown(text("Suppose not.\n\n1. **The quorums intersect.** One accepts.\n2. It reports."))).toEqual(
      [
        {
          kind: "points",
          lead: "Suppose not.",
          items: ["**The quorums intersect.**", "It reports."],
          start: 1,
        },
      ],
    );
  });

  it("repeats the head of a long table on each of its slides", () => {
    const row = `| ${"word ".repeat(60)}|`;

    expect(shown(text(`The rules:\n\n| rule |\n| --- |\n${row}\n${row}`))).toEqual(
      Array.from({ length: 2 }, () => ({
        kind: "text",
        lead: "The rules:",
        text: `| rule |\n| --- |\n${row}`,
      })),
    );
  });

  it("puts a task, its stub and its solution on one slide, and leaves out what runs the stub", () => {
    const cells = [
      text("Fix `half`."),
      code('import { x } from "y";\n\nconst half = () => 1;', { id: "stub", isExercise: true }),
      code("show(half())", { outputs: [figure] }),
      text("<details><summary>A solution</summary>\n\n`() => 0.5`\n\n</details>", { id: "solution" }),
    ];

    expect(shown(...cells)).toEqual([
      { kind: "listing", lead: "Fix `half`.", code: "const half = () => 1;", solution: "`() => 0.5`" },
    ]);
  });

  it.each([
    ["slide", [{ kind: "listing", code: "draw()" }, { kind: "output" }]],
    ["subslide", [{ kind: "listing", code: "draw()" }, { kind: "output" }]],
    ["fragment", [{ kind: "output" }]],
    ["notes", []],
    ["skip", []],
  ])("follows Jupyter's slide type %s", (type, contents) => {
    const metadata = { slideshow: { slide_type: type } };
    const cell = {
      cell_type: "code",
      source: "draw()",
      metadata,
      execution_count: 1,
      outputs: [figure],
    } as const;

    expect(
      shown(...lessonCells({ cells: [cell], metadata: {}, nbformat: 4, nbformat_minor: 5 })),
    ).toMatchObject(contents);
  });

  it("keeps text of the type notes for the lecturer, and drops text of the type skip", () => {
    const cells = [
      text("**Shown.**"),
      text("**Said.**", { id: "b", slideType: "notes" }),
      text("**Gone.**", { id: "c", slideType: "skip" }),
    ];

    expect(deckOf(cells)).toMatchObject([
      { content: { items: ["**Shown.**"] }, notes: ["**Shown.**", "**Said.**"] },
    ]);
  });
});

test("presentedCells keeps the lecturer's text, but not their solution", () => {
  const cells = [text("Mine.", { lessonText: "Theirs." }), code("solved", { lessonText: "stub" })];

  expect(presentedCells(cells, { code: [figure] })).toMatchObject([
    { source: "Mine." },
    { source: "stub", outputs: [figure] },
  ]);
});

test.each([
  ["**Safe. Always.** Live.", ["**Safe. Always.**", "Live."]],
  ["It holds. (See line A. It says so.) Next.", ["It holds.", "(See line A. It says so.)", "Next."]],
  ["By Lamport et al. In 1982.", ["By Lamport et al. In 1982."]],
])("sentencesOf splits %s", (paragraph, sentences) => {
  expect(sentencesOf(paragraph)).toEqual(sentences);
});

describe.each(await lessonsOfCourse("*.ipynb"))("the deck of $slug", ({ notebook }) => {
  const cells = presentedCells(lessonCells(prepareForLearners(notebook)), storedOutputsOf(notebook));
  const slides = deckOf(cells);
  const prose = cells.flatMap((cell) => (cell.kind === "code" || cell.isOutsideLab ? [] : cell));

  it("has a slide under every heading, and for every question, that a link or a plan can name", () => {
    const slugFor = slugger();
    for (const slug of prose.flatMap(({ source }) => titlesIn(source)).map(({ title }) => slugFor(title)))
      expect(slides[findSlide(slides, slug)]?.headings, slug).toContain(slug);
    for (const { id } of prose.filter(({ rightChoice }) => rightChoice !== undefined))
      expect(slides[findSlide(slides, `lab:text-${id}`)]).toMatchObject({
        cell: id,
        content: { kind: "poll" },
      });
  });

  it("loses no paragraph", () => {
    const all = JSON.stringify(slides);
    const paragraphs = prose
      .filter(({ rightChoice }) => rightChoice === undefined)
      .flatMap(({ source }) => blocksOf(source).filter(({ type }) => type === "paragraph"))
      .map((block) => JSON.stringify(block.text.replace(/^\*\*([^*]+)\*\*$/, "$1")).slice(1, -1));

    expect(paragraphs.filter((paragraph) => !all.includes(paragraph))).toEqual([]);
  });
});
