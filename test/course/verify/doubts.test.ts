import { expect, it } from "vitest";
import { doubtsAbout } from "../../../src/course/verify/effort.ts";

const fine = { properties: [{}], unseen: [], gaps: [], steps: 1 };

it("random runs prove something only if something was asked, and something happened", () => {
  expect(doubtsAbout(fine)).toEqual([]);
  expect(doubtsAbout({ ...fine, properties: [] })).toMatchInlineSnapshot(`
    [
      "Nothing was checked: the model has no \`properties\`.",
    ]
  `);
  expect(doubtsAbout({ ...fine, steps: 0 })).toMatchInlineSnapshot(`
    [
      "No step was ever taken: there are no requests, timers or messages.",
    ]
  `);
  expect(doubtsAbout({ ...fine, silent: ["suspect"] })).toMatchInlineSnapshot(`
    [
      "Every run ended before these timers fired: “suspect”. Use shorter timeouts to test what follows.",
    ]
  `);
});
