import type { Browser, BrowserContext, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { launchBrowser, whyNoBrowser } from "../../../support/browser.ts";
import { LessonOnPage } from "../local/lab-page.ts";
import { RunningHub } from "./running-hub.ts";
import { needs, whyNoProgram } from "../../../support/needs.ts";

interface HubServer {
  readonly ready: boolean;
  readonly last_activity: string;
}

describe("the lab in JupyterHub", needs(whyNoBrowser, whyNoProgram("jupyterhub")), () => {
  let hub: RunningHub;
  let browser: Browser;
  let asha: Page;

  const logIn = async (name: string): Promise<Page> => {
    const context: BrowserContext = await browser.newContext();
    const page = await context.newPage();
    await page.goto(`${hub.address}hub/login`);
    await page.locator("#username_input").fill(name);
    await page.locator("#password_input").fill("monsoon");
    await page.locator("#login_submit").click();
    await page.waitForURL(`${hub.address}user/${name}/`);
    return page;
  };
  const openLesson = async (page: Page): Promise<LessonOnPage> => {
    await page.goto(`${hub.address}user/asha/lessons/00-welcome`);
    const lesson = new LessonOnPage(page);
    await lesson.kernelIs("idle");
    return lesson;
  };
  const serverOf = async (name: string): Promise<HubServer | undefined> =>
    (await hub.ask<{ readonly servers: Readonly<Record<string, HubServer>> }>("GET", `users/${name}`))
      .servers[""];

  beforeAll(async () => {
    hub = await RunningHub.start();
    browser = await launchBrowser();
    asha = await logIn("asha");
  });
  afterAll(async () => {
    await browser?.close();
    await hub?.stop();
  });

  it("opens with the game after the login, and runs a cell", async () => {
    await asha.locator(".level-place button.item").first().click();
    await asha.locator(".level-place .stamp").first().waitFor();
    const lesson = await openLesson(asha);
    await lesson.type("rumour-rules", "console.log('in the Hub', 6 * 7)");
    await lesson.run("rumour-rules");
    await lesson.output("rumour-rules").getByText("in the Hub 42").waitFor();
    await lesson.isSaved();
  });

  it("reports activity to the Hub while a cell runs with no browser tab open", async () => {
    const lesson = await openLesson(asha);
    const everySecond = "await new Promise((done) => setTimeout(done, 1_000)); console.log('at work');";
    await lesson.type("rumour-rules", `for (;;) { ${everySecond} }`);
    await lesson.editor("rumour-rules").press("Control+Enter");
    await lesson.output("rumour-rules").getByText("at work").first().waitFor();
    await lesson.isSaved();
    await asha.goto("about:blank");
    const left = Date.now();
    // The Hub's proxy sees nothing of this.
    await expect
      .poll(async () => new Date((await serverOf("asha"))!.last_activity).getTime())
      .toBeGreaterThan(left + 3_000);
  });

  it("rejects other users and requests without a valid token", async () => {
    const ben = await logIn("ben");
    const answer = await ben.goto(`${hub.address}user/asha/`);
    expect(answer?.status()).toBe(403);
    const api = `${hub.address}user/asha/lab/api/course`;
    expect((await fetch(api)).status).toBe(401);
    expect((await fetch(api, { headers: { authorization: "token wrong" } })).status).toBe(401);
  });

  it("keeps the user's work when the Hub stops and restarts the server", async () => {
    await hub.ask("DELETE", "users/asha/server");
    await expect.poll(async () => serverOf("asha")).toBeUndefined();
    await asha.goto(`${hub.address}hub/spawn/asha`);
    await asha.waitForURL(`${hub.address}user/asha/`);
    const lesson = await openLesson(asha);
    expect(await lesson.editor("rumour-rules").textContent()).toContain("at work");
    expect(await hub.log()).not.toMatch(/version header|Traceback/);
  });
});
