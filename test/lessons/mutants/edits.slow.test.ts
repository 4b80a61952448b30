import { readFileSync } from "node:fs";
import { afterAll, describe, expect, test } from "vitest";
import { findDependencies } from "../../../src/lab/shared/needed-cells.ts";
import { LessonChecker } from "./checker.ts";
import { cellsOf, edited } from "./listing.ts";
import { listings } from "./listings/index.ts";

/** The best-known mistakes. The campaign tries all edits. */
const classics: Record<string, string[]> = {
  "02-single-decree": [
    "the last report wins",
    "a quorum is always two",
    "the votes of an old ballot are kept",
  ],
  // test/course/listings/edits.slow.test.ts has the mistakes of this listing.
  "03-failures": [],
  "05-multi-paxos": [
    "the lowest report wins",
    "the longest report wins",
    "a follower compares only the rounds",
    "a deposed leader keeps its role",
    "an old vote counts",
    "an old promise counts",
    "fetched entries carry the ballot of their sender's last campaign",
  ],
  "05b-multi-paxos-in-code": [
    "the votes are not durable",
    "a new ballot ends the sessions",
    "a promise leaves out the slots already applied",
    "only a client's latest command counts as a duplicate",
  ],
  "08-fast-paxos": ["votes of all rounds count", "rounds are compared as strings"],
  "09-byzantine": ["the lowest view wins"],
  "09-byzantine, view change": ["the lowest view wins"],
  "09b-hotstuff": [
    "a replica votes twice in a view",
    "the first certificate commits",
    "the views of QCs are compared as strings",
    "an empty block is always safe",
  ],
  "10-relatives": [
    "there is no commit rule",
    "a follower always truncates",
    "nothing is persisted",
    "the longest log wins",
  ],
  "10b-quorums-and-commit": [
    "an old promise counts",
    "an RM's own vote is taken to be prepared",
    "ballots are compared as strings",
  ],
  "11b-ledgers-and-chains": [
    "a read returns an entry that is only accepted",
    "a late acknowledgement counts for the next write",
  ],
};

describe.each(listings)("the check of $name", (listing) => {
  const checker = new LessonChecker(listing);
  afterAll(() => checker.close());

  test.each(classics[listing.name]!)(
    "finds and explains a violation if %s",
    async (name) => {
      expect(await checker.check(edited(checker.code, listing.unsafe[name]!))).toMatchObject({
        verdict: "violated",
        detail: expect.not.stringContaining("the invariant is false"),
      });
    },
    120_000,
  );

  test.each(Object.entries(listing.stalling ?? {}))(
    "is inconclusive if %s",
    async (_, edit) => {
      const { verdict } = await checker.check(edited(checker.code, edit), { only: "exhaustive" });
      expect(verdict).toBe("inconclusive");
    },
    120_000,
  );

  test("needs no cell that runs the listing, since only the check would report an endless step", () => {
    const cells = cellsOf(listing.lesson).flatMap(({ id, text, isCode }) =>
      isCode ? [{ id, source: text }] : [],
    );
    const afterListing = cells.slice(cells.findIndex(({ id }) => id === listing.protocol[0]));
    const needed = findDependencies(
      cells,
      cells.find(({ id }) => id === listing.check.at(-1))!,
    );
    const own = [...listing.protocol, ...listing.check];
    expect(needed.filter((cell) => afterListing.includes(cell) && !own.includes(cell.id))).toEqual([]);
  });

  test("still matches the campaign's edits, and the lesson warns of its survivors", () => {
    for (const edit of Object.values(listing.unsafe))
      expect(edited(checker.code, edit)).not.toBe(checker.code);
    // A harness gives its warnings in the check's output.
    const prose = readFileSync(
      new URL(`../../../notebooks/${listing.lesson}.ipynb`, import.meta.url),
      "utf8",
    );
    expect(Object.keys(listing.surviving).filter((warning) => !prose.includes(warning))).toEqual([]);
  });
});
