import { mkdirSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { checkOwnNotebook } from "./own-notebook.ts";
import { describeLab } from "./suite.ts";

describeLab("a learner's own notebook in the lab", (visit) => {
  test("can be filled, rearranged, downloaded, renamed and duplicated", async () => {
    const folder = join(visit.folder, "mine");
    mkdirSync(folder);
    const page = await visit.open("/");
    await page.getByLabel("Path of a notebook").fill(join(folder, "scratch"));
    await page.getByRole("button", { name: "Create notebook" }).click();
    await checkOwnNotebook(page);
    expect(readdirSync(folder).toSorted()).toEqual(["sums & more #1.ipynb", "twin.ipynb"]);
  });
});
