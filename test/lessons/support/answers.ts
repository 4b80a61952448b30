import { existsSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, it } from "vitest";
import type { Notebook } from "../../../src/kernel/ipynb/index.ts";
import { lessonCells } from "../../../src/lab/shared/cells.ts";
import { outputsAfter, thrown, type EditableCell } from "../editable-cell.ts";

/** Defines the tests of the cells that learners edit, if the folder `answers` lists any for this lesson. */
export async function testAnswers(slug: string, notebook: Notebook): Promise<void> {
  if (!existsSync(join(import.meta.dirname, `../answers/${slug}.ts`))) return;
  const { cells } = (await import(`../answers/${slug}.ts`)) as { readonly cells: readonly EditableCell[] };
  describe("the answers in", () => testCells({ cells, notebook }));
}

const withoutSpace = (text: string): string => text.replaceAll(/\s/g, "");

function testCells(lesson: { readonly cells: readonly EditableCell[]; readonly notebook: Notebook }): void {
  const tries = lesson.cells.map((cell) => {
    const wrong: EditableCell["mistakes"] = [{ code: cell.replace, seen: cell.untouched }, ...cell.mistakes];
    return { cell, wrong, tried: [cell.solution, ...wrong.map(({ code }) => code)] };
  });
  const answers = tries.flatMap(({ cell, tried }) => tried.map((code) => ({ cell, code })));
  let outputs: readonly string[] = [];
  beforeAll(async () => {
    outputs = await outputsAfter(answers, lesson);
  }, 900_000);

  describe.each(tries)("$cell.id", ({ cell, wrong, tried }) => {
    const after = (code: string): string =>
      outputs[answers.findIndex((answer) => answer.cell === cell && answer.code === code)]!;

    const judge = lessonCells(lesson.notebook).find(({ id }) => id === cell.judgedBy.at(-1));
    // A cell that the lab hides is no task, and so has no pass message in its metadata.
    const passMessage = judge?.isOutsideLab
      ? cell.praise.source
      : judge?.kind === "code"
        ? judge.passMessage
        : undefined;

    it("only the solution makes the check print its pass message, which completes the task", () => {
      expect(passMessage).toBeDefined();
      expect(tried.filter((code) => after(code).includes(passMessage!))).toEqual([cell.solution]);
    });

    it("has the text that answers replace, and the lesson names its solution", () => {
      const { cells } = lesson.notebook;
      expect(cells.find(({ id }) => id === cell.id)?.source).toContain(cell.replace);
      expect(cells.map(({ id }) => id)).toEqual(expect.arrayContaining([...cell.judgedBy]));
      const texts = cells.filter(({ cell_type: type }) => type === "markdown");
      expect(texts.some(({ source }) => withoutSpace(source).includes(withoutSpace(cell.solution)))).toBe(
        true,
      );
      expect(cell.mistakes.length).toBeGreaterThanOrEqual(3);
    });

    it("the solution is praised", () => {
      expect(after(cell.solution)).toMatch(cell.praise);
      expect(after(cell.solution)).not.toContain(thrown);
    });

    it.each(wrong)("the mistake is seen: $code", ({ code, seen, showsNoCall }) => {
      expect(after(code)).toMatch(seen);
      expect(after(code)).not.toMatch(cell.praise);
      if (cell.judgedFunction !== undefined) {
        if (!showsNoCall) expect(after(code)).toContain(`${cell.judgedFunction}(`);
        expect(after(code)).not.toContain("✓");
      }
      expect(after(code)).not.toContain(thrown);
    });
  });
}
