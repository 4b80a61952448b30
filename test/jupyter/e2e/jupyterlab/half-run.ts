import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { expect, onTestFinished } from "vitest";
import { readNotebook, writeNotebook, type Cell } from "../../../../src/kernel/ipynb/index.ts";
import { launchBrowser } from "../../../support/browser.ts";
import { program } from "../../../support/program.ts";
import {
  documented,
  environmentIn,
  openNotebook,
  runAboveAndSave,
  startJupyterLab,
} from "./running-jupyterlab.ts";

const lesson = "notebooks/08-fast-paxos.ipynb";

/** What the first half of the lesson lacks: a log, a history, a block tree, a knob and an exercise. */
const ownCell: Cell = {
  cell_type: "code",
  id: "own-cell",
  metadata: {},
  execution_count: null,
  outputs: [],
  source: `import * as figures from "paxoslab/figures";
import * as lessons from "paxoslab/lessons";
import * as scenarios from "paxoslab/scenarios";
import { check as checkExercise } from "paxoslab/study";
const copies = lessons.readWriteQuorums.run({ reads: figures.knob("R", { from: 1, to: 3, start: 2 }) });
figures.show(figures.historyTimeline(copies.summary.history, lessons.registerLook));
figures.show(figures.logFigure(scenarios.bmcSeat.run({ payments: 3 }).trace, lessons.wardLogView));
figures.show(lessons.blockTree(lessons.twoBranches.run().run));
figures.show(await checkExercise("acceptor"));
console.log("The cell has ended.");`,
};

/** Starts JupyterLab with a command of the manual, runs half of a lesson, saves it and reopens it. */
export async function expectHalfRunLessonToReopen(home: string, command: string): Promise<void> {
  const server = await startJupyterLab(home, documented(command));
  onTestFinished(server.stop);
  const copy = await readNotebook(join(home, "work", lesson));
  const half = copy.cells.findIndex(({ id }) => id === "three-quarters");
  await writeNotebook(join(home, "work", lesson), { ...copy, cells: copy.cells.toSpliced(half, 0, ownCell) });
  const browser = await launchBrowser();
  onTestFinished(async () => browser.close());
  const page = await browser.newPage({ viewport: { width: 1366, height: 900 } });
  await openNotebook(page, server, lesson);
  await runAboveAndSave(page, half + 1);

  const outputs = page.locator(`.jp-Cell:nth-child(-n+${half + 1}) .jp-OutputArea-output`);
  const visibleText = async (): Promise<string> => (await outputs.allInnerTexts()).join("\n");
  const pictures = outputs.locator("img:visible");
  await outputs.locator(".js-plotly-plot").waitFor();
  await outputs.getByRole("slider").first().waitFor();
  expect(await outputs.locator("svg.paxoslab-st:visible").count()).toBe(8);
  expect(await pictures.count()).toBe(0);
  expect(await visibleText()).toContain("The cell has ended.");
  if (command.includes("tslab")) expect(await visibleText()).toContain("set start to a value from 1 to 3");
  else await outputs.getByRole("slider", { name: /^R\b/ }).waitFor();
  expect(await visibleText()).toContain(
    `Write your solution in ${join(home, "work/exercises/acceptor/acceptor.ts")}`,
  );

  await openNotebook(page, server, lesson);
  // Eight diagrams, two games and a chart. A picture that cannot be decoded has no width.
  const widths = async (): Promise<readonly number[]> =>
    pictures.evaluateAll((images) => images.map((image) => (image as HTMLImageElement).naturalWidth));
  await expect.poll(async () => (await widths()).filter((width) => width > 300)).toHaveLength(11);
  expect(await outputs.locator("svg, script").count()).toBe(0);
  expect(await visibleText()).toContain("Run this cell to play.");
  expect(await visibleText()).toContain("set start to a value from 1 to 3");
  expect(await outputs.locator(".paxoslab-drawing, .paxoslab-plotly").allInnerTexts()).toEqual(
    Array(9).fill(""),
  );

  // The style sheet of a fresh output must not affect the pictures in the others.
  await runAboveAndSave(
    page,
    copy.cells.findIndex(({ id }) => id === "two-clients"),
  );
  await outputs.locator("svg.paxoslab-st").nth(1).waitFor();
  expect(await pictures.count()).toBe(9);

  await page.getByRole("link", { name: "fast-quorum" }).click();
  await page.getByRole("tab", { name: "README.md" }).waitFor();
  const checked = spawnSync(process.execPath, [program, ...documented("check acceptor")], {
    cwd: home,
    env: environmentIn(home),
    encoding: "utf8",
  });
  expect(checked.stdout).toContain(`Your solution: ${join("work/exercises/acceptor/acceptor.ts")}`);
}
