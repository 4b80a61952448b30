/** "Beat the checker": five rounds of attack and repair, the finale, and the challenges. */
import { useEffect, useRef, useState } from "preact/hooks";
import { labUrl } from "../../../course/levels/index.ts";
import { openingLevel, openingTitle, rounds } from "../../../course/repair/index.ts";
import type { Dare } from "../../../course/repair/play/index.ts";
import { isLevelWon, type SavedRepair } from "../../shared/level-results.ts";
import type { LevelProps } from "../board/props.ts";
import { savedGames, saveLevel } from "../board/results.ts";
import { Shadow } from "../board/shadow.tsx";
import { reloadIfReachable, useLoaded } from "../ui/loading.tsx";
import { ChallengeGame } from "./challenge.tsx";
import cityCss from "./city.css?inline";
import type { FinaleProps } from "./finale.tsx";
import openingCss from "./opening.css?inline";
import repairCss from "./repair.css?inline";
import { Round } from "./round.tsx";
import { usableRepairs } from "./saved-rules.ts";
import { Around, Screen } from "./screen.tsx";

export function Opening(props: LevelProps) {
  return (
    <Shadow css={repairCss + openingCss + cityCss}>
      <Game {...props} />
    </Shadow>
  );
}

/** The finale, which is loaded later, judges whatever follows five usable rules. */
function savedRules(): readonly SavedRepair[] {
  const saved = savedGames()[openingLevel]?.repairs ?? [];
  const usable = usableRepairs(saved, rounds);
  return usable.length === rounds.length ? saved : usable;
}

function Game({ onWin, next, home = labUrl, dare: linked }: LevelProps) {
  const [repairs, setRepairs] = useState(savedRules);
  // A rule is saved before its round has ended.
  const [round, setRound] = useState(Math.min(repairs.length, rounds.length));
  const [isFresh, setIsFresh] = useState(false);
  const [dare, setDare] = useState<Dare | undefined>(linked);
  const isContinued = useRef(false);
  const keep = (changed: readonly SavedRepair[]): void => {
    setRepairs(changed);
    saveLevel(openingLevel, { moves: [], repairs: changed });
  };
  const win = (): void => {
    saveLevel(openingLevel, { best: rounds.length });
    onWin?.();
  };
  useEffect(() => {
    // A reload during the last round's test has skipped its end.
    if (round === rounds.length && !isLevelWon(savedGames(), openingLevel)) win();
  }, []);
  function screen() {
    if (dare)
      return (
        <ChallengeGame {...{ dare, home }} hasRules={repairs.length > 0} onDone={() => setDare(undefined)} />
      );
    if (round === rounds.length) {
      const onChange = (changed: readonly SavedRepair[]): void => {
        keep(changed);
        setIsFresh(false);
        if (changed.length === 0) setRound(0);
      };
      return (
        <LazyFinale
          {...{ repairs, next, isFresh, onChange }}
          onChallenge={(challenge) => setDare({ challenge })}
        />
      );
    }
    const earlier = repairs.slice(0, round);
    const onDone = (): void => {
      setRound(round + 1);
      setIsFresh(true);
      if (round + 1 === rounds.length) win();
    };
    return (
      <Round key={round} repairs={earlier} onPass={(rule) => keep([...earlier, rule])} onDone={onDone} />
    );
  }
  const progress = dare ? "a challenge" : <Progress round={round} isWon={repairs.length > rounds.length} />;
  return <Around.Provider value={{ title: openingTitle, progress, isContinued }}>{screen()}</Around.Provider>;
}

const Progress = ({ round, isWon }: { readonly round: number; readonly isWon: boolean }) => (
  <>
    {rounds.map((_, index) => (
      <i key={index} class={index < round ? "done" : index === round ? "now" : undefined} />
    ))}{" "}
    {round < rounds.length ? `round ${round + 1} of ${rounds.length}` : isWon ? "won" : "one more question"}
  </>
);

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
