import { readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { afterEach, beforeAll, beforeEach, expect, test } from "vitest";
import { afterRedraw, holdNext } from "../../../support/browser.ts";
import type { LessonOnPage } from "./lab-page.ts";
import { describeLab } from "./suite.ts";

const lessons = "**/lab/api/lessons/*";

describeLab("a lesson that is being edited in another tab", (visit) => {
  let reader: LessonOnPage;
  let writer: LessonOnPage;
  beforeAll(async () => {
    // Nothing is marked as read in a hidden tab, so the tabs save only when a test makes them.
    const context = (await visit.open("/")).context();
    await context.addInitScript(() => void Object.defineProperty(document, "hidden", { value: true }));
  });
  beforeEach(async () => {
    reader = await visit.openLesson("00-first-steps");
    writer = await visit.openLessonInAnotherTab("00-first-steps");
  });
  afterEach(async () => {
    await reader.page.unrouteAll({ behavior: "ignoreErrors" });
    await writer.page.close();
  });

  const write = async (text: string) => {
    await writer.type("after", text);
    await writer.isSaved();
  };
  const shown = async () => reader.editor("after").textContent();

  /** The tab tells the others nothing any more. */
  const mute = async ({ page }: LessonOnPage) =>
    page.evaluate(() => void (BroadcastChannel.prototype.postMessage = () => undefined));

  test("warns of the other tab, and lets the user choose if both have changed the text", async () => {
    const [first, second] = [reader, writer];
    await first.notice("open in another tab").waitFor();
    await second.notice("open in another tab").waitFor();

    // With nothing unsaved of its own, a tab follows the other.
    await second.type("after", "'from the second'");
    await second.isSaved();
    await expect.poll(async () => first.editor("after").textContent()).toBe("'from the second'");

    // What the first saves while the second cannot hear of it collides with what the second types.
    await mute(second);
    await mute(first);
    await first.type("after", "'first'");
    await first.isSaved();
    await second.type("after", "'second'");
    const conflict = second.notice("there are two versions");
    await conflict.waitFor();
    expect(await second.editor("after").textContent()).toBe("'second'");
    await conflict.getByRole("button", { name: "Keep this version" }).click();
    await second.isSaved();
    await second.notice("The other version was backed up to").waitFor();
    await first.page.reload();
    expect(await first.editor("after").textContent()).toBe("'second'");

    // The version that is given up is in a file, and one step back.
    await mute(first);
    await second.type("after", "'third'");
    await second.isSaved();
    await first.type("after", "'given up'");
    await first.click("Use the other version");
    const kept = first.notice("Your version was backed up to");
    await kept.waitFor();
    expect(await first.editor("after").textContent()).toBe("'third'");
    const backup = /backed up to (.+\.ipynb)/.exec((await kept.textContent()) ?? "")?.[1] ?? "";
    expect(await readFile(backup, "utf8")).toContain("'given up'");
    await first.page.getByRole("button", { name: "Undo" }).click();
    expect(await first.editor("after").textContent()).toBe("'given up'");
    await first.isSaved();
  });

  test("takes the new text and keeps its own unsaved output, without a conflict", async () => {
    const save = await holdNext(reader.page, "request", "PUT", lessons);
    await reader.run("sum");
    await save.held;
    await write("'before the save'");
    save.release();
    await expect.poll(shown).toBe("'before the save'");
    await reader.isSaved();
    await reader.page.reload();
    await reader.output("sum").getByText("42").waitFor();
    expect(await shown()).toBe("'before the save'");
  });

  test("catches up with an edit that was announced during its own save", async () => {
    const save = await holdNext(reader.page, "response", "PUT", lessons);
    await reader.type("sum", "'from the reader'");
    await save.held;
    await writer.page.reload();
    await write("'during the save'");
    await afterRedraw(reader.page);
    save.release();
    await expect.poll(shown).toBe("'during the save'");
  });

  test("does not go back to an older text whose response arrives late", async () => {
    const load = await holdNext(reader.page, "response", "GET", lessons);
    await write("'older'");
    await load.held;
    await write("'newer'");
    await expect.poll(shown).toBe("'newer'");
    const response = reader.page.waitForResponse(lessons);
    load.release();
    await (await response).finished();
    await afterRedraw(reader.page);
    expect(await shown()).toBe("'newer'");
  });

  test("says so if the other tab's edit cannot be loaded", async () => {
    await reader.page.route(lessons, async (route) => route.abort());
    await write("'out of reach'");
    await reader.notice("The changes from another tab could not be loaded").waitFor();
  });

  test("keeps its text and asks if the working copy has been deleted", async () => {
    await write("'the only copy'");
    await expect.poll(shown).toBe("'the only copy'");
    await rm(join(visit.folder, "work/00-first-steps.ipynb"));
    await reader.run("sum");
    await reader.notice("there are two versions").waitFor();
    expect(await shown()).toBe("'the only copy'");
  });
});
