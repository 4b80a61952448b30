import type { Locator } from "playwright-core";
import { escapeRegExp } from "../../src/text/index.ts";
import type { WrittenMove } from "../course/board/solutions.ts";

/** The names of the buttons that make a move, in order. */
export const buttonsFor = ([node, words, ...receivers]: WrittenMove): RegExp[] =>
  receivers.length === 0
    ? [new RegExp(words === "Time out" ? `^Let ${node} time out` : `^${words} ${node}`)]
    : receivers.map((to) => new RegExp(`^Deliver .*${escapeRegExp(words)}.* from ${node} to ${to}$`));

/** Makes moves on a board in the browser. @param press by default, a click. */
export async function playOn(
  board: Locator,
  moves: readonly WrittenMove[],
  press = async (button: Locator) => button.click(),
): Promise<void> {
  await board.locator(".stage").waitFor();
  const play = board.getByRole("button", { name: "Play", exact: true });
  if (await play.isVisible()) await press(play);
  for (const name of moves.flatMap(buttonsFor)) await press(board.getByRole("button", { name }).first());
}
