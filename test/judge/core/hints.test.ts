import { expect, it } from "vitest";
import { hintsOf } from "../../../src/judge/study/hints.ts";
import { exercisesAndProjects } from "./all-exercises.ts";

it.each(exercisesAndProjects)(
  "each check of $slug refers to an existing hint, or has a reason for having none",
  async ({ slug, cases, bonus }) => {
    const hints = await hintsOf(slug);
    for (const { name, hint, isRun } of [...cases, ...(bonus ? [bonus] : [])]) {
      if (typeof hint === "number") expect(hints[hint - 1]?.title, name).toMatch(`Hint ${hint}`);
      // What fails in a whole run follows from another case, which has one.
      else expect(isRun === true || hint?.none, name).toBeTruthy();
    }
  },
);

// What fails is listed first, and has then lost the case before it.
it.each(exercisesAndProjects)(
  "no check name of $slug starts with a conjunction such as “and” or “but”",
  ({ cases }) => {
    for (const { name } of cases) expect(name).not.toMatch(/^(?:and|also|but|n?or)\b/);
  },
);
