import { asFinding, isUnsafe, type Run } from "./exercise.ts";
import { misbehaviourIn } from "./subject.ts";

/**
 * Lets the quick `search` decide whether a solution is unsafe. If it is, the model checker looks for a counterexample in each of
 * the `models` in turn, because its counterexamples can be opened in the player. The model checker changes only the feedback, never the score.
 */
export const withPlayableRun =
  <Calls>(search: Run<Calls>, ...models: readonly Run<Calls>[]): Run<Calls> =>
  (module, random, judging) => {
    const finding = asFinding(search(module, random, judging));
    if (finding === null || !isUnsafe(finding) || judging.isScoreOnly) return finding;
    try {
      for (const explore of models) {
        const playable = asFinding(explore(module, random, judging));
        if (playable !== null && isUnsafe(playable)) return playable;
      }
      return finding;
    } catch (error) {
      // The quick search has already found a violation, and a call that fails in the model must not hide it.
      if (misbehaviourIn(error)?.isDisqualifying === false) return finding;
      throw error;
    }
  };
