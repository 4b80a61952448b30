import { beforeEach, expect, test } from "vitest";
import type { Locator } from "playwright-core";
import { typed } from "../../../support/typed.ts";
import type { LessonOnPage } from "./lab-page.ts";
import { checkImportCompletion, checkTypeHover } from "./solution-editor.ts";
import { describeLab } from "./suite.ts";

Object.assign(process.env, typed);

const tally = `/**
 * Adds up a vote.
 * @param yes how many said yes
 */
function tally(yes: number, no: number): string {
  return \`\${yes} of \${yes + no}\`;
}
const wards = ["Bandra", "Kurla"];`;

describeLab("the lab's code editor", (visit) => {
  let lesson: LessonOnPage;

  beforeEach(async () => {
    lesson = await visit.openLesson("00-first-steps");
    await lesson.type("sum", tally);
    await lesson.run("sum");
    // The clock keeps running, but tests can skip the editor's delays instead of waiting for them.
    await lesson.page.clock.install();
  });

  const options = () => lesson.page.locator(".cm-tooltip-autocomplete li");
  /** A list that has only just opened takes no keys: they were meant for the text. */
  const accept = async (key: string) => {
    await lesson.page.clock.runFor(150);
    await lesson.press(key);
  };
  /** What another element covers, or a box cuts off, is visible to the browser but not to the reader. */
  const isUncovered = async (part: Locator) =>
    part.evaluate((element) => {
      const { left, top, width, height } = element.getBoundingClientRect();
      return element.contains(document.elementFromPoint(left + width / 2, top + height / 2));
    });
  const documentation = () => lesson.page.locator(".documentation");

  test("a completion shows its type and documentation, and Tab accepts it", async () => {
    // The list for one letter is long, and has no types yet.
    await lesson.write("after", "t");
    await options().filter({ hasText: "tally" }).waitFor();
    await lesson.page.keyboard.type("al");
    const option = options().filter({ hasText: "tally" });
    await option.waitFor();
    expect(await option.locator(".cm-completionDetail").textContent()).toBe(
      "(yes: number, no: number): string",
    );
    expect(await option.locator(".cm-completionIcon-function").count()).toBe(1);
    const info = lesson.page.locator(".cm-completionInfo");
    await info.getByText("Adds up a vote.").waitFor();
    expect(await isUncovered(info.getByText("Adds up a vote."))).toBe(true);
    await accept("Tab");
    expect(await lesson.editor("after").textContent()).toBe("tally");
  });

  test("completes members after a dot, even on a line with an emoji", async () => {
    await lesson.write("after", "'🌧'; wards.joi");
    await options().filter({ hasText: "join" }).waitFor();
    await accept("Enter");
    expect(await lesson.editor("after").textContent()).toBe("'🌧'; wards.join");
    await lesson.write("after", "wards.");
    const names = options().locator(".cm-completionLabel");
    await names.getByText("length", { exact: true }).waitFor();
    expect((await names.allTextContents()).filter((name) => name.startsWith("."))).toEqual([]);
  });

  test("inserts ?. when completing a member of a possibly undefined value", async () => {
    await lesson.write(
      "after",
      "const maybe: string[] | undefined = Math.random() < 2 ? wards : undefined; maybe.len",
    );
    await options().filter({ hasText: "length" }).waitFor();
    await accept("Enter");
    expect(await lesson.editor("after").textContent()).toMatch(/; maybe\?\.length$/);
  });

  test("requests no completions while a comment or a string is typed", async () => {
    await lesson.page.evaluate(() => {
      const send = WebSocket.prototype.send;
      WebSocket.prototype.send = function (data) {
        const text = typeof data === "string" ? data : new TextDecoder().decode(data as ArrayBuffer);
        if (text.includes("complete_request")) document.body.dataset["asked"] = "yes";
        send.call(this, data);
      };
    });
    const wasAsked = async () => lesson.page.evaluate(() => document.body.dataset["asked"]);
    await lesson.write("after", "// wards and 'tally'\n'the wards");
    await lesson.page.clock.runFor(400);
    expect(await options().count()).toBe(0);
    expect(await wasAsked()).toBeUndefined();
    await lesson.write("after", "war");
    await options().filter({ hasText: "wards" }).waitFor();
    expect(await wasAsked()).toBe("yes");
  });

  test("underlines type errors while they are typed", async () => {
    await lesson.write("after", "const yes: string = wards.length;");
    const error = lesson.editor("after").locator(".cm-lintRange-error");
    await error.hover();
    await lesson.page.getByText("Type 'number' is not assignable to type 'string'.").waitFor();
    await lesson.write("after", "const yes: number = wards.length;");
    await error.waitFor({ state: "detached" });
  });

  test("shows the type of a name on hover", async () => {
    await lesson.type("after", "tally(wards.length, 3)");
    await lesson.editor("after").getByText("wards").first().hover();
    await documentation().getByText("const wards: string[]").waitFor();
    // Of the call around it nobody has asked.
    expect(await documentation().textContent()).not.toContain("tally");
  });

  test("shows the signature and the current parameter's documentation while arguments are typed", async () => {
    await lesson.write("after", "tally(");
    await documentation().getByText("how many said yes").waitFor();
    await lesson.page.keyboard.type("1, ");
    await documentation().getByText("no: number", { exact: true }).waitFor();
    expect(await documentation().textContent()).not.toContain("how many said yes");
    await lesson.page.keyboard.type("2)");
    await documentation().waitFor({ state: "detached" });
  });

  test("Shift-Tab explains what is at the cursor, and dedents at the start of a line; Escape closes", async () => {
    await lesson.write("after", "  tally");
    await options().first().waitFor();
    await lesson.press("Escape", "Shift+Tab");
    await documentation().getByText("Adds up a vote.").waitFor();
    await lesson.press("Escape");
    await documentation().waitFor({ state: "detached" });
    await lesson.press("Home", "Shift+Tab");
    await expect.poll(async () => lesson.editor("after").textContent()).toBe("tally");
  });

  test("completes while a cell runs, and the kernel status stays busy", async () => {
    await lesson.type("forever", "await new Promise(() => {});");
    await lesson.editor("forever").press("Control+Enter");
    await lesson.kernelIs("busy");
    await lesson.write("after", "tal");
    await options().filter({ hasText: "tally" }).waitFor();
    // When a second list is there, the page has also received the idle status that followed the first.
    await lesson.write("after", "war");
    await options().filter({ hasText: "wards" }).waitFor();
    await lesson.kernelIs("busy");
    await lesson.press("Escape");
    await lesson.click("Interrupt");
    await lesson.kernelIs("idle");
  });
});

describeLab("the lab's editor for exercises", (visit) => {
  test("accepting a helper adds its import, and one undo removes both", async () => {
    await checkImportCompletion(await visit.open("/exercises/leader"));
  });

  test("hovering over a type shows its own and its inherited fields", async () => {
    await checkTypeHover(await visit.open("/exercises/leader"));
  });
});
