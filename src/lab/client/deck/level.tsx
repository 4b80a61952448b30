/** A level on a slide: first its puzzle, and then the checker's attack, one move at a press. */
import { useEffect, useMemo, useState } from "preact/hooks";
import { runOf } from "../../../tools/board/index.ts";
import { levelNumbered, type Puzzle } from "../../../course/levels/index.ts";
import { Briefing } from "../board/briefing.tsx";
import type { Moves } from "../board/props.ts";
import { useAdvice } from "../board/use-advice.ts";
import { BoardSlide } from "./board.tsx";
import { Fit } from "./canvas.tsx";
import { useStatus, type Clicker } from "./clicker.ts";

interface LevelSlideProps {
  readonly level: number;
  readonly puzzle: Puzzle;
  readonly clicker: Clicker;
}

export function LevelSlide({ level, puzzle, clicker }: LevelSlideProps) {
  const { model, goal, explanation } = puzzle;
  const [taps, setTaps] = useState<Moves>([]);
  const isWon = useMemo(() => runOf(model, taps.flat()).broken !== null, [taps]);
  const advice = useAdvice(level, taps, isWon || clicker.opensAt === "paper" ? null : 0);
  useEffect(() => void (advice?.kind === "winnable" && setTaps([...taps, advice.move])), [advice]);
  // −1 is the puzzle. The lecturer may be one move ahead of the search.
  const [wanted, setWanted] = useState(-1);
  const isSearching = wanted > taps.length && advice?.kind !== "failed";
  const count = Math.min(wanted, taps.length);
  clicker.press = (by) => {
    const isOver = by < 0 ? wanted === -1 : isWon ? wanted >= taps.length : advice?.kind === "failed";
    if (!isOver) setWanted(count + by);
    return !isOver;
  };
  const problem = advice?.kind === "failed" ? `The checker failed. ${advice.message}` : "";
  useStatus(
    clicker,
    problem || (isSearching ? "The checker is searching…" : count > 0 ? `move ${count}` : ""),
  );
  const heading = `Level ${level} · ${levelNumbered(level).title}`;
  if (wanted === -1)
    return (
      <section class="run" aria-label={heading}>
        <p class="stake">{heading}</p>
        <Fit max={21}>
          <p class="challenge">{goal}</p>
          <Briefing {...puzzle} ownLine={undefined} />
        </Fit>
      </section>
    );
  const isShown = isWon && count === taps.length;
  const caption = isShown ? <p>{explanation}</p> : count === 0 ? <p>{puzzle.nudge}</p> : undefined;
  return (
    <BoardSlide
      {...{ model, taps, count, caption }}
      heading={`${heading}. ${goal}`}
      sheet={{ hasVerdicts: isShown, ...(puzzle.ballots && { ballots: puzzle.ballots }) }}
    />
  );
}
