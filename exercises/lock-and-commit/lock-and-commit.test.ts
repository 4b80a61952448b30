import { assertPasses } from "paxoslab/study";
import { expect, test } from "vitest";
import { commits, locks, type Chain } from "#exercise/lock-and-commit/lock-and-commit.ts";

/** A chain of certified blocks with these views, oldest first. */
function chain(...views: number[]): Chain {
  const [b2, b1, b0] = views.toReversed().map((view) => ({ view }));
  return { b2: b2!, b1: b1 ?? null, b0: b0 ?? null };
}

test("a block is locked when its child is certified, and not before", () => {
  expect(locks(chain(4))).toBeNull();
  expect(locks(chain(4, 5))).toEqual({ view: 4 });
});

test("a block is executed at the third certificate in a row, and not before", () => {
  expect(commits(chain(4, 5))).toBeNull();
  expect(commits(chain(4, 5, 6))).toEqual({ view: 4 });
});

test("nothing is executed if the chain skips a view", () => {
  expect(commits(chain(4, 5, 7))).toBeNull();
  expect(commits(chain(4, 6, 7))).toBeNull();
});

test(
  "passes the judge",
  () => assertPasses("#exercise/lock-and-commit/lock-and-commit.ts", import.meta.url),
  120_000,
);
