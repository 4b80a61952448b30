import { useMemo, useState } from "preact/hooks";
import { lensOf, possibleMoves, replayCorrectly, runOf, tapsIn } from "../../../tools/board/index.ts";
import { levelNumbered, type Level, type Puzzle } from "../../../course/levels/index.ts";
import { formatCount } from "../../../text/index.ts";
import type { SavedRepair } from "../../shared/level-results.ts";
import type { LevelRepair } from "../repair/level-repair.tsx";
import { Board } from "./board.tsx";
import { Briefing } from "./briefing.tsx";
import type { BoardProps, LevelProps, Moves } from "./props.ts";
import { savedGames, saveLevel, shortenedGame } from "./results.ts";
import { Shadow } from "./shadow.tsx";
import { useHelp } from "./use-help.ts";

/** Loads a level's protocol, and returns the component that plays it. */
export async function loadLevelView(number: number) {
  const level = levelNumbered(number);
  const puzzle = await level.load();
  const hasRepair = puzzle.bug !== undefined && puzzle.bug.correctLine === undefined;
  const repair = hasRepair ? (await import("../repair/level-repair.tsx")).levelRepair(number) : null;
  return function LevelView(props: LevelProps) {
    return (
      <Shadow css={repair?.css}>
        <Game level={level} puzzle={puzzle} repair={repair} {...props} />
      </Shadow>
    );
  };
}

interface GameProps {
  readonly level: Level;
  readonly puzzle: Puzzle;
  readonly repair: LevelRepair | null;
}

function Game({ level, puzzle, repair, onWin, next }: GameProps & LevelProps) {
  const { model, bug } = puzzle;
  const [saved] = useState(() => (savedGames()[level.number]?.moves ?? []) as Moves);
  const [restored] = useState(() => possibleMoves(model, saved));
  const [moves, setMoves] = useState(restored);
  const run = useMemo(() => runOf(model, moves.flat()), [moves]);
  const isWon = run.broken !== null;
  const [replay, setReplay] = useState<BoardProps["replay"]>();
  const change = (changed: Moves): void => {
    setMoves(changed);
    setReplay(undefined);
    setHasJustPassed(false);
    const wins = runOf(model, changed.flat()).broken !== null;
    saveLevel(level.number, { moves: changed, best: wins ? changed.length : null });
    if (wins) onWin?.();
  };
  const help = useHelp(level, puzzle, moves, isWon, change);
  const [passed, setPassed] = useState(() => repair?.restore(savedGames()[level.number]?.repairs));
  const [hasJustPassed, setHasJustPassed] = useState(false);
  const [isRepairing, setIsRepairing] = useState(false);
  const tryCorrectCode = (): void => setReplay(replay ? undefined : replayCorrectly(run, bug!.correctModel));
  const title = `Level ${level.number}: ${level.title}`;
  if (repair && isRepairing) {
    const taps = tapsIn(moves);
    const onPass = (own: SavedRepair): void => {
      saveLevel(level.number, { repairs: [own] });
      setPassed(own);
      setHasJustPassed(true);
      setReplay(replayCorrectly(run, bug!.correctModel));
      setIsRepairing(false);
    };
    const backdrop = { model, taps };
    return <repair.View {...{ title, backdrop, onPass }} onBack={() => setIsRepairing(false)} />;
  }
  const isShortened = moves === restored && restored.length < saved.length;
  const goal = replay ? "The same moves, on the correct code" : puzzle.goal;
  const success = (
    <Success
      {...{ puzzle, next, tryCorrectCode }}
      headline={replay ? null : `✓ You broke it in ${formatCount(moves.length, "move")}.`}
      praise={hasJustPassed ? repair!.praise(passed!) : undefined}
      needsRepair={repair !== null && passed === undefined}
      onRepair={repair ? () => setIsRepairing(true) : undefined}
    />
  );
  return (
    <Board
      {...{ title, model, moves, replay }}
      header={<Header level={level} moves={moves} goal={goal} />}
      columns={puzzle.columns}
      sheet={puzzle.ballots ?? lensOf(model) !== undefined}
      onChange={change}
      briefing={<Briefing {...puzzle} ownLine={passed?.line} />}
      advice={help.advice ?? (isShortened ? { text: shortenedGame } : undefined)}
      onViolation={success}
    >
      {!isWon && (
        <button type="button" class="help" onClick={help.act}>
          {help.label}
        </button>
      )}
    </Board>
  );
}

interface HeaderProps {
  readonly level: Level;
  readonly moves: Moves;
  readonly goal: string;
}

const Header = ({ level, moves, goal }: HeaderProps) => (
  <>
    <p class="heading soft">
      <span>
        Level {level.number} · {level.title}
      </span>
      <span class="score">
        {formatCount(moves.length, "move")} · aim for {level.par}
      </span>
    </p>
    <p class="stake">{goal}</p>
  </>
);

interface SuccessProps extends Pick<LevelProps, "next"> {
  readonly puzzle: Puzzle;
  /** Null while the moves are shown on the correct code. */
  readonly headline: string | null;
  readonly tryCorrectCode: () => void;
  readonly onRepair: (() => void) | undefined;
  readonly needsRepair: boolean;
  /** The verdict on a repair that has just passed. */
  readonly praise: string | undefined;
}

function Success({ puzzle, headline, praise, next, tryCorrectCode, onRepair, needsRepair }: SuccessProps) {
  const isFinished = headline === null || !puzzle.bug;
  return (
    <>
      {(praise ?? headline) && <p class="ending met triumph">{praise ? "✓ Your rule holds." : headline}</p>}
      <p>{praise ?? puzzle.explanation}</p>
      <p class="choices">
        {puzzle.bug && !needsRepair && (
          <button type="button" class={isFinished ? "" : "primary"} onClick={tryCorrectCode}>
            {headline ? "Try the correct code" : "Back to your run"}
          </button>
        )}
        {onRepair && headline && (
          <button type="button" class={needsRepair ? "primary" : ""} onClick={onRepair}>
            {needsRepair ? "Repair it" : "Try another rule"}
          </button>
        )}
        {next && (
          <a href={next} class={isFinished ? "primary" : ""}>
            Next level
          </a>
        )}
      </p>
    </>
  );
}
