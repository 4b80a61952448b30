/**
 * Merges a new version of a lesson into the learner's working copy, and decides what a save does.
 *
 * The merge is a three-way merge with whole cells as its unit, matched by id. The copy records a digest of each cell's
 * base text (see course-texts.ts), which is enough to tell which side has changed a cell:
 *
 *   learner   course    result
 *   -         -         unchanged
 *   -         edited    the new text; if the learner ran the cell, its outputs are marked as outdated
 *   edited    -         the learner's text
 *   edited    edited    the new text, with the learner's set aside below it (see placement.ts)
 *   deleted   edited    the cell comes back (otherwise it stays deleted)
 *   -         removed   the cell is dropped
 *   edited    removed   the cell moves to the end (see earlier-work.ts), or to another lesson (see moved.ts)
 *
 * Invariant: a merge never discards text that the learner wrote.
 * Invariant: opening a copy writes nothing. The next save stores the merged copy, after backing up the one from the
 * earlier version.
 */

import { textDigest } from "../../../notebook/files/browser.ts";
import { serializeNotebook, isLearnersId, type Notebook, withIds } from "../../../notebook/ipynb/browser.ts";
import type { Change, LessonCell, SaveRequest } from "../host/lessons.ts";
import {
  currentAnswer,
  isGame,
  wasRunManually,
  learnerState,
  lessonCells,
  ourMetadata,
  withCells,
  withLabFields,
  withOurMetadata,
  type IdentifiedCell,
} from "./cells.ts";
import { markCompleted, migrateProgress, progressFormat, restoreCompleted } from "./completed.ts";
import {
  readMergeBase,
  recordedDigests,
  mergeBaseMetadata,
  type MergeBase,
  type LessonVersion,
} from "./course-texts.ts";
import { History } from "./earlier-work.ts";
import {
  findIncomingCells,
  cellsWithArchived,
  findOutgoingCells,
  hasActivity,
  archiveMetadata,
  settledMetadata,
  insertImported,
  lessonCellIds,
  type Origin,
  type RelatedLessons,
} from "./moved.ts";
import { placeCells } from "./placement.ts";
import { newMaterial } from "./progress.ts";
import { listChanges } from "./update-notice.ts";

/** A learner's copy of a lesson, as stored. */
export interface WorkingCopy {
  readonly notebook: Notebook;
  readonly revision: string;
  /** Whether the lesson has changed since the copy was last saved. */
  readonly lessonChanged: boolean;
}

/** A working copy into which the current version of the lesson has been merged. */
export interface OpenedCopy extends WorkingCopy {
  /** What the update has changed. Absent if there was none. */
  readonly changes?: readonly Change[];
  /** The number of sections that the update has added, or given new tasks. */
  readonly newSections?: number;
}

/** A hash of the notebook's contents, used as the revision of a copy and as the version of a lesson. */
export function notebookDigest(notebook: Notebook): string {
  return textDigest(serializeNotebook(notebook)).slice(0, 16);
}

export function workingCopy(notebook: Notebook, lesson: Pick<LessonVersion, "digest">): WorkingCopy {
  const base = ourMetadata(notebook.metadata)["lesson"];
  const lessonChanged = base !== undefined && base !== lesson.digest;
  return { notebook: migrateProgress(notebook), revision: notebookDigest(notebook), lessonChanged };
}

/**
 * Merges the current lesson into the copy, together with the learner's work on sections that have moved here from other
 * lessons. Returns null if there is neither a copy nor any such work.
 */
export function openCopy(
  copy: WorkingCopy | null,
  lesson: LessonVersion,
  related: RelatedLessons = { origins: [], targets: [] },
): OpenedCopy | null {
  const { targets } = related;
  const origins = related.origins.map((origin) => ({ ...origin, copy: markCompleted(origin.copy) }));
  const own = copy === null ? freshCopy(lesson) : markCompleted(copy.notebook);
  const before = readMergeBase(own, lesson);
  if (before === null) return copy;
  const incoming = findIncomingCells(copy && own, lesson, origins);
  if (incoming === null && (copy === null || !(copy.lessonChanged || hasConflicts(own, lesson)))) return copy;
  const imported = incoming?.imported ?? [];
  const outgoing = findOutgoingCells({ slug: "", copy: own, lesson }, targets);
  const remaining = withIds(own.cells).filter(({ id }) => !outgoing.has(id));
  const cells = insertImported(remaining, imported);
  const base: MergeBase = {
    isOriginal: (id, source) => (incoming?.baseOf(id) ?? before).isOriginal(id, source),
  };
  const mine = new Map(cells.map((cell) => [cell.id, cell]));
  const wasInLesson = lessonCellIds(own);
  const leftOver = new Set(imported.filter(({ anchorId }) => anchorId === null).map(({ cell }) => cell.id));
  const placed = placeCells({
    // A cell that the learner deleted stays deleted unless the course has changed it.
    lesson: withIds(lesson.notebook.cells).filter(
      ({ id, source }) => mine.has(id) || !base.isOriginal(id, source),
    ),
    copy: cells,
    base,
    history: new History([...(copy ? [own] : []), ...origins.map((one) => one.copy)].map(cellsWithArchived)),
    isFromGonePassage: ({ id }) => wasInLesson.has(id) || leftOver.has(id),
  });
  const theirs = new Map(withIds(lesson.notebook.cells).map((cell) => [cell.id, cell]));
  const merged = placed.cells.map((cell) => {
    const [old, current] = [mine.get(cell.id), theirs.get(cell.id)];
    return old && old.cell_type === current?.cell_type
      ? mergeCell(old, current, cell.source === current.source)
      : cell;
  });
  // When sections move out, the unedited cells are archived too, since the cells that move may depend on them.
  const isLeaving = (cell: IdentifiedCell): boolean =>
    outgoing.has(cell.id) ||
    (before.isOriginal(cell.id, cell.source) && (outgoing.size > 0 || hasActivity(cell)));
  const notes = {
    ...archiveMetadata(own, lesson.notebook, isLeaving),
    ...settledMetadata(own, origins, imported),
  };
  // In a fresh copy, the cells that were not imported are as new as any.
  const had = new Set(copy === null ? imported.map(({ cell }) => cell.id) : mine.keys());
  const after = withMergeBase(lesson, withLabFields(restoreCompleted({ ...own, cells: merged }, had), notes));
  const { sections, tasks } = newMaterial(lessonCells(after), had);
  const outcome = { before: copy && own, after, had, outgoing, targets, origins: incoming?.origins ?? [] };
  return {
    notebook: after,
    revision: notebookDigest(after),
    lessonChanged: true,
    changes: listChanges({ ...placed, ...outcome }),
    newSections: sections.length + tasks.length,
  };
}

/** Earlier releases left the learner's text in a cell that both sides had changed, and recorded no base for that cell. */
function hasConflicts(copy: Notebook, lesson: LessonVersion): boolean {
  const digests = recordedDigests(copy);
  return Object.keys(digests).length > 0 && withIds(lesson.notebook.cells).some(({ id }) => !(id in digests));
}

/**
 * The working copy that results from resetting a lesson, or null if none is needed. A lesson that has exchanged sections
 * with others keeps a copy that records the migration. Without that record, the work that the reset discarded would be
 * imported again from the other lessons' copies.
 */
export function copyAfterReset(
  before: OpenedCopy | null,
  lesson: LessonVersion,
  origins: readonly Origin[],
): OpenedCopy | null {
  const isLessonCell = ({ id }: IdentifiedCell): boolean => !isLearnersId(id);
  const left = before === null ? {} : archiveMetadata(before.notebook, lesson.notebook, isLessonCell);
  if (origins.length === 0 && left.left === undefined) return null;
  const notes = { ...left, ...settledMetadata(before?.notebook ?? lesson.notebook, origins) };
  const notebook = withLabFields(freshCopy(lesson), notes);
  return workingCopy(notebook, lesson);
}

/** A working copy without any work in it. */
const freshCopy = (lesson: LessonVersion): Notebook => withMergeBase(lesson, lesson.notebook);

/** The notebook to store when the client saves these cells. @param now becomes `workedAt` if there is new work. */
export function savedCopy(
  current: OpenedCopy | null,
  lesson: LessonVersion,
  cells: readonly LessonCell[],
  now: Date,
): Notebook {
  const before = current?.notebook ?? lesson.notebook;
  const saved = withMergeBase(lesson, withCells(before, cells));
  const isSameWork = summariseWork(lessonCells(before)) === summariseWork(cells);
  return isSameWork ? saved : withLabFields(saved, { workedAt: now.toISOString() });
}

/**
 * A comparable summary of what the learner has written, answered, won and run individually. Reading and “Run all” do not
 * count.
 */
const summariseWork = (cells: readonly LessonCell[]): string =>
  JSON.stringify(
    cells.map((cell) => {
      const result = cell.kind === "code" ? wasRunManually(cell) && cell.run?.requestId : cell.answer;
      return [cell.id, cell.source, result, cell.isCompleted];
    }),
  );

/** What a host has to do with a save request. */
interface SavePlan {
  /**
   * `stored`: identical cells are already stored, so there is nothing to write. `conflict`: the request is based on a
   * stale revision. `replaces text`: back up the stored copy, then write. `changed`: just write.
   */
  readonly kind: "stored" | "conflict" | "replaces text" | "changed";
  readonly notebook: Notebook;
  readonly revision: string;
}

/** Optimistic concurrency control: a save succeeds only if it is based on the copy's current revision. */
export function planSave(current: OpenedCopy | null, lesson: LessonVersion, save: SaveRequest): SavePlan {
  const notebook = savedCopy(current, lesson, save.cells, new Date());
  const saved = { notebook, revision: notebookDigest(notebook) };
  if (current?.revision === saved.revision && !current.lessonChanged) return { kind: "stored", ...saved };
  if ((current?.revision ?? null) !== save.revision) return { kind: "conflict", ...saved };
  return { kind: current?.lessonChanged ? "replaces text" : "changed", ...saved };
}

/** Records this version of the lesson in the notebook's metadata as the base for the next merge. */
function withMergeBase(lesson: LessonVersion, notebook: Notebook): Notebook {
  const labEntry = {
    ...ourMetadata(notebook.metadata),
    ...ourMetadata(lesson.notebook.metadata),
    ...progressFormat,
    ...mergeBaseMetadata(lesson, recordedDigests(notebook)),
  };
  return { ...notebook, metadata: { ...notebook.metadata, paxoslab: labEntry } };
}

/** Combines the learner's answers and results in a cell with the course's metadata. @param useTheirs whose text to take. */
function mergeCell(own: IdentifiedCell, theirs: IdentifiedCell, useTheirs: boolean): IdentifiedCell {
  const { source } = theirs;
  const notes = learnerState(own);
  const answer = useTheirs && currentAnswer(own, theirs);
  // Earlier releases did not record that a game was played, but a learner who ran its cell has come past it.
  const isRevealed =
    theirs.cell_type === "code" && theirs.outputs.some(isGame) && wasRunManually({ run: notes.run ?? null });
  const metadata = withOurMetadata(
    { ...own.metadata, ...theirs.metadata },
    {
      ...ourMetadata(theirs.metadata),
      ...notes,
      ...(answer && { answer }),
      ...(isRevealed && { isRevealed }),
    },
  );
  // A cell that the learner has never run shows the lesson's stored outputs.
  if (useTheirs && notes.run === undefined) return { ...theirs, metadata };
  if (own.source === source || !useTheirs) return { ...own, metadata };
  const run = { ...notes.run, isOutdated: true };
  return { ...own, source, metadata: withOurMetadata(metadata, { ...ourMetadata(metadata), run }) };
}
