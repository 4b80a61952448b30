import { expect, test } from "vitest";
import { flawsOn, settled } from "./slides.ts";
import { describeDecks, flawsInDeck, screens } from "./suite.ts";

const core = [
  "01-bmc-meeting",
  "02-single-decree",
  "03-failures",
  "04-duels",
  "05-multi-paxos",
  "08-fast-paxos",
  "09-byzantine",
];

describeDecks("the back row", ({ open }) => {
  // all.campaign.test.ts tries every lesson on every screen.
  test.each(core)("can read every slide of %s on the smallest screen", async (slug) => {
    expect(await flawsInDeck(await open(`/lessons/${slug}?present`, screens[0]))).toEqual([]);
  });

  test.each([
    [".slide-heading { font-size: 10px !important }", /has 2.3%/],
    [".fit { font-size: 60px !important }", /overflows/],
    [".fit td { translate: 900% }", /is outside/],
  ])("would notice the style %s", async (content, flaw) => {
    const page = await open("/lessons/02-single-decree?present#the-five-rules");
    await settled(page);

    await page.addStyleTag({ content });

    expect(await flawsOn(page)).toContainEqual(expect.stringMatching(flaw));
  });

  test("would notice a line of code that wraps", async () => {
    const page = await open("/lessons/02-single-decree?present#cell:program");
    await settled(page);

    await page.addStyleTag({ content: ".excerpt code { width: 20em; white-space: pre-wrap }" });

    expect(await flawsOn(page)).toContainEqual(expect.stringMatching(/^“onPrepare.* wraps$/));
  });
});
