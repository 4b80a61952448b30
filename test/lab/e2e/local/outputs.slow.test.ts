import { beforeEach, describe, expect, test } from "vitest";
import { typed } from "../../../support/typed.ts";
import { type LessonOnPage, focusIn } from "./lab-page.ts";
import { describeLab } from "./suite.ts";
import { newGate } from "../../../support/gate.ts";

Object.assign(process.env, typed);

describeLab("cell input and output in the lab", (visit) => {
  let lesson: LessonOnPage;

  beforeEach(async () => {
    lesson = await visit.openLesson("00-first-steps");
  });

  const input = () => lesson.cell("after").locator(".question input");
  const finished = async () =>
    lesson.cell("after").and(lesson.page.locator('[data-run="finished"]')).waitFor();

  async function start(code: string): Promise<void> {
    await lesson.type("after", code);
    await lesson.editor("after").press("Control+Enter");
  }

  describe("an input prompt", () => {
    test("takes the focus, submits on Enter, stays in the output and restores the focus", async () => {
      await start('const ward = prompt("Which ward?");\nconsole.log(`${ward} votes yes`);');
      await focusIn(input());
      await lesson.page.keyboard.type("Bandra");
      await lesson.press("Enter");
      await finished();
      expect(await lesson.output("after").textContent()).toBe("Which ward? Bandra\nBandra votes yes\n");
      await focusIn(lesson.editor("after"));
      expect(await input().count()).toBe(0);
    });

    test("masks a password in the field and in the output", async () => {
      await start('(prompt("PIN", { password: true }) ?? "").length');
      await input().and(lesson.page.locator('[type="password"]')).fill("monsoon");
      await input().press("Enter");
      await finished();
      expect(await lesson.output("after").textContent()).toBe("PIN ········\n7");
    });

    test("is cancelled by Escape", async () => {
      await start('prompt("Ward?")');
      await input().press("Escape");
      await finished();
      expect(await lesson.output("after").textContent()).toContain("Ward? (no answer)");
    });

    test("goes away with an interrupt, and with a restart", async () => {
      await start('prompt("Ward?")');
      await input().waitFor();
      await lesson.click("Interrupt");
      await lesson.output("after").getByText("interrupted").waitFor();
      await input().waitFor({ state: "detached" });

      await lesson.editor("after").press("Control+Enter");
      await input().waitFor();
      await lesson.useTool("Restart kernel");
      await input().waitFor({ state: "detached" });
      await lesson.kernelIs("idle");
    });

    test("survives a reload until it is answered", async () => {
      const gate = newGate();
      await start(`console.log(prompt("Ward?"), "it is"); ${gate.wait}`);
      await input().waitFor();
      await lesson.page.reload();
      await input().fill("Kurla");
      await input().press("Enter");
      await lesson.output("after").getByText("Kurla it is").waitFor();
      await lesson.page.reload();
      await lesson.output("after").getByText("Kurla it is").waitFor();
      expect(await lesson.output("after").textContent()).toBe("Ward? Kurla\nKurla it is\n");
      expect(await input().count()).toBe(0);
      gate.open();
      await finished();
    });

    test("does not steal the focus while the user types elsewhere", async () => {
      const gate = newGate();
      await start(`${gate.wait} prompt("Ward?")`);
      await lesson.editor("fail").press("Control+End");
      await lesson.page.keyboard.type("1");
      gate.open();
      while (!(await input().isVisible())) await lesson.page.keyboard.type("1", { delay: 50 });
      await lesson.page.keyboard.type("2");
      expect(await lesson.editor("fail").textContent()).toMatch(/12$/);
      expect(await input().inputValue()).toBe("");
      await input().press("Escape");
      await finished();
    });
  });

  test("clearOutput({ wait: true }) replaces the output without flicker", async () => {
    const gate = newGate();
    await lesson.type(
      "after",
      `for (let round = 0; !${gate.isOpen}; round++) {
         clearOutput({ wait: true });
         await new Promise((resolve) => setTimeout(resolve, 40));
         display(html\`<p class="round">round \${round}</p>\`);
       }`,
    );
    await lesson.page.evaluate(() => {
      const cell = document.querySelector('[data-cell="after"]');
      const look = () => {
        const count = cell?.querySelectorAll(".round").length ?? 0;
        const seen = document.body.dataset["seen"] ?? "";
        if (seen !== "" || count > 0) document.body.dataset["seen"] = `${seen}${count}`;
        requestAnimationFrame(look);
      };
      look();
    });
    const ran = lesson.run("after");
    const seen = async () => (await lesson.page.evaluate(() => document.body.dataset["seen"])) ?? "";
    await lesson
      .output("after")
      .getByText(/round \d\d/)
      .waitFor();
    await expect.poll(async () => (await seen()).length, { message: "frames drawn" }).toBeGreaterThan(30);
    gate.open();
    await ran;
    expect(await seen()).toMatch(/^1+$/);
  });

  test("a display is updated wherever it is shown, by other cells and after a reload, too", async () => {
    await lesson.type("sum", 'const shown = display("no votes yet", { id: "votes" });');
    await lesson.run("sum");
    await lesson.output("sum").getByText("no votes yet").waitFor();
    await lesson.type("after", 'shown.update("114 votes");');
    await lesson.run("after");
    await lesson.output("sum").getByText("114 votes").waitFor();
    await lesson.isSaved();
    await lesson.page.reload();
    await lesson.kernelIs("idle");
    await lesson.type("after", 'shown.update("227 votes");');
    await lesson.run("after");
    await lesson.output("sum").getByText("227 votes").waitFor();
    await lesson.isSaved();
  });

  test("a progress bar fills in place", async () => {
    await start(
      "for (const ward of progress([1, 2, 3, 4], { label: 'wards' })) await new Promise((r) => setTimeout(r, 200 + ward));",
    );
    await lesson.output("after").locator("progress").waitFor();
    await finished();
    await lesson.output("after").getByText("4/4 done").waitFor();
    expect(await lesson.output("after").locator("progress").count()).toBe(1);
  });

  test("a type error is shown with its code and an aligned code frame", async () => {
    await start('const majority: number = "114";');
    const error = lesson.output("after").locator(".error");
    await error.getByText("TS2322").waitFor();
    const left = async (selector: string) => (await error.locator(selector).boundingBox())?.x ?? NaN;
    expect(await error.locator(".frame-line.marked").textContent()).toBe(
      '1const majority: number = "114";\n',
    );
    expect(await error.locator(".caret").textContent()).toBe("      ^");
    expect(await left(".caret")).toBeCloseTo(await left(".frame-line.marked > :nth-child(2)"), 0);
  });
});
