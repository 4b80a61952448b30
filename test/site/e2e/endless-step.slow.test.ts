import { afterAll, beforeAll, expect, test } from "vitest";
import { cellsOf } from "../../lessons/mutants/listing.ts";
import { describeInBrowser } from "../../lab/e2e/local/suite.ts";
import { SiteVisit } from "./site-visit.ts";

describeInBrowser("a lesson's check on the static site", {}, () => {
  let visit: SiteVisit;

  beforeAll(async () => {
    visit = await SiteVisit.begin();
  });

  afterAll(async () => visit.end());

  test("reports a step that never returns, with its input and state", async () => {
    const slug = "05b-multi-paxos-in-code";
    const lesson = await visit.openLesson(slug);
    await lesson.skipAll();
    const { text } = cellsOf(slug).find(({ id }) => id === "listing")!;
    await lesson.type(
      "listing",
      text.replace("const session =", "while (amount >= 0);\n    const session ="),
    );
    await lesson.cell("listing").getByRole("button", { name: "Run and check" }).click();
    await lesson
      .cell("listing-check")
      .getByText(/Fault|Error|violation/)
      .first()
      .waitFor();
    expect(await lesson.output("listing-check").textContent()).toMatch(
      /Node \d failed on the message .*never ends.*Its state was \{/s,
    );
  });
});
