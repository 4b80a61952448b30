import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { folderOfTest } from "../../folders.ts";
import { needs } from "../../needs.ts";
import { whyNoBrowser } from "../browser.ts";
import { whyNoBubblewrap } from "../../programs/grader/bubblewrap.ts";
import { program } from "../program.ts";
import { expectHalfRunLessonToReopen } from "./half-run.ts";
import { environmentIn, whyNoJupyterLab } from "./running-jupyterlab.ts";

test(
  "a half-run lesson reopens in JupyterLab with pictures",
  needs(whyNoJupyterLab, whyNoBrowser),
  async () => {
    await expectHalfRunLessonToReopen(folderOfTest(), "jupyter");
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
  expect(stderr).toBe(`paxoslab: ${work} cannot be written: the disk is full.\n`);
  expect(status).toBe(3);
});
