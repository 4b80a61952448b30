import {
  isLearnersId,
  isObject,
  learnerPrefix,
  withIds,
  type Cell,
  type Notebook,
  parseNotebook,
} from "../../../notebook/ipynb/browser.ts";
import { learnersNotes, ourMetadata, withOurs, type NamedCell, questionIn } from "./cells.ts";
import {
  courseTextsOf,
  notedTexts,
  ofFirstRelease,
  textsIn,
  type CourseTexts,
  type LessonVersion,
  type TextDigests,
} from "./course-texts.ts";
import { namesBefore } from "./former-names.ts";

// Sections move between lessons from one version of the course to the next. What a learner has done in them follows.

/** A learner's copy of a lesson that sections have left, and that lesson as it is today. */
export interface Origin {
  readonly slug: string;
  readonly copy: Notebook;
  /** Null if the course has no such lesson any more. */
  readonly lesson: LessonVersion | null;
  /** The lesson is gone, and another lesson is its successor: only the sections that have moved here bring cells along. */
  readonly hasOtherSuccessor?: boolean;
  /** For the successor of a lesson that is gone: the other lessons that took sections of it. */
  readonly otherHeirs?: readonly Heir[];
}

/** The lessons that sections of this one come from: `paxoslab.from` in its metadata, and its own earlier names. */
export function originsOf(slug: string, { metadata }: Notebook): readonly string[] {
  const { from } = ourMetadata(metadata);
  const named = Array.isArray(from) ? from.filter((name) => typeof name === "string") : [];
  // They name files, and must not lead out of the folder.
  const usable = named.filter((name) => !/^\.|[/\\:]/.test(name));
  return [...new Set([...usable, ...namesBefore(slug)])].filter((name) => name !== slug);
}

/** A cell that has come from another lesson. */
interface Arrived {
  readonly cell: NamedCell;
  /** The cell of this lesson behind which a cell of the learner's own stands. */
  readonly behind: string | null;
}

/** What has come to a lesson from the learner's copies of others. */
export interface Arrivals {
  readonly arrived: readonly Arrived[];
  /** The course's texts that these cells grew from. */
  readonly textsOf: (id: string) => CourseTexts | undefined;
}

/**
 * Finds the learner's cells that belong to this lesson today. Many lessons have a cell `title` or `exercise`: only those
 * come that the other lesson has no more, and whose text or answer fits. The learner's own cells come with the one behind
 * which they stand. From a lesson that is gone, the successor also gets whatever no other lesson takes.
 *
 * @param copy the learner's copy of this lesson. What it knows already does not come again.
 */
export function arrivals(
  copy: Notebook | null,
  lesson: LessonVersion,
  origins: readonly Origin[],
): Arrivals | null {
  const today = new Map(withIds(lesson.notebook.cells).map((cell) => [cell.id, cell]));
  const settled = copy === null ? [] : settledIn(copy);
  const known = new Set<unknown>(settled);
  for (const { id } of withIds(copy?.cells ?? [])) known.add(id);
  for (const id of Object.keys(copy === null ? {} : notedTexts(copy))) known.add(id);
  const texts = new Map<string, CourseTexts>();
  const arrived: Arrived[] = [];
  let hasAny = false;
  for (const origin of origins) {
    const before = textsBehind(origin);
    if (before === null) continue;
    const stays = new Set(withIds(origin.lesson?.notebook.cells ?? []).map(({ id }) => id));
    const isGone = origin.lesson === null && !settled.includes(origin.slug);
    const elsewhere = isGone ? takenByOthers(origin) : null;
    let behind: string | null = null;
    for (const cell of cellsBefore(origin.copy)) {
      const { id, source } = cell;
      const theirs = stays.has(id) ? undefined : today.get(id);
      const isLearners = !before.had(id, source);
      const isKnown = (name: string): boolean => known.has(name) || texts.has(name);
      if (theirs !== undefined && fits(cell, theirs, before)) {
        behind = id;
        if (!isKnown(id)) {
          texts.set(id, before);
          arrived.push({ cell: withFittingAnswer(cell, theirs), behind: null });
          hasAny ||= isLearners || isStudied(cell);
          continue;
        }
      } else if (stays.has(id) || beginsSection(cell)) behind = null;
      const isOfSection = behind !== null && isLearnersId(id);
      const isLeftOver = !origin.hasOtherSuccessor && !elsewhere?.has(id);
      const comes = origin.lesson === null ? isGone && (isOfSection || isLeftOver) : isOfSection;
      const own = isLearnersId(id) ? id : `${learnerPrefix}${id}`.slice(0, 64);
      if (!comes || !isLearners || isKnown(own) || source.trim() === "") continue;
      arrived.push({ cell: { ...cell, id: own }, behind });
      hasAny = true;
    }
  }
  return hasAny ? { arrived, textsOf: (id) => texts.get(id) } : null;
}

const takenByOthers = ({ otherHeirs = [], ...origin }: Origin): ReadonlySet<string> =>
  departures({ ...origin, hasOtherSuccessor: true }, otherHeirs);

/** Sections move as a whole. */
const beginsSection = ({ id, cell_type: type, source }: NamedCell): boolean =>
  type === "markdown" && !isLearnersId(id) && /^##? /m.test(source);

/** Puts what has come into a copy: the learner's own cells where they belong, the others at the end. */
export function withArrived(cells: readonly NamedCell[], arrived: readonly Arrived[]): readonly NamedCell[] {
  const came = new Set(arrived.map(({ cell }) => cell.id));
  const joined = cells.filter(({ id }) => !came.has(id));
  for (const { cell, behind } of arrived) {
    let place = behind === null ? -1 : joined.findIndex(({ id }) => id === behind);
    if (place === -1) place = joined.length - 1;
    else while (isLearnersId(joined[place + 1]?.id ?? "")) place += 1;
    joined.splice(place + 1, 0, cell);
  }
  return joined;
}

/** A lesson to which sections of this one have gone, and the learner's copy of it. */
export interface Heir {
  readonly slug: string;
  readonly lesson: LessonVersion;
  readonly copy: Notebook | null;
}

/** Which cells of a copy that the learner wrote or changed are in other lessons today. */
export function departures(origin: Origin, heirs: readonly Heir[]): ReadonlySet<string> {
  const stays = new Set(withIds(origin.lesson?.notebook.cells ?? []).map(({ id }) => id));
  const own = withIds(origin.copy.cells).filter(({ id }) => !stays.has(id));
  const gone = heirs.flatMap(({ lesson, copy }) => {
    const there = new Map(withIds(copy?.cells ?? []).map(({ id, source }) => [id, source]));
    // A note that has arrived may have been edited or deleted since.
    const settled = copy === null ? [] : settledIn(copy);
    const isThere = ({ id, source }: NamedCell): boolean => there.get(id) === source || settled.includes(id);
    const goes = arrivals(copy, lesson, [origin])?.arrived ?? [];
    return [...own.filter(isThere), ...goes.map(({ cell }) => cell)].map(({ id }) => id);
  });
  return new Set(gone);
}

/** Whether the learner has run, answered or read it. */
export const isStudied = (cell: Cell): boolean => Object.keys(learnersNotes(cell)).length > 0;

/** What a copy notes so that a lesson that is gone gives its cells once, and another one each of the learner's own. */
export function settling(
  copy: Notebook,
  origins: readonly Origin[],
  arrived: readonly Arrived[] = [],
): object {
  const gone = origins.filter(({ lesson }) => lesson === null).map(({ slug }) => slug);
  const own = arrived.map(({ cell }) => cell.id).filter(isLearnersId);
  const settled = new Set([...settledIn(copy), ...gone, ...own]);
  return settled.size === 0 ? {} : { settled: [...settled] };
}

/** Lessons and cells by name. */
function settledIn({ metadata }: Notebook): readonly unknown[] {
  const { settled } = ourMetadata(metadata);
  return Array.isArray(settled) ? settled : [];
}

/** Cells of the course that a lesson has no more, with what the learner did in them. */
interface Left {
  readonly cells: readonly Cell[];
  readonly texts: TextDigests;
}

/**
 * What a copy keeps of the cells that its lesson no longer has, until another lesson takes them over.
 *
 * @param goes whether the cell is about to leave the copy.
 */
export function leaving(
  copy: Notebook,
  lesson: Notebook,
  goes: (cell: NamedCell) => boolean,
): { readonly left?: Left } {
  const today = new Set(withIds(lesson.cells).map(({ id }) => id));
  const left = [...leftCells(copy), ...withIds(copy.cells).filter(goes)];
  const cells = left.filter(({ id }) => !today.has(id));
  const texts = Object.entries({ ...leftTexts(copy), ...notedTexts(copy) }).filter(([id]) => !today.has(id));
  return cells.length + texts.length === 0 ? {} : { left: { cells, texts: Object.fromEntries(texts) } };
}

/** All cells that a copy knows of, also those that its lesson has no more. */
export const cellsBefore = (copy: Notebook): readonly NamedCell[] => [
  ...leftCells(copy),
  ...withIds(copy.cells),
];

function leftCells({ metadata }: Notebook): readonly NamedCell[] {
  const { left } = ourMetadata(metadata);
  if (!isObject(left)) return [];
  try {
    const text = JSON.stringify({ nbformat: 4, nbformat_minor: 5, metadata: {}, cells: left["cells"] });
    return withIds(parseNotebook(text, "").cells);
  } catch {
    // Somebody has edited the file by hand.
    return [];
  }
}

function leftTexts({ metadata }: Notebook): TextDigests {
  const { left } = ourMetadata(metadata);
  return isObject(left) && isObject(left["texts"]) ? (left["texts"] as TextDigests) : {};
}

/** Null if the copy does not say that it grew from a lesson. */
function textsBehind({ copy, lesson }: Origin): CourseTexts | null {
  const noted = courseTextsOf(copy, lesson ?? { notebook: { ...copy, cells: [] }, digest: "" });
  if (noted === null) return null;
  const texts = [noted, textsIn(leftTexts(copy)), ofFirstRelease];
  return { had: (id, source) => texts.some((one) => one.had(id, source)) };
}

/** Whether a cell of another lesson is the one that has its name here. */
function fits(own: NamedCell, theirs: NamedCell, before: CourseTexts): boolean {
  if (own.cell_type !== theirs.cell_type) return false;
  return before.had(own.id, theirs.source) || isAlike(own.source, theirs.source) || answerFits(own, theirs);
}

/** Of texts with one name in two lessons, 19 of 20 share less. */
const leastShared = 0.4;

export function isAlike(one: string, other: string, least = leastShared): boolean {
  if (one === other) return true;
  const [words, others] = [wordsIn(one), wordsIn(other)];
  const shared = [...words].filter((word) => others.has(word)).length;
  return 2 * shared >= least * (words.size + others.size);
}

const wordsIn = (text: string): ReadonlySet<string> => new Set(text.match(/[\p{L}\p{N}_]+/gu));

function answerFits(own: Cell, theirs: Cell): boolean {
  const { answer } = learnersNotes(own);
  return answer !== undefined && questionIn(theirs)?.choices.includes(answer.choice) === true;
}

/** A question whose choices have changed is asked again. */
function withFittingAnswer(own: NamedCell, theirs: NamedCell): NamedCell {
  const { answer, ...ours } = ourMetadata(own.metadata);
  if (answer === undefined || answerFits(own, theirs)) return own;
  return { ...own, metadata: withOurs({ ...own.metadata, paxoslab: {} }, ours) };
}

/** The learner's copies of lessons with which sections have been exchanged. */
export interface Neighbours {
  /** Lessons from which sections have come. */
  readonly origins: readonly Origin[];
  /** Lessons to which sections have gone. */
  readonly heirs: readonly Heir[];
}
