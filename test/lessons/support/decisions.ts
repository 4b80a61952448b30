import type { Playback } from "../../../src/figures/playback/data.ts";
import type { Notebook } from "../../../src/kernel/ipynb/index.ts";
import { gameType, plainText } from "../../../src/kernel/ipynb/lesson.ts";
import { questionOf } from "../lessons.ts";
import { playsOf } from "./plays.ts";

/** A question, or one decision in a game. */
export interface Decision {
  readonly choices: readonly string[];
  readonly right: string;
}

export const questionsOf = ({ cells }: Notebook): readonly Decision[] =>
  cells.flatMap((cell) => {
    const question = questionOf(cell);
    const choices = question?.choices.map(plainText) ?? [];
    return question === null ? [] : [{ choices, right: choices[question.right]! }];
  });

/** The decisions on the way to winning each of the lesson's stored games. */
export const gameDecisionsOf = ({ cells }: Notebook): readonly Decision[] =>
  cells.flatMap((cell) =>
    (cell.cell_type === "code" ? cell.outputs : []).flatMap((output) => {
      const game = "data" in output ? output.data[gameType] : undefined;
      if (typeof game !== "string") return [];
      const plays = playsOf(JSON.parse(game) as Playback);
      const won = plays.find(({ ending }) => ending.grade === "met")!.answers;
      return won.map((right, nth) => {
        const sofar = plays.filter(({ answers }) =>
          won.slice(0, nth).every((one, at) => answers[at] === one),
        );
        return { choices: [...new Set(sofar.map(({ answers }) => answers[nth]!))], right };
      });
    }),
  );

/** Narrows a decision down to the choices among which a student who knows nothing would guess. */
export type Strategy = (choices: readonly string[]) => readonly string[];

/**
 * How often a strategy is right, and how often a blind guess would be, over the decisions that it narrows down.
 * `deviations` is the difference in standard deviations of the blind guess.
 */
export function scoreOf(strategy: Strategy, decisions: readonly Decision[]) {
  let [count, right, chance, variance] = [0, 0, 0, 0];
  for (const decision of decisions) {
    const [picked, all] = [strategy(decision.choices), decision.choices.length];
    if (picked.length === 0 || picked.length === all) continue;
    count += 1;
    right += picked.includes(decision.right) ? 1 / picked.length : 0;
    chance += 1 / all;
    variance += 1 / (all * picked.length) - 1 / all ** 2;
  }
  return { count, right, chance, deviations: count === 0 ? 0 : (right - chance) / Math.sqrt(variance) };
}

const byLength =
  (pick: (...lengths: number[]) => number): Strategy =>
  (choices) =>
    choices.filter(({ length }) => length === pick(...choices.map((choice) => choice.length)));

const reason = /\b(?:because|since|so that)\b|: /i;
const caution =
  /^(?:no|nothing|neither|not yet|wait|refuse|reject|ignore|stay|keep|hold|do not|do nothing|don[’']t)\b/i;

export const strategies: Readonly<Record<string, Strategy>> = {
  "the shortest choice": byLength(Math.min),
  "the longest choice": byLength(Math.max),
  "a choice without a reason": (choices) => choices.filter((choice) => !reason.test(choice)),
  "the first choice": (choices) => choices.slice(0, 1),
  "the last choice": (choices) => choices.slice(-1),
  "a choice that refuses or waits": (choices) => choices.filter((choice) => caution.test(choice)),
};
