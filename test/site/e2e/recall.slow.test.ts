import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { afterRedraw, holdNext, whyNoBrowser } from "../../support/browser.ts";
import { LabVisit, type LessonOnPage } from "../../lab/e2e/local/lab-page.ts";
import { SiteVisit } from "./site-visit.ts";
import { needs } from "../../support/needs.ts";

interface Visit {
  open(path: string): Promise<Page>;
  openLesson(slug: string): Promise<LessonOnPage>;
  end(): Promise<void>;
}

const question = (id: string, right: string) => ({
  cell_type: "markdown",
  id,
  metadata: { paxoslab: { question: { right: 1, recall: true } } },
  source: `Which ward is ${id}?\n\n- Worli\n- ${right}\n\n<details><summary>Answer</summary>\n\n**${right}.**\n\n</details>`,
});

const title = { cell_type: "markdown", id: "title", metadata: {}, source: "# Wards\n\n## First wards" };
const notebook = {
  cells: [title, question("first", "Bandra"), question("second", "Kurla")],
  metadata: {},
  nbformat: 4,
  nbformat_minor: 5,
};

const hosts: readonly (readonly [string, (notebooks: string) => Promise<Visit>])[] = [
  [
    "the lab",
    async () => {
      const visit = await new LabVisit().begin();
      writeFileSync(join(visit.folder, "02-wards.ipynb"), JSON.stringify(notebook));
      return visit;
    },
  ],
  ["the static site", async (notebooks) => SiteVisit.begin(notebooks)],
];

describe.each(hosts)("review questions on %s", needs(whyNoBrowser), (host, begin) => {
  const notebooks = mkdtempSync(join(tmpdir(), "paxoslab-recall-"));
  let visit: Visit;
  let page: Page;

  beforeAll(async () => {
    writeFileSync(join(notebooks, "02-wards.ipynb"), JSON.stringify(notebook));
    visit = await begin(notebooks);
  });
  afterAll(async () => {
    await visit.end();
    rmSync(notebooks, { recursive: true });
  });

  const reloadOnDate = async (evening: string): Promise<void> => {
    await page.clock.setFixedTime(new Date(`${evening}T21:00:00`));
    await page.reload();
    await page.locator(".lessons li").first().waitFor();
  };
  const panel = () => page.locator(".recall");

  test("are due the next day, and can be answered by keyboard alone", async () => {
    const lesson = await visit.openLesson("02-wards");
    await lesson.page.clock.setFixedTime(new Date("2026-07-01T21:00:00"));
    for (const cell of ["first", "second"]) {
      await lesson.cell(cell).getByRole("radio").first().focus();
      await lesson.page.keyboard.press("Space");
      await lesson.page.keyboard.press("Enter");
      await lesson.cell(cell).locator(".explanation").waitFor();
    }
    await lesson.isSaved();

    page = await visit.open(visit instanceof LabVisit ? "/" : "");
    await reloadOnDate("2026-07-01");
    expect(await panel().count()).toBe(0);

    await reloadOnDate("2026-07-02");
    await panel().getByRole("radio", { name: "Worli" }).focus();
    await page.keyboard.press("Space");
    await page.keyboard.press("Enter");
    await page.locator(":focus").getByText("Bandra.").waitFor();
    await page.keyboard.press("Tab");
    await page.keyboard.press("Enter");
    await page
      .locator(":focus")
      .and(panel().getByRole("radio", { name: "Worli" }))
      .waitFor();
    await page.keyboard.press("ArrowDown");
    await page.keyboard.press("Enter");
    await page.locator(":focus").getByText("Kurla.").waitFor();
    await page.keyboard.press("Tab");
    await page.keyboard.press("Enter");
    await page.locator(":focus").getByText("Tomorrow, 1 question is due, from “Wards”.").waitFor();
  });

  test("a wrongly answered question returns the next day, and can be postponed", async () => {
    await reloadOnDate("2026-07-03");
    await panel().getByText("Which ward is first?").waitFor();
    await panel().getByText("1 of 1").waitFor();
    await panel().getByRole("button", { name: "Not today" }).click();
    await page.locator(":focus").getByText("These questions will be asked again tomorrow.").waitFor();
    await reloadOnDate("2026-07-03");
    expect(await panel().count()).toBe(0);
  });

  // The static site saves without a request that could be delayed.
  if (host === "the lab")
    test("“Not today” is confirmed only after it has been saved", async () => {
      await reloadOnDate("2026-07-04");
      const save = await holdNext(page, "request", "POST", "**/lab/api/recall");
      await panel().getByRole("button", { name: "Not today" }).click();
      await save.held;
      await afterRedraw(page);
      const confirmation = panel().getByText("These questions will be asked again tomorrow.");
      expect(await confirmation.count()).toBe(0);
      save.release();
      await confirmation.waitFor();
    });
});
