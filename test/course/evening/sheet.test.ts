import { expect, it } from "vitest";
import { Game } from "../../../src/course/evening/evening.ts";
import { boardView, nodeView } from "../../../src/course/evening/views.ts";
import type { Sheet } from "../../../src/figures/sheet/index.ts";
import { playRace, rules } from "./simulated-room.ts";

const sheetOf = (game: Game, scene: number | null = null): Sheet =>
  boardView(game, "instructor", scene).sheet;
const verdictsIn = ({ columns }: Sheet): string => columns.map(({ verdict }) => verdict.kind).join();

it("the projector's sheet is the same whatever a player has answered, until the result is revealed", () => {
  const [promised, refused] = (["yes", "no"] as const).map((answer) => {
    const game = new Game({ kind: "rules", wards: 5, people: 5, seed: 1 });
    game.take({
      kind: "reply",
      seat: 0,
      reply: { kind: "answer", call: nodeView(game, 0).call!.number, answer },
    });
    return game;
  }) as [Game, Game];
  const { sheet } = boardView(promised, "projector");

  expect(sheet).toEqual(boardView(refused, "projector").sheet);
  expect(sheet.columns[0]!.boxes.filter(({ ring }) => ring)).toHaveLength(4);
  expect(sheetOf(promised)).not.toEqual(sheetOf(refused));
});

it.each([5, 31])(
  "the projector's sheet of %i acceptors names no value until the result is revealed",
  (wards) => {
    const game = playRace({ wards, people: wards });
    const projected = (): Sheet => boardView(game, "projector").sheet;
    game.take({ kind: "ask" });
    expect(JSON.stringify(projected())).not.toMatch(/drains|pumps|chosen|closed|promise|isRefused/);

    game.take({ kind: "tell" });

    expect(verdictsIn(projected())).toBe("dead,chosen,chosen");
  },
);

it("the replay fills the sheet one phase at a time", () => {
  const game = playRace({ wards: 5, people: 4 });
  const sheets = [0, 1, 2, 3, 4, 5].map((scene) => sheetOf(game, scene));

  expect(sheets.map(verdictsIn)).toEqual([
    "open",
    "dead,open",
    "dead,chosen",
    "dead,chosen",
    "dead,chosen,open",
    "dead,chosen,chosen",
  ]);
  expect(
    sheets.map(({ columns }) => columns[0]!.boxes.some(({ isRefused }) => isRefused)).indexOf(true),
  ).toBe(3);
});

it.each([
  [rules[0], "hidden"],
  [rules[1], "late"],
  [rules[2], "rash"],
])("the sheet of a large room that ignores the %s rule has the mark “%s”", (ignores, kind) => {
  const { rows, columns } = sheetOf(playRace({ wards: 101, people: 100, ignores }));

  expect(rows.length).toBeLessThanOrEqual(9);
  expect(columns.flatMap((column) => [column, ...column.boxes]).map(({ fault }) => fault?.kind)).toContain(
    kind,
  );
});
