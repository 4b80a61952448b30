import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { needs } from "../../needs.ts";
import { whyNoBrowser } from "../browser.ts";
import { SiteVisit } from "../site/site-visit.ts";

test("a static site runs a cell in the browser, without a kernel process", needs(whyNoBrowser), async () => {
  const visit = await SiteVisit.begin(join(import.meta.dirname, "../lab/fixtures"));
  onTestFinished(async () => visit.end());
  const lesson = await visit.openLesson("00-first-steps");
  await lesson.run("sum");
  expect(await lesson.output("sum").textContent()).toBe("42");
});
