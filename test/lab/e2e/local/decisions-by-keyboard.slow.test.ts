import { copyFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { afterRedraw } from "../../../support/browser.ts";
import { type LessonOnPage, focusIn } from "./lab-page.ts";
import { describeLab } from "./suite.ts";

const lessons = join(import.meta.dirname, "../../../../notebooks");

describeLab("playing a lesson's game by keyboard", (visit) => {
  let lesson: LessonOnPage;

  beforeAll(async () => {
    const name = "02-single-decree.ipynb";
    await copyFile(join(lessons, name), join(visit.folder, name));
    lesson = await visit.openLesson("02-single-decree");
    lesson.page.setDefaultTimeout(20_000);
  });

  const hasFocus = async (id: string) => focusIn(lesson.cell(id));

  /** Presses J until the cell has the focus. */
  async function goTo(id: string): Promise<void> {
    const focused = async () => lesson.page.evaluate(() => document.activeElement?.getAttribute("data-cell"));
    for (let presses = 0; presses < 30 && (await focused()) !== id; presses++) {
      await lesson.press("j");
      await afterRedraw(lesson.page);
    }
    await hasFocus(id);
  }

  /** Tab, until the button with these words has the focus, and Enter. */
  async function choose(words: string): Promise<void> {
    const button = lesson.page.getByRole("button", { name: words });
    await button.waitFor();
    for (let tabs = 0; tabs < 6; tabs++) {
      await lesson.press("Tab");
      if (await button.evaluate((one) => one.matches(":focus"))) return lesson.press("Enter");
    }
    throw new Error(`“${words}” cannot be reached.`);
  }

  test("hiding Kurla's vote gets two values chosen, and a retry that reports it meets the goal", async () => {
    await goTo("by-hand-witness");
    const run = lesson.cell("by-hand-witness");
    await run.getByText("your turn").waitFor();

    await lesson.press("ArrowRight");
    await choose("Promise, and start 1:2 with no vote");
    await run.getByText("are both chosen").waitFor();

    await choose("Choose again");
    await choose("Promise, and report my vote");
    await choose("Vote again");
    await run.getByText("chosen at two ballots").waitFor();
    await run.getByText("Goal met.").waitFor();
    await lesson.press("Escape");
    await hasFocus("by-hand-witness");
  });

  test("Escape leaves an editor also where a line is wrapped", async () => {
    await lesson.page.setViewportSize({ width: 390, height: 800 });
    await lesson.press("Enter");
    await focusIn(lesson.editor("by-hand-witness"));
    await lesson.page.clock.install();
    await lesson.press("Control+Home", "End", "Escape");
    // The editor takes the focus back in a timer, if at all.
    await lesson.page.clock.runFor(300);
    expect(await lesson.cell("by-hand-witness").evaluate((cell) => cell === document.activeElement)).toBe(
      true,
    );
  });
});
