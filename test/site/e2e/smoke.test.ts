import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { needs } from "../../support/needs.ts";
import { whyNoBrowser } from "../../support/browser.ts";
import { SiteVisit } from "./site-visit.ts";

test("a static site runs a cell in the browser, without a kernel process", needs(whyNoBrowser), async () => {
  const visit = await SiteVisit.begin(join(import.meta.dirname, "../../lab/e2e/local/fixtures"));
  onTestFinished(async () => visit.end());
  const lesson = await visit.openLesson("00-first-steps");
  await lesson.run("sum");
  expect(await lesson.output("sum").textContent()).toBe("42");
});
