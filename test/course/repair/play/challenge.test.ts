import { expect, test } from "vitest";
import { challenges, dareIn, fragmentFor } from "../../../../src/course/repair/play/index.ts";

test.each(challenges)("the link of the $slug challenge names it and the sender's moves", (challenge) => {
  expect(dareIn(fragmentFor(challenge, 14))).toEqual({ challenge, moves: 14 });
});

test.each([
  ["#without-promise-in-9", "promise", 9],
  ["#Without-Promise-in-9).", "promise", 9],
  ["#without-promise", "promise", undefined],
  ["#without-promise-in-2", "promise", undefined],
  ["#without-promise-in-123456", "promise", undefined],
  ["#without-leader-in-9", undefined, undefined],
  ["#level-3", undefined, undefined],
])("%s names the challenge %s with %s moves", (fragment, slug, moves) => {
  const dare = dareIn(fragment);
  expect([dare?.challenge.slug, dare?.moves]).toEqual([slug, moves]);
});
