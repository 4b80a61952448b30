import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { readTextSync } from "../../../../src/platform/files/index.ts";
import { folderOfSuite } from "../../../support/folders.ts";
import { needs } from "../../../support/needs.ts";
import { whyNoBrowser } from "../../../support/browser.ts";
import { expectHalfRunLessonToReopen } from "./half-run.ts";
import { documented, startServer, whyNoJupyterLab } from "./running-jupyterlab.ts";

const home = folderOfSuite();

test("the lab downloads tslab 1.0.22 and starts it", async () => {
  const { url, stop } = await startServer(home, [
    ...documented("lab --kernel tslab"),
    "--no-open",
    "--port=0",
  ]);
  onTestFinished(stop);
  const headers = { authorization: `token ${url.searchParams.get("token")}` };
  const response = await fetch(`${url.origin}/api/kernels`, { method: "POST", headers });
  expect(await response.json()).toMatchObject({ name: "tslab" });
  const manifest = readTextSync(join(home, "cache/paxoslab/tslab-1.0.22/node_modules/tslab/package.json"));
  expect(JSON.parse(manifest)).toMatchObject({ version: "1.0.22" });
});

test(
  "a lesson half run in tslab reopens in JupyterLab with pictures",
  needs(whyNoJupyterLab, whyNoBrowser),
  async () => {
    await expectHalfRunLessonToReopen(home, "jupyter --kernel tslab");
  },
);
