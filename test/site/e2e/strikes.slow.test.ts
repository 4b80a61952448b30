import { afterAll, beforeAll, expect, test } from "vitest";
import { listingIn } from "../../course/listings/lessons.ts";
import { describeInBrowser } from "../../lab/e2e/local/suite.ts";
import { SiteVisit } from "./site-visit.ts";

describeInBrowser("a listing on the static site", { timeout: 120_000 }, () => {
  let visit: SiteVisit;
  let lesson: Awaited<ReturnType<SiteVisit["openLesson"]>>;
  const strikes = () => lesson.cell("listing-strikes");

  beforeAll(async () => {
    visit = await SiteVisit.begin();
    lesson = await visit.openLesson("02-single-decree");
    await lesson.skipAll();
  });

  afterAll(async () => visit.end());

  test("plays the attack on a tapped line from the step that it would have changed, beside the handler", async () => {
    await strikes().page().emulateMedia({ reducedMotion: "no-preference" });
    await strikes().getByRole("button", { name: "Strike line G" }).click();
    await strikes().getByRole("button", { name: "Pause" }).waitFor();
    await strikes().getByText("step 14 of 14").waitFor();
    await strikes()
      .getByRole("img", { name: /chosen.*chosen/ })
      .waitFor();

    await strikes().page().emulateMedia({ reducedMotion: "reduce" });
    await strikes().getByRole("button", { name: "Strike line H" }).click();
    await strikes().getByText("Line H would have changed this step.").waitFor();
    const handler = strikes().locator('.handler[aria-hidden="false"]');
    expect(await handler.locator("del").allTextContents()).toEqual([
      "if (isAbove(this.promised, ballot)) return;",
    ]);
    expect(await handler.locator("mark").allTextContents()).toEqual([
      "this.promised = ballot;",
      "this.accepted = { ballot, value };",
      'this.send(from, "accepted", { ballot, value });',
    ]);
  });

  test("searches for an attack on a line that the learner has given a letter", async () => {
    const edited = listingIn("02-single-decree").replace(
      "    this.wanted = value;",
      " M: this.wanted = value;",
    );
    await lesson.type("listing", edited);
    await strikes().getByRole("button", { name: "Run with your code" }).click();
    await strikes().getByRole("button", { name: "Strike line M" }).click({ timeout: 90_000 });
    await strikes()
      .getByText(/^Without line M: .*which nobody proposed/)
      .waitFor();
  });
});
