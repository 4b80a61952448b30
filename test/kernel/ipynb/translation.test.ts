import { readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { describe, expect, it, test } from "vitest";
import {
  translateNotebook,
  readNotebook,
  readTranslation,
  readTranslationFile,
} from "../../../src/kernel/ipynb/index.ts";
import { titlesIn } from "../../../src/kernel/ipynb/markdown.ts";
import { readQuestion } from "../../../src/kernel/ipynb/question.ts";
import { digestForTranslation } from "../../../src/kernel/ipynb/lesson.ts";
import { globIn } from "../../support/glob.ts";

const root = join(import.meta.dirname, "../../..");

const levels = (text: string): readonly number[] => titlesIn(text).map(({ level }) => level);
const links = (text: string): readonly string[] =>
  [...text.matchAll(/\]\(([^)]+)\)/g)].map(([, to = ""]) => to).toSorted();

describe.each(globIn(root, "notebooks/hinglish/*.md").map((file) => basename(file, ".md")))(
  "%s",
  (lesson) => {
    const path = join(root, "notebooks", `${lesson}.ipynb`);

    it("has an up-to-date Hinglish translation of every Markdown cell", async () => {
      const { cells } = await readNotebook(path);
      const texts = cells.filter((cell) => cell.cell_type === "markdown");
      const translation = await readTranslation(path, "hinglish");
      // A text that differs here has changed in English: revise its translation, and put the new digest above it.
      expect(Object.fromEntries([...translation].map(([id, { of }]) => [id, of]))).toEqual(
        Object.fromEntries(texts.map(({ id = "", source }) => [id, digestForTranslation(source)])),
      );
    });

    it("keeps its headings, links and questions in translation", async () => {
      const english = await readNotebook(path);
      const hinglish = translateNotebook(english, await readTranslation(path, "hinglish"));
      for (const [nth, { source, metadata, id }] of english.cells.entries()) {
        const text = hinglish.cells[nth]!.source;
        expect(levels(text), id).toEqual(levels(source));
        expect(links(text), id).toEqual(links(source));
        const { question } = (metadata["paxoslab"] ?? {}) as {
          readonly question?: { readonly right: number };
        };
        if (question === undefined) continue;
        const choices = readQuestion(source, question.right)!.choices.length;
        expect(readQuestion(text, question.right)?.choices, id).toHaveLength(choices);
      }
    });
  },
);

test.each(globIn(root, "notebooks/hinglish/exercises/*.md").map((file) => basename(file, ".md")))(
  "the Hinglish translation of exercise %s is up to date and has the same structure",
  async (slug) => {
    const readme = readFileSync(join(root, "exercises", slug, "README.md"), "utf8");
    const task = (await readTranslationFile(join(root, "notebooks/hinglish/exercises", `${slug}.md`))).get(
      "task",
    );
    expect(task?.of).toBe(digestForTranslation(readme));
    expect(levels(task!.text)).toEqual(levels(readme));
    expect(task!.text.match(/<details>/g)).toHaveLength(readme.match(/<details>/g)!.length);
  },
);

test("translateNotebook keeps the English text of a cell whose translation is outdated", async () => {
  const { cells, ...rest } = await readNotebook(join(root, "notebooks/00-welcome.ipynb"));
  const changed = cells.map((cell) => (cell.id === "title" ? { ...cell, source: "# Changed" } : cell));
  const translation = await readTranslation(join(root, "notebooks/00-welcome.ipynb"), "hinglish");
  const read = translateNotebook({ ...rest, cells: changed }, translation);
  expect(read.cells[0]?.source).toBe("# Changed");
  expect(read.cells.find(({ id }) => id === "simulate")?.source).toContain("Ek run simulate karna");
});
