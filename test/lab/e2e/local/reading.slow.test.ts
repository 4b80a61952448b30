import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { serializeNotebook, type Cell, type MimeBundle } from "../../../../src/kernel/ipynb/index.ts";
import { labBundleType } from "../../../../src/kernel/ipynb/lesson.ts";
import { codeCell, markdownCell, notebookOf } from "../../../kernel/ipynb/example.ts";
import { SiteVisit } from "../../../site/e2e/site-visit.ts";
import { focusIn, type LessonOnPage } from "./lab-page.ts";
import { describeLab } from "./suite.ts";

const text = (id: string, source: string): Cell => ({ ...markdownCell(source), id });

const code = (id: string, source: string, data: MimeBundle): Cell => ({
  ...codeCell(source, [{ output_type: "display_data", data, metadata: {} }]),
  id,
});

const question = (id: string): Cell => ({
  ...text(
    id,
    "How many?\n\n- two\n- three\n\n<details><summary>Answer</summary>\n\nA majority.\n\n</details>",
  ),
  metadata: { paxoslab: { question: { right: 1 } } },
});

const chart = { data: [{ type: "bar", y: [1, 2] }], layout: { title: { text: "Votes by ward" } } };

/** The stored outputs differ from those of a run, so that the tests can tell the two apart. */
const notebook = {
  ...notebookOf(
    text("title", "# Reading\n\nEvery decision in this lesson needs the votes of a quorum."),
    code("chart", "const wards = 5;", { [labBundleType]: { "application/vnd.plotly.v1+json": chart } }),
    code("size", "wards", { "text/plain": "stored size" }),
    text("votes", "## Votes"),
    question("ask-votes"),
    code("count", "1 + 2", { "text/plain": "stored count" }),
    text("count-after", "Three it is.\n\n## Rain"),
    question("ask-rain"),
    code("drops", "'many'", { "text/plain": "stored drops" }),
    text("drops-after", "### Afterwards\n\nIt pours."),
    question("ask-more"),
    text("end", "## End"),
  ),
  metadata: { paxoslab: { resultsAfterRun: true } },
};

describeLab("a lesson before anything has run", (visit) => {
  let lesson: LessonOnPage;

  beforeAll(async () => {
    await writeFile(join(visit.folder, "02-reading.ipynb"), serializeNotebook(notebook));
    lesson = await visit.openLesson("02-reading");
    await lesson.page.locator("[data-drawn=true]").waitFor();
  });

  const pageText = async () => lesson.page.locator("main").textContent();
  const section = (name: string) => lesson.page.locator(".contents a", { hasText: name });

  test("shows its stored chart, whose toolbar offers no upload", async () => {
    await lesson.output("chart").getByText("Votes by ward").waitFor();
    const buttons = await lesson.page
      .locator(".modebar-btn")
      .evaluateAll((all) => all.map((one) => one.ariaLabel));
    expect(buttons.join()).toMatch(/download/i);
    expect(buttons.join()).not.toMatch(/share|cloud/i);
  });

  test("hides the answers to open questions, from Find too, but no section's heading", async () => {
    expect(await pageText()).not.toMatch(/stored count|Three it is|stored drops|Afterwards|It pours/);
    expect(await section("Afterwards").count()).toBe(0);
    await lesson.page.getByRole("heading", { name: "Rain" }).waitFor();
    await lesson.cell("ask-rain").press("f");
    await lesson.page.getByRole("textbox", { name: "Find in the lesson" }).fill("pours");
    await lesson.page.locator(".find").getByText("not found").waitFor();
    await lesson.press("Escape");
    await lesson.cell("drops").press("j");
    await focusIn(lesson.cell("end"));
  });

  test("an answer reveals the result and the explanation without a run", async () => {
    await lesson.cell("ask-votes").getByRole("radio", { name: "two" }).press("Space");
    await lesson.press("Enter");
    await lesson.page.locator(":focus").getByText("A majority.").waitFor();
    expect(await pageText()).toMatch(/stored count.*Three it is/);
    expect(await lesson.cell("count").getAttribute("data-run")).toBe("never");
  });

  test("stored outputs are not saved, and the answer alone completes the section", async () => {
    await lesson.isSaved();
    expect(await readFile(join(visit.folder, "work/02-reading.ipynb"), "utf8")).not.toContain("stored count");
    await section("Votes").getByText("done").waitFor();
    await lesson.run("count");
    expect(await lesson.output("count").textContent()).toBe("3");
  });

  test("a stored output is covered while a cell that it depends on is edited", async () => {
    const mark = lesson.cell("size").getByRole("button", { name: "Run with your code" });
    await lesson.type("chart", "const wards = 7;");
    await mark.waitFor();
    expect(await lesson.output("size").isVisible()).toBe(false);
    await lesson.type("chart", "const wards = 5;");
    await mark.waitFor({ state: "detached" });
  });

  test("a definition opens beside its word on a phone, by hover and by focus, and Escape closes it", async () => {
    const { page } = lesson;
    await page.setViewportSize({ width: 390, height: 800 });
    const [term, tooltip] = [page.locator(".term"), page.getByRole("tooltip")];
    for (const open of [async () => term.hover(), async () => term.focus()]) {
      await open();
      const [word, box] = [(await term.boundingBox())!, (await tooltip.boundingBox())!];
      expect(box.y).toBeCloseTo(word.y + word.height, 0);
      expect(box.x).toBeGreaterThan(0);
      expect(box.x + box.width).toBeLessThan(390);
      await lesson.press("Escape");
      await tooltip.waitFor({ state: "detached" });
    }
    await focusIn(term);
    await page.setViewportSize({ width: 1280, height: 720 });
  });

  test("“Run all” reveals no answers, and the learner's own text stays visible", async () => {
    await lesson.click("Run all");
    await lesson.cell("drops").and(lesson.page.locator('[data-run="finished"]')).waitFor();
    expect(await lesson.output("drops").count()).toBe(0);
    await lesson.cell("drops").press("t");
    await lesson.page.keyboard.type("My guess");
    await lesson.press("Shift+Enter");
    await lesson.page.locator(".prose", { hasText: "My guess" }).waitFor();
    expect(await pageText()).not.toContain("It pours");
  });

  test("a link reveals a question that was hidden behind an unanswered one", async () => {
    expect(await lesson.cell("ask-more").getByRole("radio").count()).toBe(0);
    await lesson.page.evaluate(() => (location.hash = "lab:text-ask-more"));
    await lesson.cell("ask-more").getByRole("radio", { name: "two" }).waitFor();
    expect(await pageText()).not.toContain("It pours");
  });

  test("a skipped question reveals the rest, also after a reload, and stays unanswered", async () => {
    await lesson.cell("ask-rain").getByRole("button", { name: "Skip" }).press("Enter");
    await lesson.page.locator(":focus", { hasText: "You can still answer" }).waitFor();
    await lesson.isSaved();
    await lesson.page.reload();
    await lesson.page.locator(".prose", { hasText: "It pours." }).waitFor();
    expect(await lesson.cell("ask-rain").locator("[data-right], .explanation").count()).toBe(0);
    await section("Rain").getByText("not started").waitFor();
  });

  test("the static site also shows stored outputs and hides those behind an open question", async () => {
    const site = await SiteVisit.begin(visit.folder);
    try {
      const onSite = await site.openLesson("02-reading");
      await onSite.output("size").getByText("stored size").waitFor();
      expect(await onSite.output("count").count()).toBe(0);
      await onSite.cell("ask-votes").getByRole("button", { name: "Skip" }).click();
      await onSite.output("count").getByText("stored count").waitFor();
      const html = await readFile(join(site.folder, "site/lessons/02-reading/index.html"), "utf8");
      expect(html).toContain('class="cell spoiler" data-cell="drops-after"');
    } finally {
      await site.end();
    }
  });
});
