/** Who may have copied. It is for a person to judge, never a reason for a penalty: no page of a student shows it. */
import { escapeHtml } from "../../../course/figures/index.ts";
import type { ExerciseTexts } from "../class/likeness.ts";
import type { ClassReport, Grade } from "../class/schema.ts";
import {
  withoutStub,
  isSimilar,
  overlapOf,
  readProgram,
  type Overlap,
  type Program,
} from "../class/similarity.ts";
import { heading, list, paragraph, table, type Block } from "./document.ts";

export type { ExerciseTexts };

interface Side extends Program {
  readonly author: string;
  readonly text: string;
}

interface Pair extends Overlap {
  readonly exercise: string;
  readonly sides: readonly [Side, Side];
}

const published = "the published solution";

/** Honest programs with fewer expressions of their own were often alike in the measurements. */
const shortProgram = 25;

/** @param withTexts adds both programs of each pair beside each other, which only a page can show. */
export function similarPrograms(
  { exercises, grades }: ClassReport,
  given: ExerciseTexts,
  withTexts: boolean,
): readonly Block[] {
  const found = exercises.map((slug) => pairsIn(slug, grades, given));
  const pairs = found.flatMap(({ pairs }) => pairs);
  const rows = [
    ...pairs.map((pair) => [pair.exercise, ...pair.sides.map(({ author }) => author), overlapText(pair)]),
    ...rowsWithoutPrograms(grades),
  ];
  if (rows.length === 0) return [];
  const where = withTexts
    ? "Open a pair. Marked lines have an expression that both programs have."
    : "The format html shows both programs of each pair.";
  const html = (): string => pairs.map(sideBySide).join("");
  return [
    ...heading("Similar programs: look at them"),
    ...paragraph(
      "A share is no proof. Names, types, order and the stub do not count, and each student has only the nearest classmate.",
    ),
    ...list(found.flatMap(({ pairs, remark }) => (pairs.length === 0 ? [] : [remark]))),
    ...table(["exercise", "student", "similar to", "in common"], rows),
    ...paragraph(pairs.length === 0 ? null : where, "small"),
    ...(withTexts ? [{ kind: "code", text: () => "", html } as const] : []),
  ];
}

/** The nearest classmate of each student is enough: thirty copies of one program are 29 pairs, not 435. */
function pairsIn(
  exercise: string,
  all: readonly Grade[],
  given: ExerciseTexts,
): { readonly pairs: readonly Pair[]; readonly remark: string } {
  const grades = all.filter((grade) => grade.exercise === exercise);
  if (grades.every(({ program }) => program === undefined)) return { pairs: [], remark: "" };
  const texts = given(exercise);
  const stub = readProgram(texts.stub);
  const sideOf = (author: string, text: string): Side => ({
    author,
    text,
    ...withoutStub(stub, readProgram(text)),
  });
  const pairOf = (one: Side, other: Side): Pair => ({
    exercise,
    sides: [one, other],
    ...overlapOf(one, other),
  });
  const solution = sideOf(published, texts.solution);
  const sides = grades.flatMap(({ student, program }) =>
    program === undefined ? [] : [sideOf(student, program)],
  );
  const withSolution = sides.map((side) => pairOf(side, solution)).filter((pair) => isSimilar(pair));
  const nearest = new Map(withSolution.map((pair) => [pair.sides[0], pair]));
  const shares: number[] = [];
  for (const [nth, one] of sides.entries()) {
    for (const pair of sides.slice(0, nth).map((other) => pairOf(one, other))) {
      shares.push(pair.share);
      if (!isSimilar(pair)) continue;
      for (const side of pair.sides)
        if (!nearest.has(side) || mostSimilarFirst(pair, nearest.get(side)!) < 0) nearest.set(side, pair);
    }
  }
  const usual = shares.sort((a, b) => a - b)[Math.floor(shares.length / 2)];
  const remark = [
    `${exercise}: ${nearest.size} of ${sides.length} programs are listed.`,
    sides.length >= 10 && `Half of all pairs of classmates have ${percent(usual!)} or more in common.`,
    solution.text !== "" &&
      solution.pieces.size < shortProgram &&
      "The exercise is short and has few right answers: honest programs can be the same.",
  ];
  const pairs = [...new Set([...withSolution, ...nearest.values()])].sort(mostSimilarFirst);
  return { pairs, remark: remark.filter(Boolean).join(" ") };
}

const mostSimilarFirst = (a: Overlap, b: Overlap): number =>
  b.share - a.share || b.common.length - a.common.length || b.words - a.words;

const percent = (share: number): string => `${Math.floor(share * 100)}%`;

const overlapText = ({ share, common, words }: Overlap): string =>
  `${percent(share)}: ${common.length} expressions${words > 1 ? `, and ${words} words of comments` : ""}`;

function sideBySide(pair: Pair): string {
  const columns = pair.sides.map(({ author, text, pieces }) => {
    const offsets = new Set(pair.common.flatMap((piece) => pieces.get(piece)!));
    const lines = text.replaceAll(/.+/g, (line, from: number) =>
      line.split("").some((_, nth) => offsets.has(from + nth))
        ? `<mark>${escapeHtml(line)}</mark>`
        : escapeHtml(line),
    );
    return `<div><h3>${escapeHtml(author)}</h3><pre>${lines}</pre></div>`;
  });
  const title = `${pair.exercise}: ${pair.sides.map(({ author }) => author).join(" and ")}, ${percent(pair.share)}`;
  return `<details><summary>${escapeHtml(title)}</summary><div class="pair">${columns.join("")}</div></details>`;
}

/** Reports of earlier versions have a digest in place of each program. */
function rowsWithoutPrograms(grades: readonly Grade[]): readonly (readonly string[])[] {
  return grades.flatMap((grade) => {
    const { exercise, student, program, likeness, isPublished } = grade;
    if (likeness === undefined || program !== undefined) return [];
    const first = grades.find((other) => other.exercise === exercise && other.likeness === likeness)!;
    if (first === grade && !isPublished) return [];
    return [
      [exercise, student, isPublished ? published : first.student, "all but comments, layout and names"],
    ];
  });
}
