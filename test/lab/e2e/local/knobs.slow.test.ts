import { copyFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import type { LessonOnPage } from "./lab-page.ts";
import { describeLab } from "./suite.ts";

describeLab("interactive controls in a lesson", (visit) => {
  let lesson: LessonOnPage;

  beforeAll(async () => {
    await copyFile(join(import.meta.dirname, "knobs.ipynb"), join(visit.folder, "02-knobs.ipynb"));
    lesson = await visit.openLesson("02-knobs");
    await lesson.run("wards");
  });

  const cell = () => lesson.cell("wards");
  const waitForText = async (text: string) => cell().getByText(text).first().waitFor();
  const resetKnobs = async () => {
    await cell().getByRole("button", { name: "Reset values" }).click();
    await waitForText("5 decisions");
  };

  test("a slider crashes three of five nodes, and the output explains why none decided", async () => {
    await waitForText("5 decisions");
    await cell().getByLabel("wards down").fill("3");
    await waitForText("Nobody decided: 2 of 5 nodes are alive, but 3 are needed.");
    await waitForText("0 decisions");
    await resetKnobs();
  });

  test("a slider and the top of its figure fit in the viewport together", async () => {
    for (const size of [
      { width: 1366, height: 768 },
      { width: 390, height: 844 },
    ]) {
      await lesson.page.setViewportSize(size);
      const figure = cell().locator(".diagram svg").first();
      await figure.evaluate((drawing) => drawing.scrollIntoView({ block: "start" }));
      const [top, slider] = [await figure.boundingBox(), await cell().getByLabel("wards down").boundingBox()];
      expect(top!.y).toBeGreaterThanOrEqual(0);
      expect(slider!.y + slider!.height).toBeLessThanOrEqual(size.height);
      // On a phone, it has a drawing of its own.
      expect(top!.width).toBeLessThanOrEqual(size.width);
    }
    await lesson.page.setViewportSize({ width: 1280, height: 720 });
  });

  test("another seed gives another run", async () => {
    const drawing = async () => cell().locator(".diagram svg").first().innerHTML();
    const before = await drawing();
    await cell().getByRole("button", { name: "seed 1" }).click();
    await cell().getByRole("button", { name: "seed 2" }).waitFor();
    await expect.poll(drawing).not.toBe(before);
    await resetKnobs();
  });

  test("clicking a message drops it, and clicking a node's timeline crashes the node", async () => {
    await cell().locator("[data-message] .hit").nth(1).click();
    await waitForText("“prepare 1:0” from Bandra to Kurla is lost.");
    const line = cell().locator("[data-node='2'] .hit");
    // To Playwright a line is invisible, so the test scrolls there, and clicks a place.
    await line.evaluate((element) => element.scrollIntoView({ block: "center" }));
    const { x, y, height } = (await line.boundingBox())!;
    await lesson.page.mouse.click(x + 14, y + height / 2);
    await waitForText("Andheri crashes at");
    await resetKnobs();
  });

  test("the keyboard can drop or delay a message and crash a node", async () => {
    await cell().getByRole("application").focus();

    await lesson.press("ArrowRight", "ArrowRight", "Enter");
    await waitForText("“prepare 1:0” from Bandra to Kurla is lost.");
    await lesson.press("Enter");
    await waitForText("“prepare 1:0” from Bandra to Kurla is late.");
    await lesson.press("ArrowDown", "ArrowDown", "Enter");
    await waitForText("Kurla crashes at");
    await resetKnobs();
  });

  test("a slider's range follows the slider that it depends on", async () => {
    await lesson.run("dependent-range");
    const dependent = lesson.cell("dependent-range");
    await dependent.getByLabel("members").fill("9");
    await dependent.getByText("0 of 9").waitFor();
    await dependent.getByLabel("absent").press("End");
    await dependent.getByText("9 of 9").waitFor();
  });

  test("a cell that only the kernel can run says so, and keeps its output", async () => {
    await lesson.run("kernel-only");
    await lesson.cell("kernel-only").getByLabel("louder").check();
    await lesson
      .cell("kernel-only")
      .getByText("“node:os” is not available in the browser, only in the local kernel.")
      .waitFor();
    await lesson.output("kernel-only").getByText("true false").waitFor();
  });

  test("a message can also be dropped in a diagram that a lesson's scene draws", async () => {
    await lesson.type(
      "kernel-only",
      'import * as scenes from "paxoslab/lessons"; scenes.writesOfOneBallot();',
    );
    await lesson.run("kernel-only");
    await lesson.cell("kernel-only").getByRole("application").focus();
    await lesson.press("ArrowRight", "Enter");
    await lesson
      .cell("kernel-only")
      .getByText("“prepare 1:0” from Bandra to Kurla is lost.")
      .first()
      .waitFor();
  });
});
