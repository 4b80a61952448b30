import { describe, expect, onTestFinished, test } from "vitest";
import { withStandaloneGames } from "../../../../src/jupyter/commands/jupyter/games.ts";
import { isFolded, type Cell } from "../../../../src/kernel/ipynb/index.ts";
import { runCells } from "../../../../src/kernel/ipynb/run.ts";
import { findDependencies, isImport, namesIn } from "../../../../src/lab/shared/needed-cells.ts";
import { written } from "../../../lessons/lessons.ts";
import { changedOutputs } from "../../../lessons/results/changes.ts";
import { startLessonKernel } from "../../../lessons/support/kernel.ts";

/** The cells whose stored output tells the reader to run them, without a word about the cells above. */
const invitations = written.flatMap(({ slug, notebook }) => {
  const copy = withStandaloneGames(notebook);
  const code = copy.cells.filter((cell) => cell.cell_type === "code");
  return code
    .filter(({ outputs }) => /\brun th(?:e|is) cell\b/i.test(JSON.stringify(outputs)))
    .map((cell) => ({ slug, id: cell.id!, copy, code, cell }));
});

describe("in a copy for Jupyter, a cell whose output asks to be run", () => {
  test("is found in every core lesson", () => {
    expect(invitations.map(({ slug }) => slug.slice(0, 3))).toEqual(
      expect.arrayContaining(["01-", "02-", "03-", "04-", "05-", "08-", "09-"]),
    );
  });

  test("depends on no other cell", () => {
    const dependent = invitations.filter(({ code, cell }) => findDependencies(code, cell).length > 0);
    expect(dependent.map(({ slug, id }) => `${slug}: ${id}`)).toEqual([]);
  });

  test("repeats no declaration that learners edit, which would undo their change", () => {
    const declarations = ({ source }: Cell) =>
      [...namesIn(source).declared].filter(([, code]) => !isImport(code));
    const repeated = invitations.flatMap(({ slug, code, cell }) =>
      code
        .slice(0, code.indexOf(cell))
        .filter((above) => !isFolded(above))
        .flatMap(declarations)
        .filter(([name]) => namesIn(cell.source).declared.has(name))
        .map(([name]) => `${slug}: ${name} in ${cell.id}`),
    );
    expect(repeated).toEqual([]);
  });

  test("shows none of a game's answers in the first 300 columns", () => {
    const games = invitations.filter(({ cell }) => cell.source.includes("right:"));
    expect(games).not.toHaveLength(0);
    for (const { id, cell } of games)
      expect(cell.source.replaceAll(/^(.{0,300}).*/gm, "$1").trim(), id).toMatch(
        /^\/\/ .*\n\/\* [^*]* \*\/$/,
      );
  });

  test.each(invitations)("gives its stored output in a fresh kernel: $slug, $id", async ({ copy, cell }) => {
    const kernel = await startLessonKernel("error");
    onTestFinished(async () => kernel.shutdown());
    const alone = { ...copy, cells: [cell] };
    const { notebook, end } = await runCells(alone, kernel);
    expect(end).toMatchObject({ kind: "completed" });
    expect(changedOutputs(alone, notebook)).toEqual([]);
  });
});
