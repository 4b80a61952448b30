/**
 * A lesson's test restates the goal of each game as a test of what happens in the run. The player grades an answer by comparing
 * it with the protocol's, whereas these tests know nothing of the protocol or of the buttons, so each checks the other.
 */
import type { Facts } from "./plays.ts";

/** @param sameAnswersIn - What happens in another game of the lesson, if it is given the same answers. */
export type Goal = (run: Facts, sameAnswersIn: (cell: string) => Facts) => boolean;

/** The goals of a lesson's games, by cell id. */
export type Goals = Readonly<Record<string, Goal>>;

export const indexOf = ({ steps }: Facts, node: string, words: string): number =>
  steps.findIndex((step) => step.node === node && step.text.includes(words));

export const safe: Goal = ({ isSafe }) => isSafe;

/** The run is safe, and the node takes a step that is narrated with these words. */
export const safeAnd =
  (node: string, words: string): Goal =>
  (run) =>
    run.isSafe && indexOf(run, node, words) !== -1;

export const decides = (node: string): Goal => safeAnd(node, "learns that");

/** For runs that look the same to the learner, in which an answer must not depend on luck. */
export const inAll = (cells: readonly string[], goal: Goal): Goals => {
  const inEach: Goal = (_, sameAnswersIn) => cells.every((cell) => goal(sameAnswersIn(cell), sameAnswersIn));
  return Object.fromEntries(cells.map((cell) => [cell, inEach]));
};
