import { join } from "node:path";
import { it, onTestFinished } from "vitest";
import { needs } from "../../support/needs.ts";
import { whyNoBrowser } from "../../support/browser.ts";
import { debugProject } from "../../lab/e2e/project-page.ts";
import { SiteVisit } from "./site-visit.ts";

it(
  "a project on the site shows its stages and the failing run, and replays that run after an edit",
  { ...needs(whyNoBrowser), timeout: 300_000 },
  async () => {
    const visit = await SiteVisit.begin(join(import.meta.dirname, "../../lab/e2e/local/fixtures"));
    onTestFinished(async () => visit.end());
    await debugProject(await visit.open("exercises/kv-server/"));
  },
);
