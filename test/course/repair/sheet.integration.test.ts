/** The opening game on the vote sheet. */
import { expect, test } from "vitest";
import {
  boardSheet,
  deliver,
  runOf,
  take,
  withTap,
  type SheetSetting,
} from "../../../src/tools/board/index.ts";
import { movesOf, type OpeningMove } from "../../../src/course/levels/puzzle.ts";
import { describeBrokenRules, footOf } from "../../../src/figures/sheet/words.ts";
import {
  attackRule,
  defenceWith,
  drawnForRepair,
  positionAfter,
  resumedAttack,
  rounds,
  tableOf,
  type Attack,
  type Verdict,
} from "../../../src/course/repair/index.ts";
import { voteRules } from "../../../src/course/repair/vote/rules.ts";
import { displayOf } from "../../../src/figures/index.ts";
import { createRandom, type ProtocolTypes } from "../../../src/protocols/core/index.ts";
import recordedJson from "../../../src/lab/client/repair/recorded.json" with { type: "json" };
import type { Run } from "../../tools/board/random-games.ts";
import { correctTables, tableFor } from "./support.ts";

const recorded = recordedJson[0] as unknown as {
  attack: Attack;
  cards: { table: string; verdict: Verdict }[];
}[];

const tablesBefore = (round: number) => correctTables(rounds.slice(0, round - 1));
const sheetOf = (run: Run, setting?: SheetSetting) => boardSheet(run, [], 0, setting).sheet;
const boxesOf = ({ columns }: ReturnType<typeof sheetOf>) => columns.flatMap(({ boxes }) => boxes);
const stamped = (run: Run) => new Set(sheetOf(run).columns.flatMap(({ verdict }) => verdict.values));
const signed = ({ steps }: Run) =>
  new Set(
    steps.flatMap(({ outcome }) =>
      outcome.seen.flatMap(({ event }) =>
        event.kind === "decide" ? (event.decision as { value: string }).value : [],
      ),
    ),
  );

/** A round's attack, in which the messages to the voters arrive in a random order. */
function randomAttack(tables: readonly string[], seed: number) {
  const random = createRandom(seed);
  let run = runOf(positionAfter(tables, rounds[0]!.attack.opening!));
  while (run.broken === null && run.state.inFlight.length > 0) {
    const next = random.pick(run.state.inFlight);
    run = deliver(run, next, [next.to], false).reduce(take, run);
  }
  return run;
}

test("the stamps are the signatures, at every tap of every recorded run", () => {
  for (const [index, { attack, cards }] of recorded.entries())
    for (const { table, verdict } of [{ table: [] as string[], verdict: attack }, ...cards]) {
      if (verdict.kind === "holds") continue;
      const model = rounds[index]!.modelOf(tablesBefore(index + 1).concat(table), verdict.setting as never);
      verdict.taps.reduce((before, tap) => {
        const run = tap.reduce(take, before);
        expect(stamped(run)).toEqual(signed(run));
        return run;
      }, runOf(model));
    }
});

test("the stamps are the signatures under any first rule", () => {
  for (let rule = 0; rule < 128; rule++) {
    const run = randomAttack([rule.toString(2).padStart(7, "0")], rule);
    expect(stamped(run), `rule ${rule}`).toEqual(signed(run));
  }
});

test("each attack's sheet has only the marks that the rules so far call for", () => {
  const marks = recorded.map(({ attack }, index) => {
    const sheet = sheetOf(
      runOf(rounds[index]!.modelOf(tablesBefore(index + 1), attack.setting as never), attack.taps.flat()),
    );
    return [
      boxesOf(sheet).some(({ state }) => state === "closed") && "hatching",
      boxesOf(sheet).some(({ promise }) => promise) && "bars",
      sheet.columns.some(({ label }) => label) && "numbers",
      describeBrokenRules(sheet),
    ].filter(Boolean);
  });
  expect(marks).toEqual([
    ["hatching"],
    ["hatching"],
    [],
    ["bars"],
    ["hatching", "bars", "numbers", "#3: ignored #2."],
  ]);
});

test("however round 4 is won, its question shows a vote in #1 after an answer to #2", () => {
  const wins = Array.from({ length: 80 }, (_, seed) => randomAttack(tablesBefore(4), seed)).filter(
    ({ broken }) => broken,
  );
  expect(wins.length).toBeGreaterThan(5);
  for (const run of wins)
    expect(
      describeBrokenRules(sheetOf({ ...run, model: drawnForRepair(run.model, tablesBefore(4)) })),
    ).toMatch(/in #1: after (?:answering|voting in) #2/);
});

test("the last defence stops where Colaba's view rules out the drains", () => {
  const { model, taps } = defenceWith(correctTables(rounds));
  const { after, node } = rounds[4]!.insight!;
  const sheet = sheetOf(runOf(model, taps.slice(0, after).flat()), { seenBy: node, hasVerdicts: true });
  expect(
    sheet.columns.map((column) => footOf(column, sheet)).map(({ main, detail }) => `${main} ${detail}`),
  ).toEqual(["cannot win because of #2", "may have won only pumps", "must propose pumps"]);
});

test("the line that the program blames is the one that runs until the learner supplies the rule", () => {
  expect(rounds.map((round) => tableFor(round, round.missingLine))).toEqual(
    voteRules.map((rule) => tableOf(rule, rule.missing)),
  );
});

test("a game of round 4 that 0.4.0 saved, after both proposers had asked, continues where it was", () => {
  const tables = tablesBefore(4);
  const then = positionAfter(
    tables,
    [0, 4].flatMap((node): OpeningMove[] => [
      [node, "request"],
      [node, "question", [1, 2, 3]],
    ]),
  );
  const saved = movesOf(then, [
    [0, "proposal", [1]],
    [0, "proposal", [2]],
  ]).reduce(withTap<ProtocolTypes>, []);
  const now = positionAfter(tables, rounds[3]!.attack.opening!);
  expect(runOf(now, resumedAttack(tables, saved).flat()).state.nodes).toEqual(
    runOf(then, saved.flat()).state.nodes,
  );
  expect(resumedAttack(tables, [])).toEqual([]);
});

test("a rule for round 4 that says when to refuse is recognised as negated", () => {
  const result = attackRule({ mayVote: (attempt, _, answered) => attempt < answered });
  expect([result.holds, displayOf(result)!()["text/plain"]]).toEqual([
    false,
    expect.stringContaining("negate it"),
  ]);
});
