import { expect, it } from "vitest";
import { doubtsAbout } from "../../../src/course/verify/effort.ts";

const fine = { properties: [{}], unseen: [], gaps: [], steps: 1 };

it("random runs prove something only if something was asked, and something happened", () => {
  expect(doubtsAbout(fine)).toEqual([]);
  expect(doubtsAbout({ ...fine, properties: [] })).toMatchInlineSnapshot(`
    [
      "Nothing was asked: the model has no \`properties\`.",
    ]
  `);
  expect(doubtsAbout({ ...fine, steps: 0 })).toMatchInlineSnapshot(`
    [
      "No step was ever taken: there are no requests, timers or messages.",
    ]
  `);
  expect(doubtsAbout({ ...fine, silent: ["suspect"] })).toMatchInlineSnapshot(`
    [
      "Never rang, because each storm ended before: the timer “suspect”. Set shorter times to see what follows.",
    ]
  `);
});
