import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { inDisplayOrder, loadExercise, runOf, verdictText } from "../../../src/judge/core/index.ts";
import { judgedText } from "../core/from-text.ts";

async function judgedWith(slug: string, old: string | RegExp, replacement: string) {
  const correct = readFileSync(join(import.meta.dirname, `../../../solutions/${slug}/${slug}.ts`), "utf8");
  const text = correct.replace(old, replacement);
  expect(text).not.toBe(correct);
  return judgedText(await loadExercise(slug), text);
}

test.each([
  ["acceptor", "ballot, accepted } }", "ballot, accepted: null } }", "promise rule", /receives the prepare/],
  [
    "proposer",
    "nextBallot(self, state.highest)",
    "{ round: 1, node: self }",
    "unique-ballot rule",
    /prepares ballot 1:3/,
  ],
  [
    "proposer",
    /withNode\(phase.promises, from\)/,
    "[...phase.promises, (from + phase.promises.length) % 3]",
    "value-selection rule",
    /it proposes/,
  ],
  ["learner", /sameBallot\(/g, "((..._) => true)(", "learning rule", /it learns/],
])(
  "a failing run of the %s with %s replaced by %s breaks the %s",
  async (slug, old, replacement, rule, step) => {
    const { cases } = await judgedWith(slug, old, replacement);
    const { breach: broken, story } = cases.flatMap(({ outcome }) => runOf(outcome) ?? [])[0]!;

    expect(broken!.rule).toBe(rule);
    expect(story[broken!.step - 1]).toMatch(step);
  },
);

test("the report on an acceptor that compares only rounds leads with the late vote, and draws the sheet", async () => {
  const verdict = await judgedWith(
    "acceptor",
    /(function onAccept[^]*?)compareBallots\(ballot, promised\) < 0/,
    "$1ballot.round < promised.round",
  );

  expect(inDisplayOrder(verdict)[0]!.name).toBe("refuses an accept below its promise");
  expect(verdictText(verdict)).toContain(
    [
      "    The accept rule is broken in step 12: Bandra votes at ballot 1:3, although it promised the higher ballot 1:4 in step 8.",
      "    The votes at the end of the run:",
      "      ballot    1:3                                   1:4",
      "      ────────  ────────────────────────────────────  ─────────────",
      '      proposal  "drains"                              "pumps"',
      '      Bandra    votes "drains" ✗ after promising 1:4  promises',
      '      Kurla     promises                              votes "pumps"',
      '      Andheri   votes "drains"                        votes "pumps"',
      "                chosen                                chosen",
    ].join("\n"),
  );
});
