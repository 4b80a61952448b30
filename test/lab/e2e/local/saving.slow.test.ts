import { readFile } from "node:fs/promises";
import { expect, test } from "vitest";
import { labLink } from "../../../support/browser.ts";
import { describeLab } from "./suite.ts";

describeLab("saving in the lab", (visit) => {
  test("“Reset lesson” restores the original and backs up the learner's version", async () => {
    const lesson = await visit.openLesson("00-first-steps");
    await lesson.type("sum", "'my attempt'");
    await lesson.run("sum");
    await lesson.isSaved();
    await lesson.useTool("Reset lesson");
    await lesson.click("Reset");
    const notice = lesson.notice("Your version was backed up to");
    await notice.waitFor();
    const backup = /backed up to (.+\.ipynb)/.exec((await notice.textContent()) ?? "")?.[1] ?? "";
    expect(await readFile(backup, "utf8")).toContain("my attempt");
    await lesson.kernelIs("idle");
    await lesson.page.reload();
    expect(await lesson.editor("sum").textContent()).toContain("wards.reduce");
    expect(await lesson.output("sum").count()).toBe(0);
  });

  test("a lost response to a save causes no conflict", async () => {
    const lesson = await visit.openLesson("00-first-steps");
    await lesson.isSaved();
    await lesson.page.route("**/lab/api/lessons/*", async (route) => {
      if (route.request().method() === "PUT") await route.fetch();
      return route.abort();
    });
    await lesson.type("sum", "'saved, and nobody said so'");
    await lesson.page.locator('.pill.save[data-state="failed"]').waitFor();
    await lesson.page.unroute("**/lab/api/lessons/*");
    await lesson.type("after", "'and on'");
    await lesson.isSaved();
    await lesson.page.reload();
    expect(await lesson.editor("sum").textContent()).toBe("'saved, and nobody said so'");
    expect(await lesson.editor("after").textContent()).toBe("'and on'");
  });

  test("a save sent on unload causes no conflict if it arrives after the lesson is reopened", async () => {
    const lesson = await visit.openLesson("00-first-steps");
    await lesson.run("sum");
    await lesson.isSaved();
    let sent: string | null = null;
    await lesson.page.route("**/lab/api/lessons/*", async (route) => {
      if (route.request().method() !== "PUT") return route.continue();
      sent ??= route.request().postData();
      return route.abort();
    });
    await lesson.type("sum", "'typed at the last moment'");
    await lesson.run("sum");
    await expect.poll(() => sent).toContain("at the last moment");
    await lesson.page.reload();
    await lesson.kernelIs("idle");
    const url = labLink(visit.lab.url, "/lab/api/lessons/00-first-steps");
    const headers = { "content-type": "application/json" };
    expect((await lesson.page.context().request.put(url, { data: sent, headers })).status()).toBe(200);
    await lesson.page.unroute("**/lab/api/lessons/*");
    await lesson.isSaved();
    expect(await lesson.editor("sum").textContent()).toBe("'typed at the last moment'");
    await lesson.output("sum").getByText("typed at the last moment").waitFor();
  });

  test("keeps text typed while the server is down, and reconnects automatically", async () => {
    const lesson = await visit.openLesson("00-first-steps");
    await lesson.run("after");
    await visit.restartServer(async () => {
      await lesson.notice("The connection to the lab is lost").waitFor();
      await lesson.type("after", "'typed in the dark'");
    });
    await lesson.isSaved();
    const notice = lesson.notice("The lab was restarted, so this lesson’s variables have been lost.");
    await notice.getByRole("button", { name: "Rerun affected cells" }).click();
    await lesson.output("after").getByText("typed in the dark").waitFor();
  });

  test("asks the user to sign in after a restart with a new token, and keeps unsaved text", async () => {
    const lesson = await visit.openLesson("00-first-steps");
    await visit.restartServer(async () => lesson.type("after", "'typed over night'"), "another-token");
    const notice = lesson.notice("This browser is not signed in");
    await notice.getByRole("textbox").fill(visit.lab.url);
    await notice.getByRole("button", { name: "Sign in" }).click();
    await lesson.kernelIs("idle");
    await lesson.run("after");
    await lesson.output("after").getByText("typed over night").waitFor();
    await lesson.isSaved();
  });
});
