import { textDigest } from "../../../notebook/files/browser.ts";
import {
  serializeNotebook,
  type Cell,
  isLearnersId,
  type Notebook,
  withIds,
} from "../../../notebook/ipynb/browser.ts";
import type { LessonCell, SaveRequest } from "../host/lessons.ts";
import {
  isLearned,
  learnersNotes,
  lessonCells,
  ourMetadata,
  withCells,
  withOurs,
  type NamedCell,
} from "./cells.ts";
import {
  courseTextsOf,
  digestsOf,
  notedTexts,
  noteOf,
  type CourseTexts,
  type LessonVersion,
} from "./course-texts.ts";
import { withNeeded } from "./kept-cells.ts";
import {
  arrivals,
  cellsBefore,
  departures,
  isStudied,
  leaving,
  settling,
  withArrived,
  type Origin,
  type Neighbours,
} from "./moved.ts";
import { newsIn } from "./update-notice.ts";

/** A learner's copy of a lesson, as it is stored. */
export interface WorkingCopy {
  readonly notebook: Notebook;
  readonly revision: string;
  /** The lesson differs from the one this copy was begun from. */
  readonly lessonChanged: boolean;
}

/** A copy with the text of the lesson as it is today. */
export interface OpenedCopy extends WorkingCopy {
  /** The lesson's texts of cells that the learner and the course have both changed, by id. */
  readonly undecided: ReadonlyMap<string, string>;
  /** What the new version of the lesson changes for the learner, in sentences. */
  readonly news?: string;
}

/** Names the contents of a notebook: equal notebooks, and only they, have equal digests. */
export function digestOf(notebook: Notebook): string {
  return textDigest(serializeNotebook(notebook)).slice(0, 16);
}

export function workingCopy(notebook: Notebook, lesson: Pick<LessonVersion, "digest">): WorkingCopy {
  const base = ourMetadata(notebook.metadata)["lesson"];
  const lessonChanged = base !== undefined && base !== lesson.digest;
  return { notebook, revision: digestOf(notebook), lessonChanged };
}

/**
 * The copy with the text of the lesson as it is today, whichever version it grew from, and with what the learner did in
 * sections that have moved here. Null if there is neither.
 */
export function openCopy(
  copy: WorkingCopy | null,
  lesson: LessonVersion,
  { origins, heirs }: Neighbours = { origins: [], heirs: [] },
): OpenedCopy | null {
  const own = copy?.notebook ?? begun(lesson);
  const before = courseTextsOf(own, lesson);
  if (before === null) return copy && { ...copy, undecided: new Map() };
  const came = arrivals(copy && own, lesson, origins);
  if (came === null && copy === null) return null;
  const gone = departures({ slug: "", copy: own, lesson }, heirs);
  const stays = withIds(own.cells).filter(({ id }) => !gone.has(id));
  const texts: CourseTexts = {
    had: (id, source) => (came?.textsOf(id) ?? before).had(id, source),
  };
  const cells = withArrived(stays, came?.arrived ?? []);
  const merged = mergeLesson({ ...own, cells }, lesson.notebook, texts);
  const { undecided } = merged;
  if (copy !== null && !copy.lessonChanged && came === null) return { ...copy, undecided };
  const all = withNeeded(merged.cells, [...origins.map((one) => one.copy), own].flatMap(cellsBefore), lesson);
  // What the cells that go need goes with them.
  const goes = (cell: NamedCell): boolean =>
    gone.has(cell.id) || (before.had(cell.id, cell.source) && (gone.size > 0 || isStudied(cell)));
  const notes = {
    ...leaving(own, lesson.notebook, goes),
    ...settling(own, origins, came?.arrived),
    courseTexts: digestsOf(all.filter((cell) => !merged.cells.includes(cell))),
  };
  const notebook = noting(lesson, withNotes({ ...own, cells: all }, notes), undecided);
  const news = newsIn({ before: cells, after: all, gone, heirs });
  return { notebook, undecided, revision: digestOf(notebook), lessonChanged: true, news };
}

/**
 * The copy with which a learner begins a lesson again. Null if the lesson itself will do: a copy must say which sections
 * have come here, or else their old state would come again.
 */
export function copyAfresh(
  before: OpenedCopy | null,
  lesson: LessonVersion,
  origins: readonly Origin[],
): OpenedCopy | null {
  const isOfCourse = ({ id }: NamedCell): boolean => !isLearnersId(id);
  const left = before === null ? {} : leaving(before.notebook, lesson.notebook, isOfCourse);
  if (origins.length === 0 && left.left === undefined) return null;
  const notes = { ...left, ...settling(before?.notebook ?? lesson.notebook, origins) };
  const notebook = withNotes(begun(lesson), notes);
  return { ...workingCopy(notebook, lesson), undecided: new Map() };
}

/** A copy in which the learner has done nothing yet. */
const begun = (lesson: LessonVersion): Notebook => noting(lesson, lesson.notebook, new Map());

const withNotes = (notebook: Notebook, notes: object): Notebook => ({
  ...notebook,
  metadata: { ...notebook.metadata, paxoslab: { ...ourMetadata(notebook.metadata), ...notes } },
});

/** The notebook to store when the page saves these cells. @param now is noted if the learner has worked on them. */
export function savedCopy(
  current: OpenedCopy | null,
  lesson: LessonVersion,
  cells: readonly LessonCell[],
  now: Date,
): Notebook {
  const undecided = new Map(
    cells.flatMap(({ id, newText }) => (newText === undefined ? [] : [[id, newText]])),
  );
  const before = current?.notebook ?? lesson.notebook;
  const saved = noting(lesson, withCells(before, cells), undecided);
  const isSameWork = workIn(lessonCells(before)) === workIn(cells);
  return isSameWork ? saved : withNotes(saved, { workedAt: now.toISOString() });
}

/** What the learner has written, answered and run by hand, to be compared. To read, or to run all cells, is no work. */
const workIn = (cells: readonly LessonCell[]): string =>
  JSON.stringify(
    cells.map((cell) => {
      const result = cell.kind === "code" ? isLearned(cell) && cell.run?.requestId : cell.answer;
      return [cell.id, cell.source, result];
    }),
  );

/** What a host does when the page saves. */
interface SavePlan {
  /** `stored`: these cells are there already, whoever wrote them. `replaces text`: the stored copy is to be kept first. */
  readonly kind: "stored" | "conflict" | "replaces text" | "changed";
  readonly notebook: Notebook;
  readonly revision: string;
}

/** Cells may be written only if the copy still has the revision that they grew from. */
export function planSave(current: OpenedCopy | null, lesson: LessonVersion, save: SaveRequest): SavePlan {
  const notebook = savedCopy(current, lesson, save.cells, new Date());
  const saved = { notebook, revision: digestOf(notebook) };
  if (current?.revision === saved.revision && !current.lessonChanged) return { kind: "stored", ...saved };
  if ((current?.revision ?? null) !== save.revision) return { kind: "conflict", ...saved };
  return {
    kind: current !== null && replacesText(current, save.cells) ? "replaces text" : "changed",
    ...saved,
  };
}

/** Whether the stored copy is of another version of the lesson, or the learner gives up a text for the lesson's. */
function replacesText(
  { lessonChanged, notebook, undecided }: OpenedCopy,
  cells: readonly LessonCell[],
): boolean {
  const texts = new Set(cells.map(({ source }) => source));
  return (
    lessonChanged || notebook.cells.some(({ id, source }) => undecided.has(id ?? "") && !texts.has(source))
  );
}

/** The notebook with a note of the lesson's text that it grew from. */
function noting(lesson: LessonVersion, notebook: Notebook, undecided: ReadonlyMap<string, string>): Notebook {
  const ours = {
    ...ourMetadata(notebook.metadata),
    ...ourMetadata(lesson.notebook.metadata),
    ...noteOf(lesson, new Set(undecided.keys()), notedTexts(notebook)),
  };
  return { ...notebook, metadata: { ...notebook.metadata, paxoslab: ours } };
}

/** A working copy with the text of another version of its lesson. */
interface Merged {
  readonly cells: readonly NamedCell[];
  /** The lesson's text of each cell that both the learner and the course have changed. The cell has the learner's. */
  readonly undecided: ReadonlyMap<string, string>;
}

/**
 * Brings a lesson's new text into a working copy. Three texts of each cell decide: the learner's, the lesson's, and the
 * one that both grew from. Nothing that the learner wrote is left out.
 */
function mergeLesson(copy: Notebook, lesson: Notebook, before: CourseTexts): Merged {
  const copied = withIds(copy.cells);
  const mine = new Map(copied.map((cell) => [cell.id, cell]));
  const undecided = new Map<string, string>();
  const merged: NamedCell[] = [];
  for (const theirs of withIds(lesson.cells)) {
    const { id, source } = theirs;
    const own = mine.get(id);
    // The learner has deleted it: it comes back only with another text.
    if (own === undefined && before.had(id, source)) continue;
    const isTheirs = own === undefined || own.cell_type !== theirs.cell_type;
    merged.push(isTheirs ? theirs : mergeCell(own, theirs, before));
    const isUndecided = merged.at(-1)!.source !== source && !before.had(id, source);
    if (isUndecided) undecided.set(id, source);
  }
  return { cells: withOwnCells(merged, copied, before), undecided };
}

function mergeCell(own: NamedCell, theirs: NamedCell, before: CourseTexts): NamedCell {
  const { source } = theirs;
  const isTheirs = own.source === source || before.had(own.id, own.source);
  const notes = learnersNotes(own);
  const metadata = withOurs(
    { ...own.metadata, ...theirs.metadata },
    { ...ourMetadata(theirs.metadata), ...notes },
  );
  // Who has not run the cell sees the outputs that the lesson has.
  if (isTheirs && notes.run === undefined) return { ...theirs, metadata };
  if (own.source === source || !isTheirs) return { ...own, metadata };
  const run = { ...notes.run, isOutdated: true };
  return { ...own, source, metadata: withOurs(metadata, { ...ourMetadata(metadata), run }) };
}

/** The cells that only the copy has follow the same cells as before. */
function withOwnCells(
  merged: readonly NamedCell[],
  copied: readonly NamedCell[],
  before: CourseTexts,
): readonly NamedCell[] {
  const types = new Map(merged.map(({ id, cell_type: type }) => [id, type]));
  const followers = new Map<string, Cell[]>();
  let place = "";
  for (const cell of copied) {
    const { id, source, cell_type: type, ...rest } = cell;
    if (types.get(id) === type) place = id;
    else if (!before.had(id, source)) {
      // A cell of the lesson that is code in one version and text in the other stays beside its successor.
      const own = types.has(id) ? ({ ...rest, source, cell_type: type } as Cell) : cell;
      followers.set(place, [...(followers.get(place) ?? []), own]);
    }
  }
  const after = (id: string): readonly Cell[] => followers.get(id) ?? [];
  return withIds([...after(""), ...merged.flatMap((cell) => [cell, ...after(cell.id)])]);
}
