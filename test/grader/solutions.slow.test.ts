import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { Graders } from "../../src/grader/index.ts";
import { exerciseScript } from "../../src/grader/inside/bundle.ts";
import { defaultLimits } from "../../src/judge/submission/limits.ts";
import type { Exercise } from "../../src/judge/core/exercise.ts";
import { anyPort, inProcess, judge, type Subject } from "../../src/judge/core/index.ts";
import { exercises, projects } from "../judge/core/all-exercises.ts";
import { solutionOf } from "../judge/core/bank.ts";
import { whyNoBubblewrap } from "./bubblewrap.ts";
import { needs } from "../support/needs.ts";

describe.concurrent("reference solutions in the sandbox", needs(whyNoBubblewrap()), () => {
  const graders = new Graders({ isolation: { kind: "bubblewrap" }, jobs: 2, limits: { call: 10_000 } });
  afterAll(async () => graders.close());

  const hasFullMarks = async ({ slug, port }: Exercise): Promise<void> => {
    const text = readFileSync(join(import.meta.dirname, "../../solutions", slug, port.file), "utf8");
    const { verdict } = await graders.grade({ exercise: slug, text, seed: 26 });
    expect(verdict.disqualified).toBeNull();
    expect(verdict.cases.filter(({ outcome }) => outcome.kind !== "passed")).toEqual([]);
  };

  it.each(exercises)("$slug: full marks", hasFullMarks);
  // The other projects take minutes without a JIT compiler. test/grader/e2e/one-verdict.campaign.test.ts grades them.
  it("kv-server: full marks", async () => hasFullMarks(projects.find(({ slug }) => slug === "kv-server")!));
});

/** The size depends on the seed, so one seed with full marks does not show that all have them. */
it.each(exercises)(
  "$slug: the reference's longest answer is under a third of the size limit",
  async (exercise) => {
    const subject = inProcess(anyPort(exercise.port), await solutionOf(exercise.slug));
    let longest = 0;
    const measured: Subject = {
      ...subject,
      ask(question) {
        const answer = subject.ask(question);
        longest = Math.max(longest, Buffer.byteLength(JSON.stringify(answer)));
        return answer;
      },
    };
    judge(exercise, measured, { seed: 26 });
    expect(longest).toBeGreaterThan(0);
    expect(longest).toBeLessThan(defaultLimits.answer / 3);
  },
);

describe("the script that runs in the sandbox with a submission", () => {
  it.each(exercises)(
    "$slug: contains no names of checks or mutants, and no Node imports",
    async (exercise) => {
      const script = await exerciseScript(exercise);
      for (const { name } of [...exercise.cases, ...exercise.mutants]) expect(script).not.toContain(name);
      expect(script).not.toContain("node:");
      expect(script).not.toContain("fast-check");
    },
  );

  it.each(projects)(
    "$slug: has the public search, but no protocol that solves the project",
    async (project) => {
      const script = await exerciseScript(project);
      expect(script).toContain(project.cases[0]!.name);
      expect(script).not.toMatch(
        /protocols\/(?:raft|multi-paxos|single-decree|fast-paxos|zab)\b|solutions\//,
      );
      expect(script).not.toContain('"node:');
    },
  );
});
