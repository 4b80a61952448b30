import type { ProtocolTypes } from "../../protocols/core/index.ts";
import type { Run } from "../../engine/sim/index.ts";
import type { Ending } from "../playback/data.ts";
import { endingOf } from "./endings.ts";
import type { PlayerOptions } from "./options.ts";

/** The last answer that the learner gave in a run. All earlier ones were the protocol's. */
export interface Answer {
  /** The index in the trace of the input that it answers. */
  readonly event: number;
  readonly isRule: boolean;
  /** Whether it answers the game's last question. */
  readonly isLast: boolean;
  /** The closing message that the game's author wrote for it. */
  readonly outcome: string | undefined;
}

/**
 * The ending that the player shows for a run. In a game with a goal, it grades the answer that led to the run.
 *
 * @param baseline - The run in which every answer is the protocol's.
 */
export function closingOf<V extends ProtocolTypes>(
  run: Run<V>,
  baseline: Run<V>,
  { goal, success, isSabotage = false, you, undecided, phrases = {} }: PlayerOptions<V>,
  answer: Answer | undefined,
): Ending {
  // A game explains the cost of an answer in words, so it does not compare times with the baseline.
  const summary = endingOf(run, phrases, goal === undefined && run !== baseline ? baseline : undefined);
  const isOpen =
    summary.verdict === "good" && !run.decisions.some(({ node }) => run.trace.names[node] === you);
  const ending: Ending = isOpen && undecided ? { verdict: "undecided", text: undecided } : summary;
  if (goal === undefined || answer === undefined) return ending;
  const grade = gradeOf(answer, ending.verdict === "broken", isSabotage);
  const defaultTexts = {
    met: success ?? ending.text,
    missed: `${ending.text} Your answer did no harm in this run, but it does not meet the goal.`,
    harmful: ending.text,
  };
  return {
    verdict: ending.verdict,
    text: answer.outcome ?? defaultTexts[grade],
    grade,
    ...(!answer.isLast && grade !== "met" && { isEarly: true as const }),
  };
}

/** A departure from the protocol that happens to do no harm in this run still misses the goal. */
function gradeOf({ isRule }: Answer, isBroken: boolean, isSabotage: boolean): NonNullable<Ending["grade"]> {
  if (isBroken) return isSabotage ? "met" : "harmful";
  return isRule && !isSabotage ? "met" : "missed";
}
