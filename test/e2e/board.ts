import type { Locator } from "playwright-core";
import type { WrittenMove } from "../course/board/solutions.ts";

/** Makes moves on a board in the browser. @param press by default, a click. */
export async function playOn(
  board: Locator,
  moves: readonly WrittenMove[],
  press = async (button: Locator) => button.click(),
): Promise<void> {
  for (const [node, words, ...receivers] of moves) {
    if (receivers.length === 0) {
      await press(board.getByRole("region", { name: node }).getByRole("button", { name: words }));
      continue;
    }
    const message = board
      .getByRole("group", { name: `From ${node}:` })
      .filter({ hasText: words })
      .first();
    await message.waitFor();
    const hasChoice = (await message.getByRole("button").count()) > 1;
    for (const name of hasChoice ? receivers : []) await press(message.getByRole("button", { name }));
    await press(message.getByRole("button", { name: "Deliver" }));
  }
}
