import { setTimeout as sleep } from "node:timers/promises";
import type { Locator, Page } from "playwright-core";

/** The words of the card that holds in each round of "Beat the checker". */
export const rightCards = [
  "Any two of the three.",
  "Yes, for any plan.",
  "Propose the plan that it has heard of.",
  "Until it answers a newer attempt.",
  "The one from the newer attempt.",
];

const voters: Record<string, string> = { B: "Bandra", K: "Kurla", A: "Andheri" };

/** The buttons of boxes. "K2" is the proposal in Kurla's box of the second column, and "K2?" the question. */
export const boxes = (names: string): RegExp[] =>
  names.split(" ").map(([voter, column, isQuestion]) => {
    const proposer = column === "2" ? "Dadar" : "Colaba";
    return new RegExp(`the ${isQuestion ? "question" : "proposal"} .*from ${proposer} to ${voters[voter!]}`);
  });

export const firstAttack = boxes("B1 K2");

/** For each round, the buttons that lead to its cards. */
const toCards = [
  [...firstAttack, "Repair it"],
  [...boxes("B1 K2"), "Repair it"],
  [...boxes("B1 K1 K2 A2"), "Make them ask first", ...boxes("K2? A2?"), "Use that"],
  [...boxes("K2? A2? B1 K1 K2 A2"), "Try that", ...boxes("K1? K1 B1"), "Number the attempts"],
  [...boxes("B3? K3? B3 K3"), "See what Colaba saw", ...boxes("K1 K2? A2?"), "Use that"],
];

/** For each round, the buttons with which the old trick fails against a good rule. */
const toNextRound = [
  [...boxes("B1 K1 K2"), "Next round"],
  [...boxes("B2"), "Next round"],
  [...boxes("K2? K2 A2"), "Next round"],
  [...boxes("K2? A2? B1 K1 K2 A2"), "Next round"],
  [...boxes("K3? B3 K3"), "Try every order"],
];

/** The buttons from the checker's surrender to the last screen. */
export const finale = ["Now try the whole council", "More than half."];

/** Every button from the first screen to the last. */
export const wholeGame = [
  ...rightCards.flatMap((card, round) => [...toCards[round]!, card, ...toNextRound[round]!]),
  ...finale,
];

/** The game takes a second press in the same place for a double click, unless this much time has passed. */
export const doubleClickMs = 520;

/** A repair in the browser. @param press by default, a click. */
export class RepairOnPage {
  readonly board: Locator;
  readonly #press: (button: Locator) => Promise<void>;
  #last = { x: Infinity, y: Infinity };

  constructor(page: Page, title = "Beat the checker", press = async (button: Locator) => button.click()) {
    this.board = page.getByRole("region", { name: title });
    this.#press = press;
  }

  button = (name: string | RegExp): Locator => this.board.getByRole("button", { name }).first();

  async press(...names: readonly (string | RegExp)[]): Promise<void> {
    for (const name of names) {
      const button = this.button(name);
      const { x, y, width, height } = (await button.boundingBox())!;
      const place = { x: x + width / 2, y: y + height / 2 };
      const isNear = Math.hypot(place.x - this.#last.x, place.y - this.#last.y) < 40;
      // Where a button is once it has been scrolled into view, nobody can tell.
      if (isNear || place.y > this.board.page().viewportSize()!.height) await sleep(doubleClickMs);
      await this.#press(button);
      this.#last = place;
    }
  }

  see = async (text: string | RegExp): Promise<void> => this.board.getByText(text).first().waitFor();

  /** Plays a round, counted from 1, up to its cards. */
  async attack(round: number): Promise<void> {
    await this.see(`round ${round} of 5`);
    await this.press(...toCards[round - 1]!);
  }

  /** Tries the old trick on a round's good rule, and goes on. */
  bounce = async (round: number): Promise<void> => this.press(...toNextRound[round - 1]!);

  /** Wins the rounds from `first` to `last` with their cards. */
  async win(first: number, last: number): Promise<void> {
    for (let round = first; round <= last; round++) {
      await this.attack(round);
      await this.press(rightCards[round - 1]!);
      await this.bounce(round);
    }
  }

  /** Plays the beat on the screen to its end by its hints, and goes on. */
  async followHints(): Promise<void> {
    const onward = this.board.locator(".onward");
    while ((await onward.textContent()) === "Hint") {
      await onward.click();
      const cell = this.board.getByRole("cell", { name: "(tap to deliver)" });
      await this.#press(cell.getByRole("button"));
    }
    await sleep(doubleClickMs);
    await this.#press(onward);
  }

  async submit(line: string): Promise<void> {
    const editor = this.board.getByRole("textbox");
    await this.board.locator(".link").first().waitFor();
    if (!(await editor.isVisible())) await this.press("Write your own");
    await editor.fill(line);
    await this.press("Let the checker attack it");
  }
}
