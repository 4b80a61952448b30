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
 *   edited    edited    the new text, with the learner's set aside, but a task keeps its solution (see placement.ts)
 *   deleted   edited    the cell comes back, as deleted code always does, since new code may need it
 *   -         removed   the cell is dropped
 *   edited    removed   the cell moves to the end (see earlier-work.ts), or to another lesson (see moved.ts)
 *
 * A rewrite may reuse an id. If the texts have little in common, the learner's answer, pass and outputs do not carry over.
 *
 * Invariant: a merge never discards text that the learner wrote.
 * Invariant: opening a copy writes nothing. The next save stores the merged copy, after backing up the one from the
 * earlier version.
 */

import { textDigest } from "../../platform/files/browser.ts";
import { serializeNotebook, isLearnersId, type Notebook, withIds } from "../../kernel/ipynb/browser.ts";
import type { Change, LessonCell, SaveRequest } from "../host/lessons.ts";
import {
  currentAnswer,
  isGame,
  wasRunManually,
  learnerState,
  lessonCells,
  ourMetadata,
  parseQuestionCell,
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
  findStrandedCells,
  isSameCell,
  answerStillApplies,
  hasActivity,
  archiveMetadata,
  settledMetadata,
  insertImported,
  lessonCellIds,
  type Origin,
  type RelatedLessons,
} from "./moved.ts";
import { placeCells, type Placement, type Update } from "./placement.ts";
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
  /** The number of sections that the update has added, or given new cells. */
  readonly newSections?: number;
  /** The learner has never opened this lesson, although some of their work has moved here. Nothing in it is news to them. */
  readonly isUnopened?: true;
}

/** A hash of the notebook's contents, used as the revision of a copy and as the version of a lesson. */
export function notebookDigest(notebook: Notebook): string {
  return textDigest(serializeNotebook(notebook)).slice(0, 16);
}

/** Whether the copy is based on another version of the lesson. */
export function hasLessonChanged({ metadata }: Notebook, lesson: Pick<LessonVersion, "digest">): boolean {
  const base = ourMetadata(metadata)["lesson"];
  return base !== undefined && base !== lesson.digest;
}

export function workingCopy(notebook: Notebook, lesson: Pick<LessonVersion, "digest">): WorkingCopy {
  const lessonChanged = hasLessonChanged(notebook, lesson);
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
  const origins = related.origins.map((one) => ({ ...one, copy: markCompleted(one.copy) }));
  const own = copy === null ? freshCopy(lesson) : markCompleted(copy.notebook);
  const before = readMergeBase(own, lesson);
  if (before === null) return copy;
  const incoming = findIncomingCells(copy && own, lesson, origins);
  if (incoming === null && (copy === null || !(copy.lessonChanged || hasConflicts(own, lesson)))) return copy;
  const imported = incoming?.imported ?? [];
  const origin = { slug: "", copy: own, lesson };
  const outgoing = findOutgoingCells(origin, targets);
  const stranded = copy?.lessonChanged ? findStrandedCells(origin, targets, outgoing) : [];
  const cells = [
    ...insertImported(
      withIds(own.cells).filter(({ id }) => !outgoing.has(id)),
      imported,
    ),
    ...stranded,
  ];
  const base: MergeBase = {
    isOriginal: (id, source) => (incoming?.baseOf(id) ?? before).isOriginal(id, source),
  };
  const leftOver = imported.filter(({ anchorId }) => anchorId === null).map(({ cell }) => cell);
  const { survivors, ...merged } = mergeCells(lesson, {
    copy: cells,
    base,
    history: new History([...(copy ? [own] : []), ...origins.map((one) => one.copy)].map(cellsWithArchived)),
    fromLesson: lessonCellIds(own),
    homeless: new Set([...stranded, ...leftOver]),
  });
  // When sections move out, the unedited cells are archived too, since the cells that move may depend on them.
  const isLeaving = (cell: IdentifiedCell): boolean =>
    outgoing.has(cell.id) ||
    (before.isOriginal(cell.id, cell.source) && (outgoing.size > 0 || hasActivity(cell)));
  const notes = {
    ...archiveMetadata(own, lesson.notebook, isLeaving, stranded),
    ...settledMetadata(own, origins, imported),
  };
  // In a fresh copy, the cells that were not imported are as new as any.
  const had = copy === null ? new Set(imported.map(({ cell }) => cell.id)) : survivors;
  const updated = restoreCompleted({ ...own, cells: merged.cells }, had);
  const after = withMergeBase(lesson, withLabFields(updated, notes));
  // An edit can make a cell unlike the course's, which does not make the course's new.
  const edited = cells.filter(({ id, source }) => !base.isOriginal(id, source)).map(({ id }) => id);
  const added = newMaterial(lessonCells(after), new Set([...had, ...edited]));
  const outcome = {
    before: copy && own,
    after,
    had,
    added,
    outgoing,
    targets,
    origins: incoming?.origins ?? [],
  };
  const opened = { notebook: after, revision: notebookDigest(after), lessonChanged: true };
  // The successor of a removed lesson is that lesson under a new name.
  const wasOpened =
    copy !== null || outcome.origins.some((one) => one.lesson === null && !one.hasOtherSuccessor);
  if (!wasOpened) return { ...opened, isUnopened: true };
  return {
    ...opened,
    changes: listChanges({ ...merged, ...outcome }),
    newSections: added.count,
  };
}

/** The three-way merge described at the top of this file. */
function mergeCells(
  lesson: LessonVersion,
  update: Omit<Update, "lesson" | "survivors">,
): Placement & Pick<Update, "survivors"> {
  const { copy, base } = update;
  const byId = (cells: readonly IdentifiedCell[]) => new Map(cells.map((cell) => [cell.id, cell]));
  const [mine, theirs] = [byId(copy), byId(withIds(lesson.notebook.cells))];
  const survivors = new Set(
    copy
      .filter((cell) => theirs.has(cell.id) && isSameCell(cell, theirs.get(cell.id)!, base))
      .map(({ id }) => id),
  );
  const isWanted = ({ id, source, cell_type: type }: IdentifiedCell): boolean =>
    type === "code" || mine.has(id) || !base.isOriginal(id, source);
  const placed = placeCells({ ...update, survivors, lesson: [...theirs.values()].filter(isWanted) });
  const cells = placed.cells.map((cell) => {
    const [old, current] = [mine.get(cell.id), theirs.get(cell.id)];
    if (!old || old.cell_type !== current?.cell_type) return cell;
    const useTheirs = cell.source === current.source;
    return mergeCell(
      useTheirs ? old : { ...old, source: cell.source },
      current,
      useTheirs,
      survivors.has(cell.id),
    );
  });
  return { ...placed, cells, survivors };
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
export const freshCopy = (lesson: LessonVersion): Notebook => withMergeBase(lesson, lesson.notebook);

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

/**
 * Combines the learner's answers and results in a cell with the course's metadata.
 *
 * @param useTheirs whose text to take.
 * @param isSame false if the course has reused the id for another cell.
 */
function mergeCell(
  own: IdentifiedCell,
  theirs: IdentifiedCell,
  useTheirs: boolean,
  isSame: boolean,
): IdentifiedCell {
  const { source } = theirs;
  const { isCompleted, gameAnswers, ...results } = learnerState(own);
  const notes: typeof results = isSame ? results : {};
  const answer = isSame && useTheirs && currentAnswer(own, theirs);
  const isAskedAgain = notes.answer !== undefined && useTheirs && !answerStillApplies(own, theirs);
  // On plain text, the mark says that the section was complete, which it stays.
  const isPlainText = theirs.cell_type !== "code" && parseQuestionCell(theirs) === null;
  const staysCompleted = isPlainText || (isSame && !isAskedAgain);
  // Earlier releases did not record that a game was played, but a learner who ran its cell has come past it.
  const isRevealed =
    theirs.cell_type === "code" &&
    theirs.outputs.some(isGame) &&
    wasRunManually({ run: results.run ?? null });
  const metadata = withOurMetadata(theirs.metadata, {
    ...ourMetadata(theirs.metadata),
    ...notes,
    // These are keyed by their game, so they apply only if it is still the same.
    ...(gameAnswers && { gameAnswers }),
    ...(isCompleted && staysCompleted && { isCompleted }),
    ...(answer && { answer }),
    ...(isRevealed && { isRevealed }),
  });
  // A cell that the learner has never run shows the lesson's stored outputs.
  if (useTheirs && notes.run === undefined) return { ...theirs, metadata };
  if (own.source === source || !useTheirs) return { ...own, metadata };
  const run = { ...notes.run, isOutdated: true };
  return { ...own, source, metadata: withOurMetadata(metadata, { ...ourMetadata(metadata), run }) };
}
