/** A level that is played in rounds on the vote sheet. */
import { useMemo, useRef, useState } from "preact/hooks";
import {
  isComplete,
  sheetWithHint,
  type Ending,
  type Game,
  type Round,
} from "../../../course/games/index.ts";
import type { GameLevel } from "../../../course/levels/index.ts";
import { Coloured } from "../player/panels.tsx";
import { Rules, scrollToControls } from "./board.tsx";
import { useRoom } from "./floor.tsx";
import type { LevelProps } from "./props.ts";
import { Shadow } from "./shadow.tsx";
import { SheetView } from "./sheet-view.tsx";
import { useFocusKeeper } from "./use-focus-keeper.ts";
import { useRounds, type Rounds } from "./use-rounds.ts";

/** Loads a game's protocol, and returns the component that plays it. */
export async function loadGameView(level: GameLevel) {
  const game = await level.load();
  return function GameView(props: LevelProps) {
    return (
      <Shadow>
        <Played {...{ level, game }} {...props} />
      </Shadow>
    );
  };
}

interface PlayedProps extends LevelProps {
  readonly level: GameLevel;
  readonly game: Game;
}

function Played({ level, game, onWin, next }: PlayedProps) {
  const rounds = useRounds(level.number, game, onWin);
  const { round, position, taps, help } = rounds;
  const [briefed, setBriefed] = useState(taps.length === 0 ? null : round);
  const board = useFocusKeeper();
  const isBriefing = briefed !== round;
  const classes = ["player board briefed rounds", isBriefing && "reading-rules", position.ending && "over"];
  const title = `Level ${level.number}: ${level.title}`;
  return (
    <section class={classes.filter(Boolean).join(" ")} aria-label={title} ref={board} tabIndex={-1}>
      <Rules
        header={<Header {...{ level, game, rounds }} />}
        briefing={<RoundBriefing {...round} />}
        isBriefing={isBriefing}
        onToggle={() => setBriefed(isBriefing ? round : null)}
        onPlay={() => {
          setBriefed(round);
          scrollToControls(board.current!);
        }}
      />
      <GameSheet {...{ game, rounds }} />
      <p class={position.isRefusal && !help.text ? "caption warning" : "caption"} role="status">
        <Coloured text={help.text ?? position.caption} values={game.values} />
      </p>
      <div class="outcome" role="status">
        {position.ending && <Outcome {...position.ending} />}
        {isComplete(position) && <Onwards {...{ game, rounds, next }} />}
      </div>
      <div class="bar" onClick={() => setBriefed(round)}>
        <Controls {...{ game, rounds }} />
      </div>
    </section>
  );
}

interface PartProps {
  readonly game: Game;
  readonly rounds: Rounds;
}

const Header = ({ level, game, rounds: { round, index } }: PartProps & Pick<PlayedProps, "level">) => (
  <div aria-live="polite">
    <p class="heading soft">
      <span>
        Level {level.number} · {level.title}
      </span>
      <span>
        Round {index + 1} of {game.rounds.length} · {round.title}
      </span>
    </p>
    <p class="stake">{round.goal}</p>
  </div>
);

export const RoundBriefing = ({ briefing, struck }: Round) => (
  <>
    <p>{briefing}</p>
    {struck && (
      <p class="diff">
        <ins>
          <small>no {struck.letter}</small>{" "}
          <s>
            <code>{struck.line}</code>
          </s>
        </ins>
      </p>
    )}
  </>
);

const Outcome = ({ kind, headline, text }: Ending) => (
  <>
    <p class={kind === "lost" ? "ending warning" : "ending met triumph"}>
      {kind === "won" && "✓ "}
      {headline}
    </p>
    <p>{text}</p>
  </>
);

const Onwards = ({ game, rounds: { index, open }, next }: PartProps & Pick<LevelProps, "next">) => (
  <p class="choices">
    {index + 1 < game.rounds.length ? (
      <button type="button" class="primary" onClick={() => open(index + 1)}>
        Next round
      </button>
    ) : (
      next && (
        <a href={next} class="primary">
          Next level
        </a>
      )
    )}
  </p>
);

const Controls = ({ game, rounds: { index, position, taps, help, keep, open } }: PartProps) => (
  <>
    <button type="button" aria-disabled={taps.length === 0} onClick={() => keep(-1)}>
      Undo
    </button>
    <button type="button" aria-disabled={taps.length === 0} onClick={() => keep(0)}>
      Start again
    </button>
    {!isComplete(position) && (
      <button type="button" class="help" onClick={help.act}>
        {help.label}
      </button>
    )}
    <nav aria-label="Rounds">
      <span class="soft">Round</span>
      {game.rounds.map(({ id }, nth) => (
        <button
          key={id}
          type="button"
          aria-label={`Round ${nth + 1}`}
          aria-pressed={nth === index}
          onClick={() => open(nth)}
        >
          {nth + 1}
        </button>
      ))}
    </nav>
  </>
);

function GameSheet({ game: { values }, rounds }: PartProps) {
  const { position, help, play } = rounds;
  const host = useRef<HTMLDivElement>(null);
  const room = useRoom(host);
  const sheet = useMemo(() => sheetWithHint(position, help.tap), [position, help.tap]);
  const targets = position.taps.map(({ id, label, row, column }) => ({
    key: id,
    label,
    row,
    column,
    isTall: row === null,
    onTap: () => play(id),
  }));
  return (
    <div class="floor" ref={host}>
      <div class="side-by-side">{room && <SheetView {...{ sheet, targets, values, room }} />}</div>
    </div>
  );
}
