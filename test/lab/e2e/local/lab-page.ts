import { mkdtemp, rm, cp } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Browser, BrowserContext, Page, Locator } from "playwright-core";
import { startLab, type Lab } from "../../../../src/lab/server/index.ts";
import { fillEditor, launchBrowser } from "../../../support/browser.ts";

const fixtures = join(import.meta.dirname, "fixtures");

/** A lab on a free port with the fixture lessons and an empty work folder, and a visitor who has the token. */
export class LabVisit {
  folder!: string;
  browser!: Browser;
  lab!: Lab;
  #visitor!: BrowserContext;
  /** One for all tests of a file: a new tab is a new process, and starts everything anew. */
  #tab!: Page;

  async begin(): Promise<this> {
    this.folder = await mkdtemp(join(tmpdir(), "paxoslab-e2e-"));
    await cp(fixtures, this.folder, { recursive: true });
    this.lab = await startLab({ port: 0, notebooks: this.folder, work: join(this.folder, "work") });
    this.browser = await launchBrowser();
    this.#visitor = await this.browser.newContext();
    this.#tab = await this.#visitor.newPage();
    await this.#tab.goto(this.lab.url);
    return this;
  }

  /** Stops the server and starts it again at the same address, knowing the same token unless there is a new one. */
  async restartServer(whileDown: () => Promise<void>, newToken?: string, work = "work"): Promise<void> {
    const { port, url } = this.lab;
    const token = newToken ?? new URL(url).searchParams.get("token") ?? "";
    await this.lab.close();
    await whileDown();
    this.lab = await startLab({ port, token, notebooks: this.folder, work: join(this.folder, work) });
  }

  /** A lesson whose kernel is ready, in place of the one before. */
  async openLesson(slug: string): Promise<LessonOnPage> {
    return this.#open(this.#tab, slug);
  }

  /** The same beside it, to be closed by who opens it. */
  async openLessonInAnotherTab(slug: string): Promise<LessonOnPage> {
    return this.#open(await this.#visitor.newPage(), slug);
  }

  /** Where this learner's solutions are. */
  get exercises(): string {
    return join(this.folder, "work/exercises");
  }

  /** Any place of the page. */
  async open(path: string): Promise<Page> {
    await this.#tab.goto(this.address(path));
    return this.#tab;
  }

  address(path: string): string {
    return new URL(path, this.lab.url).href;
  }

  async end(): Promise<void> {
    await this.browser.close();
    await this.lab.close();
    // On Windows, a kernel that has just ended may hold its working folder for a moment.
    await rm(this.folder, { recursive: true, maxRetries: 10 });
  }

  async #open(page: Page, slug: string): Promise<LessonOnPage> {
    await page.goto(this.address(`/lessons/${slug}`));
    const lesson = new LessonOnPage(page);
    await lesson.kernelIs("idle");
    return lesson;
  }
}

/** What a learner does on a lesson's page. */
export class LessonOnPage {
  readonly page: Page;

  constructor(page: Page) {
    this.page = page;
  }

  cell(id: string) {
    return this.page.locator(`[data-cell="${id}"]`);
  }

  editor(id: string) {
    return this.cell(id).locator(".cm-content");
  }

  output(id: string) {
    return this.cell(id).locator(".outputs");
  }

  /** Scrolls the cell's container, because the cell itself may be a placeholder that is replaced on the way. */
  async scrollTo(id: string): Promise<void> {
    const container = this.page.locator(".cell", { has: this.cell(id) });
    // Its neighbours grow as they come into view, and may push it out again.
    do await container.scrollIntoViewIfNeeded();
    while (!(await container.evaluate(staysInView)));
  }

  async press(...keys: readonly string[]): Promise<void> {
    for (const key of keys) await this.page.keyboard.press(key);
  }

  async kernelIs(status: string): Promise<void> {
    await this.page.locator(`.pill.kernel[data-status="${status}"]`).waitFor();
  }

  async isSaved(): Promise<void> {
    await this.page.locator('.pill.save[data-state="saved"]').waitFor();
  }

  /** Runs a cell and waits until it has finished. */
  async run(id: string): Promise<void> {
    await this.editor(id).press("Control+Enter");
    await this.cell(id).and(this.page.locator('[data-run="finished"]')).waitFor();
  }

  async type(id: string, text: string): Promise<void> {
    const editor = this.editor(id);
    // An editor far from the window is suspended soon after the page has opened, unless it has the focus.
    await editor.focus();
    await fillEditor(editor.and(this.page.locator("[contenteditable=true]")), text);
  }

  /** Types key by key, in place of what is there. */
  async write(id: string, text: string): Promise<void> {
    await this.type(id, "");
    await this.editor(id).pressSequentially(text);
  }

  /** Skips the open questions and games, and those that appear as a result. */
  async skipAll(name: RegExp = /^Skip/): Promise<void> {
    // A question has no button until it is drawn.
    await this.page.locator("[data-drawn=true]").waitFor();
    const buttons = this.page.getByRole("button", { name });
    while ((await buttons.count()) > 0) await buttons.first().dispatchEvent("click");
  }

  notice(text: string) {
    return this.page.locator(".notice", { hasText: text });
  }

  async unfoldUpdate(): Promise<void> {
    await this.notice("has been updated").locator("summary").click();
  }

  /** Opens the toolbar, unless it is open already. */
  async showTools(): Promise<void> {
    const button = this.page.getByRole("button", { name: "Tools", exact: true });
    // The header may have moved aside.
    if ((await button.getAttribute("aria-expanded")) === "false") await button.dispatchEvent("click");
    await this.page.getByRole("toolbar", { name: "Run this lesson" }).waitFor();
  }

  /** Clicks a button of the toolbar. */
  async useTool(name: string): Promise<void> {
    await this.showTools();
    await this.click(name);
  }

  async click(name: string): Promise<void> {
    await this.page.getByRole("button", { name, exact: true }).click();
  }
}

async function staysInView(element: Element): Promise<boolean> {
  for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame);
  const { top, bottom } = element.getBoundingClientRect();
  return top <= innerHeight && bottom >= 0;
}

/** Waits until something has the focus. */
export const focusIn = async (part: Locator): Promise<void> =>
  part.and(part.page().locator(":focus")).waitFor();
