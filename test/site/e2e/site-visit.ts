import { execFileSync } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, renameSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Browser, BrowserContext, Page } from "playwright-core";
import { launchBrowser, withoutOfflineCache } from "../../support/browser.ts";
import { LessonOnPage } from "../../lab/e2e/local/lab-page.ts";
import { program } from "../../support/program.ts";
import { StaticServer } from "./static-server.ts";

/** A site on a static server, and somebody who comes for the first time. */
export class SiteVisit {
  readonly folder: string;
  readonly browser: Browser;
  visitor: BrowserContext;
  server: StaticServer;

  private constructor(folder: string, browser: Browser, visitor: BrowserContext, server: StaticServer) {
    this.folder = folder;
    this.browser = browser;
    this.visitor = visitor;
    this.server = server;
  }

  /** @param notebooks a folder of lessons; by default those of the course. */
  static async begin(notebooks?: string, options = withoutOfflineCache): Promise<SiteVisit> {
    const folder = mkdtempSync(join(tmpdir(), "paxoslab-site-"));
    writeSite(join(folder, "site"), notebooks);
    const browser = await launchBrowser();
    const server = await StaticServer.start(join(folder, "site"), "/paxos/");
    return new SiteVisit(folder, browser, await browser.newContext(options), server);
  }

  async open(path: string): Promise<Page> {
    const page = await this.visitor.newPage();
    await page.goto(this.server.address + path);
    return page;
  }

  async openLesson(slug: string): Promise<LessonOnPage> {
    const lesson = new LessonOnPage(await this.open(`lessons/${slug}/`));
    await lesson.kernelIs("idle");
    return lesson;
  }

  /** The server is there again, and somebody else comes. */
  async restart(port: number): Promise<void> {
    this.server = await StaticServer.start(join(this.folder, "site"), "/paxos/", port);
    this.visitor = await this.browser.newContext(withoutOfflineCache);
  }

  async end(): Promise<void> {
    await this.browser.close();
    await this.server.stop();
    rmSync(this.folder, { recursive: true });
  }
}

/** Writes a site below `/paxos/`. */
export function writeSite(out: string, notebooks?: string): void {
  if (notebooks !== undefined) runSite(out, "--notebooks", notebooks);
  // The benchmarks use this too, but have no temporary folder of their own in which to share a site.
  else if (process.env["VITEST"] === undefined) runSite(out);
  else cpSync(courseSite(), out, { recursive: true });
}

function runSite(out: string, ...options: readonly string[]): void {
  execFileSync(process.execPath, [program, "site", "--out", out, "--base", "/paxos/", ...options], {
    stdio: "pipe",
  });
}

/** The folder of the whole course's site, which all tests of a run share (see temporary-folder.ts). Do not change its files. */
export function courseSite(): string {
  const shared = join(tmpdir(), "course-site");
  if (existsSync(shared)) return shared;
  const draft = mkdtempSync(`${shared}-`);
  runSite(draft);
  try {
    renameSync(draft, shared);
  } catch (error) {
    // Another worker may have finished the same site first.
    if (!existsSync(shared)) throw error;
  }
  return shared;
}
