import { useMemo, useState } from "preact/hooks";
import {
  levelNumbered,
  possibleMoves,
  replayCorrectly,
  runOf,
  type Level,
  type Puzzle,
} from "../../../../course/board/index.ts";
import { formatCount } from "../../../../text/index.ts";
import type { PageHost } from "../../host/host.ts";
import { Board } from "./board.tsx";
import type { BoardProps, Moves } from "./props.ts";
import { useHost } from "../ui/loading.tsx";
import { savedGames, saveLevel } from "./results.ts";
import { Shadow } from "./shadow.tsx";
import { useHelp } from "./use-help.ts";

export interface LevelProps {
  /** Called on the winning move, but not when a game that was won earlier is restored. */
  readonly onWin?: (() => void) | undefined;
  /** The address of the next level, to be offered after a win. */
  readonly next?: string | undefined;
}

/** Loads a level's protocol, and returns the component that plays it. */
export async function loadLevelView(number: number) {
  const level = levelNumbered(number);
  const puzzle = await level.load();
  return function LevelView(props: LevelProps) {
    const host = useHost();
    return (
      <Shadow>
        <Game host={host} level={level} puzzle={puzzle} {...props} />
      </Shadow>
    );
  };
}

interface GameProps {
  readonly host: PageHost;
  readonly level: Level;
  readonly puzzle: Puzzle;
}

function Game({ host, level, puzzle, onWin, next }: GameProps & LevelProps) {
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
    const wins = runOf(model, changed.flat()).broken !== null;
    saveLevel(host, level.number, changed, wins);
    if (wins) onWin?.();
  };
  const help = useHelp(level, puzzle, moves, isWon, change);
  const isShortened = moves === restored && restored.length < saved.length;
  const header = (
    <>
      <p class="heading soft">
        <span>
          Level {level.number} · {level.title}
        </span>
        <span class="score">
          {formatCount(moves.length, "move")} · par {level.par}
        </span>
      </p>
      <p class="stake">{replay ? "The same moves, on the correct code" : puzzle.goal}</p>
    </>
  );
  const success = (
    <>
      {!replay && <p class="ending met">✓ You broke it in {formatCount(moves.length, "move")}.</p>}
      <p>{puzzle.explanation}</p>
      <p class="choices">
        {bug && (
          <button
            type="button"
            class={replay ? "" : "primary"}
            onClick={() => setReplay(replay ? undefined : replayCorrectly(run, bug.correctModel))}
          >
            {replay ? "Back to your run" : "Try the correct code"}
          </button>
        )}
        {next && (
          <a href={next} class={replay || !bug ? "primary" : ""}>
            Next level
          </a>
        )}
      </p>
    </>
  );
  return (
    <Board
      title={`Level ${level.number}: ${level.title}`}
      {...{ model, moves, header, replay }}
      columns={puzzle.columns}
      onChange={change}
      briefing={<Briefing {...puzzle} />}
      advice={help.advice ?? (isShortened ? shortenedGame : undefined)}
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

const shortenedGame = {
  text: "Your saved game no longer fits this level, so it resumes after its last possible move.",
};

function Briefing({ briefing, bug }: Puzzle) {
  return (
    <>
      <p>{briefing}</p>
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
