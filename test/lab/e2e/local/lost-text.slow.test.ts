/** Ways in which text was once lost or stranded. The model in test/lab/shared/storage combines them at random. */
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { fillEditor } from "../../../support/browser.ts";
import { globIn } from "../../../support/glob.ts";
import { LessonOnPage } from "./lab-page.ts";
import { describeLab } from "./suite.ts";

const twoVersions = (page: Page) => page.getByRole("region", { name: "Two versions" });
const solutionOn = (page: Page) => page.getByRole("textbox", { name: "Your solution" });
const hasState = async (page: Page, state: string) => page.locator(`.save[data-state="${state}"]`).waitFor();

async function exported(page: Page): Promise<string> {
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Save all work to a file" }).click();
  return readFileSync(await (await download).path(), "utf8");
}

describeLab("typed text in the lab", (visit) => {
  const solutionFile = (slug: string): string => join(visit.exercises, slug, `${slug}.ts`);
  async function writeSolution(slug: string, text: string): Promise<Page> {
    const page = await visit.open(`/exercises/${slug}`);
    await fillEditor(solutionOn(page), text);
    await expect.poll(() => readFileSync(solutionFile(slug), "utf8")).toBe(text);
    await hasState(page, "saved");
    return page;
  }
  async function createNotebook(name: string): Promise<LessonOnPage> {
    mkdirSync(join(visit.folder, "own"), { recursive: true });
    const page = await visit.open("/");
    await page.getByLabel("Path of a notebook").fill(join(visit.folder, "own", name));
    await page.getByRole("button", { name: "Create notebook" }).click();
    return new LessonOnPage(page);
  }

  test("an export of no work downloads nothing", async () => {
    const page = await visit.open("/");
    await page.getByRole("button", { name: "Save all work to a file" }).click();
    await page.getByText("There is no work to save yet.").waitFor();
  });

  test("two tabs that close while the lab is down both keep their edits", async () => {
    const [first, second] = [
      await visit.openLessonInAnotherTab("00-first-steps"),
      await visit.openLessonInAnotherTab("00-first-steps"),
    ];
    await visit.restartServer(async () => {
      await first.type("sum", "'from the first'");
      await second.type("after", "'from the second'");
      for (const { page } of [first, second]) {
        await hasState(page, "failed");
        await page.close();
      }
    });
    const home = await visit.open("/");
    await expect
      .poll(async () => home.getByRole("link", { name: "Open 00-first-steps to save it" }).count())
      .toBe(2);
    const lesson = await visit.openLesson("00-first-steps");
    const difference = twoVersions(lesson.page).locator(".cm-content");
    for (const text of ["from the first", "from the second"])
      await expect.poll(async () => difference.textContent()).toContain(text);
    await lesson.click("Keep this version");
    await twoVersions(lesson.page).waitFor({ state: "detached" });
    const stored = globIn(visit.folder, "work/**/00-first-steps*.ipynb")
      .map((file) => readFileSync(file, "utf8"))
      .join();
    expect(stored).toMatch(/from the first[^]*from the second|from the second[^]*from the first/);
  });

  test("a cell that another editor's older buffer has overwritten is offered, and comes back", async () => {
    const file = join(visit.folder, "work/00-first-steps.ipynb");
    const lesson = await visit.openLesson("00-first-steps");
    const buffer = readFileSync(file, "utf8");
    await lesson.type("after", "'an hour of work'");
    await expect.poll(() => readFileSync(file, "utf8")).toContain("an hour of work");
    writeFileSync(file, buffer);
    await lesson.run("sum");
    await twoVersions(lesson.page).getByText("an hour of work").waitFor();
    await lesson.click("Use the other version");
    await expect.poll(() => readFileSync(file, "utf8")).toContain("an hour of work");
  });

  test("so is a solution, even if no page was open at the time", async () => {
    await writeSolution("quorum", "// an hour of work\n");
    await visit.open("/");
    writeFileSync(solutionFile("quorum"), "// an older buffer\n");
    const page = await visit.open("/exercises/quorum");
    await twoVersions(page).getByText("an hour of work").waitFor();
    await page.getByRole("button", { name: "Use the other version" }).click();
    await expect.poll(() => readFileSync(solutionFile("quorum"), "utf8")).toBe("// an hour of work\n");
    await page.getByText("Earlier attempts (2)").waitFor();
  });

  test("an older work file leaves the newer solution in place, and says so", async () => {
    await writeSolution("ballots", "// half done\n");
    const older = await exported(await visit.open("/"));
    await writeSolution("ballots", "// finished\n");
    const page = await visit.open("/");
    await page
      .getByLabel("Open work from a file")
      .setInputFiles({ name: "work.json", mimeType: "application/json", buffer: Buffer.from(older) });
    await page.getByText("ballots.ts is newer here, so it stays.").waitFor();
    expect(readFileSync(solutionFile("ballots"), "utf8")).toBe("// finished\n");
  });

  test("an export has the learner's own notebooks, and an edit that the lab could not save", async () => {
    const { page } = await createNotebook("exported");
    await fillEditor(page.locator(".cm-content"), "'in my own notebook'");
    await expect
      .poll(() => readFileSync(join(visit.folder, "own/exported.ipynb"), "utf8"))
      .toContain("my own");
    await visit.open("/exercises/batcher");
    await page.route("**/solution", async (route) =>
      route.request().method() === "PUT" ? route.abort() : route.continue(),
    );
    await fillEditor(solutionOn(page), "// refused\n");
    await hasState(page, "failed");
    const { files } = JSON.parse(await exported(await visit.open("/")));
    expect(files).toMatchObject({
      "own/exported.ipynb": expect.stringContaining("my own"),
      "exercises/batcher/batcher.ts": "// refused\n",
    });
    await page.getByText("Saved all your work").waitFor();
    await page.unrouteAll();
  });

  test("edits to a notebook that was renamed on disk are there under its new name", async () => {
    const { page } = await createNotebook("before");
    await page.locator(".cm-content").waitFor();
    renameSync(join(visit.folder, "own/before.ipynb"), join(visit.folder, "own/after.ipynb"));
    await fillEditor(page.locator(".cm-content"), "'typed after the rename'");
    await twoVersions(page).getByText("has been renamed").waitFor();
    await visit.open("/");
    await page.getByLabel("Path of a notebook").fill(join(visit.folder, "own/after"));
    await page.getByRole("button", { name: "Open notebook" }).click();
    await expect
      .poll(() => readFileSync(join(visit.folder, "own/after.ipynb"), "utf8"))
      .toContain("typed after the rename");
  });

  test("a page cannot save into another work folder, and its draft is listed there", async () => {
    const page = await writeSolution("compaction", "// saved\n");
    await visit.restartServer(async () => undefined, undefined, "another");
    await fillEditor(solutionOn(page), "// for the first folder\n");
    await page.getByText("The lab is now running with another work folder").first().waitFor();
    await (await visit.open("/")).getByText("compaction, which belongs to").waitFor();
    expect(existsSync(join(visit.folder, "another/exercises/compaction"))).toBe(false);
    await visit.restartServer(async () => undefined);
    await visit.open("/exercises/compaction");
    await expect
      .poll(() => readFileSync(solutionFile("compaction"), "utf8"))
      .toBe("// for the first folder\n");
  });

  test("a page whose draft the browser refuses says so, and asks before it closes", async () => {
    const { page } = await visit.openLessonInAnotherTab("00-first-steps");
    await page.evaluate(() => {
      Storage.prototype.setItem = () => {
        throw new DOMException("full", "QuotaExceededError");
      };
    });
    await visit.restartServer(async () => {
      const lesson = new LessonOnPage(page);
      await lesson.editor("after").click();
      await lesson.type("after", "'nowhere else'");
      await lesson.notice("will be lost if you close this page").waitFor();
      const asked = page.waitForEvent("dialog");
      await page.close({ runBeforeUnload: true });
      expect((await asked).type()).toBe("beforeunload");
      await (await asked).accept();
    });
  });
});
