import { asFinding, isUnsafe, type Run } from "./exercise.ts";
import { misbehaviourIn } from "./subject.ts";

/**
 * Lets the quick `search` decide whether a solution is unsafe. If it is, the model checker (`explore`) looks for a counterexample
 * too, because its counterexamples can be opened in the player. The model checker changes only the feedback, never the score.
 */
export const withPlayableRun =
  <Calls>(search: Run<Calls>, explore: Run<Calls>): Run<Calls> =>
  (module, random, judging) => {
    const finding = asFinding(search(module, random, judging));
    if (finding === null || !isUnsafe(finding) || judging.isScoreOnly) return finding;
    try {
      const playable = asFinding(explore(module, random, judging));
      return playable !== null && isUnsafe(playable) ? playable : finding;
    } catch (error) {
      // The quick search has already found a violation, and a call that fails in the model must not hide it.
      if (misbehaviourIn(error)?.isDisqualifying === false) return finding;
      throw error;
    }
  };
