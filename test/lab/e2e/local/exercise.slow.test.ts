import { copyFile, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { beforeAll, expect, test } from "vitest";
import { typed } from "../../../support/typed.ts";
import { describeLab } from "./suite.ts";
import { fillEditor } from "../../../support/browser.ts";
import { focusIn } from "./lab-page.ts";

Object.assign(process.env, typed);

describeLab("an exercise in the lab", (visit) => {
  let page: Page;
  let file: string;
  let solution: string;

  beforeAll(async () => {
    await copyFile(join(visit.folder, "00-first-steps.ipynb"), join(visit.folder, "02-single-decree.ipynb"));
    file = join(visit.exercises, "acceptor/acceptor.ts");
    solution = await readFile(
      join(import.meta.dirname, "../../../../solutions/acceptor/acceptor.ts"),
      "utf8",
    );
    page = await visit.open("/exercises/acceptor");
  });

  const editor = () => page.getByRole("textbox", { name: "Your solution" });
  const check = async (): Promise<void> => {
    await editor().press("Control+Enter");
    await page.locator(".answer > :not(.earlier) > :is(.tally, .notice)").first().waitFor();
  };

  test("the page says that the solution is saved only once its file exists", async () => {
    await page.getByText("Your first edit will be saved in").waitFor();
    await expect(readFile(file)).rejects.toThrow("ENOENT");
    expect(await page.getByText("Your solution is the file").count()).toBe(0);
    await check();
    await page.getByText(/^Saved in/).waitFor();
    await page.getByText("Your solution is the file").waitFor({ state: "attached" });
    expect(await readFile(file, "utf8")).toContain("TODO");
  });

  test("the stub fails, and stepping through the run highlights the line that sent a message", async () => {
    await check();
    await page.getByText("0 of 13 points.").waitFor();
    await page.getByText("This step breaks the promise rule.").first().waitFor();
    await page.getByRole("button", { name: "Step forward" }).press("Home");
    await page.getByRole("button", { name: "Step forward" }).click();
    await page.getByRole("button", { name: "Step forward" }).click();
    await page.getByText("Bandra receives the prepare").waitFor();
    expect(await page.locator(".marked-line").textContent()).toMatch(/kind: "promise".*← step 2/);
  });

  test("the printed calls scroll on a phone, and pasting them logs the result without changing the score", async () => {
    const calls = page.getByRole("group", { name: "Calls that reproduce the failure" }).first();
    const stub = await readFile(file, "utf8");
    await fillEditor(editor(), `${stub}\n${await calls.textContent()}\n`);
    await check();
    await page.getByText("Console output").click();
    expect(await page.locator(".printed pre").textContent()).toContain("kind: 'promise'");
    await page.getByText("0 of 13 points.").waitFor();

    const size = page.viewportSize()!;
    await page.setViewportSize({ width: 390, height: 800 });
    await calls.press("ArrowRight");
    await expect.poll(async () => calls.evaluate((block) => block.scrollLeft)).toBeGreaterThan(0);
    expect(await page.evaluate("document.documentElement.scrollWidth")).toBeLessThanOrEqual(390);
    await page.setViewportSize(size);
  });

  test("hints are revealed one at a time, beside the verdict", async () => {
    await page.getByRole("button", { name: "Show a hint" }).click();
    const hint = page.locator(".answer .hints details");
    expect(await hint.count()).toBe(1);
    expect(await hint.locator(".prose").isVisible()).toBe(true);
  });

  test("a type error is shown with a link to its line", async () => {
    await fillEditor(editor(), solution.replaceAll("promised !== null &&", ""));
    await check();
    const first = page.locator(".answer .type-error");
    await first.getByText("'null' is not assignable").waitFor();
    await first.getByRole("button", { name: "Line 20" }).click();
    await focusIn(editor());
    await editor().press("End");
    await editor().press("Control+z");
    await first.waitFor({ state: "detached" });
  });

  test("a correct solution passes, is saved, and can be compared with the reference", async () => {
    await fillEditor(
      editor(),
      solution.replace("const { promised, accepted } = state;", "const { accepted, promised } = state;"),
    );
    await check();
    await page.getByText("All checks passed.").waitFor();
    expect(await readFile(file, "utf8")).toContain("{ accepted, promised }");
    await page.getByRole("button", { name: "Compare with the reference" }).click();
    await page.getByRole("heading", { name: "The reference solution" }).waitFor();
    expect(await page.locator(".beside .cm-changedLine").count()).toBe(1);
    await page.getByRole("button", { name: "Back to your solution" }).click();
  });

  test("“Use my solution in the lesson” runs it there, and Back returns to the exercise", async () => {
    await page.getByRole("button", { name: "Use my solution in the lesson" }).click();
    const added = page.locator(".code-cell", { hasText: "ownModule" });
    await added.getByText("The acceptor: your own code from here on.").waitFor();
    await page.goBack();
    await editor().waitFor();
  });

  test("the editor picks up changes on disk, and shows both versions in a conflict", async () => {
    await writeFile(file, "// from an editor\n");
    await editor().getByText("// from an editor").waitFor();
    await page.evaluate(() => Object.defineProperty(document, "hidden", { value: true }));
    await writeFile(file, "// from an editor again\n");
    await fillEditor(editor(), "// <b>typed</b> here\n");
    await page.getByLabel("How the two versions differ").getByText("from an editor again").waitFor();
    await page.getByRole("button", { name: "Keep this version" }).click();
    await page.getByText("Saved in").waitFor();
    await expect.poll(async () => readFile(file, "utf8")).toBe("// <b>typed</b> here\n");
    await page.getByText(/Earlier attempts \(\d\)/).click();
    await page
      .getByRole("button", { name: /attempt-\d/ })
      .first()
      .click();
    await page.locator(".beside").getByText("from an editor again").waitFor();
  });
});
