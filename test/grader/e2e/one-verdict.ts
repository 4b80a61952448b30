import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { loadExercise, maximumOf, type Verdict } from "../../../src/judge/core/index.ts";
import { whyNoBubblewrap } from "../bubblewrap.ts";
import { ofExercise, type unusual } from "../handed-in.ts";
import {
  judges,
  notJudged,
  summariseVerdict,
  type HandedIn,
  type Judges,
  type VerdictSummary,
} from "../judges.ts";
import { WorkerProgram } from "../../site/e2e/worker-program.ts";
import { needs } from "../../support/needs.ts";

interface Said {
  readonly kind: string;
  readonly verdict?: Verdict;
  readonly sentence?: string;
}

/** Tests these files, and the reference, the stub and a slip of each of these exercises, before all four judges. */
export function compareJudges(files: typeof unusual, slugs: readonly string[]): void {
  describe(
    "one file gets one verdict from the terminal, the lab, the site and the grader",
    needs(whyNoBubblewrap()),
    () => {
      let all: Judges;
      let site: WorkerProgram<Said>;
      beforeAll(async () => {
        all = await judges();
        site = new WorkerProgram("judge");
      });
      afterAll(async () => all.close());

      const onSite = async ({ exercise, text }: HandedIn): Promise<VerdictSummary> =>
        new Promise((resolve) => {
          site.onMessage = ({ kind, verdict, sentence }) => {
            if (kind === "judged") resolve(summariseVerdict(verdict!));
            if (kind === "does not load") resolve(notJudged(sentence!));
          };
          site.restart();
          site.post({ slug: exercise, solution: { text }, seed: 1 });
        });

      const agree = async (one: HandedIn): Promise<VerdictSummary> => {
        const [graded, checked, shown, inBrowser] = await Promise.all([
          all.grade(one),
          all.check(one),
          all.page(one),
          onSite(one),
        ]);
        expect({ checked, shown, inBrowser }, one.name).toEqual({
          checked: graded,
          shown: graded,
          inBrowser: graded,
        });
        return graded;
      };

      it.each(files)("$name", async (one) => {
        expect((await agree(one)).points).toBe(one.points);
      });

      it.each(slugs)("%s", { timeout: 900_000 }, async (slug) => {
        const [reference, ...others] = ofExercise(slug);
        const fullMarks = maximumOf(await loadExercise(slug));
        expect(await agree(reference!)).toEqual({ points: fullMarks, sentences: [] });
        for (const one of others) await agree(one);
      });
    },
  );
}
