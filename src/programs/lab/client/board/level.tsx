import { useEffect, useMemo, useState } from "preact/hooks";
import {
  levelNumbered,
  possibleMoves,
  replayCorrectly,
  runOf,
  type Level,
  type Puzzle,
} from "../../../../course/board/index.ts";
import { formatCount } from "../../../../text/index.ts";
import { Player } from "../player/player.tsx";
import { Board, type Moves } from "./board.tsx";
import { loadLevel, saveLevel } from "./results.ts";
import { Shadow } from "./shadow.tsx";
import { useAdvice, type Answer } from "./use-advice.ts";

export interface LevelProps {
  readonly onWin?: (() => void) | undefined;
  /** The address of the next level, to be offered after a win. */
  readonly next?: string | undefined;
}

/** Loads a level's protocol, and returns the component that plays it. */
export async function loadLevelView(number: number) {
  const level = levelNumbered(number);
  const puzzle = await level.load();
  return (props: LevelProps) => (
    <Shadow>
      <Game level={level} puzzle={puzzle} {...props} />
    </Shadow>
  );
}

interface GameProps {
  readonly level: Level;
  readonly puzzle: Puzzle;
}

function Game({ level, puzzle, onWin, next }: GameProps & LevelProps) {
  const { model, bug } = puzzle;
  const [moves, setMoves] = useState(() => possibleMoves(model, loadLevel(level.number).moves));
  const run = useMemo(() => runOf(model, moves.flat()), [moves]);
  const isWon = run.broken !== null;
  const replay = useMemo(() => (isWon && bug ? replayCorrectly(run, bug.correctModel) : null), [run]);
  const change = (changed: Moves): void => {
    setMoves(changed);
    saveLevel(level.number, changed, runOf(model, changed.flat()).broken !== null);
  };
  useEffect(() => void (isWon && onWin?.()), [isWon]);
  const success = (
    <>
      <p class="ending met">
        ✓ You broke it in {formatCount(moves.length, "move")}. Par is {level.par}.
      </p>
      <p>{puzzle.explanation}</p>
      {next && <a href={next}>Next level</a>}
    </>
  );
  return (
    <>
      <Board
        title={`Level ${level.number}: ${level.title}`}
        model={model}
        moves={moves}
        onChange={change}
        header={<Briefing level={level} puzzle={puzzle} />}
        onViolation={success}
      >
        {!isWon && <Help level={level} puzzle={puzzle} moves={moves} change={change} />}
        <span class="score">
          {formatCount(moves.length, "move")} · par {level.par}
        </span>
      </Board>
      {replay && <Player playback={replay} />}
    </>
  );
}

function Briefing({ level: { number, title }, puzzle: { goal, briefing, bug } }: GameProps) {
  return (
    <>
      <div>
        <p class="stake">
          <span class="soft">
            Level {number} · {title}.
          </span>{" "}
          {goal}
        </p>
        <p>{briefing}</p>
      </div>
      {bug && (
        <p class="diff">
          <span class="soft">{bug.where}:</span>
          <del>
            <small>correct</small> <code>{bug.correctLine}</code>
          </del>
          <ins>
            <small>here</small> <code>{bug.wrongLine}</code>
          </ins>
        </p>
      )}
    </>
  );
}

interface HelpProps extends GameProps {
  readonly moves: Moves;
  readonly change: (moves: Moves) => void;
}

/** Warns of a lost game unasked. The first hint gives the level's idea, and each later one gives the checker's next move. */
function Help({ level, puzzle, moves, change }: HelpProps) {
  const [isNudged, setIsNudged] = useState(false);
  const [hintedAt, setHintedAt] = useState<Moves | null>(null);
  const advice = useAdvice(level.number, moves, moves.length > 0 || isNudged);
  const isShown = hintedAt === moves || (advice !== null && advice.kind !== "winnable");
  const [label, act] =
    advice?.kind === "lost"
      ? [
          `Take back ${formatCount(moves.length - advice.keep, "move")}`,
          () => change(moves.slice(0, advice.keep)),
        ]
      : isNudged
        ? ["Show a move", () => setHintedAt(moves)]
        : ["Hint", () => setIsNudged(true)];
  return (
    <>
      <button type="button" onClick={act}>
        {label}
      </button>
      <p role="status" class={advice?.kind === "lost" ? "advice warning" : "advice"}>
        {isShown ? adviceText(advice) : isNudged && puzzle.nudge}
      </p>
    </>
  );
}

function adviceText(advice: Answer | null): string {
  switch (advice?.kind) {
    case undefined:
      return "The checker is searching…";
    case "winnable":
      return advice.text;
    case "lost":
      return `Since move ${advice.keep + 1}, this level can no longer be won.`;
    case "failed":
      return `The checker failed, so it cannot advise you. ${advice.message}`;
  }
}
