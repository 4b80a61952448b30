/**
 * Merges files from elsewhere into a learner's work: from a work file, or from their other device in a room.
 *
 * Only typed text can conflict. Where a solution or a notebook differs on the two sides:
 *
 *   the incoming version                      the file      the other version
 *   is newer, or nothing is typed here        is replaced   is backed up
 *   is older, or nothing is typed in it       stays         is backed up
 *   may be either, or both have changed       stays         is backed up, and the learner is asked
 */
import { withIds, type Notebook } from "../../../kernel/ipynb/browser.ts";
import { asidePath, asideSuffix } from "../../../platform/files/browser.ts";
import { learnerState, ourMetadata, withOurMetadata, type IdentifiedCell } from "../cells.ts";
import { recordedDigests } from "../course-texts.ts";
import type { WorkChange } from "./change.ts";
import type { NotTaken } from "./not-taken.ts";
import { isBackup, isDocument } from "./paths.ts";
import { isRecordPath, mergeRecord } from "./records.ts";
import type { Work } from "./work-file.ts";

/** How an incoming version relates to the one that is here. */
type Age = "newer" | NotTaken["age"];

/** @param ids of the typed texts. */
export type AgeOf = (path: string, ids: { readonly own: string; readonly incoming: string }) => Age;

export interface MergeReport {
  /** The files that stayed as they were, with the backup that has the incoming version. */
  readonly notTaken: readonly NotTaken[];
  readonly problems: readonly string[];
}

export function mergeWork(change: WorkChange, incoming: Work, ageOf: AgeOf): MergeReport {
  const [notTaken, problems]: [NotTaken[], string[]] = [[], []];
  const isTaken = (path: string): boolean => change.files.has(path) || incoming.has(path);
  // Backups come first, so that they keep their names where they can.
  for (const [path, text] of incoming) if (isBackup(path)) change.keep(path, text);
  for (const [path, text] of incoming) {
    const own = change.files.get(path) ?? null;
    if (isBackup(path) || own === text) continue;
    if (own instanceof Error)
      problems.push(`${own.message} It was not replaced, because no backup could be made.`);
    else if (isRecordPath(path)) {
      const { files, problem } = mergeRecord(path, own, text, isTaken);
      for (const file of Object.entries(files)) change.write(...file);
      if (problem !== undefined) problems.push(problem);
    } else if (own === null) change.edit(path, text);
    else if (asideSuffix.test(path)) {
      if (![...change.files.values()].includes(text)) change.write(asidePath(path, isTaken), text);
    } else if (isDocument(path)) notTaken.push(...mergeDocument(change, path, text, ageOf));
    else change.replace(path, text);
  }
  return { notTaken, problems };
}

function mergeDocument(change: WorkChange, path: string, text: string, ageOf: AgeOf): readonly NotTaken[] {
  const [own, incoming] = [change.typed(path, change.text(path)!), change.typed(path, text)];
  const [mine, theirs] = [own.notebook, incoming.notebook].map((one) => (one instanceof Error ? null : one));
  const isSame = own.id === incoming.id;
  const age =
    isSame || incoming.parts.length === 0 ? "older" : ageOf(path, { own: own.id, incoming: incoming.id });
  const isUnused = own.parts.length === 0 && (!isSame || !hasResults(mine));
  if (age === "newer" || isUnused || own.notebook instanceof Error) {
    change.replace(path, (mine && theirs && withResultsOf(mine, theirs)) ?? text);
    return [];
  }
  const merged = mine && theirs && withResultsOf(theirs, mine);
  if (merged) change.edit(path, merged);
  if (isSame || incoming.parts.length === 0) {
    // Its answers to questions that the other version of the lesson lacks are in no other file.
    if (mine && theirs && versionOf(mine) !== versionOf(theirs)) change.keep(path, text);
    return [];
  }
  // JupyterLab has no page on which to ask.
  const isAsked = age === "unknown" && !path.startsWith("notebooks/");
  return [{ path, age, backup: isAsked ? change.offer(path, text) : change.keep(path, text) }];
}

const versionOf = ({ metadata }: Notebook): unknown => ourMetadata(metadata)["lesson"];

const hasRun = (cell: Notebook["cells"][number]): boolean =>
  cell.cell_type === "code" && (cell.execution_count !== null || learnerState(cell).run !== undefined);

const hasResults = (notebook: Notebook | null | undefined): boolean =>
  notebook?.cells.some((cell) => hasRun(cell) || Object.keys(learnerState(cell)).length > 0) === true;

/** Adds to a notebook the answers, wins and outputs that only `other` has. Returns null if there are none. */
function withResultsOf(other: Notebook, notebook: Notebook): Notebook | null {
  const others = new Map(withIds(other.cells).map((cell) => [cell.id, cell]));
  const [bases, otherBases] = [recordedDigests(notebook), recordedDigests(other)];
  const before = withIds(notebook.cells);
  const cells = before.map((cell) => {
    const twin = others.get(cell.id);
    const isSameCell = twin?.cell_type === cell.cell_type && bases[cell.id] === otherBases[cell.id];
    return isSameCell ? cellWithResultsOf(twin, cell) : cell;
  });
  return cells.some((cell, index) => cell !== before[index]) ? { ...notebook, cells } : null;
}

function cellWithResultsOf(twin: IdentifiedCell, cell: IdentifiedCell): IdentifiedCell {
  const takesRun = twin.source === cell.source && hasRun(twin) && !hasRun(cell);
  const own = ourMetadata(cell.metadata);
  const added = Object.entries(learnerState(twin)).filter(
    ([name]) => !(name in own) && (takesRun || name !== "run"),
  );
  if (!takesRun && added.length === 0) return cell;
  const metadata = withOurMetadata(cell.metadata, { ...own, ...Object.fromEntries(added) });
  return { ...(takesRun ? twin : cell), metadata };
}
