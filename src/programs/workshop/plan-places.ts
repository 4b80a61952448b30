import { titlesIn, slugger, type Notebook } from "../../notebook/ipynb/index.ts";
import { nearest } from "../../protocols/core/index.ts";
import { lessonNamed } from "../lab/shared/former-names.ts";
import { originsOf } from "../lab/shared/moved.ts";

export interface LessonText {
  readonly slug: string;
  readonly notebook: Notebook;
}

interface Section {
  /** Its anchor in the page; empty for the beginning of the lesson. */
  readonly slug: string;
  readonly title: string;
}

/** What a step of a plan names in a lesson. */
export interface WantedPlace {
  readonly lesson: string;
  readonly section: string | undefined;
  /** The id of a question's cell. */
  readonly question: string | null;
}

interface FoundPlace {
  readonly lesson: LessonText;
  readonly section: Section;
  readonly question: string | null;
}

/**
 * Finds what a plan names. Sections and questions may have moved to another lesson since the plan was written, or be gone:
 * then the step opens what comes nearest.
 *
 * @param warn told what is somewhere else, or not there.
 * @throws RangeError if there is no such lesson
 */
export function findPlace(
  wanted: WantedPlace,
  lessons: readonly LessonText[],
  warn: (sentence: string) => void,
): FoundPlace {
  const named = lessonNamed(wanted.lesson, lessons) ?? requireSlug(wanted.lesson, lessons, "lesson");
  const heirs = lessons.filter(
    ({ slug, notebook }) => slug !== named.slug && originsOf(slug, notebook).includes(wanted.lesson),
  );
  const candidates = [named, ...heirs];
  const hasQuestion = ({ notebook }: LessonText): boolean =>
    wanted.question !== null && notebook.cells.some(({ id }) => id === wanted.question);
  const hasSection = (one: LessonText): boolean => sectionIn(one, wanted.section) !== undefined;
  const lesson =
    candidates.find((one) => hasQuestion(one) && hasSection(one)) ??
    candidates.find(hasQuestion) ??
    candidates.find(hasSection) ??
    closestLesson(wanted.section, candidates) ??
    named;
  const section = foundSection(wanted, lesson);
  const where = lesson === named ? "" : ` of ${lesson.slug}`;
  const opens = section.slug === "" ? `${lesson.slug} at its beginning` : `“${section.title}”${where}`;
  if (wanted.section !== undefined && (lesson !== named || !hasSection(lesson)))
    warn(`${named.slug} has no section "${wanted.section}". The step opens ${opens}.`);
  if (wanted.question === null || hasQuestion(lesson)) return { lesson, section, question: wanted.question };
  const ids = lesson.notebook.cells.flatMap(({ id }) => (id?.startsWith("ask-") ? [id] : []));
  warn(
    `${lesson.slug} has no cell "${wanted.question}".${didYouMean(wanted.question, ids)} The step asks no question. ` +
      "For one of your own, write “question: { ask: … }”.",
  );
  return { lesson, section, question: null };
}

/** @throws RangeError that names the nearest one */
export function requireSlug<T extends { readonly slug: string }>(
  slug: string,
  known: readonly T[],
  what: "lesson" | "exercise",
): T {
  const found = known.find((one) => one.slug === slug);
  if (found !== undefined) return found;
  const names = known.map((one) => one.slug);
  const isOwn = what === "exercise" ? " If it is your own, name its course file with --course." : "";
  throw new RangeError(`there is no ${what} "${slug}".${didYouMean(slug, names) || isOwn}`);
}

function didYouMean(word: string, rightOnes: readonly string[]): string {
  const meant = nearest(word, rightOnes);
  return meant === null ? "" : ` Did you mean "${meant}"?`;
}

/** The section that the plan names; else the one with the question, or the one whose name is most alike. */
function foundSection({ section, question }: WantedPlace, lesson: LessonText): Section {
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

/** A section is named by its heading or by its anchor, as in the address of the page. */
const sectionIn = (lesson: LessonText, wanted: string | undefined): Section | undefined =>
  sectionsOf(lesson).find(({ slug, title }) => slug === wanted || title === wanted);

function closestLesson(wanted: string | undefined, lessons: readonly LessonText[]): LessonText | undefined {
  if (wanted === undefined) return undefined;
  const found = lessons.map((lesson) => ({
    lesson,
    share: closestSection(wanted, sectionsOf(lesson))?.share ?? 0,
  }));
  return found.toSorted((a, b) => b.share - a.share).find(({ share }) => share > 0)?.lesson;
}

/** Names with fewer words in common speak of other things. */
const leastShared = 0.5;

/** The section whose name has the most words, or nearly the letters, of this one. */
function closestSection(
  wanted: string,
  sections: readonly Section[],
): { readonly section: Section; readonly share: number } | undefined {
  const meant = nearest(
    wanted,
    sections.map(({ slug }) => slug),
  );
  const words = new Set(wanted.toLowerCase().match(/[\p{L}\p{N}]+/gu));
  const rated = sections.map((section) => {
    const others = section.slug.split("-");
    const shared = others.filter((word) => words.has(word)).length;
    return { section, share: section.slug === meant ? 1 : (2 * shared) / (words.size + others.length) };
  });
  return rated.toSorted((a, b) => b.share - a.share).find(({ share }) => share >= leastShared);
}
