/**
 * Migrates a learner's work when a new version of the course moves sections from one lesson to another.
 *
 * Each lesson lists in `paxoslab.from` the lessons that it took sections from. We call those its origins, and the
 * lesson their migration target. There is no table of moved cells, and ids such as `title` occur in many lessons, so a
 * cell counts as moved if the origin no longer has its id, the target has it, and the two cells match (see
 * `isSameCell`). Cells that the learner added travel with the moved cell above them. When a whole lesson is removed,
 * its successor (see former-names.ts) also receives the edited and added cells that no other target takes.
 *
 * Example. The section with the cell `lease` moves from lesson A to lesson B. The learner's copy of A has an edited
 * `lease`, followed by their own cell `learner-1`.
 * - Opening B runs `findIncomingCells`, which finds both cells in the copy of A. `lease` goes through the usual
 *   three-way merge with A's base text, and `learner-1` is inserted after it. B's copy lists `learner-1` under
 *   `settled`, so that it is not imported again if the learner deletes it.
 * - Opening A runs `findOutgoingCells`, which finds the same two cells. They are removed from A's cells and archived
 *   under `left` in its metadata, where B can still find them if it is opened later.
 *
 * Invariant: opening a lesson only reads the copies of other lessons, and they can be opened in any order.
 * Invariant: migration is idempotent. A cell that the target's copy already contains, has a base for or lists under
 * `settled` is never imported again.
 */

import {
  isLearnersId,
  learnerPrefix,
  withIds,
  type Cell,
  type Notebook,
  parseNotebook,
} from "../../kernel/ipynb/browser.ts";
import { textDigest } from "../../platform/files/browser.ts";
import { isRecord } from "../../text/index.ts";
import {
  currentAnswer,
  learnerState,
  ourMetadata,
  withOurMetadata,
  type IdentifiedCell,
  parseQuestionCell,
} from "./cells.ts";
import {
  readMergeBase,
  recordedDigests,
  firstReleaseBase,
  mergeBaseFrom,
  type MergeBase,
  type LessonVersion,
  type TextDigests,
} from "./course-texts.ts";
import { earlierWorkId } from "./earlier-work.ts";
import { predecessors } from "./former-names.ts";
import { isSimilar } from "./similar-texts.ts";

/** A lesson that sections have moved out of, with the learner's copy of it. */
export interface Origin {
  readonly slug: string;
  readonly copy: Notebook;
  /** The current version, or null if the lesson has been removed from the course. */
  readonly lesson: LessonVersion | null;
  /** Whether the origin was removed and another lesson is its successor. This target then gets only the sections it took. */
  readonly hasOtherSuccessor?: boolean;
  /** The other lessons that took sections from the origin. */
  readonly otherTargets?: readonly MigrationTarget[];
}

/** The slugs of a lesson's origins: those in its `paxoslab.from` metadata, and the removed lessons that it replaces. */
export function originsOf(slug: string, { metadata }: Notebook): readonly string[] {
  const { from } = ourMetadata(metadata);
  const named = Array.isArray(from) ? from.filter((name) => typeof name === "string") : [];
  // Slugs become file names, so reject any that could escape the folder.
  const usable = named.filter((name) => !/^\.|[/\\:]/.test(name));
  return [...new Set([...usable, ...predecessors(slug)])].filter((name) => name !== slug);
}

/** A cell imported from the learner's copy of another lesson. */
interface ImportedCell {
  readonly cell: IdentifiedCell;
  /** For a learner's own cell: the id of the lesson cell after which it belongs, if there is one. */
  readonly anchorId: string | null;
}

export interface IncomingCells {
  readonly imported: readonly ImportedCell[];
  /** The origins that the work comes from. */
  readonly origins: readonly Origin[];
  /** The merge base for an imported lesson cell, which comes from its origin. Undefined for other cells. */
  readonly baseOf: (id: string) => MergeBase | undefined;
}

/**
 * Finds the cells in the origins' copies that now belong to this lesson. Returns null if none of them carries any work
 * by the learner.
 *
 * @param copy the learner's copy of this lesson. Cells that it already knows about are skipped.
 */
export function findIncomingCells(
  copy: Notebook | null,
  lesson: LessonVersion,
  origins: readonly Origin[],
): IncomingCells | null {
  const current = new Map(withIds(lesson.notebook.cells).map((cell) => [cell.id, cell]));
  const settled = copy === null ? [] : readSettled(copy);
  const known = new Set<unknown>(settled);
  for (const { id } of withIds(copy?.cells ?? [])) known.add(id);
  for (const id of Object.keys(copy === null ? {} : recordedDigests(copy))) known.add(id);
  const texts = new Map<string, MergeBase>();
  const imported: ImportedCell[] = [];
  const withWork = new Set<Origin>();
  for (const origin of origins) {
    const base = originMergeBase(origin);
    if (base === null) continue;
    const remainingIds = new Set(withIds(origin.lesson?.notebook.cells ?? []).map(({ id }) => id));
    const isRemoved = origin.lesson === null && !settled.includes(origin.slug);
    const claimedElsewhere = isRemoved ? claimedByOtherTargets(origin) : null;
    let anchorId: string | null = null;
    for (const cell of cellsWithArchived(origin.copy)) {
      const { id, source } = cell;
      const theirs = remainingIds.has(id) ? undefined : current.get(id);
      const isLearnerText = !base.isOriginal(id, source);
      const isKnown = (name: string): boolean => known.has(name) || texts.has(name);
      if (theirs !== undefined && isSameCell(cell, theirs, base)) {
        anchorId = id;
        if (!isKnown(id)) {
          texts.set(id, base);
          imported.push({ cell: dropStaleAnswer(cell, theirs), anchorId: null });
          if (isLearnerText || hasActivity(cell)) withWork.add(origin);
          continue;
        }
      } else if (remainingIds.has(id) || beginsSection(cell) || isInOtherTarget(cell, origin, base))
        anchorId = null;
      const isInMovedSection = anchorId !== null && isLearnersId(id);
      const isLeftOver = !origin.hasOtherSuccessor && !claimedElsewhere?.has(id);
      const shouldImport =
        origin.lesson === null ? isRemoved && (isInMovedSection || isLeftOver) : isInMovedSection;
      const own = isLearnersId(id) ? id : `${learnerPrefix}${id}`.slice(0, 64);
      if (!shouldImport || !isLearnerText || isKnown(own) || source.trim() === "") continue;
      imported.push({ cell: { ...cell, id: own }, anchorId });
      withWork.add(origin);
    }
  }
  return withWork.size > 0 ? { imported, origins: [...withWork], baseOf: (id) => texts.get(id) } : null;
}

const claimedByOtherTargets = ({ otherTargets: otherHeirs = [], ...origin }: Origin): ReadonlySet<string> =>
  findOutgoingCells({ ...origin, hasOtherSuccessor: true }, otherHeirs);

/** Whether the cell has moved to another lesson, which then also gets the learner's cells below it. */
const isInOtherTarget = (cell: IdentifiedCell, { otherTargets = [] }: Origin, base: MergeBase): boolean =>
  otherTargets.some(({ lesson }) =>
    withIds(lesson.notebook.cells).some((theirs) => theirs.id === cell.id && isSameCell(cell, theirs, base)),
  );

/** Sections move as a whole, so a heading that did not move ends the run of cells that did. */
const beginsSection = ({ id, cell_type: type, source }: IdentifiedCell): boolean =>
  id === earlierWorkId || (type === "markdown" && !isLearnersId(id) && /^##? /m.test(source));

/** Inserts imported cells: a learner's own cell after its anchor, and the others at the end, for the merge to reorder. */
export function insertImported(
  cells: readonly IdentifiedCell[],
  imported: readonly ImportedCell[],
): readonly IdentifiedCell[] {
  const importedIds = new Set(imported.map(({ cell }) => cell.id));
  const joined = cells.filter(({ id }) => !importedIds.has(id));
  for (const { cell, anchorId } of imported) {
    let index = anchorId === null ? -1 : joined.findIndex(({ id }) => id === anchorId);
    if (index === -1) index = joined.length - 1;
    else while (isLearnersId(joined[index + 1]?.id ?? "")) index += 1;
    joined.splice(index + 1, 0, cell);
  }
  return joined;
}

/** A lesson that took sections from an origin, with the learner's copy of it. */
export interface MigrationTarget {
  readonly slug: string;
  readonly lesson: LessonVersion;
  readonly copy: Notebook | null;
}

/** The ids of the cells in the origin's copy that a target has already imported, or will import when it is opened. */
export function findOutgoingCells(origin: Origin, targets: readonly MigrationTarget[]): ReadonlySet<string> {
  const remainingIds = new Set(withIds(origin.lesson?.notebook.cells ?? []).map(({ id }) => id));
  const own = withIds(origin.copy.cells).filter(({ id }) => !remainingIds.has(id));
  const gone = targets.flatMap(({ lesson, copy }) => {
    const there = new Map(withIds(copy?.cells ?? []).map(({ id, source }) => [id, source]));
    // The learner may have edited or deleted a cell since it was imported. But if the target has passed the cell on, it
    // may have passed it back here, and then this is the only copy left.
    const passedOn = new Set(copy === null ? [] : archivedCells(copy).map(({ id }) => id));
    const settled = copy === null ? [] : readSettled(copy);
    const isImported = (cell: IdentifiedCell): boolean =>
      there.get(cell.id) === cell.source || (settled.includes(settledName(cell)) && !passedOn.has(cell.id));
    const isLeaving = findIncomingCells(copy, lesson, [origin])?.imported ?? [];
    return [...own.filter(isImported), ...isLeaving.map(({ cell }) => cell)].map(({ id }) => id);
  });
  return new Set(gone);
}

/**
 * The learner's text in the origin's archive that no target has imported or will import, because the course has changed
 * again before they opened the target. The origin takes it back.
 *
 * @param outgoing the result of `findOutgoingCells`.
 */
export function findStrandedCells(
  origin: Origin,
  targets: readonly MigrationTarget[],
  outgoing: ReadonlySet<string>,
): readonly IdentifiedCell[] {
  const base = originMergeBase(origin);
  const claimed = new Set([
    ...outgoing,
    ...[origin.copy, ...targets.flatMap(({ copy }) => copy ?? [])].flatMap((copy) => [
      ...(copy === origin.copy ? withIds(copy.cells) : cellsWithArchived(copy)).map(({ id }) => id),
      ...readSettled(copy),
    ]),
  ]);
  return archivedCells(origin.copy).filter(
    ({ id, source }) => !claimed.has(id) && source.trim() !== "" && base?.isOriginal(id, source) === false,
  );
}

/** Whether the learner has run, answered or read the cell. */
export const hasActivity = (cell: Cell): boolean => Object.keys(learnerState(cell)).length > 0;

/** The `settled` metadata, which lists the removed lessons and the cells that have been imported. */
export function settledMetadata(
  copy: Notebook,
  origins: readonly Origin[],
  imported: readonly ImportedCell[] = [],
): object {
  const gone = origins.filter(({ lesson }) => lesson === null).map(({ slug }) => slug);
  const own = imported.map(({ cell }) => settledName(cell));
  const settled = new Set([...readSettled(copy), ...gone, ...own]);
  return settled.size === 0 ? {} : { settled: [...settled] };
}

/** Several lessons may have had a cell with the same id, so the name of a lesson cell includes its text. */
const settledName = ({ id, source }: IdentifiedCell): string =>
  isLearnersId(id) ? id : `${id} ${textDigest(source).slice(0, 8)}`;

/** The lesson slugs and cell ids that the copy lists as already imported. */
function readSettled({ metadata }: Notebook): readonly unknown[] {
  const { settled } = ourMetadata(metadata);
  return Array.isArray(settled) ? settled : [];
}

/** The `left` metadata: cells that are no longer in the lesson, with the learner's work and their base digests. */
interface Archive {
  readonly cells: readonly Cell[];
  readonly texts: TextDigests;
}

/**
 * Builds the archive of cells that the lesson no longer has, from which a target can import them later.
 *
 * @param isLeaving whether the cell is about to be removed from the copy.
 * @param returning the archived cells that go back into the copy.
 */
export function archiveMetadata(
  copy: Notebook,
  lesson: Notebook,
  isLeaving: (cell: IdentifiedCell) => boolean,
  returning: readonly IdentifiedCell[] = [],
): { readonly left?: Archive } {
  const current = new Set(withIds(lesson.cells).map(({ id }) => id));
  const staying = archivedCells(copy).filter(({ id }) => !returning.some((cell) => cell.id === id));
  const left = [...staying, ...withIds(copy.cells).filter(isLeaving)];
  const cells = left.filter(({ id }) => !current.has(id));
  const texts = Object.entries({ ...archivedDigests(copy), ...recordedDigests(copy) }).filter(
    ([id]) => !current.has(id),
  );
  return cells.length + texts.length + returning.length === 0
    ? {}
    : { left: { cells, texts: Object.fromEntries(texts) } };
}

/** The ids of the copy's cells that came from some version of the lesson, as opposed to those that the learner added. */
export function lessonCellIds(copy: Notebook): ReadonlySet<string> {
  const known = Object.keys({ ...archivedDigests(copy), ...recordedDigests(copy) });
  // Copies from the first release have no digests.
  const ids = known.length > 0 ? known : withIds(copy.cells).map(({ id }) => id);
  return new Set(ids.filter((id) => !isLearnersId(id)));
}

/** All cells of a copy, the archived ones first. */
export const cellsWithArchived = (copy: Notebook): readonly IdentifiedCell[] => [
  ...archivedCells(copy),
  ...withIds(copy.cells),
];

function archivedCells({ metadata }: Notebook): readonly IdentifiedCell[] {
  const { left } = ourMetadata(metadata);
  if (!isRecord(left)) return [];
  try {
    const text = JSON.stringify({ nbformat: 4, nbformat_minor: 5, metadata: {}, cells: left["cells"] });
    return withIds(parseNotebook(text, "").cells);
  } catch {
    // The archive was damaged by editing the file by hand. Treat it as empty, so that the lesson still opens.
    return [];
  }
}

function archivedDigests({ metadata }: Notebook): TextDigests {
  const { left } = ourMetadata(metadata);
  return isRecord(left) && isRecord(left["texts"]) ? (left["texts"] as TextDigests) : {};
}

/** The merge base of an origin's copy, including its archived cells. Null if the copy has no base. */
function originMergeBase({ copy, lesson }: Origin): MergeBase | null {
  const noted = readMergeBase(copy, lesson ?? { notebook: { ...copy, cells: [] }, digest: "" });
  if (noted === null) return null;
  const texts = [noted, mergeBaseFrom(archivedDigests(copy)), firstReleaseBase];
  return { isOriginal: (id, source) => texts.some((one) => one.isOriginal(id, source)) };
}

/** Whether two cells with one id are the same cell: their texts are similar, or `theirs` still offers the learner's answer. */
export function isSameCell(own: IdentifiedCell, theirs: IdentifiedCell, base: MergeBase): boolean {
  if (own.cell_type !== theirs.cell_type) return false;
  return (
    base.isOriginal(own.id, theirs.source) ||
    isSimilar(own.source, theirs.source) ||
    answerStillApplies(own, theirs)
  );
}

export function answerStillApplies(own: Cell, theirs: Cell): boolean {
  const answer = currentAnswer(own, theirs);
  return answer !== undefined && parseQuestionCell(theirs)?.choices.includes(answer.choice) === true;
}

/** Drops the learner's answer if it is no longer among the choices, so that the question is asked again. */
function dropStaleAnswer(own: IdentifiedCell, theirs: IdentifiedCell): IdentifiedCell {
  const { answer, ...labEntry } = ourMetadata(own.metadata);
  if (answer === undefined || answerStillApplies(own, theirs)) return own;
  return { ...own, metadata: withOurMetadata({ ...own.metadata, paxoslab: {} }, labEntry) };
}

/** The lessons that have exchanged sections with this one, in either direction. */
export interface RelatedLessons {
  readonly origins: readonly Origin[];
  readonly targets: readonly MigrationTarget[];
}
