import { rounds, type Verdict } from "../../../../src/course/repair/index.ts";
import {
  beatsBefore,
  defeatOf,
  testOf,
  type Beat,
  type Position,
  type Tap,
} from "../../../../src/course/repair/play/index.ts";
import { after, tapsAt } from "../../../../src/course/repair/play/position.ts";
import recordedJson from "../../../../src/lab/client/repair/recorded.json" with { type: "json" };
import { runOf } from "../../../../src/tools/board/index.ts";
import { correctTables } from "../support.ts";

const recorded = recordedJson[0] as unknown as { cards: { table: string; verdict: Verdict }[] }[];

/** @param round counted from 1. */
export const tablesBefore = (round: number) => correctTables(rounds.slice(0, round - 1));

/** Every beat that cards can lead to: "4a" and "4b" come before round 4's cards, and the others have the words of their card. */
export const beats: Record<string, Beat> = Object.fromEntries(
  rounds.flatMap(({ cards }, index) => {
    const earlier = tablesBefore(index + 1);
    const trials = recorded[index]!.cards.map(({ table, verdict }, card) => {
      const tables = [...earlier, table];
      const { words, reply } = cards[card]!;
      return [words, verdict.kind === "holds" ? testOf(tables) : defeatOf(verdict, tables, reply)] as const;
    });
    return [
      ...beatsBefore(earlier).map((beat, nth) => [`${index + 1}${"ab"[nth]}`, beat] as const),
      ...trials,
    ];
  }),
);

/** "K2" is the proposal in Kurla's box of attempt 2, "K2?" the question, and "retry" begins an attempt. */
export const nameOf = ([action]: Tap): string =>
  action?.kind === "deliver"
    ? `${" BKA"[action.to]}${action.message.attempt}${action.message.kind === "question" ? "?" : ""}`
    : "retry";

/** The taps with these names, and the position after them. */
export function play({ model }: Beat, names: string): { taps: Tap[]; position: Position } {
  let position = runOf(model);
  const taps = names.split(" ").map((name) => {
    const tap = tapsAt(position).find((one) => nameOf(one) === name);
    if (tap === undefined) throw new Error(`${name} is not offered in "${names}".`);
    position = after(position, tap);
    return tap;
  });
  return { taps, position };
}
