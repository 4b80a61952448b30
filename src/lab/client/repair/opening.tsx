/** "Beat the checker": five rounds of attack and repair, and then the finale. */
import { useMemo, useRef, useState } from "preact/hooks";
import {
  defenceWith,
  drawnForRepair,
  openingLevel,
  openingTitle,
  rounds,
} from "../../../course/repair/index.ts";
import type { SavedRepair } from "../../shared/level-results.ts";
import type { LevelProps, Moves } from "../board/props.ts";
import { savedGames, saveLevel } from "../board/results.ts";
import { Shadow } from "../board/shadow.tsx";
import { reloadIfReachable, useLoaded } from "../ui/loading.tsx";
import { Attacking } from "./attack.tsx";
import type { FinaleProps } from "./finale.tsx";
import openingCss from "./opening.css?inline";
import { Program } from "./program.tsx";
import repairCss from "./repair.css?inline";
import { OwnRule, praiseFor, Repairing, usableRepairs } from "./repairing.tsx";
import { Around, Screen, type Backdrop, type Trial } from "./scene.tsx";
import { Watch } from "./watch.tsx";

export function Opening(props: LevelProps) {
  return (
    <Shadow css={repairCss + openingCss}>
      <Game {...props} />
    </Shadow>
  );
}

type Phase =
  | { readonly kind: "attack" | "defence"; readonly isFresh?: boolean }
  | { readonly kind: "repair"; readonly backdrop: Backdrop };

/** The finale, which is loaded later, judges whatever follows five usable rules. */
function savedRules(): readonly SavedRepair[] {
  const saved = savedGames()[openingLevel]?.repairs ?? [];
  const usable = usableRepairs(saved, rounds);
  return usable.length === rounds.length ? saved : usable;
}

function Game({ onWin, next }: LevelProps) {
  const [repairs, setRepairs] = useState(savedRules);
  const [phase, setPhase] = useState<Phase>({ kind: "attack" });
  const isContinued = useRef(false);
  const tables = repairs.map(({ table }) => table);
  const keep = (changed: readonly SavedRepair[], kind: "attack" | "defence"): void => {
    const isWon = changed.length === rounds.length;
    setRepairs(changed);
    setPhase({ kind });
    saveLevel(openingLevel, { moves: [], repairs: changed, best: isWon ? rounds.length : null });
    if (isWon) onWin?.();
  };
  const round = phase.kind === "defence" ? repairs.length - 1 : repairs.length;
  const lines = repairs.map(({ line }) => line);
  const aside = ({ line = lines[round], isGuilty }: Trial) => (
    <Program
      lines={[...lines.slice(0, round), line ?? rounds[round]!.missingLine]}
      isLastOurs={line === undefined}
      guilty={isGuilty ? round : undefined}
    />
  );
  const around = {
    title: openingTitle,
    progress: <Progress round={round} isWon={repairs.length > rounds.length} />,
    aside,
    isContinued,
  };
  function screen() {
    if (phase.kind === "defence")
      return <Defence repairs={repairs} onDone={() => setPhase({ kind: "attack", isFresh: true })} />;
    if (round >= rounds.length) {
      const isFresh = phase.kind === "attack" && phase.isFresh === true;
      return <LazyFinale {...{ repairs, next, isFresh }} onChange={(changed) => keep(changed, "attack")} />;
    }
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
        onMoves={(moves) => saveLevel(openingLevel, { moves })}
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

const Progress = ({ round, isWon }: { readonly round: number; readonly isWon: boolean }) => (
  <>
    {rounds.map((_, index) => (
      <i key={index} class={index < round ? "done" : index === round ? "now" : undefined} />
    ))}{" "}
    {round < rounds.length ? `round ${round + 1} of ${rounds.length}` : isWon ? "won" : "one more question"}
  </>
);

function Defence({ repairs, onDone }: Pick<FinaleProps, "repairs"> & { readonly onDone: () => void }) {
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
      turn={rounds[round]!.insight}
      turnLabel="This is all that Colaba knows."
      outcome={<p class="ending met">{rounds[round]!.verdict}</p>}
      next={{ label: isLast ? "Try every order" : "Next round", act: onDone }}
    />
  );
}

/** The finale needs the simulator, which the first screen should not wait for. */
function LazyFinale(props: FinaleProps) {
  const { state, retry } = useLoaded(async () => (await import("./finale.tsx")).Finale, "finale");
  if (state.kind === "ready") return <state.value {...props} />;
  if (state.kind === "loading") return <div class="finale" aria-busy="true" />;
  return (
    <Screen stake="You beat the checker." class="plain">
      <p class="speech" role="alert">
        The end of the game could not be loaded. {state.message}
        <button type="button" onClick={() => void reloadIfReachable().then(retry)}>
          Try again
        </button>
      </p>
    </Screen>
  );
}
