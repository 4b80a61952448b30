/** The rules that the learner has supplied, as the page finds them saved and speaks of them. */
import {
  isTableOf,
  tableOf,
  type Repair,
  type RuleQuestion,
  type Table,
} from "../../../course/repair/index.ts";
import type { SavedRepair } from "../../shared/level-results.ts";
import { savedGames } from "../board/results.ts";

/** The saved rules up to the first that does not fit its repair, as in a damaged file. */
export function usableRepairs(
  saved: readonly SavedRepair[] = [],
  repairs: readonly RuleQuestion[],
): readonly SavedRepair[] {
  const misfit = saved.findIndex(
    ({ table }, index) => !repairs[index] || !isTableOf(repairs[index].rule, table),
  );
  return misfit === -1 ? saved : saved.slice(0, misfit);
}

/** The lines that the learner once typed for a repair, and has since replaced or cleared. */
export const replacedLines = (level: number, round: number, { cards }: RuleQuestion): readonly string[] =>
  (savedGames()[level]?.replaced ?? [])
    .filter((rule) => rule.round === round && !cards.some(({ line }) => line === rule.line))
    .map(({ line }) => line);

/** What to add about a rule that has passed, if it does not do what ours does. */
export const unusualRule = ({ rule }: Repair, table: Table): string =>
  table === tableOf(rule, rule.correct) ? "" : "That is not the usual rule, but it works.";
