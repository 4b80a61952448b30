import { titlesIn, slugger, type Notebook, type Question } from "../kernel/ipynb/index.ts";
import { closestMatch } from "../protocols/core/index.ts";
import { ourMetadata, parseQuestionCell, stringsIn } from "../lab/shared/cells.ts";
import { findLesson } from "../lab/shared/former-names.ts";
import { originsOf } from "../lab/shared/moved.ts";
import retired from "./retired-questions.json" with { type: "json" };

export interface RetiredQuestion extends Pick<Question, "text" | "choices" | "right"> {
  /** The slug that its lesson had. */
  readonly lesson: string;
  /** The id of its cell. */
  readonly id: string;
}

/**
 * The questions that earlier releases had in their lessons, and that plans and stored rooms may still refer to.
 * test/released/record-plans.ts writes the file.
 */
export const retiredQuestions: readonly RetiredQuestion[] = retired;

export interface LessonText {
  readonly slug: string;
  readonly notebook: Notebook;
}

interface Section {
  /** Its anchor in the page; empty for the beginning of the lesson. */
  readonly slug: string;
  readonly title: string;
}

/** A step's reference to a location in a lesson. */
export interface LessonReference {
  readonly lesson: string;
  readonly section: string | undefined;
  /** The id of a question's cell. */
  readonly question: string | null;
}

interface ResolvedReference {
  readonly lesson: LessonText;
  readonly section: Section;
  readonly question: string | null;
}

/**
 * Resolves a step's reference to a lesson. A section or question may have moved to another lesson or been removed since
 * the plan was written, in which case the step falls back to the closest match.
 *
 * @param warn - Called for each reference that has moved or cannot be found.
 * @throws RangeError if the lesson does not exist.
 */
export function resolveReference(
  wanted: LessonReference,
  lessons: readonly LessonText[],
  warn: (sentence: string) => void,
): ResolvedReference {
  const named = findLesson(wanted.lesson, lessons) ?? requireSlug(wanted.lesson, lessons, "lesson");
  const candidates = heirsOf(wanted.lesson, lessons);
  const hasQuestion = ({ notebook }: LessonText): boolean =>
    wanted.question !== null &&
    notebook.cells.some((cell) => cell.id === wanted.question && parseQuestionCell(cell) !== null);
  const hasSection = (candidate: LessonText): boolean => sectionIn(candidate, wanted.section) !== undefined;
  const lesson =
    candidates.find((candidate) => hasQuestion(candidate) && hasSection(candidate)) ??
    candidates.find(hasQuestion) ??
    candidates.find(hasSection) ??
    closestLesson(wanted.section, candidates) ??
    named;
  const section = resolveSection(wanted, lesson);
  const where = lesson === named ? "" : ` of ${lesson.slug}`;
  const opens = section.slug === "" ? `${lesson.slug} at its beginning` : `“${section.title}”${where}`;
  if (wanted.section !== undefined && (lesson !== named || !hasSection(lesson)))
    warn(`${named.slug} has no section "${wanted.section}". The step opens ${opens}.`);
  const isRetired = retiredQuestions.some(
    ({ id, lesson: former }) => id === wanted.question && heirsOf(former, lessons).includes(lesson),
  );
  if (wanted.question === null || hasQuestion(lesson) || isRetired)
    return { lesson, section, question: wanted.question };
  const ids = lesson.notebook.cells.flatMap(({ id }) => (id?.startsWith("ask-") ? [id] : []));
  warn(
    `${lesson.slug} has no question "${wanted.question}".${didYouMean(wanted.question, ids)} The step asks no question. ` +
      "To ask your own, write “question: { ask: … }”.",
  );
  return { lesson, section, question: null };
}

/** The lesson that has this slug or once had it, followed by those that have taken sections from it. */
export function heirsOf(name: string, lessons: readonly LessonText[]): readonly LessonText[] {
  const named = findLesson(name, lessons);
  const others = lessons.filter(
    ({ slug, notebook }) => slug !== named?.slug && originsOf(slug, notebook).includes(name),
  );
  return named ? [named, ...others] : others;
}

/** Looks up a lesson or exercise by slug. @throws RangeError with the closest match if there is none. */
export function requireSlug<T extends { readonly slug: string }>(
  slug: string,
  known: readonly T[],
  what: "lesson" | "exercise",
): T {
  const found = known.find((candidate) => candidate.slug === slug);
  if (found !== undefined) return found;
  const names = known.map((candidate) => candidate.slug);
  const hint = what === "exercise" ? " If it is a custom exercise, pass its course file with --course." : "";
  throw new RangeError(`there is no ${what} "${slug}".${didYouMean(slug, names) || hint}`);
}

function didYouMean(word: string, candidates: readonly string[]): string {
  const suggestion = closestMatch(word, candidates);
  return suggestion === null ? "" : ` Did you mean "${suggestion}"?`;
}

/** The named section, or else the one that contains the question, or else the one with the most similar name. */
function resolveSection({ section, question }: LessonReference, lesson: LessonText): Section {
  const sections = sectionsOf(lesson);
  const start = { slug: "", title: sections[0]?.title ?? lesson.slug };
  if (section === undefined) return start;
  const withQuestion = sections.findLast(({ cells }) => question !== null && cells.includes(question));
  return sectionIn(lesson, section) ?? withQuestion ?? closestSection(section, sections)?.section ?? start;
}

interface SectionWithCells extends Section {
  /** The ids of the cells from its heading to the next one. */
  readonly cells: readonly string[];
}

function sectionsOf({ notebook }: LessonText): readonly SectionWithCells[] {
  const slugFor = slugger();
  const sections: (Section & { readonly cells: string[] })[] = [];
  for (const { cell_type: type, id = "", source } of notebook.cells) {
    const titles = type === "markdown" ? titlesIn(source) : [];
    for (const { title } of titles) sections.push({ title, slug: slugFor(title), cells: [] });
    sections.at(-1)?.cells.push(id);
  }
  return sections;
}

/**
 * A section is named by its heading or by its anchor, as in the address of the page. The lesson's `formerHeadings` map the
 * headings of earlier releases to the current ones.
 */
function sectionIn(lesson: LessonText, wanted: string | undefined): Section | undefined {
  const sections = sectionsOf(lesson);
  const former = Object.entries(stringsIn(ourMetadata(lesson.notebook.metadata)["formerHeadings"]));
  const renamedTo = former.find(([title]) => title === wanted || slugger()(title) === wanted)?.[1];
  return (
    sections.find(({ slug, title }) => slug === wanted || title === wanted) ??
    sections.find(({ title }) => title === renamedTo)
  );
}

function closestLesson(wanted: string | undefined, lessons: readonly LessonText[]): LessonText | undefined {
  if (wanted === undefined) return undefined;
  const found = lessons.map((lesson) => ({
    lesson,
    similarity: closestSection(wanted, sectionsOf(lesson))?.similarity ?? 0,
  }));
  return found.toSorted((a, b) => b.similarity - a.similarity).find(({ similarity }) => similarity > 0)
    ?.lesson;
}

/** The minimum similarity (Dice coefficient of the words) for a section name to count as a match. */
const minSimilarity = 0.5;

/** The most similar section: one whose slug differs only by a typo, or else the one that shares the most words. */
function closestSection(
  wanted: string,
  sections: readonly Section[],
): { readonly section: Section; readonly similarity: number } | undefined {
  const suggestion = closestMatch(
    wanted,
    sections.map(({ slug }) => slug),
  );
  const words = new Set(wanted.toLowerCase().match(/[\p{L}\p{N}]+/gu));
  const rated = sections.map((section) => {
    const others = section.slug.split("-");
    const shared = others.filter((word) => words.has(word)).length;
    return {
      section,
      similarity: section.slug === suggestion ? 1 : (2 * shared) / (words.size + others.length),
    };
  });
  return rated
    .toSorted((a, b) => b.similarity - a.similarity)
    .find(({ similarity }) => similarity >= minSimilarity);
}
