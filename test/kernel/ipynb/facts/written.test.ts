import { expect, it } from "vitest";
import { renderHtml } from "../../../../src/kernel/ipynb/index.ts";
import { extractFacts, withoutFacts, digestForTranslation } from "../../../../src/kernel/ipynb/lesson.ts";
import { markdownCell, notebookOf } from "../example.ts";

const wordsOf = (source: string): readonly string[] =>
  extractFacts(notebookOf(markdownCell(source))).map(({ words }) => words);

it("extractFacts resolves an @name that is defined in a later cell", () => {
  const lesson = notebookOf(
    markdownCell("2<!-- fact: @n -->"),
    markdownCell("2<!-- fact: @n = a.length -->"),
  );
  expect(extractFacts(lesson).map(({ expression }) => expression)).toEqual(["a.length", "a.length"]);
});

it("a fact covers the words since the previous fact, or the start of its paragraph, item or cell", () => {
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

it("withoutFacts strips fact comments, and digestForTranslation ignores them", () => {
  const bound = "Kurla decides<!-- fact: who(\n  run) --> first.<!-- a note -->";
  const read = "Kurla decides first.<!-- a note -->";
  expect(withoutFacts(bound)).toBe(read);
  expect(digestForTranslation(bound)).toBe(digestForTranslation(read));
});

it("renderHtml strips fact comments", async () => {
  const page = await renderHtml(notebookOf(markdownCell("Kurla<!-- fact: who(run) --> decides.")));
  expect(page).toContain("Kurla decides.");
});
