/** Applies the lab's merge (see shared/merge.ts) to the copies of the lessons that JupyterLab edits. */
import { tagsOf, withIds, type Cell, type Notebook } from "../../../kernel/ipynb/index.ts";
import { textDigest } from "../../../platform/files/index.ts";
import { isRecord } from "../../../text/index.ts";
import { ourMetadata, withLabFields, type IdentifiedCell } from "../../shared/cells.ts";
import { recordedDigests, sourceDigest } from "../../shared/course-texts.ts";
import { freshCopy, notebookDigest, openCopy, workingCopy } from "../../shared/merge.ts";
import { typedInNotebook } from "../../shared/storage/typed-text.ts";
import releasedCells from "./released-cells.json" with { type: "json" };

/** The copy with this version of the lesson merged in, or null if it is up to date. */
export function updatedCopy(copy: Notebook | null, notebook: Notebook): Notebook | null {
  const lesson = { notebook, digest: notebookDigest(notebook) };
  const marks = Object.fromEntries(
    withIds(notebook.cells).flatMap((cell) => (marksOf(cell) ? [[cell.id, marksOf(cell)]] : [])),
  );
  if (copy !== null && ourMetadata(copy.metadata)["lesson"] === lesson.digest) return null;
  if (copy === null || (isAsHandedOut(copy) && !hasDeletedCells(copy)))
    return withLabFields(freshCopy(lesson), { marks });
  const merged = openCopy(workingCopy(withMergeBase(copy, notebook), lesson), lesson)!.notebook;
  const before = new Map(withIds(copy.cells).map((cell) => [cell.id, cell]));
  const cells = withIds(merged.cells).map((cell) => withOwnParts(cell, before.get(cell.id), copy));
  return withLabFields({ ...merged, cells }, { marks });
}

/** Whether a copy has been neither edited nor run. JupyterLab rewrites the file even if the learner only opens it. */
export const isAsHandedOut = (copy: Notebook): boolean =>
  typedInNotebook(withMergeBase(copy)).parts.length === 0 &&
  !withIds(copy.cells).some((cell) => hasRun(cell) || hasOwnMarks(cell, copy));

const hasDeletedCells = (copy: Notebook): boolean =>
  Object.keys(recordedDigests(copy)).some((id) => !copy.cells.some((cell) => cell.id === id));

/** Restores what JupyterLab records differently from the lab: the results of a run, tags and slide types. */
function withOwnParts(cell: IdentifiedCell, own: IdentifiedCell | undefined, copy: Notebook): Cell {
  if (own?.cell_type !== cell.cell_type) return cell;
  const { tags, slideshow } = own.metadata;
  const metadata = hasOwnMarks(own, copy) ? { ...cell.metadata, tags, slideshow } : cell.metadata;
  return { ...(hasRun(own) && own.source === cell.source ? own : cell), metadata };
}

const hasRun = (cell: Cell): boolean => cell.cell_type === "code" && cell.execution_count !== null;

/** A cell's tags and slide type. JupyterLab's inspector adds an empty list and an empty type by itself. */
function marksOf(cell: Cell): string {
  const { slideshow } = cell.metadata;
  const slideType =
    isRecord(slideshow) && typeof slideshow["slide_type"] === "string" ? slideshow["slide_type"] : "";
  return [...tagsOf(cell), ...(slideType ? [`slide:${slideType}`] : [])].join();
}

function hasOwnMarks(cell: IdentifiedCell, copy: Notebook): boolean {
  const [marks, recorded] = [marksOf(cell), ourMetadata(copy.metadata)["marks"]];
  if (isRecord(recorded)) return marks !== (recorded[cell.id] ?? "");
  return marks !== "" && !wasReleased(cell.id, marks);
}

/**
 * Releases up to 0.6.0 recorded no merge base in a copy, so it is reconstructed from the cells that they handed out.
 * @param lesson the current version, without which the base does not say whether the course has changed an edited cell.
 */
function withMergeBase(copy: Notebook, lesson?: Notebook): Notebook {
  if (Object.keys(recordedDigests(copy)).length > 0) return copy;
  const own = new Set(copy.cells.map(({ id }) => id));
  const current = withIds(lesson?.cells ?? []);
  const courseTexts = Object.fromEntries([
    ...current.filter(({ id }) => own.has(id)).map(({ id }) => [id, "changed"]),
    ...[...current.filter(({ id }) => own.has(id)), ...withIds(copy.cells)]
      .filter(({ id, source }) => wasReleased(id, source))
      .map(({ id, source }) => [id, sourceDigest(source)]),
  ]) as object;
  return withLabFields(copy, { lesson: "unknown", courseTexts });
}

/** The digests of the text and of the marks of every cell that releases 0.2.0 to 0.6.0 handed out. */
const released: ReadonlySet<string> = new Set(releasedCells.digests.flatMap((line) => line.split(" ")));

const wasReleased = (id: string, text: string): boolean =>
  released.has(textDigest(`${id}\n${text}`).slice(0, 8));
