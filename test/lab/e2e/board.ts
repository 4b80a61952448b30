import type { Locator } from "playwright-core";
import { solutionFrom, type Game } from "../../../src/course/games/index.ts";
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

/** Completes every round of a game by its fewest taps. @param press by default, a click. */
export async function playRounds(
  board: Locator,
  { rounds }: Game,
  press = async (button: Locator) => button.click(),
): Promise<void> {
  const button = (name: string) => board.getByRole("button", { name, exact: true });
  await board.locator(".stage").waitFor();
  for (const round of rounds) {
    if (round !== rounds[0]) await press(button("Next round"));
    if (await button("Play").isVisible()) await press(button("Play"));
    for (const { label } of solutionFrom(round.start)!) await press(button(label));
    await board.locator(".triumph").waitFor();
  }
}
