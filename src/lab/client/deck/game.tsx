/** A game on a slide: each round's rules, and then its shortest solution, one tap at a press. */
import { useMemo, useState } from "preact/hooks";
import { positionsAlong, solutionFrom, type Game } from "../../../course/games/index.ts";
import { RoundBriefing } from "../board/game.tsx";
import { FittedSheet } from "../player/fitted-sheet.tsx";
import { Coloured } from "../player/panels.tsx";
import { Fit } from "./canvas.tsx";
import { useStatus, type Clicker } from "./clicker.ts";

export function GameSlide({ game, clicker }: { readonly game: Game; readonly clicker: Clicker }) {
  const steps = useMemo(
    () =>
      game.rounds.flatMap((round, index) => {
        const taps = solutionFrom(round.start)!.map(({ id }) => id);
        return positionsAlong(round.start, taps).map((position) => ({ round, index, position }));
      }),
    [game],
  );
  const [at, setAt] = useState(0);
  clicker.press = (by) => {
    if (steps[at + by] !== undefined) setAt(at + by);
    return steps[at + by] !== undefined;
  };
  const { round, index, position } = steps[at]!;
  useStatus(clicker, `round ${index + 1} of ${game.rounds.length}`);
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
