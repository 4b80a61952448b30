import { beforeAll, expect, test } from "vitest";
import { typed } from "../../../support/typed.ts";
import { type LessonOnPage, focusIn } from "./lab-page.ts";
import { describeLab } from "./suite.ts";

Object.assign(process.env, typed);

describeLab("keyboard shortcuts in a lesson", (visit) => {
  let lesson: LessonOnPage;

  beforeAll(async () => {
    lesson = await visit.openLesson("00-first-steps");
    lesson.page.setDefaultTimeout(20_000);
  });

  /** Waits until a cell itself has the focus, where keys are commands. */
  const chosen = async (id: string) => focusIn(lesson.cell(id));
  const added = () => lesson.page.locator('[data-cell^="learner-"]');
  const isWriting = async () => added().locator(".cm-content:focus").waitFor();

  test("Escape leaves the editor, j and ArrowUp move between cells, and Enter edits", async () => {
    await lesson.editor("sum").focus();
    await lesson.press("Escape");
    await chosen("sum");
    await lesson.press("j");
    await chosen("stop");
    await lesson.press("ArrowUp");
    await chosen("sum");
    await lesson.press("Enter");
    await focusIn(lesson.editor("sum"));
    await lesson.press("Escape");
    await chosen("sum");
  });

  test("b adds a cell, d d deletes it with a notice, z brings it back", async () => {
    await lesson.press("b");
    await focusIn(added());
    await lesson.press("Enter");
    await isWriting();
    // A comment, since Escape would first close a list of completions.
    await lesson.page.keyboard.type("// my own");
    await lesson.press("Escape", "d", "d");
    await lesson.page.getByText("Cell deleted.").waitFor();
    expect(await added().count()).toBe(0);
    await chosen("stop");
    await lesson.press("z");
    await added().getByText("// my own").waitFor();
    await focusIn(added());
    await lesson.press("d", "d");
    await chosen("stop");
  });

  test("d d refuses to delete a cell that belongs to the lesson, and says why", async () => {
    await lesson.press("d", "d");
    await lesson.page.getByText("This cell belongs to the lesson").waitFor();
    await chosen("stop");
  });

  test("the toolbar is a single tab stop, and arrow keys move between its buttons", async () => {
    const focused = async (name: string) =>
      lesson.page.getByRole("button", { name, exact: true }).and(lesson.page.locator(":focus")).waitFor();
    await lesson.showTools();
    await lesson.page.getByRole("button", { name: "Interrupt", exact: true }).focus();
    await lesson.press("ArrowRight");
    await focused("Restart kernel");
    await lesson.press("End");
    await focused("Keyboard shortcuts");
    await lesson.press("ArrowRight");
    await focused("Interrupt");
    await lesson.press("ArrowLeft", "Tab");
    expect(await lesson.page.locator('[role="toolbar"] :focus').count()).toBe(0);
    await lesson.press("Shift+Tab");
    await focused("Keyboard shortcuts");
    await lesson.cell("stop").focus();
  });

  test("? lists the shortcuts, and Escape restores the focus", async () => {
    await lesson.press("?");
    const list = lesson.page.getByRole("dialog", { name: "Keyboard shortcuts" });
    await list.getByText("Delete the cell").waitFor();
    await lesson.press("Escape");
    await list.waitFor({ state: "detached" });
    await chosen("stop");
  });

  test("f opens Find, and Enter and Shift-Enter step through the matches", async () => {
    await lesson.press("f");
    await lesson.page.keyboard.type("WARDS");
    const place = lesson.page.locator(".find .count");
    await place.getByText("1 of 6").waitFor();
    await lesson.press("Enter", "Enter", "Shift+Enter");
    await place.getByText("2 of 6").waitFor();
    const marked = await lesson.page.evaluate(() => [...(CSS.highlights.get("found") ?? [])].map(String));
    expect(marked).toEqual(["wards"]);
    await lesson.press("Escape");
    await chosen("sum");
  });

  test("Find matches full-width text, and leaves Enter and Escape to an input method", async () => {
    await lesson.press("f");
    const field = lesson.page.getByRole("textbox", { name: "Find in the lesson" });
    await field.fill("ｗａｒｄｓ");
    const place = lesson.page.locator(".find .count");
    const before = await place.getByText("of 6").textContent();
    for (const composing of [{ isComposing: true }, { keyCode: 229 }])
      for (const key of ["Enter", "Escape"]) await field.dispatchEvent("keydown", { key, ...composing });
    expect(await place.allTextContents()).toEqual([before]);
    await lesson.press("Escape");
  });

  test("the interrupt shortcut works from another cell, and a queued cell says why it did not run", async () => {
    await lesson.editor("forever").press("Control+Enter");
    await lesson.editor("after").press("Control+Enter");
    await lesson.output("forever").getByText("spinning").waitFor();
    // The kernel is asked for completions meanwhile, and then says anew that it is busy.
    await lesson.write("fail", "wards.redu");
    const elapsed = async (): Promise<number> =>
      msOf(await lesson.cell("forever").locator(".elapsed").textContent());
    await expect.poll(elapsed, { timeout: 20_000 }).toBeGreaterThan(2_000);
    await lesson.press("Alt+i");
    await lesson.output("forever").getByText("interrupted").waitFor();
    await lesson.cell("after").getByText("Not run, because code cell 2 was interrupted.").waitFor();
    expect(await lesson.editor("fail").evaluate((editor) => editor === document.activeElement)).toBe(true);
    expect(await elapsed()).toBeGreaterThan(2_000);
  });

  test("the signature of a call shows while it is typed, and closes when the cell runs", async () => {
    await lesson.type("after", "");
    // All in one transaction, as on a busy machine.
    await lesson.page.keyboard.insertText("Math.max(1, ");
    const signature = lesson.page.locator(".documentation.at-cursor");
    await signature.waitFor();
    await lesson.press("Control+Enter");
    await signature.waitFor({ state: "detached" });
  });
});

/** Reads `running 1.2 s` and `340 ms`. */
function msOf(text: string | null): number {
  const [, number, unit] = /([\d.]+) (ms|s)/.exec(text ?? "") ?? [];
  return Number(number) * (unit === "s" ? 1_000 : 1);
}
