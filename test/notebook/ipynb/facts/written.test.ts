import { expect, it } from "vitest";
import { renderHtml } from "../../../../src/notebook/ipynb/index.ts";
import { extractFacts, withoutFacts, digestForTranslation } from "../../../../src/notebook/ipynb/lesson.ts";
import { markdownCell, notebookOf } from "../example.ts";

const wordsOf = (source: string): readonly string[] =>
  extractFacts(notebookOf(markdownCell(source))).map(({ words }) => words);

it("repeats an expression by its name, above or below the place that gives it", () => {
  const lesson = notebookOf(
    markdownCell("2<!-- fact: @n -->"),
    markdownCell("2<!-- fact: @n = a.length -->"),
  );
  expect(extractFacts(lesson).map(({ expression }) => expression)).toEqual(["a.length", "a.length"]);
});

it("speaks of the words back to the comment before, or to the beginning of its part of the text", () => {
  expect(
    wordsOf("First.\n\n**Kurla** decides<!-- fact: a --> after [9 ms](a.ipynb#7)<!-- fact: b -->."),
  ).toEqual(["Kurla decides", "after 9 ms"]);
  expect(wordsOf("How many?\n\n- two\n- three<!-- fact: a -->")).toEqual(["three"]);
  expect(wordsOf("Kurla<!-- fact: a --><!-- fact: b -->")).toEqual(["Kurla", "Kurla"]);
  expect(wordsOf("| a | b |\n| --- | --- |\n| 3 | 4<!-- fact: a \\|\\| b --> | 5<!--fact:c--> |")).toEqual([
    "4",
    "5",
  ]);
});

it("is not in the text that people read, nor in what a translation is made from", () => {
  const bound = "Kurla decides<!-- fact: who(\n  run) --> first.<!-- a note -->";
  const read = "Kurla decides first.<!-- a note -->";
  expect(withoutFacts(bound)).toBe(read);
  expect(digestForTranslation(bound)).toBe(digestForTranslation(read));
});

it("is not in an exported page", async () => {
  const page = await renderHtml(notebookOf(markdownCell("Kurla<!-- fact: who(run) --> decides.")));
  expect(page).toContain("Kurla decides.");
});
