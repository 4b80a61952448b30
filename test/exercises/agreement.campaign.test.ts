import { describe, expect, it } from "vitest";
import { exercises } from "../course/judge/all-exercises.ts";
import { variantsOf, improbableOf } from "../course/judge/bank.ts";
import { judgedOnly } from "./judged-only.ts";
import { firstFailure } from "./planted/visible.ts";
import { wired } from "./planted/wired.ts";

/** The same, in several exercises. */
const rare: ReadonlySet<string> = new Set([
  "goes no farther than the promise that reports most",
  "does not listen to a client that has gone on as long as its old request waits",
  "answers only if it is prepared for the members in charge and for no later ones",
  "votes for whom it has voted for, in terms that are over, too",
  "never replaces a vote",
  "leaves out the no-ops",
  "forgets its clients when it is elected",
  // Right, but so talkative that the visible search does not come to its end.
  "tells every learner twice, and the proposer as well",
]);

/** The visible tests pass the correct variants and fail the planted bugs, as bank.slow.test.ts shows the judge does. */
describe.each(exercises)("the visible tests and the judge of $slug", async (exercise) => {
  const { slug } = exercise;
  const { contrived = [] } = await improbableOf(slug);
  const mutants = [...exercise.mutants, ...contrived];
  const edges = judgedOnly[slug] ?? [];
  const bank = [
    ...mutants.map((mutant) => ({ ...mutant, isCorrect: false })),
    ...(await variantsOf(exercise)).map((variant) => ({ ...variant, isCorrect: true })),
  ].filter(({ name }) => !rare.has(name) && !edges.includes(name));

  it("the mistakes that only the judge finds are in its bank", () => {
    expect(mutants.map(({ name }) => name)).toEqual(expect.arrayContaining([...edges]));
  });

  it.each(bank)("agree on one that $name", async ({ module, isCorrect }) => {
    const failure = await firstFailure(slug, wired(slug, module));
    const because = failure === null ? "no visible test fails" : `${failure.test}: ${failure.message}`;
    expect(failure === null, because).toBe(isCorrect);
    expect(failure?.message).not.toBe("");
  });
});
