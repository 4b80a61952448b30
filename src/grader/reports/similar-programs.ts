/**
 * Reports the programs that may be copies. This is evidence for a person to assess: it never causes a penalty, and no
 * student's page shows it.
 */
import type { ExerciseTexts } from "../class/likeness.ts";
import type { ClassReport, Grade } from "../class/schema.ts";
import { compareClass, publishedAuthor, type Comparison, type Pair } from "../class/similarity.ts";
import { escapeXml } from "../../text/index.ts";
import { heading, list, paragraph, table, type Block } from "./document.ts";

export type { ExerciseTexts };

/** @param withTexts adds the programs of each pair side by side, which only HTML can show. */
export function similarPrograms(
  { exercises, grades }: ClassReport,
  given: ExerciseTexts,
  withTexts: boolean,
): readonly Block[] {
  const compared = exercises.flatMap((exercise) => {
    const programs = grades.flatMap((grade) =>
      grade.exercise === exercise && grade.program !== undefined
        ? { author: grade.student, text: grade.program }
        : [],
    );
    if (programs.length === 0) return [];
    const comparison = compareClass(programs, given(exercise));
    return programs.length === 1 && comparison.pairs.length === 0
      ? []
      : { exercise, count: programs.length, ...comparison };
  });
  const pairs = compared.flatMap(({ exercise, isSmallClass, pairs }) =>
    pairs.map((pair) => ({ exercise, isSmallClass, ...pair })),
  );
  const rows = [
    ...pairs.map((pair) => [pair.exercise, ...pair.sides.map(({ author }) => author), evidenceText(pair)]),
    ...rowsWithoutPrograms(grades),
  ];
  if (rows.length === 0 && compared.length === 0) return [];
  const where = withTexts
    ? "Open a pair to read it. Marked lines contain the expressions that were counted."
    : "With --format html, the report shows both programs of each pair.";
  const html = (): string => pairs.map(sideBySide).join("");
  return [
    ...heading("Similar programs"),
    ...paragraph(
      rows.length === 0
        ? null
        : "These programs have more in common than the task explains. That is a reason to read them, but not proof of copying.",
    ),
    ...list(compared.map(summaryText)),
    ...table(["exercise", "student", "similar to", "in common"], rows),
    ...paragraph(pairs.length === 0 ? null : where, "small"),
    ...(withTexts ? [{ kind: "code", text: () => "", html } as const] : []),
  ];
}

/** Summarises one exercise, and warns if the class or the exercise is too small for copies to be detected reliably. */
function summaryText({
  exercise,
  count,
  pairs,
  isSmallClass,
  tooPlain,
}: Comparison & { readonly exercise: string; readonly count: number }): string {
  const listed = new Set(
    pairs.flatMap(({ sides }) => sides).filter(({ author }) => author !== publishedAuthor),
  ).size;
  const summary = `${exercise}: ${listed} of ${count} programs listed.`;
  if (isSmallClass)
    return `${summary} The class has too few different programs to tell what is rare, so only equal texts, equal comments and long programs were compared.`;
  if (tooPlain === 0) return summary;
  const verdict = 2 * tooPlain >= count ? " This exercise is too short to tell." : "";
  return `${summary}${verdict} In ${tooPlain} of the programs, so little is rare that a disguised copy would look like independent work.`;
}

const evidenceText = ({
  isSameText,
  rare,
  words,
  isSmallClass,
}: Pair & Pick<Comparison, "isSmallClass">): string =>
  isSameText
    ? sameText
    : [
        rare.length > 1 && `${rare.length} ${isSmallClass ? "" : "rare "}expressions`,
        words > 1 && `${words} words of comments and messages`,
      ]
        .filter(Boolean)
        .join(", and ");

const sameText = "the same text, except perhaps for comments, layout and names";

function sideBySide(pair: Pair & { readonly exercise: string }): string {
  const columns = pair.sides.map(({ author, text, expressions }) => {
    const offsets = new Set(pair.rare.flatMap((expression) => expressions.get(expression)!));
    const lines = text.replaceAll(/.+/g, (line, from: number) =>
      line.split("").some((_, index) => offsets.has(from + index))
        ? `<mark>${escapeXml(line)}</mark>`
        : escapeXml(line),
    );
    return `<div><h3>${escapeXml(author)}</h3><pre>${lines}</pre></div>`;
  });
  const title = `${pair.exercise}: ${pair.sides.map(({ author }) => author).join(" and ")}`;
  return `<details><summary>${escapeXml(title)}</summary><div class="pair">${columns.join("")}</div></details>`;
}

/** Lists the exact copies among grades from earlier versions, which store only a digest of each program and not its text. */
function rowsWithoutPrograms(grades: readonly Grade[]): readonly (readonly string[])[] {
  const digested = grades.filter(({ likeness }) => likeness !== undefined);
  return [...Map.groupBy(digested, ({ exercise, likeness }) => `${exercise} ${likeness}`).values()].flatMap(
    (equal) => {
      const first = equal.find(({ program }) => program !== undefined) ?? equal[0]!;
      return equal
        .filter((grade) => grade.program === undefined && (grade.isPublished === true || grade !== first))
        .map(({ exercise, student, isPublished }) => [
          exercise,
          student,
          isPublished ? publishedAuthor : first.student,
          sameText,
        ]);
    },
  );
}
