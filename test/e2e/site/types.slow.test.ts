import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { LessonOnPage } from "../lab/lab-page.ts";
import { SiteVisit } from "./site-visit.ts";
import { describeInBrowser } from "../lab/suite.ts";

describeInBrowser("the editor on the static site", {}, () => {
  let visit: SiteVisit;
  let lesson: LessonOnPage;

  beforeAll(async () => {
    visit = await SiteVisit.begin(join(import.meta.dirname, "../lab/fixtures"));
    lesson = await visit.openLesson("00-first-steps");
    await lesson.type("sum", `import { majority } from "paxoslab/core"; const few = majority([0, 1, 2]);`);
    await lesson.run("sum");
  });

  afterAll(async () => visit.end());

  test("underlines a type error, using the types of cells that have run", async () => {
    await lesson.type("fail", "const name: number = few.name;");
    const wrong = lesson.cell("fail").locator(".cm-lintRange-error");
    await wrong.waitFor();
    expect(await wrong.textContent()).toBe("name");
  });

  test("completes the members of a value", async () => {
    await lesson.write("fail", "few.isPh");
    await lesson.page.locator(".cm-completionLabel", { hasText: "isPhase1Quorum" }).waitFor();
    await lesson.editor("fail").press("Escape");
  });

  test("shows documentation on hover", async () => {
    await lesson.type("fail", "majority([0])");
    await lesson.cell("fail").getByText("majority").hover();
    await lesson.page
      .locator(".documentation")
      .getByText("any majority of the acceptors is a quorum")
      .waitFor();
  });
});
