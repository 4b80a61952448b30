import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { describeLab } from "./suite.ts";

describeLab("lazy loading in the lab", (visit) => {
  /** The server's answer for a part of the page's program gets lost, until the returned function is called. */
  const blockChunk = async (page: Page, part: string): Promise<() => Promise<void>> => {
    const files = `**/assets/${part}-*.js`;
    await page.route(files, async (route) => route.abort());
    return async () => page.unroute(files);
  };

  test("a link that moves while it is pressed is followed", async () => {
    const { page } = await visit.openLesson("00-first-steps");
    const link = page.getByRole("link", { name: "Figures" }).last();
    await link.hover();
    await page.mouse.down();
    await link.evaluate((element) => (element.parentElement!.style.paddingTop = "300px"));
    await page.mouse.up();
    await page.waitForURL("**/lessons/01-figures");
  });

  test("a link is not followed if the pointer leaves it before the button is released", async () => {
    const { page } = await visit.openLesson("00-first-steps");
    await page.getByRole("link", { name: "Figures" }).last().hover();
    await page.mouse.down();
    await page.mouse.move(5, 300);
    await page.mouse.up();
    expect(page.url()).toContain("/lessons/00-first-steps");
  });

  test("a page that fails to load shows an error, and “Try again” loads it", async () => {
    const page = await visit.open("/");
    const link = page.getByRole("link", { name: "First steps" });
    // The start page has late parts of its own.
    await link.waitFor();
    const unblock = await blockChunk(page, "lesson-page");
    await link.click();
    await page.getByText("Part of the lab could not be loaded.").waitFor();
    await unblock();
    await page.getByRole("button", { name: "Try again" }).click();
    await page.locator('[data-cell="sum"]').waitFor();
  });

  test("editors that fail to load show an error, and “Try again” loads them", async () => {
    const page = await visit.open("/");
    const link = page.getByRole("link", { name: "First steps" });
    // The start page has late parts of its own.
    await link.waitFor();
    const unblock = await blockChunk(page, "editor");
    await link.click();
    await page.getByText("Part of this page could not be loaded").waitFor();
    await unblock();
    await page.getByRole("button", { name: "Try again" }).click();
    await page.locator('[data-cell="sum"] .cm-content').waitFor();
  });

  test("keystrokes typed before the editors load reach the correct cells", async () => {
    const page = await visit.open("/");
    let bring = (): void => undefined;
    const isWanted = new Promise<void>((resolve) => (bring = resolve));
    await page.route("**/assets/editor-*.js", async (route) => {
      await isWanted;
      await route.continue();
    });
    await page.goto(visit.address("/lessons/00-first-steps"));
    await page.locator('.pill.kernel[data-status="idle"]').waitFor();
    await page.locator('[data-cell="forever"]').press("Enter");
    await page.keyboard.type("f(1");
    await page.keyboard.press("ArrowLeft");
    await page.keyboard.press("Backspace");
    await page.keyboard.press("Shift+Enter");
    await page.keyboard.type("dd");
    bring();
    const text = (id: string) => page.locator(`[data-cell="${id}"] .cm-content`).textContent();
    await expect.poll(async () => text("forever")).toMatch(/^f1console/);
    await expect.poll(async () => text("after")).toMatch(/^ddconsole/);
  });
});
