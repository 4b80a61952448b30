import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { readNotebook, writeNotebook } from "../../../../src/kernel/ipynb/index.ts";
import { folderOfTest } from "../../../support/folders.ts";
import { needs } from "../../../support/needs.ts";
import { launchBrowser, whyNoBrowser } from "../../../support/browser.ts";
import { whyNoBubblewrap } from "../../../grader/bubblewrap.ts";
import { program } from "../../../support/program.ts";
import { expectHalfRunLessonToReopen } from "./half-run.ts";
import {
  documented,
  environmentIn,
  openNotebook,
  runAboveAndSave,
  startJupyterLab,
  whyNoJupyterLab,
} from "./running-jupyterlab.ts";

test(
  "a half-run lesson reopens in JupyterLab with pictures",
  needs(whyNoJupyterLab, whyNoBrowser),
  async () => {
    await expectHalfRunLessonToReopen(folderOfTest(), "jupyter");
  },
);

test(
  "a line of a listing is struck by the letter in a cell, and by a tap",
  needs(whyNoJupyterLab, whyNoBrowser),
  async () => {
    const [home, lesson] = [folderOfTest(), "notebooks/03-failures.ipynb"];
    const server = await startJupyterLab(home, documented("jupyter"));
    onTestFinished(server.stop);
    const copy = await readNotebook(join(home, "work", lesson));
    const cells = copy.cells
      .filter(({ id }) => ["forgotten-vote", "listing", "listing-strikes", "failure-model"].includes(id!))
      .map((cell) => ({ ...cell, source: cell.source.replace('DurablePaxos, "R"', 'DurablePaxos, "Q"') }));
    await writeNotebook(join(home, "work", lesson), { ...copy, cells });
    const browser = await launchBrowser();
    onTestFinished(async () => browser.close());
    const page = await browser.newPage({ viewport: { width: 1366, height: 900 } });
    await openNotebook(page, server, lesson);
    await runAboveAndSave(page, 3);
    await page.getByRole("region", { name: /^Without line Q: / }).waitFor();
    await page.getByRole("button", { name: "Strike line P" }).click();
    await page.getByText("Line P would have changed this step.").waitFor();
    expect(await page.locator('.handler[aria-hidden="false"] del').allTextContents()).toEqual([
      "this.save();",
    ]);
  },
);

test("paxoslab jupyter explains how to install JupyterLab if it is missing", () => {
  const home = folderOfTest();
  const env = { ...environmentIn(home), PATH: home };
  const { status, stderr } = spawnSync(process.execPath, [program, "jupyter"], {
    cwd: home,
    env,
    encoding: "utf8",
  });
  expect(stderr).toContain("pip install jupyterlab");
  expect(status).toBe(3);
});

test("paxoslab jupyter reports a full disk and exits with 3", needs(whyNoBubblewrap()), () => {
  const [home, work] = [folderOfTest(), folderOfTest()];
  const smallDisk = ["--dev-bind", "/", "/", "--size", "200000", "--tmpfs", work];
  const command = [process.execPath, program, "jupyter", "--work", work];
  const options = { cwd: home, env: environmentIn(home), encoding: "utf8" } as const;
  const { status, stderr } = spawnSync("bwrap", [...smallDisk, ...command], options);
  expect(stderr).toContain(`paxoslab: ${work}`);
  expect(stderr).toMatch(/^.* cannot be written: the disk is full\.\n$/);
  expect(status).toBe(3);
});
