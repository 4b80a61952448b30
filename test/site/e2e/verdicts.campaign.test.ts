import { readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, expect, it } from "vitest";
import { catalogue, type Verdict } from "../../../src/judge/core/index.ts";
import { exercises, projects } from "../../judge/core/all-exercises.ts";
import { judged, solutionOf } from "../../judge/core/bank.ts";
import { WorkerProgram } from "./worker-program.ts";

interface VerdictSummary {
  readonly kind: string;
  readonly verdict?: Verdict;
  readonly sentence?: string;
}

let worker: WorkerProgram<VerdictSummary>;

beforeAll(() => {
  worker = new WorkerProgram("judge");
});

const judgeOnSite = async (slug: string, solution: object): Promise<unknown> =>
  new Promise((resolve, reject) => {
    worker.fail = reject;
    worker.onMessage = ({ kind, verdict, sentence }) => {
      if (kind === "judged" || kind === "does not load") resolve(asJson(verdict ?? sentence));
    };
    worker.post({ slug, solution, seed: 1 });
  });

/** Without lines of code: in the browser, planted bugs have no files of their own. */
const asJson = (value: unknown): unknown =>
  JSON.parse(JSON.stringify(value).replaceAll(/ \([\w-]+\.ts, line \d+\)/g, ""));

it("the tests of the site's judge cover the whole catalogue", () => {
  expect(exercises.length + projects.length).toBe(catalogue.length);
});

it.each(projects)(
  "$slug: the reference passes every stage on the site",
  async ({ slug }) => {
    worker.restart();
    const text = readFileSync(join(import.meta.dirname, `../../../solutions/${slug}/${slug}.ts`), "utf8");
    const { points, of } = (await judgeOnSite(slug, { text })) as Verdict;
    worker.restart();
    expect(points).toBeGreaterThan(0);
    expect(points).toBe(of);
  },
  600_000,
);

it.each(exercises.map((exercise) => [exercise.slug, exercise] as const))(
  "%s: the site passes the reference, and judges each planted bug as the CLI does",
  async (slug, exercise) => {
    const text = readFileSync(join(import.meta.dirname, `../../../solutions/${slug}/${slug}.ts`), "utf8");
    const reference = judged(exercise, await solutionOf(slug), { seed: 1 });
    expect(reference.points).toBe(reference.of);
    expect(await judgeOnSite(slug, { text })).toEqual(asJson(reference));
    // A program that has run a learner's text has lost its clocks; the page starts another for each.
    worker.restart();
    for (const [planted, { name, module }] of exercise.mutants.entries()) {
      // The site's thread works meanwhile.
      const onSite = judgeOnSite(slug, { planted });
      const here = asJson(judged(exercise, module, { seed: 1 }));
      expect(await onSite, name).toEqual(here);
    }
  },
  600_000,
);
