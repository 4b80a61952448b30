import { describe, expect, it } from "vitest";
import type { AcceptorModule } from "../../../src/judge/exercises/acceptor/port.ts";
import { loadExercise } from "../../../src/judge/core/index.ts";
import { exercises } from "./all-exercises.ts";
import { examine, judged, solutionOf, usualSeed } from "./bank.ts";

/** The one pass over all planted bugs. `npm run exercises` prints the same as a table; the campaigns try other seeds. */
it.each(exercises)(
  "the judge of $slug passes every correct solution, and fails the stub and every planted bug",
  async (exercise) => {
    const { mistakes, wrong } = await examine(exercise, usualSeed);
    expect(mistakes).toEqual([]);
    expect(wrong.caught).toBeGreaterThanOrEqual(1 + exercise.mutants.length);
  },
);

describe("the judge's diagnosis (behavesLike)", async () => {
  const ballots = await loadExercise("ballots");

  it.each(ballots.mutants)("matches a planted bug for the mutant $name", ({ module }) => {
    // By its own name, or that of another which cannot be told from it by what was asked.
    expect(judged(ballots, module, { seed: 1 }).behavesLike).not.toBeNull();
  });

  it("recognises a planted bug in differently written code", async () => {
    const acceptor = await loadExercise("acceptor");
    const { acceptorRole } = (await solutionOf("acceptor")) as AcceptorModule;
    const mine = {
      acceptorRole: () => ({
        ...acceptorRole(),
        onAccept: (
          ...[state, from, message, learners]: Parameters<ReturnType<typeof acceptorRole>["onAccept"]>
        ) => {
          const step = acceptorRole().onAccept(state, from, message, learners);
          const next = { ...step.state, promised: state.promised };
          const effects = step.effects.map((effect) =>
            effect.kind === "persist" ? { ...effect, value: next } : effect,
          );
          return { state: next, effects };
        },
      }),
    };
    expect(judged(acceptor, mine, { seed: 1 }).behavesLike).toBe("accepts without raising its promise");
  });
});
