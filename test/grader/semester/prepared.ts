/** Grades real folders of submissions without running them. */
import { loadedExercise, maximumOf } from "../../../src/judge/core/index.ts";
import { isTable } from "../../../src/grader/commands/grade/semester-folder.ts";
import {
  gradeClass,
  mergeReports,
  SandboxError,
  VerdictFile,
  type ClassReport,
  type Graders,
} from "../../../src/grader/index.ts";

/** A program that gets so many tenths of the points. */
export const programWith = (tenths: number, serial = 0): string =>
  `export const submission = [${serial}, ${tenths}];\n`;

export const forbiddenImport = 'import "node:assert";\n';

export const crashingProgram = "// The grader fails on this program.";

const isolation = { kind: "quickjs" } as const;

/** Gives the points that a program asks for. The number of questions carries the submission's serial number. */
const preparedGraders: Pick<Graders, "grade"> = {
  async grade({ exercise, text, seed }) {
    if (text === crashingProgram) throw new SandboxError(new RangeError("The judge has crashed.").stack);
    const [questions, tenths] = JSON.parse(/\[.*\]/.exec(text)![0]) as [number, number];
    const of = maximumOf(loadedExercise(exercise));
    const isRejected = text.startsWith(forbiddenImport);
    const points = isRejected ? 0 : (of * tenths) / 10;
    const cases = [{ name: "prepared", why: "", of: points, outcome: { kind: "passed" } } as const];
    const verdict = {
      exercise,
      seed,
      points,
      of,
      cases,
      disqualified: isRejected
        ? ({ kind: "does not load", sentence: "It imports node:assert." } as const)
        : null,
      behavesLike: null,
      questions,
      harm: null,
    };
    return { verdict, isolation, took: 0 };
  },
};

export async function judgePrepared(
  folder: string,
  exercises: readonly string[],
  count = 1,
): Promise<ClassReport> {
  const [graders, verdicts] = [preparedGraders as Graders, await VerdictFile.open(null)];
  const shards = await Promise.all(
    Array.from({ length: count }, (_, index) =>
      gradeClass({
        paths: [folder],
        exercises,
        seed: 7,
        graders,
        isolation,
        jobs: 8,
        verdicts,
        shard: { index, count },
      }),
    ),
  );
  const report = count === 1 ? shards[0]! : mergeReports(shards);
  return { ...report, leftOut: (report.leftOut ?? []).filter(({ path }) => !isTable(path)) };
}
