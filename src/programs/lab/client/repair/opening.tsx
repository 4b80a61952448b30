/** "Beat the checker": five rounds of attack and repair, and then the names of what the learner has built. */
import { Fragment } from "preact";
import { useMemo, useRef, useState } from "preact/hooks";
import {
  coverageOf,
  defenceWith,
  drawnForRepair,
  openingLevel,
  openingTitle,
  rounds,
} from "../../../../course/repair/index.ts";
import type { PageHost } from "../../host/host.ts";
import type { SavedRepair } from "../../shared/level-results.ts";
import type { LevelProps, Moves } from "../board/props.ts";
import { savedGames, saveLevel } from "../board/results.ts";
import { Shadow } from "../board/shadow.tsx";
import { useHost } from "../ui/loading.tsx";
import { Attacking } from "./attack.tsx";
import type { Backdrop } from "./choose.tsx";
import repairCss from "./repair.css?inline";
import { OwnRule, praiseFor, Repairing, replacedLines, usableRepairs } from "./repairing.tsx";
import { Around, Screen } from "./scene.tsx";
import { Watch } from "./watch.tsx";

export function Opening(props: LevelProps) {
  const host = useHost();
  return (
    <Shadow css={repairCss}>
      <Game host={host} {...props} />
    </Shadow>
  );
}

type Phase =
  | { readonly kind: "attack" | "defence" }
  | { readonly kind: "repair"; readonly backdrop: Backdrop };

function Game({ host, onWin, next }: LevelProps & { readonly host: PageHost }) {
  const [repairs, setRepairs] = useState(() => usableRepairs(savedGames()[openingLevel]?.repairs, rounds));
  const [phase, setPhase] = useState<Phase>({ kind: "attack" });
  const isContinued = useRef(false);
  const tables = repairs.map(({ table }) => table);
  const keep = (changed: readonly SavedRepair[], kind: "attack" | "defence"): void => {
    const isWon = changed.length === rounds.length;
    setRepairs(changed);
    setPhase({ kind });
    saveLevel(host, openingLevel, { moves: [], repairs: changed, best: isWon ? rounds.length : null });
    if (isWon) onWin?.();
  };
  const round = phase.kind === "defence" ? repairs.length - 1 : repairs.length;
  const isOver = round === rounds.length;
  const around = {
    title: openingTitle,
    progress: isOver ? "won" : `round ${round + 1} of ${rounds.length}`,
    columns: 3,
    aside: round > 0 && <RulesSoFar repairs={repairs.slice(0, round)} />,
    isContinued,
  };
  function screen() {
    if (phase.kind === "defence")
      return <Defence repairs={repairs} onDone={() => setPhase({ kind: "attack" })} />;
    if (isOver) return <Ending repairs={repairs} next={next} onRestart={() => keep([], "attack")} />;
    if (phase.kind === "repair") {
      const onPass = (repair: SavedRepair): void => keep([...repairs, repair], "defence");
      return (
        <Repairing
          level={openingLevel}
          repairs={rounds}
          earlier={tables}
          backdrop={phase.backdrop}
          onPass={onPass}
        />
      );
    }
    return (
      <Attacking
        tables={tables}
        savedMoves={(savedGames()[openingLevel]?.moves ?? []) as Moves}
        onMoves={(moves) => saveLevel(host, openingLevel, { moves })}
        onDone={(backdrop) =>
          setPhase({
            kind: "repair",
            backdrop: { ...backdrop, model: drawnForRepair(backdrop.model, tables) },
          })
        }
      />
    );
  }
  return <Around.Provider value={around}>{screen()}</Around.Provider>;
}

interface RulesProps {
  readonly repairs: readonly SavedRepair[];
}

const RulesSoFar = ({ repairs }: RulesProps) => (
  <details class="rules">
    <summary>Your rules so far ({repairs.length})</summary>
    {repairs.map(({ line }, index) => (
      <Fragment key={index}>
        <OwnRule repair={rounds[index]!} line={line} />
        {replacedLines(openingLevel, index, rounds[index]!).map((earlier) => (
          <p key={earlier} class="soft">
            Your earlier rule: <code>{earlier}</code>
          </p>
        ))}
      </Fragment>
    ))}
  </details>
);

function Defence({ repairs, onDone }: RulesProps & { readonly onDone: () => void }) {
  const [round, last] = [repairs.length - 1, repairs.at(-1)!];
  const isLast = repairs.length === rounds.length;
  const briefing = (
    <>
      <OwnRule repair={rounds[round]!} line={last.line} />
      <p>{praiseFor(openingLevel, round, rounds[round]!, last)}</p>
    </>
  );
  return (
    <Watch
      stake="✓ Your rule stops this attack."
      class="replay"
      briefing={briefing}
      {...useMemo(() => defenceWith(repairs.map(({ table }) => table)), [repairs])}
      outcome={<p class="ending met">{rounds[round]!.verdict}</p>}
      next={{ label: isLast ? "What have I built?" : "Next round", act: onDone }}
    />
  );
}

function Ending({
  repairs,
  next,
  onRestart,
}: RulesProps & Pick<LevelProps, "next"> & { readonly onRestart: () => void }) {
  return (
    <Screen stake="You have invented Paxos." class="plain won">
      <div class="speech">
        <p>
          {coverageOf(repairs.at(-1)!.states)} Together they are Paxos, an algorithm with which many databases
          keep their copies in agreement, and this is what they are called:
        </p>
        <dl>
          {repairs.map(({ line }, index) => (
            <div key={index}>
              <dt>{rounds[index]!.term}</dt>
              <dd>
                <OwnRule repair={rounds[index]!} line={line} />
              </dd>
            </div>
          ))}
        </dl>
        <p>
          A search of three voters and three attempts is not a proof. We also numbered the attempts and
          counted each one’s votes separately for you, and nobody ever forgot a vote. Will your rules survive
          a meeting of all 227 of Mumbai’s corporators?
        </p>
      </div>
      <div class="outcome">
        <p class="choices">
          {next && (
            <a href={next} class="primary">
              Find out in the course
            </a>
          )}
          <button type="button" onClick={onRestart}>
            Clear my rules and play again
          </button>
        </p>
      </div>
    </Screen>
  );
}
