import { asFinding, isUnsafe, type Run } from "../../exercise.ts";
import { allOf } from "../../generated.ts";

/**
 * Once `search` has found a safety violation, asks the model checker for a counterexample, which is a shortest one and can be
 * opened in the player. If the model is too small to contain one, the finding of `search` stands, so the score never depends on
 * the model.
 */
export const withPlayableRun =
  <Calls>(search: Run<Calls>, modelCheck: Run<Calls>): Run<Calls> =>
  (module, random, judging) => {
    const finding = asFinding(search(module, random, judging));
    if (finding === null || !isUnsafe(finding) || judging.isScoreOnly) return finding;
    return allOf(modelCheck, () => finding)(module, random, judging);
  };
