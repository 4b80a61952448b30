import type { ClassReport, Grade, Result } from "../../src/grader/index.ts";
import { loadExercise, maximumOf, seedFor } from "../../src/judge/core/index.ts";
import { judged, solutionOf } from "../judge/core/bank.ts";
import { reportOf } from "./fixtures.ts";

/** Names as nobody should have, and somebody has. */
export const names = {
  right: `Ana "Quote" O'Hara & <script>window.hacked=1</script>`,
  wrong: '=HYPERLINK("http://evil","click")',
  alsoWrong: "../../etc/ミ🦊|*_`[x](y)`",
  worthless: "two\nlines]]>\u0000\u001B[31m",
  unreadable: "-1+1 con",
  absent: "con",
} as const;

const sentence = `onPrepare says "<img src=x onerror=window.hacked=1>" ]]> \u0007\uD800 & more\u202E.`;

const acceptor = await loadExercise("acceptor");
const of = maximumOf(acceptor);
const grade = (student: string, result: Result): Grade => ({ student, exercise: "acceptor", of, result });

const verdictOn = (module: object): Extract<Result, { kind: "judged" }> => ({
  kind: "judged",
  isolation: { kind: "bubblewrap" },
  verdict: judged(acceptor, module, { seed: seedFor(7, "anybody") }),
});

const mistaken = verdictOn(acceptor.mutants[0]!.module);
const disqualified = { kind: "breaks the protocol", sentence } as const;

export const right = grade(names.right, verdictOn(await solutionOf("acceptor")));
export const wrong = grade(names.wrong, mistaken);
export const absent = grade(names.absent, { kind: "not handed in" });

/** A grade as release 0.6.0 stored it, of an acceptor that passes all checks but those whose names begin like this. */
export function issued(failing: string, change: Record<string, unknown>): Grade {
  const { verdict, ...result } = right.result as Extract<Result, { kind: "judged" }>;
  const { rule: _, ...rest } = verdict;
  const failed = { kind: "failed", finding: { sentence: "Wrong." } } as const;
  const cases = verdict.cases.map(({ name, why, outcome }, index) => ({
    name,
    why,
    of: [3, 2][index - 8] ?? 1,
    outcome: name.startsWith(failing) ? failed : outcome,
  }));
  return { ...right, result: { ...result, verdict: { ...rest, cases, ...change } } };
}

/** A class in which everything happens, and everything that somebody wrote means harm. */
export const six = reportOf(
  right,
  wrong,
  grade(names.alsoWrong, mistaken),
  grade(names.worthless, {
    ...mistaken,
    verdict: { ...mistaken.verdict, points: 0, disqualified, behavesLike: null },
  }),
  grade(names.unreadable, { kind: "not readable", sentence }),
  absent,
);

/** A class in which everybody has a right solution and is called Asha, unless their grade says otherwise. */
export const classOf = (grades: readonly Partial<Grade>[]): ClassReport => ({
  ...six,
  grades: grades.map((grade) => ({ ...right, student: "Asha", ...grade })),
});

export const onlyOf = (student: string): ClassReport => ({
  ...six,
  grades: six.grades.filter((grade) => grade.student === student),
});
