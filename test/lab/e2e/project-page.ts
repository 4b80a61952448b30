import type { Page } from "playwright-core";
import { expect } from "vitest";
import { kvServerText, repliesFirst } from "../../tools/projects/kv-server-edits.ts";

/** Debugs the first project on its page, which must behave the same in the lab and on the site. */
export async function debugProject(page: Page): Promise<void> {
  const editor = page.getByRole("textbox", { name: "Your solution" });
  const stages = page.getByRole("list", { name: "Stages" }).getByRole("listitem");
  const states = async () =>
    stages.evaluateAll((items) => items.map((item) => item.getAttribute("data-state")));
  const check = async (text: string, outcome: string): Promise<void> => {
    // `fill` would replace only the lines that the editor has rendered.
    await editor.press("ControlOrMeta+a");
    await page.keyboard.insertText(text);
    await editor.press("Control+Enter");
    await page.locator(".answer > :not(.earlier)").getByText(outcome).waitFor({ timeout: 120_000 });
  };

  await page.setViewportSize({ width: 1366, height: 768 });
  await expect.poll(states, { timeout: 30_000 }).toEqual(["waiting", "waiting", "waiting", "waiting"]);
  await check(repliesFirst, "This failure is saved");
  expect(await states()).toEqual(["passed", "passed", "failed", "not run"]);
  await page.getByText("7.05 of 10 points.").waitFor();
  await page.getByRole("button", { name: "Previous output" }).click();
  await page.locator(".answer .run .printed").getByText("executing").waitFor();

  await page.reload();
  await page.getByText("This step sends the reply with which the run fails").waitFor();
  await page.getByText("Effects of server 0").waitFor();
  await page.getByRole("button", { name: "Go to the failing step" }).click();
  await page.getByText("Effects of client 1").waitFor();
  await page.getByText(/step (\d+) of \1$/).waitFor();
  expect(await states()).toEqual(["passed", "passed", "failed", "not run"]);
  const code = (await page.locator(".solution").boundingBox())!;
  for (const part of [".diagram", ".bar", ".card"]) {
    const { x, y, height } = (await page.locator(`.run ${part}`).boundingBox())!;
    expect(x, part).toBeGreaterThan(code.x + code.width);
    expect(y + height, part).toBeLessThanOrEqual(768);
  }
  expect(await page.locator(".task").isVisible()).toBe(false);
  await page.getByText("The task:").click();
  await page.locator(".task").waitFor();

  await check(`${repliesFirst}\n// An edit that fixes nothing.`, "was replayed first, and still fails");
  await check(kvServerText, "was replayed first, and now passes");
  expect(await states()).toEqual(["passed", "passed", "passed", "passed"]);

  await page.getByRole("button", { name: "Search longer, with a new seed" }).click();
  await page
    .locator(".answer > :not(.earlier)")
    .getByText(/with seed (?!1\.)\d+/)
    .first()
    .waitFor({ timeout: 120_000 });

  await check(repliesFirst, "This failure is saved");
  await page.reload();
  await page.getByText("7.05 of 10 points.").waitFor();
  await page.getByText("An earlier version of your solution passed.").waitFor();
}
