import { useMemo, useState } from "preact/hooks";
import { firstTaps, itemOf, runOf, tapsIn } from "../../../tools/board/index.ts";
import type { Level, Puzzle } from "../../../course/levels/index.ts";
import type { BoardAdvice, Moves } from "./props.ts";
import { useAdvice, type Answer } from "./use-advice.ts";

interface Help {
  readonly advice: BoardAdvice | undefined;
  readonly label: string;
  readonly act: () => void;
}

/** An unasked search waits for a pause, so that it does not compete with quick taps for the processor. */
const pauseMs = 600;

/** Warns of a lost game unasked. The first hint gives the level's idea, and each later one points at the checker's next tap. */
export function useHelp(
  { number }: Level,
  { model, nudge }: Puzzle,
  moves: Moves,
  isWon: boolean,
  change: (moves: Moves) => void,
): Help {
  const [asked, setAsked] = useState<{ readonly at: Moves; readonly isFirst: boolean } | null>(null);
  const taps = useMemo(() => tapsIn(moves), [moves]);
  const unaskedDelay = isWon || moves.length === 0 ? null : pauseMs;
  const answer = useAdvice(number, taps, asked?.at === moves && !asked.isFirst ? 0 : unaskedDelay);
  const advice = useMemo(() => {
    if (answer !== null && answer.kind !== "winnable") return adviceFor(answer, model, moves);
    if (asked?.at !== moves) return undefined;
    return asked.isFirst ? { text: nudge } : adviceFor(answer, model, moves);
  }, [answer, asked, moves]);
  if (answer?.kind === "lost")
    return { advice, label: "Take it back", act: () => change(firstTaps(moves, answer.keep)) };
  return {
    advice,
    label: asked ? "Show a move" : "Hint",
    act: () => setAsked({ at: moves, isFirst: asked === null }),
  };
}

function adviceFor(answer: Answer | null, model: Puzzle["model"], moves: Moves): BoardAdvice {
  switch (answer?.kind) {
    case undefined:
      return { text: "The checker is searching…" };
    case "winnable":
      return { text: answer.text, pointer: { tap: answer.move, tag: "tap this", emphasis: "hint" } };
    case "lost": {
      const tap = tapsIn(moves)[answer.keep]!;
      const { command } = itemOf(runOf(model), tap);
      const reply = tap[1]?.kind === "deliver" ? ", and its reply" : "";
      const text = `You can no longer win, because you chose to ${command.charAt(0).toLowerCase()}${command.slice(1)}${reply}.`;
      return { text, isWarning: true, pointer: { tap, tag: "mistake", emphasis: "mistake" } };
    }
    case "failed":
      return { text: `The checker failed, so it cannot advise you. ${answer.message}`, isWarning: true };
  }
}
