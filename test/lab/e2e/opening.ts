import type { Locator, Page } from "playwright-core";
import { rounds } from "../../../src/course/repair/index.ts";

/** The words of the card that holds in each round of "Beat the checker". */
export const rightCards = [
  "Any two of the three.",
  "Yes, for any plan.",
  "Propose the plan that it has heard of.",
  "Always, unless it has answered a newer attempt.",
  "The one from the newer attempt.",
];

/** The taps that win the first attack. */
export const firstAttack = [/drains from Colaba to Bandra/, /pumps from Dadar to Kurla/];

/** The taps that win the third attack, and the fourth, in which both proposers first have to ask. */
export const thirdAttack = [
  /drains .* to Bandra/,
  /drains .* to Kurla/,
  /pumps .* to Kurla/,
  /pumps .* to Andheri/,
];
export const fourthAttack = [
  ...["Colaba to Bandra", "Colaba to Kurla", "Dadar to Kurla", "Dadar to Andheri"].map(
    (way) => new RegExp(`question from ${way}`),
  ),
  ...thirdAttack,
];

/** The buttons from the checker's surrender to the last screen. */
export const finale = ["Now try the whole council", "More than half."];

/** Every button from the first screen to the last, if the learner plays each attack that can be played. */
export const wholeGame = [firstAttack, [], thirdAttack, fourthAttack, []]
  .flatMap((attack, round) => [
    ...attack,
    "Repair it",
    rightCards[round]!,
    round === 4 ? "Try every order" : "Next round",
  ])
  .concat(finale);

/** A repair in the browser. @param press by default, a click. */
export class RepairOnPage {
  readonly board: Locator;
  readonly #press: (button: Locator) => Promise<void>;

  constructor(page: Page, title = "Beat the checker", press = async (button: Locator) => button.click()) {
    this.board = page.getByRole("region", { name: title });
    this.#press = press;
  }

  button = (name: string | RegExp): Locator => this.board.getByRole("button", { name }).first();

  async press(...names: readonly (string | RegExp)[]): Promise<void> {
    for (const name of names) await this.#press(this.button(name));
  }

  see = async (text: string | RegExp): Promise<void> => this.board.getByText(text).first().waitFor();

  /** Passes over the attack of a round, counted from 1, to its cards. */
  async skipAttack(round: number): Promise<void> {
    await this.see(`round ${round} of 5`);
    if (rounds[round - 1]!.attack.opening) await this.press("Show me");
    await this.press("Repair it");
  }

  /** Wins the rounds from `first` to `last` with their cards. */
  async win(first: number, last: number): Promise<void> {
    for (let round = first; round <= last; round++) {
      await this.skipAttack(round);
      await this.press(rightCards[round - 1]!, round === 5 ? "Try every order" : "Next round");
    }
  }

  async submit(line: string): Promise<void> {
    const editor = this.board.getByRole("textbox");
    await this.board.locator(".link").first().waitFor();
    if (!(await editor.isVisible())) await this.press("Write your own");
    await editor.fill(line);
    await this.press("Let the checker attack it");
  }
}
