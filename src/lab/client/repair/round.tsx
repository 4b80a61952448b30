/** A round of the opening game: the player breaks the rules so far, and then tries rules until one of them stops the trick. */
import { useMemo, useState } from "preact/hooks";
import { openingLevel, rounds, type Table } from "../../../course/repair/index.ts";
import {
  beatsBefore,
  briefingOn,
  canEnd,
  colabasView,
  defeatOf,
  finalSheet,
  movesToSave,
  resumed,
  sandbags,
  testOf,
  type Beat,
  type Moment,
  type Position,
  type Tap,
} from "../../../course/repair/play/index.ts";
import type { SavedRepair } from "../../shared/level-results.ts";
import { savedGames, saveLevel } from "../board/results.ts";
import { Choose } from "./choose.tsx";
import { City, Voice } from "./city.tsx";
import { Play, type Dressing } from "./play.tsx";
import { Program } from "./program.tsx";
import { replacedLines, unusualRule } from "./saved-rules.ts";
import { useJudge } from "./use-judge.ts";

interface RoundProps {
  /** The rules of the earlier rounds. */
  readonly repairs: readonly SavedRepair[];
  /** Called as soon as the checker has passed a rule, so that it is saved. The player learns that only by testing it. */
  readonly onPass: (repair: SavedRepair) => void;
  readonly onDone: () => void;
}

export function Round(props: RoundProps) {
  const round = props.repairs.length;
  const tables = props.repairs.map(({ table }) => table);
  const [beats] = useState(() => {
    const saved = (savedGames()[openingLevel]?.moves ?? []) as readonly Tap[];
    return beatsBefore(tables).map((beat, index) => resumed(beat, round, index === 0 ? saved : []));
  });
  const [ends, setEnds] = useState<readonly Position[]>([]);
  const current = beats[ends.length];
  if (current === undefined) return <Cards {...props} tables={tables} end={ends.at(-1)} />;
  const save = (taps: readonly Tap[]): void =>
    saveLevel(openingLevel, { moves: movesToSave(current.beat, round, taps) });
  return (
    <Play
      key={ends.length}
      beat={current.beat}
      savedTaps={current.taps}
      {...(ends.length === 0 && { onTaps: save })}
      hints={round === 0 ? "at once" : undefined}
      dress={round === 0 ? (moment) => firstScreen(current.beat, moment) : () => rulesOf(props.repairs)}
      onDone={(end) => setEnds([...ends, end])}
    />
  );
}

/** The checker has not appeared yet, so the story is told in plain words. */
function firstScreen(beat: Beat, { state, headline, says }: Moment): Dressing {
  const isPlaying = state === "playing";
  return {
    class: "first",
    headline: isPlaying ? ["One flood. Two plans.", "Money for one."] : headline,
    narration: (
      <>
        <p>{isPlaying ? beat.says : says}</p>
        {state !== "lost" && (
          <p class="challenge">{isPlaying ? headline[0] : "Now write rules that nobody can break."}</p>
        )}
      </>
    ),
  };
}

const rulesOf = (repairs: readonly Pick<SavedRepair, "line">[]): Dressing => ({
  sandbags: sandbags.slice(0, repairs.length),
  rules: <Program lines={repairs.map(({ line }) => line)} />,
});

type CardsProps = RoundProps & { readonly tables: readonly Table[]; readonly end: Position | undefined };

function Cards({ repairs, tables, end, onPass, onDone }: CardsProps) {
  const round = rounds[tables.length]!;
  const [trial, setTrial] = useState<{ beat: Beat; line: string; table: Table } | null>(null);
  const input = useJudge(openingLevel, rounds, tables, {
    onPass(repair) {
      onPass(repair);
      const beat = testOf([...tables, repair.table]);
      // An unusual rule can make the old trick impossible to begin.
      if (canEnd(beat)) setTrial({ beat, ...repair });
      else onDone();
    },
    onDefeat: ({ attack, reply, ...rule }) =>
      setTrial({ beat: defeatOf(attack, [...tables, rule.table], reply), ...rule }),
  });
  const { says, position, isColabasView } = useMemo(() => briefingOn(tables, end), [end]);
  if (trial === null)
    return (
      <City
        headline={[round.question]}
        class="choosing"
        speech={
          <>
            <Voice says={says} mood="sly" />
            <Choose {...input} replaced={replacedLines(openingLevel, tables.length, round)} />
          </>
        }
        isFinal={!isColabasView}
        sandbags={sandbags.slice(0, tables.length)}
        sheet={isColabasView ? colabasView(position, true) : finalSheet(position, 0, true)}
      />
    );
  const { beat, line, table } = trial;
  const words = round.cards.find((card) => card.line === line)?.words;
  const dress = ({ state }: Moment): Dressing => {
    const hasPassed = state === "over" && beat.kind === "test";
    return {
      ...rulesOf(hasPassed ? [...repairs, trial] : repairs),
      remark: (
        <p class="own-rule">
          <span>
            {round.question} {words ? <strong>{words}</strong> : <code>{line}</code>}{" "}
            {hasPassed && unusualRule(round, table)}
          </span>
        </p>
      ),
    };
  };
  return <Play {...{ beat, dress }} onDone={beat.kind === "test" ? onDone : () => setTrial(null)} />;
}
