/** A game on a slide: each round's rules, and then its shortest solution, one tap at a press. */
import { useMemo } from "preact/hooks";
import { positionsAlong, solutionFrom, type Game } from "../../../course/games/index.ts";
import { RoundBriefing } from "../board/game.tsx";
import { FittedSheet } from "../player/fitted-sheet.tsx";
import { Coloured } from "../player/panels.tsx";
import { Fit } from "./canvas.tsx";
import { useBeats, useStatus, type Clicker } from "./clicker.ts";

/** A long solution repeats itself, so only its beginning and its end are shown. */
const [firstTaps, lastTaps] = [4, 2];

/** @param only the one round to show. */
function stepsOf({ rounds }: Game, only: number | undefined) {
  if (only !== undefined && rounds[only] === undefined)
    throw new RangeError(`This level has only ${rounds.length} rounds.`);
  return (only === undefined ? rounds : [rounds[only]!]).flatMap((round) => {
    const taps = solutionFrom(round.start)!.map(({ id }) => id);
    return positionsAlong(round.start, taps)
      .map((position, count) => ({ round, position, count, status: `tap ${count} of ${taps.length}` }))
      .filter(({ count }) => count <= firstTaps || count > taps.length - lastTaps);
  });
}

interface GameSlideProps {
  readonly game: Game;
  readonly only: number | undefined;
  readonly clicker: Clicker;
}

export function GameSlide({ game, only, clicker }: GameSlideProps) {
  const steps = useMemo(() => stepsOf(game, only), [game, only]);
  const [at] = useBeats(clicker, steps.length - 1, { onPaper: 0 });
  const { round, position, status } = steps[at]!;
  useStatus(clicker, status);
  const [heading, sheet, { ending }] = [`${round.title}. ${round.goal}`, position.sheet(), position];
  return (
    <section class="run" aria-label={heading}>
      <p class="stake">{heading}</p>
      <div class="halves">
        <FittedSheet sheet={sheet} last={sheet} values={game.values} />
        <Fit max={18}>
          {position === round.start ? (
            <RoundBriefing {...round} />
          ) : (
            <p>
              <Coloured text={position.caption} values={game.values} />
            </p>
          )}
          {ending && (
            <p>
              <strong>{ending.headline}</strong> {ending.text}
            </p>
          )}
        </Fit>
      </div>
    </section>
  );
}
