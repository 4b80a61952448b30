import { beforeAll, expect, test } from "vitest";
import type { LessonOnPage } from "./lab-page.ts";
import { describeLab } from "./suite.ts";

describeLab("a lesson on a Mac", (visit) => {
  let lesson: LessonOnPage;

  beforeAll(async () => {
    const page = await visit.open("/");
    await page.addInitScript(`Object.defineProperty(navigator, "platform", { value: "MacIntel" })`);
    lesson = await visit.openLesson("00-first-steps");
    lesson.page.setDefaultTimeout(20_000);
  });

  /** ⌥I as Chromium reports it in an editor on the US layout, where it starts a circumflex. */
  async function pressDeadKey(): Promise<void> {
    const browser = await lesson.page.context().newCDPSession(lesson.page);
    const key = { key: "Dead", code: "KeyI", windowsVirtualKeyCode: 229, modifiers: 1 };
    await browser.send("Input.dispatchKeyEvent", { type: "rawKeyDown", ...key });
  }

  test.each([
    ["⌘.", async () => lesson.press("Meta+.")],
    ["the dead key ⌥I", pressDeadKey],
  ])("%s interrupts a cell from its editor", async (_, press) => {
    await lesson.editor("forever").press("Meta+Enter");
    await lesson.output("forever").getByText("interrupted").waitFor({ state: "detached" });
    await lesson.output("forever").getByText("spinning").waitFor();
    expect(await lesson.cell("forever").getByTitle("Interrupt (⌘.)").count()).toBe(1);
    await press();
    await lesson.output("forever").getByText("interrupted").waitFor();
    await lesson.kernelIs("idle");
  });

  test("⌥I is left to type its accent while nothing runs", async () => {
    await lesson.editor("sum").focus();
    await lesson.page.evaluate(`document.addEventListener("keydown", (event) => (window.typed = event.key))`);
    await pressDeadKey();
    expect(await lesson.page.evaluate("window.typed")).toBe("Dead");
  });

  test("tooltips and the list of shortcuts name a Mac's keys", async () => {
    await lesson.press("Escape", "?");
    const list = await lesson.page.getByRole("dialog", { name: "Keyboard shortcuts" }).textContent();
    expect(list).toContain("⌘. or iiInterrupt the running cell");
    const titles = await lesson.page
      .locator("[title]")
      .evaluateAll((all) => all.map((one) => one.getAttribute("title")));
    expect(titles).toContain("Run this cell (⌘Return)");
    expect([list, ...titles].join("\n")).not.toMatch(/Ctrl|Alt/);
  });
});
