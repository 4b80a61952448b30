/** The repair that follows the win of a level of Raft. It is loaded only for the levels that have one. */
import { useState } from "preact/hooks";
import { levelRepairs, tableOf, type Repair } from "../../../course/repair/index.ts";
import type { SavedRepair } from "../../shared/level-results.ts";
import { tablesOfCards } from "./checker.ts";
import { Choose } from "./choose.tsx";
import repairCss from "./repair.css?inline";
import { replacedLines, unusualRule, usableRepairs } from "./saved-rules.ts";
import { Around } from "./screen.tsx";
import { useFrame, type Shown } from "./use-frame.ts";
import { useJudge, type Defeat } from "./use-judge.ts";
import { Scene, Watch } from "./watch.tsx";

interface LevelRepairProps {
  readonly title: string;
  /** The run that made the repair necessary. */
  readonly backdrop: Shown;
  readonly onPass: (repair: SavedRepair) => void;
  readonly onBack: () => void;
}

export type LevelRepair = ReturnType<typeof levelRepair>;

export const levelRepair = (level: number, repair = levelRepairs[level]!) => ({
  css: repairCss,
  restore: (saved: readonly SavedRepair[] | undefined) => usableRepairs(saved, [repair])[0],
  praise({ table, states }: SavedRepair): string {
    const { rule, cards } = repair;
    const { words, reply } = cards[tablesOfCards(level, 0).indexOf(tableOf(rule, rule.correct))]!;
    const unusual = unusualRule(repair, table);
    return (
      `${unusual && `${unusual} The usual answer is “${words}” `}${reply} ` +
      `The checker found no flaw in ${states.toLocaleString("en")} states, with three servers and short logs.`
    );
  },
  View: (props: LevelRepairProps) => (
    <Around.Provider value={{ title: props.title, progress: "the repair", isContinued: { current: true } }}>
      <Repairing {...props} {...{ level, repair }} />
    </Around.Provider>
  ),
});

type RepairingProps = LevelRepairProps & { readonly level: number; readonly repair: Repair };

/** The learner proposes rules, and watches the checker defeat them, until one of them holds. */
function Repairing({ level, repair, backdrop, onPass, onBack }: RepairingProps) {
  const [defeat, onDefeat] = useState<Defeat | null>(null);
  const input = useJudge(level, [repair], [], { onPass, onDefeat });
  const game = useFrame(backdrop, backdrop.taps.length);
  if (defeat !== null) return <Watch {...{ repair, defeat, onBack }} onDone={() => onDefeat(null)} />;
  const briefing = (
    <>
      <p>{repair.briefing}</p>
      <Choose {...input} replaced={replacedLines(level, 0, repair)} />
    </>
  );
  return <Scene stake={repair.question} class="choosing" caption="" {...{ game, briefing, onBack }} />;
}
