/** One repair: the learner proposes rules, and watches the checker defeat them, until one of them holds. */
import { useMemo, useState } from "preact/hooks";
import {
  isTableOf,
  tableOf,
  type Attack,
  type Repair,
  type RuleQuestion,
  type Table,
  type Verdict,
} from "../../../course/repair/index.ts";
import type { SavedRepair } from "../../shared/level-results.ts";
import { savedGames } from "../board/results.ts";
import { isScripted, recordedAnswer, search, tablesOfCards } from "./checker.ts";
import { Choose } from "./choose.tsx";
import { Scene, useFrame, type Backdrop } from "./scene.tsx";
import { useRuleInput } from "./use-rule-input.ts";
import { Watch } from "./watch.tsx";

interface RepairingProps {
  readonly level: number;
  /** All of the game's repairs. The current one is the first without a table. */
  readonly repairs: readonly Repair[];
  readonly earlier: readonly Table[];
  readonly backdrop: Backdrop;
  readonly onPass: (repair: SavedRepair) => void;
}

interface Defeat {
  readonly line: string;
  readonly table: Table;
  readonly attack: Attack;
}

const flawNames = { unsafe: "unsafe", stuck: "gets stuck", rigged: "rigged" };

export function Repairing({ level, repairs, earlier, backdrop, onPass }: RepairingProps) {
  const repair = repairs[earlier.length]!;
  const cardTables = tablesOfCards(level, earlier.length);
  const [defeat, setDefeat] = useState<Defeat | null>(null);
  const input = useRuleInput(repair, cardTables, async (line, table, signal) => {
    const question = { level, task: "judge", tables: [...earlier, table] } as const;
    const verdict: Verdict = recordedAnswer(question, repairs) ?? (await search(question, signal));
    if (verdict.kind === "holds") onPass({ line, table, states: verdict.states });
    else setDefeat({ line, table, attack: verdict });
    return verdict.kind === "holds" ? null : flawNames[verdict.kind];
  });
  const game = useFrame(backdrop, backdrop.count);
  if (defeat === null) {
    const briefing = (
      <>
        <p>{repair.briefing}</p>
        <Choose {...input} replaced={replacedLines(level, earlier.length, repair)} />
      </>
    );
    const { seenBy } = backdrop;
    const sheet = { seenBy, hasVerdicts: seenBy === undefined };
    return (
      <Scene stake={repair.question} class="choosing" caption="" {...{ game, briefing, sheet }} isGuilty />
    );
  }
  const card = repair.cards[cardTables.indexOf(defeat.table)];
  const reply = isScripted(level, earlier.length, defeat.attack) ? card?.reply : undefined;
  return <Counterattack {...{ repair, earlier, reply }} {...defeat} onDone={() => setDefeat(null)} />;
}

/** The lines that the learner once typed for a repair, and has since replaced or cleared. */
export const replacedLines = (level: number, round: number, { cards }: RuleQuestion): readonly string[] =>
  (savedGames()[level]?.replaced ?? [])
    .filter((rule) => rule.round === round && !cards.some(({ line }) => line === rule.line))
    .map(({ line }) => line);

interface CounterattackProps extends Defeat, Pick<RepairingProps, "earlier"> {
  readonly repair: Repair;
  readonly reply: string | undefined;
  readonly onDone: () => void;
}

function Counterattack({ repair, earlier, line, table, attack, reply, onDone }: CounterattackProps) {
  const model = useMemo(() => repair.modelOf([...earlier, table], attack.setting as never), [attack]);
  const outcome = (
    <>
      <p class="ending harmful">✕ {repair.flaws[attack.kind]}</p>
      {reply && <p>{reply}</p>}
    </>
  );
  return (
    <Watch
      stake="The checker has found a way to beat your rule."
      briefing={<OwnRule repair={repair} line={line} />}
      {...{ model, outcome, line }}
      isAttack
      taps={attack.taps}
      turn={attack.turn}
      turnLabel="Your rule makes the difference here."
      next={{ label: "Try another rule", act: onDone }}
    />
  );
}

/** A rule under its question, in words if it is on a card. */
export function OwnRule({ repair, line }: { readonly repair: Repair; readonly line: string }) {
  const words = repair.cards.find((card) => card.line === line)?.words;
  return (
    <p class="own-rule">
      <span>
        {repair.question} {words && <strong>{words}</strong>}
      </span>
      <code>
        {repair.rule.name}: {line}
      </code>
    </p>
  );
}

/** What the checker says of a rule that holds. */
export function praiseFor(
  level: number,
  round: number,
  { cards, rule }: Repair,
  { table }: SavedRepair,
): string {
  const usual = tableOf(rule, rule.correct);
  const { words, reply } = cards[tablesOfCards(level, round).indexOf(usual)]!;
  return table === usual
    ? reply
    : `That is not the usual rule, but it works. The usual answer is “${words}” ${reply}`;
}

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
