import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import type { Playback } from "../../../src/figures/playback/data.ts";
import { renderHtml, type Notebook } from "../../../src/kernel/ipynb/index.ts";
import { titlesIn } from "../../../src/kernel/ipynb/markdown.ts";
import { lessonCells } from "../../../src/lab/shared/cells.ts";
import { taskOf } from "../../../src/lab/shared/tasks.ts";
import { changedColours } from "../../kernel/ipynb/line-colours.ts";
import { changedOutputs } from "../results/changes.ts";
import { drawingsIn } from "../results/stored.ts";
import { folder } from "../lessons.ts";
import { testGames } from "./games.ts";
import type { Goals } from "./goals.ts";
import { knobsOf } from "./settings.ts";

/** Defines the tests that apply to the run of any lesson. */
export function testEveryLesson(
  slug: string,
  goals: Goals,
  stored: Notebook,
  executed: () => Notebook,
): void {
  describe("like every lesson", () => {
    test("its cells give the outputs that are stored in the notebook", () => {
      for (const { cell, before, after, discussion } of changedOutputs(stored, executed())) {
        const message = [
          `The output of the cell "${cell}" has changed. Check that this text still describes it:`,
          discussion,
          `To accept the new output, run: npm run lessons -- notebooks/${slug}.ipynb\n`,
        ];
        expect.soft(after, message.join("\n\n")).toBe(before);
      }
    });

    test("no figure is printed as its data", () => {
      const printsData = (cell: Notebook["cells"][number]) =>
        cell.cell_type === "code" && JSON.stringify(cell.outputs).includes(String.raw`\"kind\": \"plotly\"`);
      expect(
        executed()
          .cells.filter(printsData)
          .map(({ id }) => id),
      ).toEqual([]);
    });

    test("its tests set each of its knobs", () => {
      const tests = readFileSync(new URL(`../${slug}.slow.test.ts`, import.meta.url), "utf8");
      const isSet = (label: string) =>
        tests.includes(`"${label}"`) || new RegExp(`[{,] ${label}[:,]`).test(tests);
      expect(knobsOf(executed().cells).filter(({ label }) => !isSet(label))).toEqual([]);
    });

    test("a series keeps its colour from one chart to the next", () => {
      expect(changedColours(executed())).toEqual({});
    });

    test("its HTML export has its title and every chart and player", async () => {
      const html = await renderHtml(executed(), { folder });
      const drawn = (kind: string) => drawingsIn(executed()).filter((drawing) => drawing.kind === kind);
      expect(html).toContain(titlesIn(stored.cells[0]!.source)[0]!.title);
      expect(html.split('class="figure"').length - 1).toBe(drawn("chart").length);
      expect(html.split("class=&quot;paxoslab-player&quot;").length - 1).toBe(drawn("player").length);
    });

    const players = () =>
      executed().cells.flatMap((cell) =>
        drawingsIn({ ...stored, cells: [cell] })
          .filter(({ kind }) => kind === "player")
          .map(({ source }) => [cell.id!, JSON.parse(source) as Playback] as const),
      );
    testGames(slug, goals, players);

    const isAppendix = slug.startsWith("a");
    if (isAppendix) return;
    test("it has a game or a level", () => {
      expect(lessonCells(executed()).map(taskOf)).toSatisfy(
        (tasks: readonly unknown[]) => tasks.includes("game") || tasks.includes("level"),
      );
    });
  });
}
