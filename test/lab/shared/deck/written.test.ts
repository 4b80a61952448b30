import { expect, test } from "vitest";
import { learnerPrefix } from "../../../../src/kernel/ipynb/browser.ts";
import type { LessonCell } from "../../../../src/lab/host/lessons.ts";
import { excerptsOf } from "../../../../src/lab/shared/deck/excerpt.ts";
import { lendersOf, readScript } from "../../../../src/lab/shared/deck/script.ts";
import { findSlide } from "../../../../src/lab/shared/deck/slide.ts";
import { writtenDeckOf, type Lenders } from "../../../../src/lab/shared/deck/written.ts";

const prose = (id: string, source: string, more = {}): LessonCell => ({
  kind: "markdown",
  id,
  source,
  ...more,
});
const figure = { output_type: "display_data", data: { "text/html": "<svg/>" }, metadata: {} } as const;
const code = (id: string, source: string, figures = 0): LessonCell => ({
  kind: "code",
  id,
  source,
  executionCount: null,
  run: null,
  outputs: Array.from({ length: figures }, () => figure),
});

const listing = `class Node {
  onAsk(ballot) {
 A: if (isLow(ballot)) return; // A comment.
 B: this.promised = ballot;
    this.save();
 C: while (this.hasMore())
      this.report();
  }

  onVote() {
    if (this.isLate) {
   D: return;
    } else {
      this.vote();
    }
  }
}`;

const cells = [
  prose("title", "# Lesson\n\nThe story."),
  prose("rules", "## Rules\n\nWhy there are rules."),
  code("sheets", "show(a); show(b);", 2),
  prose(
    "ask",
    "Is it safe?\n\n- yes\n- no\n\n<details><summary>Answer</summary>\n\nTwo quorums overlap.\n\n</details>",
    { rightChoice: 0 },
  ),
  prose("proof", "### Proof\n\nIt is safe."),
  code("listing", listing),
  prose("extra", "## Extra\n\n| a | b |\n|---|---|\n| 1 | 2 |"),
];

function deckOf(markdown: string, lenders: Lenders = new Map(), notebook = cells) {
  const ids = notebook.map(({ id }) => id);
  return writtenDeckOf(notebook, readScript(markdown, ids), lenders);
}
const partsOf = (...input: Parameters<typeof deckOf>) =>
  deckOf(...input).flatMap(({ content }) => (content.kind === "written" ? [content.parts] : []));

const deck = `# A title

<!-- rules 0123abcd -->

## A claim

![](#cell:sheets/2)

Some words.

- one
- two

<!-- Minute 3. -->

## A question

![](#cell:ask)
`;

test("a heading begins a slide, with its figure, words and points in order", () => {
  expect(deckOf(deck).map(({ id, isHidden }) => [id, isHidden])).toEqual([
    ["cell:title", false],
    ["cell:rules", false],
    ["cell:rules/2", false],
    ["cell:extra", true],
  ]);
  expect(partsOf(deck)[1]).toEqual([
    { kind: "output", cell: "sheets", index: 1 },
    { kind: "words", text: "Some words." },
    { kind: "item", text: "one" },
    { kind: "item", text: "two" },
  ]);
});

test("the notes are the cues and the anchor's prose, and only a poll's own slide has its answer", () => {
  const [, claim, question] = deckOf(deck);
  expect(claim!.notes).toEqual(["> Minute 3.", "Why there are rules.", "It is safe."]);
  expect(question!.notes[0]).toBe("**The answer is A.** Two quorums overlap.");
});

test("a poll's slide has the lesson's title, since that of its section may give the answer away", () => {
  const [, claim, question] = deckOf(deck);
  expect([claim!.title, question!.title]).toEqual(["Rules", "Lesson"]);
});

test.each([
  ["cell:sheets", "cell:rules"],
  ["cell:listing/3", "cell:rules"],
  ["cell:ask", "cell:rules/2"],
  ["rules", "cell:rules"],
  ["proof", "cell:rules/2"],
  ["extra", "cell:extra"],
])("the link %s opens %s", (link, id) => {
  const slides = deckOf(deck);
  expect(slides[findSlide(slides, link)]!.id).toBe(id);
});

test("a file with Windows' line ends gives the same deck", () => {
  expect(deckOf(deck.replaceAll("\n", "\r\n"))).toEqual(deckOf(deck));
});

test("a heading or an anchor inside a block of code stays there", () => {
  const text = "```md\n## Not a slide\n<!-- rules -->\n```";
  expect(partsOf(`## Code\n\n${text}`)).toEqual([[{ kind: "words", text }]]);
});

test.each([
  ["## A\n\n![](#cell:lost)", 'This notebook has no cell "lost".'],
  ["## A\n\n![](#cell:sheets/3)", 'The cell "sheets" has no figure, poll or task number 3.'],
  ["## A\n\n![A Z](#cell:listing)", 'The cell "listing" has no lettered line or method "Z".'],
  ["## A\n\n![](gone.ipynb#cell:x)", "This slide borrows from gone.ipynb. It was not found."],
  ["<!-- lost 0123abcd -->\n\n## A", 'The anchor "lost" is not a cell of this notebook.'],
])("%j spoils only its own slide, and says why", (markdown, message) => {
  expect(
    partsOf(`${markdown}\n\n<!-- proof -->\n\n## B\n\nFine.`, new Map([["gone", "It was not found."]])),
  ).toEqual([[{ kind: "problem", message }], [{ kind: "words", text: "Fine." }]]);
});

test("a slide borrows a figure from another notebook", () => {
  const markdown = "## A\n\n![](other.ipynb#cell:sheets)";
  expect(lendersOf(readScript(markdown, ["title"]))).toEqual(["other"]);
  expect(partsOf(markdown, new Map([["other", cells]]))).toEqual([
    [{ kind: "output", cell: "other#sheets", index: 0 }],
  ]);
});

test("the deck of a user's own notebook names cells as the notebook's file does", () => {
  const own = cells.map((cell) => ({ ...cell, id: learnerPrefix + cell.id }));
  expect(partsOf("<!-- rules -->\n\n## A\n\n![](#cell:sheets)", new Map(), own)).toEqual([
    [{ kind: "output", cell: `${learnerPrefix}sheets`, index: 0 }],
  ]);
});

test("an excerpt has whole statements and methods, and marks what it leaves out between them", () => {
  const shown = (...picks: string[]) =>
    (excerptsOf(listing, picks) as Exclude<ReturnType<typeof excerptsOf>, string>).map(
      ({ method, lines }) => [
        method,
        ...lines.map(({ letter, code: text }) => `${letter ?? " "} ${text ?? "…"}`),
      ],
    );
  expect(shown("A", "B", "C", "D")).toEqual([
    [
      "onAsk",
      "A if (isLow(ballot)) return;",
      "B this.promised = ballot;",
      "  …",
      "C while (this.hasMore())",
      "    this.report();",
    ],
    ["onVote", "D return;"],
  ]);
  expect(shown("onVote")).toEqual([
    [
      null,
      "  onVote() {",
      "    if (this.isLate) {",
      "D     return;",
      "    } else {",
      "      this.vote();",
      "    }",
      "  }",
    ],
  ]);
});
