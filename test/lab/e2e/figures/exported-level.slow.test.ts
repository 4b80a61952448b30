import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, onTestFinished, test } from "vitest";
import { displayOf } from "../../../../src/figures/index.ts";
import { beatTheChecker } from "../../../../src/course/repair/cells.ts";
import { renderHtml } from "../../../../src/kernel/ipynb/html/render.ts";
import { folderOfTest } from "../../../support/folders.ts";
import { needs } from "../../../support/needs.ts";
import { launchBrowser, whyNoBrowser } from "../../../support/browser.ts";
import { firstAttack } from "../opening.ts";

test(
  "the opening game attacks a typed rule in the sandbox of an exported page",
  needs(whyNoBrowser),
  async () => {
    const outputs = [
      { output_type: "display_data", data: displayOf(beatTheChecker())!(), metadata: {} } as const,
    ];
    const cells = [{ cell_type: "code", source: "", metadata: {}, execution_count: 1, outputs } as const];
    const file = join(folderOfTest(), "game.html");
    writeFileSync(file, await renderHtml({ nbformat: 4, nbformat_minor: 5, metadata: {}, cells }));
    const browser = await launchBrowser();
    onTestFinished(async () => browser.close());
    const page = await browser.newPage({ reducedMotion: "reduce" });
    await page.goto(pathToFileURL(file).href);
    const game = page.frameLocator("iframe");

    for (const name of [...firstAttack, "Repair it", "Write your own"])
      await game.getByRole("button", { name }).first().click();
    await game.getByRole("textbox").fill("voters.length > 2");
    await game.getByRole("textbox").press("Enter");

    await game.getByText("I’ve crashed Andheri.").waitFor();
    expect(await game.locator(".board").textContent()).toContain("voters.length > 2");
  },
);
