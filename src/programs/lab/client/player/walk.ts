import type { Ending, Move, Playback, PlayerCard, Situation } from "../../../../course/figures/index.ts";

/** The learner's choices. Each maps the number of steps taken before a choice to the index of the chosen move. */
export type Choices = ReadonlyMap<number, number>;

/** A path through a playback, up to the end of the run or the next unanswered question. */
export interface Walk {
  readonly moves: readonly Move[];
  /** The situation that the moves lead to. */
  readonly end: Situation;
}

/** Guards against cycles in a state space. No run in the course is this long. */
const maxSteps = 1_000;

export function walkThrough(
  { situations, main = [], mainSteps }: Playback,
  choices: Choices = new Map(),
): Walk {
  const moves: Move[] = [];
  let here = situations[0]!;
  let isMain = true;
  while (moves.length < maxSteps) {
    const chosen = choices.get(moves.length);
    // Off the main run of a state space, the reader chooses every step.
    const isOver = mainSteps !== undefined && (!isMain || moves.length >= mainSteps);
    if (chosen === undefined && (here.question !== undefined || isOver)) break;
    const defaultMove = main[moves.length] ?? 0;
    if (chosen !== undefined && chosen !== defaultMove) isMain = false;
    const move = here.moves[chosen ?? defaultMove];
    if (move === undefined) break;
    moves.push(move);
    here = situations[move.to]!;
  }
  return { moves, end: here };
}

/** The situation after `step` steps. */
export const situationAt = ({ situations }: Playback, { moves }: Walk, step: number): Situation =>
  situations[step === 0 ? 0 : moves[step - 1]!.to]!;

/** A node's card (the panel that shows its state) after `step` steps, and its card one step earlier. */
export function cardAt(
  { cards, beginning }: Playback,
  { moves }: Walk,
  lane: number,
  step: number,
): { readonly card: PlayerCard; readonly before: PlayerCard } {
  const latest = (upTo: number): number => {
    for (let at = upTo - 1; at >= 0; at--) {
      const update = moves[at]!.cards?.find(([of]) => of === lane);
      if (update !== undefined) return update[1];
    }
    return beginning[lane]!;
  };
  return { card: cards[latest(step)]!, before: cards[latest(Math.max(0, step - 1))]! };
}

/** A question and the learner's choice. */
export interface Answer {
  readonly asked: Situation;
  readonly chosen: Move;
}

/**
 * The feedback on the learner's answers. It says whether the last answer followed the protocol or, if the run ended in a
 * violation, which rule was broken by the answer that caused it.
 */
export function ruleText(
  answers: readonly Answer[],
  ending: Ending | undefined,
  letters: Playback["letters"],
): string {
  // Rejecting or ignoring a request never violates safety, although it may delay progress.
  const isSafe = ({ chosen: { mark, sends = [] } }: Answer): boolean =>
    mark === undefined && sends.every(({ letter }) => letters[letter]!.isRefusal);
  const others = answers.filter(({ chosen }) => !chosen.isRule);
  const cause =
    ending?.verdict === "broken" ? (others.find((candidate) => !isSafe(candidate)) ?? others[0]) : undefined;
  const answer = cause ?? answers.at(-1)!;
  const right = answer.asked.moves.find(({ isRule }) => isRule)?.choice ?? "";
  const rule = answer.asked.rule ?? `here the protocol’s answer is “${right}”.`;
  if (cause) return `${cause === answers.at(-1) ? "You" : "An earlier answer"} broke the rule: ${rule}`;
  if (answer.chosen.isRule) return `You followed the rule: ${rule}`;
  if (isSafe(answer))
    return `Safe${ending?.isSlow || ending?.verdict === "undecided" ? ", but slow" : ""}. The rule: ${rule}`;
  return `${ending?.verdict === "good" ? "It worked out this time. The" : "You did not follow the"} rule: ${rule}`;
}
