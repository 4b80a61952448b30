import { array, constantFrom, nat, property, tuple } from "fast-check";
import { describe, expect, it, test } from "vitest";
import { prepareForLearners, storedOutputsOf } from "../../../../src/kernel/ipynb/index.ts";
import type { CodeCell, LessonCell, ProseCell } from "../../../../src/lab/host/lessons.ts";
import { lessonCells } from "../../../../src/lab/shared/cells.ts";
import { deckOf, derivedDeckOf, presentedCells } from "../../../../src/lab/shared/deck/deck.ts";
import { blocksOf } from "../../../../src/lab/shared/deck/prose.ts";
import { findSlide, type Slide } from "../../../../src/lab/shared/deck/slide.ts";
import { slugger, titlesIn } from "../../../../src/kernel/ipynb/browser.ts";
import { always } from "../../../support/always.ts";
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

const printed = (words: string) => ({ output_type: "stream", name: "stdout", text: words }) as const;
const question = (words: string): string =>
  `${words}?\n\n- so\n- because\n\n<details><summary>Answer</summary>\n\nIt is.\n\n</details>`;

describe("deckOf, without slide marks,", () => {
  it("makes a title slide of the first heading and its question", () => {
    expect(deckOf([text("# Paxos\n\n**Why?**")])).toMatchObject([
      { title: "Paxos", content: { kind: "title", question: "Why?" } },
    ]);
  });

  it("keeps paragraphs for the notes, with bold words or without", () => {
    expect(deckOf([text("## Quorums\n\nThey **intersect**.\n\nMore follows.")])).toMatchObject([
      { content: { kind: "title" }, notes: ["They **intersect**.", "More follows."] },
    ]);
  });

  it.each([
    ["a list", "1. **The quorums intersect.** One accepts.\n2. It reports."],
    ["a list that is indented by one space", " - prepare\n - promise"],
    ["a formula with a line like a list item", "$$\\begin{aligned}\nn &= 2f\n+ 1\n\\end{aligned}$$"],
    ["a formula with a blank line", "$$\na\n\nb\n$$"],
    ["a note box", "> [!NOTE]\n> Clocks drift."],
    ["HTML with blank lines", "<center>\n\n![A quorum](quorum.png)\n\nThree of five\n\n</center>"],
    [
      "a list with the link and the footnote that it refers to",
      "- [Paxos][p][^1]\n\n[p]: paxos.pdf\n[^1]: 1998",
    ],
  ])("shows %s whole", (_, source) => {
    expect(shown(text(`Before.\n\n${source}\n\nAfter.`))).toEqual([{ kind: "text", text: source }]);
  });

  it("continues the numbers of a long list on its next slide", () => {
    const item = `${"word ".repeat(60)}\n   - inner`;

    expect(shown(text(`1. ${item}\n1. ${item}`))).toMatchObject([
      { text: `1. ${item}` },
      { text: `2. ${item}` },
    ]);
  });

  it("lists all of a function whose import has no semicolon, and has the import in the notes", () => {
    const [head, body] = ['import { nodes } from "paxoslab/core"', "function count() {\n  for (;;) break\n}"];

    expect(deckOf([code(`${head}\n\n${body}`)])).toMatchObject([
      { content: { kind: "listing", code: body }, notes: [`\`\`\`ts\n${head}\n\`\`\``] },
    ]);
  });

  it("has a figure's code and printed text in the notes, below the prose", () => {
    expect(deckOf([code("draw()", { outputs: [printed("3"), figure] }), text("Look.")])).toMatchObject([
      { content: { kind: "output", index: 1 }, notes: ["Look.", "```\n3\n```", "```ts\ndraw()\n```"] },
    ]);
  });

  it("leads from a cell without a slide to the slide that has it as notes", () => {
    const sources = { a: "## A", b: "More.", c: "## C\n\n- item", d: "Last." };
    const slides = deckOf(Object.entries(sources).map(([id, source]) => text(source, { id })));

    expect(Object.keys(sources).map((id) => findSlide(slides, `lab:text-${id}`))).toEqual([0, 0, 1, 1]);
  });

  it("repeats the head of a long table on each of its slides", () => {
    const row = `| ${"word ".repeat(60)}|`;

    expect(shown(text(`The rules:\n\n| rule |\n| --- |\n${row}\n${row}`))).toEqual(
      Array.from({ length: 2 }, () => ({
        kind: "text",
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

  it("keeps text of the type notes for the lecturer, and drops text of the type skip", () => {
    const cells = [
      text("- Shown."),
      text("- Said.", { id: "b", slideType: "notes" }),
      text("- Gone.", { id: "c", slideType: "skip" }),
    ];

    expect(deckOf(cells)).toMatchObject([{ content: { text: "- Shown." }, notes: ["- Said."] }]);
  });
});

describe("deckOf, with slide marks,", () => {
  it("begins slides and fragments where Jupyter does", () => {
    const types = [
      undefined,
      "-",
      "fragment",
      "notes",
      "",
      "skip",
      "fragment",
      "subslide",
      "slide",
      "fragment",
    ];
    const cells = types.map((type, index) => ({
      cell_type: "markdown" as const,
      source: `${index}`,
      metadata: { slideshow: { slide_type: type } },
    }));

    const slides = deckOf(lessonCells({ cells, metadata: {}, nbformat: 4, nbformat_minor: 4 }));

    expect(
      slides.map(
        ({ content }) => content.kind === "cells" && content.parts.map((part) => `${part.text}@${part.beat}`),
      ),
    ).toEqual([["0@0", "1@0", "2@1", "4@1", "6@2"], ["7@0"], ["8@0", "9@1"]]);
    expect(slides.map(({ notes }) => notes)).toEqual([["3"], [], []]);
  });

  it("shows code with its imports and its outputs, even under Exercises", () => {
    const source = 'import "a";\nconst fence = "```";';

    expect(shown(text("## Exercises"), code(source, { slideType: "slide", outputs: [figure] }))[1]).toEqual({
      kind: "cells",
      parts: [{ cell: "code", text: `\`\`\`\`ts\n${source}\n\`\`\`\``, hasOutputs: true, beat: 0 }],
    });
  });

  it("gives a poll and a run a slide each, and has folded code in the notes", () => {
    const run = { ...figure, data: { "text/html": '<div class="paxoslab-player"></div>' } };
    const cells = [
      text("## Vote", { slideType: "slide" }),
      text(question("Why"), { id: "poll", rightChoice: 1 }),
      code("play()", { outputs: [run], isFolded: true }),
      text("After.", { id: "after", slideType: "fragment" }),
    ];

    expect(deckOf(cells)).toMatchObject([
      { id: "cell:text", content: { kind: "cells" } },
      { id: "cell:poll", content: { kind: "poll" }, notes: ["**The answer is B.** It is."] },
      { id: "cell:code", content: { kind: "output", index: 0 }, notes: ["```ts\nplay()\n```"] },
      { id: "cell:after", title: "Vote", content: { parts: [{ beat: 0 }] } },
    ]);
  });
});

describe("a random notebook", () => {
  /** Each has a word of its own wherever it has `word`. */
  const shapes: readonly ((word: () => string) => LessonCell)[] = [
    (word) => text(`${word()} and **${word()}**.`),
    (word) => text(`## ${word()}\n\n${word()}\n\n### ${word()}`),
    (word) => text(`# ${word()}\n\n**${word()}**`),
    (word) => text(` - ${word()}\n\n   ${word()}\n - ${word()}\n\n| ${word()} |\n| - |\n| ${word()} |`),
    (word) => text(`$$\n${word()}\n+ ${word()}\n$$\n\n> [!TIP]\n> ${word()}`),
    (word) =>
      text(`<div class="alert">${word()}\n\n${word()}\n\n</div>\n\n<center><h1>${word()}</h1></center>`),
    (word) => text(`<details><summary>${word()}</summary>\n\n${word()}\n\n</details>`),
    (word) => text(`[^a]: ${word()}\n\n${word()}[^a]\n\n[^b]: ${word()}\n\n[c]: ${word()}`),
    (word) => text(`\`\`\`ts\nimport "${word()}"\n${word()};\n\`\`\`\n\n    ${word()}`),
    (word) => text(question(word()), { rightChoice: 0 }),
    (word) => text(word(), { kind: "raw" }),
    (word) => code(word(), { outputs: [printed(word()), printed(word())] }),
    (word) => code(word(), { outputs: [printed(word()), figure], isFolded: true }),
    (word) => code(`import { ${word()} } from "a"\nfunction ${word()}() {};`),
    (word) => code(word(), { outputs: [printed(word())], isExercise: true }),
  ];
  const wordsIn = (value: unknown): readonly string[] => JSON.stringify(value).match(/w\d+x/g) ?? [];

  /** What the room and the lecturer get to see. */
  function seenOn({ title, notes, content, cell }: Slide, cells: readonly LessonCell[]): readonly unknown[] {
    const outputsOf = (id: string) => (cells.find((one) => one.id === id) as CodeCell).outputs;
    if (content.kind === "output") return [title, notes, outputsOf(cell)[content.index]];
    if (content.kind !== "cells") return [title, notes, content];
    return [notes, content.parts.map((part) => [part.text, part.hasOutputs && outputsOf(part.cell)])];
  }

  it.each([
    ["with", "slide", [undefined, "slide", "fragment", "notes", "skip"]],
    ["without", undefined, [undefined, undefined, "notes", "skip"]],
  ] as const)(
    "%s slide marks has every cell on a slide or in the notes, unless it is skipped",
    async (_, mark, types) => {
      const drawn = array(tuple(constantFrom(...shapes), constantFrom(...types)), {
        maxLength: 12,
      });
      const kinds = new Set<string>();
      await always(
        property(drawn, nat(12), (pairs, place) => {
          let count = 0;
          const cells = pairs
            .toSpliced(place, 0, [() => text("- A slide"), mark])
            .map(([shape, slideType], id) => ({
              ...shape(() => `w${count++}x`),
              id: `${id}`,
              ...(slideType && { slideType }),
            }));
          const slides = deckOf(presentedCells(cells, {}));
          const seen = new Set(wordsIn(slides.map((slide) => seenOn(slide, cells))));
          const headings = cells
            .flatMap(({ kind, source }) => (kind === "markdown" ? titlesIn(source) : []))
            .map(({ title }) => title);
          for (const { content } of slides) kinds.add(content.kind);

          // Without marks, a heading is in force even if it is skipped, and one that only has subheadings has no slide.
          const words = (cell: LessonCell) =>
            wordsIn(cell).filter((word) => mark || !headings.includes(word));
          for (const cell of cells)
            expect(words(cell).filter((word) => seen.has(word) === (cell.slideType === "skip"))).toEqual([]);
          for (const anchor of [...headings, ...cells.map(({ id }) => `cell:${id}`)])
            expect(findSlide(slides, anchor), anchor).not.toBe(-1);
          expect(new Set(slides.map(({ id }) => id)).size).toBe(slides.length);
        }),
        500,
      );
      expect([...kinds].toSorted()).toEqual(
        mark ? ["cells", "poll"] : ["listing", "output", "poll", "text", "title"],
      );
    },
  );
});

test("presentedCells says so when a cell is too long to present", () => {
  expect(presentedCells([text("a".repeat(250_001))], {})[0]!.source).toContain("too long");
});

test("presentedCells keeps the lecturer's text, but not their solution", () => {
  const cells = [text("Mine.", { lessonText: "Theirs." }), code("solved", { lessonText: "stub" })];

  expect(presentedCells(cells, { code: [figure] })).toMatchObject([
    { source: "Mine." },
    { source: "stub", outputs: [figure] },
  ]);
});

describe.each(await lessonsOfCourse("*.ipynb"))("the deck of $slug", ({ notebook }) => {
  const cells = presentedCells(lessonCells(prepareForLearners(notebook)), storedOutputsOf(notebook));
  const slides = derivedDeckOf(cells);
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
      .map((block) => JSON.stringify(block.text).slice(1, -1));

    expect(paragraphs.filter((paragraph) => !all.includes(paragraph))).toEqual([]);
  });
});
