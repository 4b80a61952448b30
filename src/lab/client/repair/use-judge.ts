import type { Attack, Repair, Table } from "../../../course/repair/index.ts";
import type { SavedRepair } from "../../shared/level-results.ts";
import { isScripted, recordedAnswer, search, tablesOfCards } from "./checker.ts";
import { useRuleInput, type RuleInput } from "./use-rule-input.ts";

export interface Defeat {
  readonly line: string;
  readonly table: Table;
  readonly attack: Attack;
  /** What the checker says, if the rule is on a card and this is the run that the card speaks of. */
  readonly reply: string | undefined;
}

interface Outcomes {
  readonly onPass: (repair: SavedRepair) => void;
  readonly onDefeat: (defeat: Defeat) => void;
}

const flawNames = { unsafe: "unsafe", stuck: "gets stuck", rigged: "rigged" };

/** Takes the learner's cards and lines to the checker. The repair in question is the first for which `earlier` has no table. */
export function useJudge(
  level: number,
  repairs: readonly Repair[],
  earlier: readonly Table[],
  { onPass, onDefeat }: Outcomes,
): RuleInput {
  const [repair, cardTables] = [repairs[earlier.length]!, tablesOfCards(level, earlier.length)];
  return useRuleInput(repair, cardTables, async (line, table, signal) => {
    const question = { level, tables: [...earlier, table] };
    const verdict = recordedAnswer(question, repairs) ?? (await search(question, signal));
    if (verdict.kind === "holds") {
      onPass({ line, table, states: verdict.states });
      return null;
    }
    const card = repair.cards[cardTables.indexOf(table)];
    const reply = isScripted(level, earlier.length, verdict) ? card?.reply : undefined;
    onDefeat({ line, table, attack: verdict, reply });
    return flawNames[verdict.kind];
  });
}
