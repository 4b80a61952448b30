import type { Locator } from "playwright-core";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { listingIn } from "../../course/listings/lessons.ts";
import { describeInBrowser } from "../../lab/e2e/local/suite.ts";
import { SiteVisit } from "./site-visit.ts";

/** Whether the middle of the element is on the screen, with nothing over it. */
const isInView = async (part: Locator): Promise<boolean> =>
  part.evaluate((element) => {
    const { x, y, width, height } = element.getClientRects()[0]!;
    const root = element.getRootNode() as Document | ShadowRoot;
    return element.contains(root.elementFromPoint(x + width / 2, y + height / 2));
  });

describeInBrowser("a listing on the static site", { timeout: 120_000 }, () => {
  let visit: SiteVisit;
  let lesson: Awaited<ReturnType<SiteVisit["openLesson"]>>;
  const strikes = () => lesson.cell("listing-strikes");
  const button = (name: string) => strikes().getByRole("button", { name });
  const letter = (name: string) => lesson.cell("listing").getByTitle(`Strike line ${name}`);
  const nextFrames = async () =>
    lesson.page.evaluate(async () => {
      for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
    });
  /** An editor draws only the lines that are near the window, and the cells above grow as they come near it. */
  const scrollToListing = async () =>
    expect
      .poll(async () => {
        await lesson.cell("listing").evaluate((cell) => cell.scrollIntoView({ block: "center" }));
        await nextFrames();
        return letter("G").count();
      })
      .toBe(1);
  const shownCode = () => strikes().locator('.handler[aria-hidden="false"]');

  beforeAll(async () => {
    visit = await SiteVisit.begin();
    lesson = await visit.openLesson("02-single-decree");
    await lesson.skipAll();
  });

  afterAll(async () => visit.end());

  test("strikes a line by its letter in the listing before anything has run, and Back returns there", async () => {
    await scrollToListing();
    await letter("G").click();
    await strikes().getByText("Line G would have changed this step.").waitFor();
    expect(await shownCode().locator("del").textContent()).toBe("if (highest) return highest.value;");
    await expect.poll(async () => isInView(shownCode().locator("del"))).toBe(true);
    await expect.poll(async () => isInView(button("Continue"))).toBe(true);
    expect(await isInView(letter("G"))).toBe(false);
    await lesson.page.goBack();
    await expect.poll(async () => isInView(letter("G"))).toBe(true);
  });

  test("Back also returns to a listing at which the visit resumed", async () => {
    // Only the reader's own scrolling sets where the next visit resumes.
    await lesson.page.evaluate(() => localStorage.removeItem("paxoslab:place:02-single-decree"));
    await lesson.page.mouse.wheel(0, 10);
    await lesson.page.waitForFunction(() => localStorage.getItem("paxoslab:place:02-single-decree"));
    await lesson.page.goto(visit.server.address);
    await lesson.page.goto(`${visit.server.address}lessons/02-single-decree/`);
    await lesson.page.locator("[data-drawn=true]").waitFor();
    await letter("G").click();
    await expect.poll(async () => isInView(button("Continue"))).toBe(true);
    await lesson.page.goBack();
    await expect.poll(async () => isInView(letter("G"))).toBe(true);
  });

  test("waits at the step that the line would have changed, and ends with the harm and that line", async () => {
    await lesson.page.emulateMedia({ reducedMotion: "no-preference" });
    await button("Strike line G: if (highest) return highest.value;").click();
    await button("Continue").click();
    await button("Pause").waitFor();
    await strikes().getByText("step 14 of 14").waitFor();
    expect(await strikes().locator(".ending").textContent()).toMatch(/Without line G: .* are both chosen/);
    expect(await shownCode().locator("del").textContent()).toBe("if (highest) return highest.value;");

    await strikes().getByRole("slider").fill("11");
    await button("Play").click();
    await button("Continue").waitFor();
    expect(await strikes().getByRole("slider").inputValue()).toBe("12");
  });

  test("leads from the listing through an attack by keyboard, without motion", async () => {
    await lesson.page.emulateMedia({ reducedMotion: "reduce" });
    await button("Strike line J").click();
    await lesson.cell("listing").getByRole("button", { name: "Strike a line" }).press("Enter");
    await button("Strike line J").and(strikes().locator(":focus")).waitFor();
    await lesson.press("Tab", "Enter");
    await strikes().getByText("Line K would have changed this step.").waitFor();
    await lesson.press("Tab", "Tab", "Tab", "Tab", "Enter");
    await strikes()
      .getByRole("img", { name: /Bandra decided drains without a quorum/ })
      .waitFor();
    expect(await strikes().locator(".breach").textContent()).toContain("without a quorum");
  });

  test("shows the sentence, the struck line and the way on together on a phone", async () => {
    const size = lesson.page.viewportSize()!;
    onTestFinished(async () => lesson.page.setViewportSize(size));
    await lesson.page.setViewportSize({ width: 375, height: 667 });
    const sentence = strikes().getByText("Line G would have changed this step.");
    // The cells above go on changing their heights for a while after the resize, which moves the result of an early tap.
    await expect
      .poll(async () => {
        await button("Strike line G: if (highest) return highest.value;").click();
        await sentence.waitFor();
        await nextFrames();
        return Promise.all([sentence, strikes().locator(".turn del"), button("Continue")].map(isInView));
      })
      .toEqual([true, true, true]);
    await button("Continue").click();
    for (const part of [strikes().locator(".ending"), strikes().locator(".turn del")])
      await expect.poll(async () => isInView(part)).toBe(true);
  });

  test("lets the learner select a letter, or put the cursor on it, without striking its line", async () => {
    await button("Strike line A").click();
    await strikes().getByText("Line A would have changed this step.").waitFor();
    // The strike and the resize before it may still scroll the page away from the listing.
    await expect
      .poll(async () => {
        await scrollToListing();
        await nextFrames();
        return letter("C").count();
      })
      .toBe(1);
    await letter("C").click({ modifiers: ["Alt"] });
    const { x, y, width, height } = (await letter("C").boundingBox())!;
    await lesson.page.mouse.move(x + width - 1, y + height / 2);
    await lesson.page.mouse.down();
    await lesson.page.mouse.move(x + 1, y + height / 2, { steps: 4 });
    await lesson.page.mouse.up();
    expect(await lesson.page.evaluate("getSelection().toString()")).toBe("C:");
    expect(await button("Strike line A").getAttribute("aria-pressed")).toBe("true");
  });

  test("marks the lines that ran beside the struck one", async () => {
    await strikes().page().emulateMedia({ reducedMotion: "reduce" });
    await strikes().getByRole("button", { name: "Strike line H" }).click();
    await strikes().getByText("Line H would have changed this step.").waitFor();
    expect(await shownCode().locator("del").allTextContents()).toEqual([
      "if (isAbove(this.promised, ballot)) return;",
    ]);
    expect(await shownCode().locator("mark").allTextContents()).toEqual([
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
    await scrollToListing();
    await letter("M").click();
    await button("Run with your code").click();
    await strikes()
      .getByRole("region", { name: /^Without line M: .*which nobody proposed/ })
      .waitFor({ timeout: 90_000 });
  });
});
