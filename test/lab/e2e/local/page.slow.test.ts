import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { describeLab } from "./suite.ts";
import { focusIn } from "./lab-page.ts";

describeLab("the lab in a browser", (visit) => {
  test("rejects a wrong token with 401 and explains how to sign in", async () => {
    const page = await visit.browser.newPage();
    const answer = await page.goto(visit.address("/?token=wrong"));
    expect(answer?.status()).toBe(401);
    await page.getByText("Paste the link that paxoslab lab printed").waitFor();
    await page.close();
  });

  test("removes the token from the URL and lists the lessons", async () => {
    const page = await visit.browser.newPage();
    await page.goto(visit.lab.url);
    await page.locator(".lessons li").first().waitFor();
    expect(page.url()).not.toContain("token");
    expect(await page.locator(".lessons .title").allTextContents()).toEqual(["First steps", "Figures"]);
    await page.close();
  });

  test("runs a cell and shows its result; Shift-Enter goes on to the next", async () => {
    const lesson = await visit.openLesson("00-first-steps");
    await lesson.editor("sum").press("Shift+Enter");
    await lesson.output("sum").getByText("42").waitFor();
    // Text comes next: there, keys are commands.
    await focusIn(lesson.cell("stop"));
    const figures = await visit.openLesson("01-figures");
    await figures.editor("html").press("Shift+Enter");
    await focusIn(figures.editor("script"));
  });

  test("scrolls a result below the viewport into view", async () => {
    const lesson = await visit.openLesson("01-figures");
    await lesson.page.setViewportSize({ width: 1280, height: 600 });
    await lesson.editor("plot").press("Shift+Enter");
    const figure = lesson.output("plot").locator(".gtitle");
    await figure.waitFor();
    const bottom = async (): Promise<number> => {
      const { y, height } = (await lesson.output("plot").boundingBox())!;
      return y + height;
    };
    await expect.poll(bottom).toBeLessThan(600);
    expect((await figure.boundingBox())!.y).toBeGreaterThan(0);
  });

  test("does not scroll to a late result after the user has moved away by keyboard", async () => {
    const { page } = await visit.openLesson("01-figures");
    const slow = page.locator('[data-cell="slow"]');
    await slow.focus();
    await page.keyboard.press("Control+Enter");
    await page.locator('[data-cell="slow"][data-run="running"]').waitFor();
    for (let up = 0; up < 8; up++) await page.keyboard.press("k");
    const place = await page.evaluate(() => scrollY);
    await page.locator('[data-cell="slow"][data-run="finished"]').waitFor();
    expect(await page.evaluate(() => scrollY)).toBe(place);
  });

  test("interrupts an endless loop and keeps the variables", async () => {
    const lesson = await visit.openLesson("00-first-steps");
    await lesson.run("sum");
    await lesson.editor("forever").press("Control+Enter");
    await lesson.output("forever").getByText("spinning").waitFor();
    await lesson.kernelIs("busy");
    await lesson.click("Interrupt");
    await lesson.output("forever").getByText("interrupted").waitFor();
    await lesson.run("after");
    await lesson.output("after").getByText("still 3 wards").waitFor();
  });

  test("shows a cell's error, and Run all stops at that cell", async () => {
    const lesson = await visit.openLesson("00-first-steps");
    await lesson.type("forever", "'not for ever'");
    await lesson.type("after", "throw new Error('the rain came')");
    await lesson.click("Run all");
    await lesson.output("after").getByText("the rain came").first().waitFor();
    await lesson.kernelIs("idle");
    expect(await lesson.cell("fail").getAttribute("data-run")).toBe("never");
  });

  test("draws a Plotly figure that has data", async () => {
    const lesson = await visit.openLesson("01-figures");
    await lesson.run("plot");
    await lesson.output("plot").locator(".js-plotly-plot .scatterlayer .trace").waitFor();
    expect(await lesson.output("plot").locator(".scatterlayer .point").count()).toBe(4);
    expect(await lesson.output("plot").locator(".gtitle").textContent()).toBe("Rounds until a decision");
  });

  test("shows safe HTML inline, and HTML with scripts in a sandboxed iframe", async () => {
    const lesson = await visit.openLesson("01-figures");
    await lesson.run("html");
    await lesson.output("html").locator("table").waitFor();
    await lesson.run("script");
    const frame = lesson.output("script").locator("iframe");
    await frame.contentFrame().getByText("origin null").waitFor();
    await expect.poll(async () => (await frame.boundingBox())?.height).toBeGreaterThan(200);
  });

  test("stays usable in a flood of output, and can show all of it", async () => {
    const lesson = await visit.openLesson("01-figures");
    await lesson.run("flood");
    await lesson.output("flood").getByText("line 19999").waitFor();
    expect(await lesson.output("flood").textContent()).not.toContain("line 100\n");
    await lesson
      .output("flood")
      .getByRole("button", { name: /Show all/ })
      .click();
    expect(await lesson.output("flood").textContent()).toContain("line 100\n");
  });

  test("keeps text and outputs through a reload, and the lesson itself untouched", async () => {
    const before = await readFile(join(visit.folder, "00-first-steps.ipynb"), "utf8");
    const lesson = await visit.openLesson("00-first-steps");
    await lesson.type("sum", "6 * 111");
    await lesson.run("sum");
    await lesson.isSaved();
    await lesson.page.reload();
    await lesson.kernelIs("idle");
    expect(await lesson.editor("sum").textContent()).toBe("6 * 111");
    expect(await lesson.output("sum").textContent()).toBe("666");
    expect(await readFile(join(visit.folder, "00-first-steps.ipynb"), "utf8")).toBe(before);
  });

  test("keeps streaming the output of a running cell after a reload", async () => {
    const lesson = await visit.openLesson("01-figures");
    await lesson.editor("slow").press("Control+Enter");
    await lesson.output("slow").getByText("tick 1").waitFor();
    await lesson.page.reload();
    await lesson.output("slow").getByText("tick 6").waitFor();
    expect(await lesson.output("slow").textContent()).toBe(
      "tick 1\ntick 2\ntick 3\ntick 4\ntick 5\ntick 6\n",
    );
    await lesson.cell("slow").and(lesson.page.locator('[data-run="finished"]')).waitFor();
  });

  test("reports a dead kernel, keeps code and outputs, and offers a restart", async () => {
    const lesson = await visit.openLesson("00-first-steps");
    await lesson.type("sum", "process.ppid");
    await lesson.run("sum");
    const pid = Number(await lesson.output("sum").textContent());
    process.kill(pid, "SIGKILL");
    await lesson.notice("The kernel died. Your text and outputs are unaffected.").waitFor();
    expect(await lesson.editor("sum").textContent()).toBe("process.ppid");
    expect(await lesson.output("sum").textContent()).toBe(String(pid));
    await lesson.notice("The kernel died").getByRole("button", { name: "Restart kernel" }).click();
    await lesson.kernelIs("idle");
    await lesson.run("sum");
    expect(await lesson.output("sum").textContent()).not.toBe(String(pid));
  });
});
