import { expect, test } from "vitest";
import { inTurn } from "../../../support/turns.ts";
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
  test.each(inTurn(core.flatMap((slug) => screens.map((screen) => ({ slug, ...screen, screen })))))(
    "can read every slide of $slug at $width × $height",
    async ({ slug, screen }) => {
      expect(await flawsInDeck(await open(`/lessons/${slug}?present`, screen))).toEqual([]);
    },
  );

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
});
