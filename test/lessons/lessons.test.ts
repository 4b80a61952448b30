import { readdirSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { extractFacts } from "../../src/kernel/ipynb/lesson.ts";
import { prepareForLearners, readNotebook, type Cell } from "../../src/kernel/ipynb/index.ts";
import { readQuestion } from "../../src/kernel/ipynb/question.ts";

const folder = join(import.meta.dirname, "../../notebooks");
const names = readdirSync(folder).filter((name) => name.endsWith(".ipynb"));

/** The index of the right choice; undefined if the cell is not marked as a question. */
const rightChoice = ({ metadata }: Cell): number | undefined =>
  (metadata["paxoslab"] as { readonly question?: { readonly right: number } } | undefined)?.question?.right;

const wordsIn = (text: string): readonly string[] => [...new Set(text.toLowerCase().match(/[\p{L}\d]+/gu))];

/** The share of their words that two texts have in common. */
const alike = (one: readonly string[], other: readonly string[]): number =>
  one.filter((word) => other.includes(word)).length / new Set([...one, ...other]).size;

describe.each(names)("%s", (name) => {
  test("every question has choices, one of them right, and an explanation", async () => {
    const { cells } = prepareForLearners(await readNotebook(join(folder, name)));
    const looksLikeOne = ({ source }: Cell): boolean => source.includes("<summary>Answer</summary>");
    const asked = cells.filter((cell) => looksLikeOne(cell) || rightChoice(cell) !== undefined);
    const wrong = asked.filter((cell) => readQuestion(cell.source, rightChoice(cell) ?? NaN) === null);
    expect(wrong.map(({ id }) => id)).toEqual([]);
  });

  test("an answer that an explanation gives in bold is the choice that is marked as right", async () => {
    const { cells } = prepareForLearners(await readNotebook(join(folder, name)));
    const wrong = cells.filter((cell) => {
      const right = rightChoice(cell);
      const question = right === undefined ? null : readQuestion(cell.source, right);
      if (question === null) return false;
      const answer = wordsIn(/^\*\*(.+?)\*\*/.exec(question.explanation)?.[1] ?? "");
      if (answer.length === 0) return false;
      const likeness = question.choices.map((choice) => alike(wordsIn(choice), answer));
      return likeness[question.right] === 0 || likeness[question.right] !== Math.max(...likeness);
    });
    expect(wrong.map(({ id }) => id)).toEqual([]);
  });

  test("has no fact comments, which no test would check: its claims belong in test/lessons", async () => {
    expect(extractFacts(await readNotebook(join(folder, name)))).toEqual([]);
  });
});
