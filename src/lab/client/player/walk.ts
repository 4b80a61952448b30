import type { Ending, Move, Playback, Situation } from "../../../figures/index.ts";

/** The learner's choices. Each maps the number of steps taken before a choice to the index of the chosen move. */
export type Choices = ReadonlyMap<number, number>;

/** A path through a playback, up to the end of the run or the next unanswered question. */
export interface Walk {
  readonly moves: readonly Move[];
  /** The situation that the moves lead to. */
  readonly end: Situation;
}

export function walkThrough(
  { situations, main = [], mainSteps }: Playback,
  choices: Choices = new Map(),
): Walk {
  const moves: Move[] = [];
  let here = situations[0]!;
  let isMain = true;
  // A longer walk would be caught in a cycle, which only damaged data can cause.
  const maxSteps = situations.length + (mainSteps ?? 0) + choices.size;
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

/** Restores the choices of a game from its answers, in order. It stops at an answer that does not fit. */
export function choicesFrom(playback: Playback, answers: readonly number[]): Choices {
  const choices = new Map<number, number>();
  for (const answer of answers) {
    const { moves, end } = walkThrough(playback, choices);
    if (end.question === undefined || end.moves[answer] === undefined) break;
    choices.set(moves.length, answer);
  }
  return choices;
}

/** The situation after `step` steps. */
export const situationAt = ({ situations }: Playback, { moves }: Walk, step: number): Situation =>
  situations[step === 0 ? 0 : moves[step - 1]!.to]!;

/** A question and the learner's choice. */
export interface Answer {
  readonly asked: Situation;
  readonly chosen: Move;
}

export const answersIn = (playback: Playback, walk: Walk, choices: Choices): readonly Answer[] =>
  [...choices].map(([at, choice]) => {
    const asked = situationAt(playback, walk, at);
    return { asked, chosen: asked.moves[choice]! };
  });

export type Grade = NonNullable<Ending["grade"]>;

/**
 * The grade of an ending. A game without a goal, such as one stored by an earlier release, is won by following the
 * protocol, even if another answer also ends well.
 */
export function gradeOf({ grade, verdict }: Ending, answers: readonly Answer[]): Grade {
  if (grade !== undefined) return grade;
  if (verdict === "broken") return "harmful";
  const isMet = answers.length === 0 ? verdict === "good" : answers.every(({ chosen }) => chosen.isRule);
  return isMet ? "met" : "missed";
}

/** The answers that meet a game's goal, preferring the protocol's. If no answers do, these are the protocol's. */
export function winningAnswers(playback: Playback): readonly number[] {
  const endings = (given: readonly number[]): readonly { given: readonly number[]; isMet: boolean }[] => {
    const choices = choicesFrom(playback, given);
    const walk = walkThrough(playback, choices);
    const { question, moves, ending } = walk.end;
    if (question === undefined)
      return [
        {
          given,
          isMet: ending !== undefined && gradeOf(ending, answersIn(playback, walk, choices)) === "met",
        },
      ];
    return [...moves.keys()]
      .toSorted((a, b) => Number(moves[b]!.isRule === true) - Number(moves[a]!.isRule === true))
      .flatMap((answer) => endings([...given, answer]));
  };
  const all = endings([]);
  return (all.find(({ isMet }) => isMet) ?? all[0]!).given;
}

/** The rule behind the last answer of a game with a goal. The ending has judged the answer, so this adds no blame. */
export function ruleOfGoal(answers: readonly Answer[], ending: Ending | undefined): string {
  const { rule } = answers.at(-1)!.asked;
  return [ending === undefined && "Right so far.", rule && `The rule: ${rule}`].filter(Boolean).join(" ");
}

/**
 * The feedback on the answers of a game without a goal. It says whether the last answer followed the protocol or, if the run ended in a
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
