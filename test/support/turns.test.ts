import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { always } from "./always.ts";
import { folderOfTest } from "./folders.ts";
import { needs, whyNoProgram } from "./needs.ts";
import { parseTurn, shareOf, turnOfCommit } from "./turns.ts";

const rows = ["correct", "bug 1", "bug 2", "bug 3", "bug 4"];
const kindOf = (row: string): boolean => row === "correct";

test("a share has a third of the rows, and one of each kind", () => {
  expect([0, 1, 2].map((turn) => shareOf(rows, turn, { kindOf }))).toEqual([
    ["correct", "bug 1", "bug 4"],
    ["correct", "bug 2"],
    ["correct", "bug 3"],
  ]);
  expect(shareOf(rows, "all", { kindOf })).toEqual(rows);
});

test("consecutive shares cover every row, and each has every kind", () => {
  const kinds = fc.array(fc.nat(3), { minLength: 1, maxLength: 30 });
  always(
    fc.property(kinds, fc.integer({ min: 1, max: 6 }), fc.nat(), (table, every, first) => {
      const shares = Array.from({ length: every }, (_, nth) =>
        shareOf([...table.keys()], first + nth, { every, kindOf: (row) => table[row] }),
      );
      expect(new Set(shares.flat())).toEqual(new Set(table.keys()));
      for (const share of shares) expect(new Set(share.map((row) => table[row]))).toEqual(new Set(table));
    }),
  );
});

test.each(["", "-1", "1.5", "ALL"])("parseTurn rejects %j", (text) => {
  expect(() => parseTurn(text)).toThrow('PAXOSLAB_TURN must be a whole number or "all"');
});

test(
  "each commit takes the next turn, and a folder without a history runs every row",
  needs(whyNoProgram("git")),
  () => {
    const cwd = folderOfTest();
    const settings = ["user.name=Test", "user.email=test@example.org", "commit.gpgsign=false"];
    const git = (...args: string[]) =>
      execFileSync("git", [...settings.flatMap((setting) => ["-c", setting]), ...args, "--quiet"], { cwd });
    expect(turnOfCommit(cwd)).toBe("all");
    git("init");
    for (const turn of [1, 2]) {
      git("commit", "--allow-empty", "--message", "Change nothing");
      expect(turnOfCommit(cwd)).toBe(turn);
    }
    git("clone", "--depth", "1", pathToFileURL(cwd).href, "shallow");
    expect(turnOfCommit(join(cwd, "shallow"))).toBe("all");
  },
);
