import type { Locator } from "playwright-core";
import { buttonsFor, type WrittenMove } from "../../course/levels/solutions.ts";

/** Makes moves on a board in the browser. @param press by default, a click. */
export async function playOn(
  board: Locator,
  moves: readonly WrittenMove[],
  press = async (button: Locator) => button.click(),
): Promise<void> {
  await board.locator(".stage").first().waitFor();
  const play = board.getByRole("button", { name: "Play", exact: true });
  if (await play.isVisible()) await press(play);
  for (const name of moves.flatMap(buttonsFor)) await press(board.getByRole("button", { name }).first());
}
