/**
 * Decides where the learner's text goes in an updated lesson, so that it cannot break the lesson's own code.
 *
 * - An edit stays in its cell if the course has not changed that cell, or if it answers a task. Otherwise the cell gets the
 *   course's version, and the learner's follows it as a raw cell, which never runs but can be restored.
 * - Cells that the learner added stay below the same cell of the lesson. If the heading or the code that they followed is
 *   gone, they move to the end of the lesson, as does an edited cell that is gone (see earlier-work.ts).
 * - Code that no longer fits its place also moves to the end, even if it is an edit: it uses a name that has lost its meaning
 *   there, or it would change the meaning of a name for new code of the lesson.
 *
 * Invariant: every text that the learner wrote is in the result.
 */

import { isKeptId, type Cell } from "../../kernel/ipynb/browser.ts";
import {
  idAllocator,
  isReplacementOf,
  isWrittenByLearner,
  replacedPrefix,
  type IdentifiedCell,
} from "./cells.ts";
import type { MergeBase } from "./course-texts.ts";
import { earlierWorkId, withEarlierWork, type History, type Need } from "./earlier-work.ts";
import { isImport, namesOfCell } from "./needed-cells.ts";
import { breaksCalls } from "./signatures.ts";
import { isSimilar } from "./similar-texts.ts";

export interface Update {
  /** The cells of the new lesson, without those that the learner has deleted. */
  readonly lesson: readonly IdentifiedCell[];
  /** The cells of the copy, including those that have come from other lessons. */
  readonly copy: readonly IdentifiedCell[];
  readonly base: MergeBase;
  readonly history: History;
  /** The ids of the copy's cells that the lesson still has, and has not reused for something else. */
  readonly survivors: ReadonlySet<string>;
  /** The ids of the copy's cells that came from a version of the lesson. */
  readonly fromLesson: ReadonlySet<string>;
  /** The cells that have arrived without their passage. */
  readonly homeless: ReadonlySet<IdentifiedCell>;
}

export interface Placement {
  /** The cells in their new order. Each lesson cell is the course's, with the learner's text if their edit stays. */
  readonly cells: readonly IdentifiedCell[];
  /** The ids of the lesson cells whose edits were set aside. */
  readonly replaced: readonly string[];
  /** The ids that the cells which were moved to the end had in the copy. */
  readonly displaced: readonly string[];
}

export function placeCells(update: Update): Placement {
  const { lesson, copy, base, history } = update;
  const { followers, versions, gone, earlier } = groupLearnerCells(update);
  const mine = new Map(copy.map((cell) => [cell.id, cell]));
  const newId = idAllocator([...lesson, ...copy]);
  const cells: IdentifiedCell[] = [];
  const displaced = new Set(gone);
  const replaced: string[] = [];
  const placeFollowers = (id: string, below: readonly IdentifiedCell[]): void => {
    const group = followers.get(id) ?? [];
    const fitsHere = (cell: IdentifiedCell, index: number): boolean =>
      fits(cell, { above: [...cells, ...group.slice(0, index)], below, history });
    // A note usually explains the code beside it, so they move together.
    if (group.every(fitsHere)) cells.push(...group);
    else for (const cell of group) displaced.add(cell);
  };
  placeFollowers("", lesson);
  for (const [index, theirs] of lesson.entries()) {
    const own = mine.get(theirs.id);
    const below = lesson.slice(index + 1);
    const edit =
      own && own.source !== theirs.source && !base.isOriginal(own.id, own.source) ? own : undefined;
    const { kept, aside, misfits } = sortVersions(
      edit,
      versions.get(theirs.id) ?? [],
      { above: cells, below, theirs },
      update,
    );
    for (const cell of misfits) displaced.add(cell);
    if (edit && aside.includes(edit)) replaced.push(edit.id);
    cells.push(
      kept,
      ...aside.map((cell) => (cell === edit ? asRaw(cell, newId(`${replacedPrefix}${cell.id}`)) : cell)),
    );
    placeFollowers(theirs.id, below);
  }
  const moved = copy.filter((cell) => displaced.has(cell));
  return {
    cells: [...cells, ...withEarlierWork(earlier, moved, history, newId)],
    replaced,
    displaced: moved.map(({ id }) => id),
  };
}

/**
 * Decides which text a lesson cell gets. The learner's other versions of it are set aside below it, unless they no longer fit there.
 *
 * @param setAside may return to their task, because earlier releases set a solution aside after any change to its stub.
 */
function sortVersions(
  edit: IdentifiedCell | undefined,
  setAside: readonly IdentifiedCell[],
  { above, below, theirs }: Required<Pick<Surroundings, "above" | "below" | "theirs">>,
  { lesson, base, history }: Update,
): { kept: IdentifiedCell; aside: IdentifiedCell[]; misfits: IdentifiedCell[] } {
  const isTask = isWrittenByLearner(theirs, lesson);
  const isChanged = !base.isOriginal(theirs.id, theirs.source);
  const aside: IdentifiedCell[] = [];
  const misfits: IdentifiedCell[] = [];
  let kept: IdentifiedCell | undefined;
  for (const cell of edit ? [edit, ...setAside] : setAside) {
    const stays = kept === undefined && (isTask || (cell === edit && !isChanged));
    const version = { ...theirs, id: cell.id, source: cell.source };
    const imports = stays && isTask ? importsFor(version, theirs) : "";
    const place = { above: [...above, { ...theirs, source: imports }], below, history, theirs };
    const isSameType = cell !== edit || cell.cell_type === theirs.cell_type;
    if (!isSameType || !fits(version, { ...place, isRewritten: !stays })) misfits.push(cell);
    else if (stays) kept = { ...theirs, source: imports + cell.source };
    else aside.push(cell);
  }
  return { kept: kept ?? theirs, aside, misfits };
}

/** The lines with which the stub imports names that a solution uses, and used to take from another cell. */
function importsFor(solution: IdentifiedCell, stub: IdentifiedCell): string {
  const { declared, used } = namesOfCell(solution);
  return [...namesOfCell(stub).declared]
    .filter(([name, statement]) => isImport(statement) && used.has(name) && !declared.has(name))
    .map(([, statement]) => `${statement}\n`)
    .join("");
}

const asRaw = (cell: Cell, id: string): IdentifiedCell => ({
  cell_type: "raw",
  id,
  metadata: {},
  source: cell.source,
  ...(cell.cell_type !== "code" && cell.attachments && { attachments: cell.attachments }),
});

interface Groups {
  /** The learner's cells below each lesson cell, by its id. Those above the first have the id "". */
  readonly followers: ReadonlyMap<string, readonly IdentifiedCell[]>;
  /** The learner's versions of each lesson cell that previous updates have set aside. */
  readonly versions: ReadonlyMap<string, readonly IdentifiedCell[]>;
  /** The learner's text in passages that are gone. */
  readonly gone: readonly IdentifiedCell[];
  /** The cells that previous updates have moved to the end. */
  readonly earlier: readonly IdentifiedCell[];
}

function groupLearnerCells({ lesson, copy, base, survivors, fromLesson, homeless }: Update): Groups {
  const ids = new Set(lesson.map(({ id }) => id));
  const [followers, versions] = [new Map<string, IdentifiedCell[]>(), new Map<string, IdentifiedCell[]>()];
  const gone: IdentifiedCell[] = [];
  const earlier: IdentifiedCell[] = [];
  let group: IdentifiedCell[] = [];
  let anchorId = "";
  followers.set("", group);
  for (const cell of copy) {
    const { id, source } = cell;
    const isOriginal = base.isOriginal(id, source);
    if (survivors.has(id) || (ids.has(id) && !isOriginal)) followers.set((anchorId = id), (group = []));
    else if (id === earlierWorkId || (group === earlier && !homeless.has(cell))) (group = earlier).push(cell);
    else if (isOriginal) {
      // A retained cell of an earlier release is dropped. A cell that needed it gets its own copy at the end.
      if (!isKeptId(id) && (cell.cell_type === "code" || /^#+ /m.test(source))) group = gone;
    } else if (fromLesson.has(id) || homeless.has(cell)) (group = gone).push(cell);
    else if (group !== gone && isReplacementOf(id, anchorId))
      versions.set(anchorId, [...(versions.get(anchorId) ?? []), cell]);
    else group.push(cell);
  }
  return { followers, versions, gone, earlier };
}

interface Surroundings {
  readonly above: readonly IdentifiedCell[];
  /** The lesson's cells further down. */
  readonly below: readonly IdentifiedCell[];
  readonly history: History;
  /** For an edited cell: the course's version. */
  readonly theirs?: IdentifiedCell;
  /** Whether the course may have rewritten that version, so that a name which both have need not mean the same. */
  readonly isRewritten?: boolean;
}

/** Two declarations of a name count as the same definition if their word overlap is at least this (see `isSimilar`). */
const minSimilarity = 0.6;

/** Whether the learner's code can run at this place, and leaves the lesson's code below it as it would otherwise be. */
function fits(cell: IdentifiedCell, { above, below, history, theirs, isRewritten }: Surroundings): boolean {
  const { declared } = namesOfCell(cell);
  const original = namesOfCell(theirs);
  const declarerOf = (name: string) => above.findLast((one) => namesOfCell(one).declared.has(name));
  const hasLostMeaning = ({ name, statement }: Need): boolean => {
    const now = namesOfCell(declarerOf(name)).declared.get(name) ?? "";
    if (isImport(statement) && isImport(now)) return false;
    return !isSimilar(statement, now, minSimilarity) || breaksCalls(statement, now);
  };
  // The learner may have overridden or removed a name on purpose, but only for code that they knew.
  const affectsNewCode = (name: string): boolean => {
    const [declarer, statement] = [declarerOf(name), declared.get(name)];
    const visible = namesOfCell(declarer).declared.get(name);
    if (isImport(statement ?? original.declared.get(name)!) && isImport(visible ?? "")) return false;
    const end = below.findIndex((one) => namesOfCell(one).declared.has(name));
    const users = below
      .slice(0, end === -1 ? undefined : end)
      .filter((one) => namesOfCell(one).used.has(name));
    if (statement === undefined && !declarer) return users.length > 0;
    const involved = users.length > 0 && declarer ? [declarer, ...users] : users;
    return involved.some((one) => !history.wasBeside(one, cell));
  };
  const needed = history.needsOf(cell).filter(({ name }) => isRewritten || !original.used.has(name));
  const changed = [...declared.keys(), ...original.declared.keys()].filter((name) => {
    const [mine, courses] = [declared.get(name), original.declared.get(name)];
    return mine === undefined || courses === undefined || (isRewritten && breaksCalls(courses, mine));
  });
  return !needed.some(hasLostMeaning) && !changed.some(affectsNewCode);
}
