import { readFileSync } from "node:fs";
import { isPass } from "../../src/judge/core/index.ts";
import { Graders } from "../../src/grader/index.ts";
import { formatSeconds } from "../measure.ts";
import { sized } from "../size.ts";

const exercise = "replicated-store";
const jobs = 2;
const classSize = 200;

/** A Multi-Paxos and a Raft, which the students submit in turn. */
const designs = [`solutions/${exercise}/${exercise}.ts`, "test/tools/projects/solutions/raft.ts"].map(
  (path) => readFileSync(new URL(`../../${path}`, import.meta.url), "utf8"),
);

/**
 * The time to grade correct solutions of the third project, which are the most expensive, because they run every stage. It is
 * extrapolated from a sample, unless STUDENTS=200 asks for the whole class.
 */
export async function projectGrader(): Promise<void> {
  const students = Number(process.env["STUDENTS"] ?? sized(8, 1));
  const graders = new Graders({ isolation: { kind: "bubblewrap" }, jobs });
  const began = performance.now();
  const graded = await Promise.all(
    Array.from({ length: students }, async (_, seed) =>
      graders.grade({ exercise, text: designs[seed % designs.length]!, seed }),
    ),
  );
  const seconds = (performance.now() - began) / 1_000;
  await graders.close();
  const passed = graded.filter(({ verdict }) => isPass(verdict)).length;
  const minutes = Math.round((seconds / students) * (classSize / 60));
  console.log(
    `${passed} of ${students} solutions of ${exercise} passed in ${formatSeconds(seconds)} with ${jobs} jobs; ` +
      `at this rate, ${classSize} take ${minutes} minutes (goal 60)`,
  );
}
