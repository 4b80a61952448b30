import type { Ending, Playback, Reveal } from "../../../src/figures/playback/data.ts";

/** What happens in a run, without the player's opinion of it. */
export interface Facts {
  /** Whether the simulator found that every property holds. */
  readonly isSafe: boolean;
  /** The sentence that narrates each step, and the node that takes it. */
  readonly steps: readonly { readonly node: string | undefined; readonly text: string }[];
}

/** One way to play a game to its end. */
export interface Play extends Facts {
  readonly answers: readonly string[];
  readonly ending: Ending;
  readonly reveal: Reveal | undefined;
}

export const isGame = ({ situations }: Playback): boolean =>
  situations.some(({ question }) => question !== undefined);

/** Plays every sequence of answers that a game offers. */
export function playsOf({ situations, lanes }: Playback): readonly Play[] {
  const from = (at: number, answers: Play["answers"], steps: Play["steps"]): readonly Play[] => {
    const { moves, ending, reveal } = situations[at]!;
    if (ending !== undefined)
      return [{ answers, steps, ending, reveal, isSafe: ending.verdict !== "broken" }];
    return moves.flatMap(({ to, choice, lane, text }) =>
      from(to, choice === undefined ? answers : [...answers, choice], [
        ...steps,
        { node: lane === null ? undefined : lanes[lane], text },
      ]),
    );
  };
  return from(0, [], []);
}

/** A game as the learner reads it: its goal, and the grade, closing message and marked moment of every way to play it. */
export function transcriptOf(cell: string, game: Playback): string {
  const plays = playsOf(game).map(
    ({ answers, ending, reveal }) =>
      `- ${answers.join(" → ")}\n  ${ending.grade}: ${ending.text}\n  marks [${reveal?.label}]: ${reveal?.text}\n`,
  );
  return `# ${cell}\n${game.goal}\n${plays.join("")}`;
}
