import { afterAll, beforeAll, expect, test } from "vitest";
import { describeInBrowser } from "../../lab/e2e/local/suite.ts";
import { cells } from "../../lessons/answers/03-failures.ts";
import { SiteVisit } from "./site-visit.ts";

describeInBrowser("a challenge on the static site", { timeout: 180_000 }, () => {
  let visit: SiteVisit;
  let lesson: Awaited<ReturnType<SiteVisit["openLesson"]>>;
  const { solution, mistakes } = cells.find(({ id }) => id === "design")!;
  const check = () => lesson.cell("design-check");
  const colours = async () =>
    check()
      .locator(".bars .point path")
      .evaluateAll((bars) => bars.map((bar) => getComputedStyle(bar).fill));

  async function submit(design: string, verdict: RegExp) {
    await lesson.type("design", `class MyPaxos extends DurablePaxos {\n${design}\n}`);
    await lesson.cell("design").getByRole("button", { name: "Run and check" }).click();
    await lesson.cell("design").getByRole("link", { name: verdict }).waitFor({ timeout: 120_000 });
    await lesson.scrollTo("design-check");
  }

  beforeAll(async () => {
    visit = await SiteVisit.begin();
    lesson = await visit.openLesson("03-failures");
    await lesson.skipAll();
  });

  afterAll(async () => visit.end());

  test("an unsafe design turns its one chart red, and its attack plays", async () => {
    await submit(mistakes[0]!.code, /^Violated: agreement/);
    await expect.poll(colours).toEqual(["rgb(179, 38, 30)", "rgb(179, 38, 30)"]);
    await check().getByRole("slider").waitFor();
  });

  test("the lesson's solution turns it green", async () => {
    await submit(solution, /Challenge met/);
    await expect.poll(colours).toEqual(["rgb(0, 127, 92)", "rgb(0, 127, 92)"]);
  });
});
