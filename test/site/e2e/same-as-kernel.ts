import { execFileSync } from "node:child_process";
import { cpSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { parseNotebook, type Notebook } from "../../../src/kernel/ipynb/index.ts";
import { needs } from "../../support/needs.ts";
import { whyNoBrowser } from "../../support/browser.ts";
import { program } from "../../support/program.ts";
import { outputDifferences } from "./output-differences.ts";
import { SiteVisit } from "./site-visit.ts";
import { hasEnded, readStored } from "./stored-lesson.ts";

const root = join(import.meta.dirname, "../../..");
const timeout = 900_000;

/** Cells that may differ: `docs/static-site.md` has the reasons. */
const exceptions = new Set(["hasty-within"]);

/** Tests that each of these lessons shows the same outputs on the static site as in the kernel. */
export function compareWithKernel(slugs: readonly string[]): void {
  describe("a lesson has the same outputs in the browser and in the kernel", needs(whyNoBrowser), () => {
    let visit: SiteVisit;
    beforeAll(async () => {
      visit = await SiteVisit.begin();
      cpSync(join(root, "exercises"), join(visit.folder, "exercises"), { recursive: true });
    });
    afterAll(async () => visit.end());

    it.each(slugs)("%s", { timeout }, async (slug) => {
      const inKernel = runInKernel(visit, `${slug}.ipynb`);
      expect(outputDifferences(inKernel, await runInBrowser(visit, slug), exceptions)).toEqual([]);
    });
  });
}

function runInKernel(visit: SiteVisit, name: string): Notebook {
  const out = join(visit.folder, "run");
  const env = {
    ...process.env,
    PAXOSLAB_EXERCISES: join(visit.folder, "exercises"),
    PAXOSLAB_FRONTEND: "lab",
  };
  const file = join(root, "notebooks", name);
  execFileSync(process.execPath, [program, "run", file, "--out", out], { stdio: "pipe", env });
  return parseNotebook(readFileSync(join(out, name), "utf8"), name);
}

/** The learner's copy, as the page has stored it. Cells out of sight are not drawn, so that only the copy knows of all. */
async function runInBrowser(visit: SiteVisit, slug: string): Promise<Notebook> {
  const lesson = await visit.openLesson(slug);
  const { page } = lesson;
  await lesson.click("Run all");
  const ended = async (): Promise<Notebook | false> => {
    const text = await page.evaluate(readStored, `lessons/${slug}.ipynb`);
    const notebook = text !== null && parseNotebook(text, slug);
    return notebook && hasEnded(notebook) && notebook;
  };
  const notebook = await vi.waitUntil(ended, { timeout, interval: 500 });
  await page.close();
  return notebook;
}
