import { describe, expect, test } from "vitest";
import {
  Adviser,
  boardSheet,
  boardView,
  choicesIn,
  deliver,
  disksIn,
  offersIn,
  runOf,
  take,
  withPointer,
  type BoardItem,
} from "../../../src/tools/board/index.ts";
import { levelNumbered } from "../../../src/course/levels/index.ts";
import { describeSheet } from "../../../src/figures/sheet/index.ts";
import { describeBrokenRules, describeFaultsInLog } from "../../../src/figures/sheet/words.ts";
import { createRandom, type ProtocolTypes, type Script } from "../../../src/protocols/core/index.ts";
import type { Run } from "./random-games.ts";
import { buttonsFor, play, solutions } from "../../course/levels/solutions.ts";

type Item = BoardItem<ProtocolTypes>;

const viewOf = (run: Run) => boardView(run, [], offersIn(run, choicesIn(run)));
const tapped = (run: Run, { tap }: Item) =>
  (tap[0]?.kind === "deliver" ? deliver(run, tap[0], [tap[0].to], true) : tap).reduce(take, run);

describe.each([
  [3, "1:1: ignored 1:0."],
  [4, "Kurla in 1:0: after promising 1:1."],
  [5, "Andheri in 1:0: restarted after promising 1:1."],
  [6, "2:0: too few promises."],
  [7, "Bandra in 1:0: after voting in 1:1."],
])("level %i", async (number, brokenRule) => {
  const { model, ballots } = await levelNumbered(number).load();
  const sheetOf = (run: Run, view = viewOf(run)) => boardSheet(run, view.items, 0, { ballots });
  const offersOn = (run: Run) => [
    ...sheetOf(run).targets.map(({ item }) => item),
    ...(disksIn(run, viewOf(run))?.items ?? []),
  ];

  test("is won with the sheet's taps alone, and ends with one red mark", () => {
    const won = solutions[number]!.flatMap(buttonsFor).reduce(
      (run, name) =>
        tapped(
          run,
          offersOn(run).find(({ command }) => name.test(command))!,
        ),
      runOf(model),
    );
    expect(won.broken).not.toBeNull();
    expect(describeBrokenRules(sheetOf(won).sheet)).toBe(brokenRule);
  });

  test("keeps its columns in random games, offers every event, and stamps two values exactly when it is won", () => {
    const random = createRandom(number);
    for (let game = 0; game < 25; game++)
      for (let run = runOf(model), taps = 0; taps < 25; taps++) {
        const { columns } = sheetOf(run).sheet;
        const chosen = new Set(columns.flatMap(({ verdict }) => verdict.values));
        expect([columns.length, chosen.size > 1]).toEqual([ballots!.length, run.broken !== null]);
        const events = (items: readonly Item[]) =>
          items.flatMap(({ kind, key }) => (kind === "message" ? [] : key)).sort();
        expect(events(offersOn(run))).toEqual(events(viewOf(run).items));
        const live = offersOn(run).filter(({ status }) => status === "waiting");
        if (live.length === 0) break;
        run = tapped(run, random.pick(live));
      }
  });

  test("offers the tap of every hint, even one that another message would hide", () => {
    const [adviser, moves] = [new Adviser(model), [] as Script<ProtocolTypes>[]];
    for (let run = runOf(model); run.broken === null; run = runOf(model, moves.flat())) {
      const hint = adviser.advise(moves);
      expect.assert(hint.kind === "winnable");
      const { move } = hint;
      const view = withPointer(viewOf(run), run, { tap: move, tag: "tap this", emphasis: "hint" });
      const shown = [
        ...sheetOf(run, view).targets.map(({ item }) => item),
        ...(disksIn(run, view)?.items ?? []),
      ];
      expect(shown.find(({ emphasis }) => emphasis === "hint")).toMatchObject({ isOffered: true });
      moves.push(move);
    }
  });
});

test("says that a ballot cannot win only once the game is over, because the learner may yet break a promise", async () => {
  const { model } = await levelNumbered(4).load();
  const { run } = play(model, solutions[4]!.slice(0, 4));
  const firstColumn = (hasVerdicts: boolean) =>
    describeSheet(boardSheet(run, [], 0, { hasVerdicts }).sheet)[0];
  expect(firstColumn(false)).not.toContain("Verdict");
  expect(firstColumn(true)).toContain("Verdict: cannot win.");
});

test("a promise that was held back on the stage waits in its box", async () => {
  const { model } = await levelNumbered(4).load();
  const asked = play(model, solutions[4]!.slice(0, 1)).run;
  const prepare = asked.state.inFlight.find(({ to }) => to === 1)!;
  const run = deliver(asked, prepare, [1], false).reduce(take, asked);
  const { targets } = boardSheet(run, viewOf(run).items, 0);
  expect(targets.find(({ row }) => row === 1)!.item.command).toMatch(
    /^Deliver .*promise .* from Kurla to Bandra$/,
  );
});

test("level 12 ends on a sheet that blames the Mayor's choice", async () => {
  const { run } = play((await levelNumbered(12).load()).model, solutions[12]!);
  expect(describeBrokenRules(boardSheet(run, [], 0).sheet)).toBe("round 2: overturns round 1.");
});

describe("level 8, which has a sheet for each slot,", async () => {
  const { model, ballots } = await levelNumbered(8).load();
  const sheetOf = (run: Run, view = viewOf(run)) => boardSheet(run, view.items, 0, { ballots });
  const after = (moves: number): Run => play(model, solutions[8]!.slice(0, moves)).run;

  test("is won with the sheet's taps alone, and marks the command that was applied but not chosen", () => {
    const won = solutions[8]!
      .flatMap(buttonsFor)
      .reduce(
        (run, name) => tapped(run, sheetOf(run).targets.find(({ item }) => name.test(item.command))!.item),
        runOf(model),
      );

    expect(won.broken).not.toBeNull();
    expect(sheetOf(won).sheet.slots![0]!.applied).toEqual([
      { value: "drains", isUnchosen: true },
      { value: "pumps" },
      null,
    ]);
  });

  test("offers an announcement beside the box in which the proposal still waits", () => {
    const { sheet, targets } = sheetOf(after(5));

    expect(targets.filter(({ row, column }) => row === 0 && column === 1)).toMatchObject([
      { item: { command: expect.stringContaining("accept “pumps”") } },
      { isBeside: true, item: { command: expect.stringContaining("slots before 1 are chosen") } },
    ]);
    expect(sheet.slots![0]!.announcements).toEqual([{ isWaiting: true }, null, { isWaiting: true }]);
  });

  test("offers Kurla's command once Kurla leads, or earlier if a hint asks for it", () => {
    const buttonsOn = (...shown: Parameters<typeof sheetOf>) =>
      sheetOf(...shown).sheet.columns.map(({ button }) => button);
    const run = after(0);
    const { tap } = viewOf(run).items.find(({ command }) => command.startsWith("Ask Kurla"))!;
    const hinted = withPointer(viewOf(run), run, { tap, tag: "tap this", emphasis: "hint" });

    expect(buttonsOn(run)).toEqual(["try drains", "time out", undefined]);
    expect(buttonsOn(after(3))).toEqual([undefined, "try pumps", undefined]);
    expect(buttonsOn(run, hinted)).toEqual(["try drains", "try pumps", undefined]);
  });

  test("keeps its columns in random games, can point at any tap, and has a red mark exactly when it is won", () => {
    const random = createRandom(8);
    const outcomes = new Set<boolean>();
    for (let game = 0; game < 60; game++)
      for (let run = runOf(model); ;) {
        const view = viewOf(run);
        const { sheet } = sheetOf(run, view);
        outcomes.add(run.broken !== null);
        expect(sheet.columns.map(({ slot, label }) => `${slot} ${label}`)).toEqual([
          "0 1:0",
          "0 2:1",
          "1 2:1",
        ]);
        expect(describeFaultsInLog(sheet).length > 0).toBe(run.broken !== null);
        const live = view.items.filter(({ status }) => status === "waiting");
        if (live.length === 0) break;
        const item = random.pick(live);
        const hinted = withPointer(view, run, { tap: item.tap, tag: "tap this", emphasis: "hint" });
        expect(sheetOf(run, hinted).targets.map((target) => target.item.command)).toContain(item.command);
        run = tapped(run, item);
      }
    expect(outcomes.size).toBe(2);
  });
});
