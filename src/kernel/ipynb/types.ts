import { isRecord } from "../../text/index.ts";

/** An nbformat 4 notebook in memory, with each list of lines joined into one string. Unknown fields are preserved. */
export interface Notebook {
  readonly cells: readonly Cell[];
  readonly metadata: JsonObject;
  readonly nbformat: 4;
  readonly nbformat_minor: number;
}

export type Cell = MarkdownCell | CodeCell | RawCell;

interface CellBase {
  /** Unique within the notebook; required since format 4.5. */
  readonly id?: string;
  readonly metadata: JsonObject;
  readonly source: string;
}

export interface MarkdownCell extends CellBase {
  readonly cell_type: "markdown";
  readonly attachments?: Readonly<Record<string, MimeBundle>>;
}

export interface RawCell extends CellBase {
  readonly cell_type: "raw";
  readonly attachments?: Readonly<Record<string, MimeBundle>>;
}

export interface CodeCell extends CellBase {
  readonly cell_type: "code";
  readonly execution_count: number | null;
  readonly outputs: readonly Output[];
}

export type Output = StreamOutput | DisplayOutput | ResultOutput | ErrorOutput | UnknownOutput;

interface StreamOutput {
  readonly output_type: "stream";
  /** "stdout" or "stderr"; some kernels use other names. */
  readonly name: string;
  readonly text: string;
}

interface DisplayOutput {
  readonly output_type: "display_data";
  readonly data: MimeBundle;
  readonly metadata: JsonObject;
}

interface ResultOutput {
  readonly output_type: "execute_result";
  readonly execution_count: number | null;
  readonly data: MimeBundle;
  readonly metadata: JsonObject;
}

interface ErrorOutput {
  readonly output_type: "error";
  readonly ename: string;
  readonly evalue: string;
  readonly traceback: readonly string[];
}

/** An output of an unknown type, which is preserved on saving but not displayed. */
interface UnknownOutput {
  readonly output_type: "unknown";
  readonly stored: JsonObject;
}

/** One value in several representations, by MIME type. JSON types hold any JSON, all others a string. */
export type MimeBundle = Readonly<Record<string, unknown>>;

export type JsonObject = Readonly<Record<string, unknown>>;

/** Whether a MIME type holds JSON rather than a string. */
export function isJsonMime(mime: string): boolean {
  return mime === "application/json" || /^application\/.*\+json$/.test(mime);
}

/** The MIME types of the local image files that a notebook may show, by file extension. */
export const pictureTypes: Readonly<Record<string, string>> = {
  ".avif": "image/avif",
  ".png": "image/png",
  ".jpg": "image/jpeg",
  ".jpeg": "image/jpeg",
  ".gif": "image/gif",
  ".webp": "image/webp",
  ".svg": "image/svg+xml",
};

export function tagsOf(cell: Cell): readonly string[] {
  const tags = cell.metadata["tags"];
  return Array.isArray(tags) ? tags.filter((tag) => typeof tag === "string") : [];
}

/** Whether this is a valid cell id in nbformat 4.5. */
export function isId(id: unknown): id is string {
  return typeof id === "string" && /^[\w-]{1,64}$/.test(id);
}

/**
 * Gives every cell a unique id. A missing, invalid or duplicate id is replaced by one derived from the cell's position,
 * so that the same file always gets the same ids. Cells with a valid id are returned as they are.
 */
export function withIds(cells: readonly Cell[]): readonly (Cell & { readonly id: string })[] {
  const taken = new Set<string>();
  const isKept = cells.map(({ id }) => {
    if (!isId(id) || taken.has(id)) return false;
    taken.add(id);
    return true;
  });
  return cells.map((cell, index) => {
    if (isKept[index]) return cell as Cell & { readonly id: string };
    const id = unusedId(`cell-${index + 1}`, taken);
    taken.add(id);
    return { ...cell, id };
  });
}

/** The id `base`, with a number appended if it is taken. */
export function unusedId(base: string, taken: ReadonlySet<string>): string {
  let id = base;
  for (let copy = 2; taken.has(id); copy += 1) id = `${base}-${copy}`;
  return id;
}

/** The id prefix of cells that a learner has added, as opposed to the lesson's own. */
export const learnerPrefix = "learner-";

export const isLearnersId = (id: string): boolean => id.startsWith(learnerPrefix);

/**
 * The id prefixes of *retained* cells. When the lab updates a learner's copy of a lesson, it retains some cells in
 * collapsed form because other cells depend on them. `earlier` marks a cell from an earlier version of the lesson, and
 * `lesson` one from the current version, which only earlier releases inserted.
 */
export const keptPrefixes = {
  earlier: `${learnerPrefix}earlier-`,
  lesson: `${learnerPrefix}lesson-`,
} as const;

export const isKeptId = (id: string): boolean =>
  Object.values(keptPrefixes).some((prefix) => id.startsWith(prefix));

/** The languages into which lessons are translated. Each has a folder of the same name next to the lessons. */
export const otherLanguages = ["hinglish"] as const;
export type OtherLanguage = (typeof otherLanguages)[number];

/**
 * Whether a cell's source is collapsed, either by JupyterLab's `source_hidden` or because it is a retained cell (see
 * {@link keptPrefixes}). A collapsed cell still runs.
 */
export function isFolded({ id = "", metadata }: Cell): boolean {
  const { jupyter } = metadata;
  return isKeptId(id) || (isRecord(jupyter) && jupyter["source_hidden"] === true);
}

/** The label shown in place of a collapsed cell's source. */
export function foldedTitle({ id = "" }: { readonly id?: string }): string {
  return isKeptId(id) ? "From an earlier version: your own cells need this" : "Supporting code";
}
