import { execFileSync } from "node:child_process";
import { cpSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, beforeAll, expect, it } from "vitest";
import { parseNotebook, type Notebook } from "../../../src/notebook/ipynb/index.ts";
import { program } from "../program.ts";
import { outputDifferences } from "./output-differences.ts";
import { SiteVisit } from "./site-visit.ts";
import { hasEnded, readStored } from "./stored-lesson.ts";

const root = join(import.meta.dirname, "../../..");

/**
 * All lessons together take ten minutes. These import what others import too, or only other protocols. They run with
 * `PAXOSLAB_LESSONS=all`.
 */
const alike = /^(?:00|01|02|02b|04|04b|05|07|07b|08|09|10|10b|13|a1)-/;
const runsAll = process.env["PAXOSLAB_LESSONS"] === "all";
const lessons = readdirSync(join(root, "notebooks")).filter(
  (name) => name.endsWith(".ipynb") && (runsAll || !alike.test(name)),
);

/** Cells that may differ: `docs/teaching.md` has the reasons. */
const exceptions = new Set(["hasty-within", "circle-found"]);

let visit: SiteVisit;

beforeAll(async () => {
  visit = await SiteVisit.begin();
  cpSync(join(root, "exercises"), join(visit.folder, "exercises"), { recursive: true });
});

afterAll(async () => visit.end());

it.each(lessons)(
  "the cells of %s show the same in the browser and in the kernel",
  async (name) => {
    const slug = name.replace(".ipynb", "");
    expect(outputDifferences(runInKernel(name), await runInBrowser(slug), exceptions)).toEqual([]);
  },
  900_000,
);

function runInKernel(name: string): Notebook {
  const out = join(visit.folder, "run");
  const env = { ...process.env, PAXOSLAB_EXERCISES: join(visit.folder, "exercises") };
  const file = join(root, "notebooks", name);
  execFileSync(process.execPath, [program, "run", file, "--out", out], { stdio: "pipe", env });
  return parseNotebook(readFileSync(join(out, name), "utf8"), name);
}

/** The learner's copy, as the page has stored it. Cells out of sight are not drawn, so that only the copy knows of all. */
async function runInBrowser(slug: string): Promise<Notebook> {
  const lesson = await visit.openLesson(slug);
  const { page } = lesson;
  await lesson.click("Run all");
  for (;;) {
    const text = await page.evaluate(readStored, `lessons/${slug}.ipynb`);
    const notebook = text === null ? null : parseNotebook(text, slug);
    if (notebook && hasEnded(notebook)) {
      await page.close();
      return notebook;
    }
    await sleep(1_000);
  }
}
