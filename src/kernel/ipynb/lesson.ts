// The features that a lesson adds to a plain notebook: checked facts in its prose, translations, and stored outputs that
// are kept apart from the learner's copy. This module also runs in the browser.
import { textDigest } from "../../platform/files/text.ts";
import { isRecord } from "../../text/index.ts";
import { withIds, type Cell, type Notebook, type Output } from "./types.ts";

/** A claim in a lesson's prose, paired with the expression whose value it must match. */
export interface Fact {
  /** The index of the cell in the notebook. */
  readonly cell: number;
  readonly expression: string;
  /**
   * The prose before the fact comment. It starts at the previous comment, or at the start of the paragraph, list item or
   * table cell.
   */
  readonly words: string;
}

/**
 * Extracts the fact comments from a lesson's Markdown, such as `Kurla decides after 513 ms<!-- fact:
 * decidedAt(run.trace) -->.` `fact: @time = …` names an expression, and `fact: @time` reuses it anywhere in the lesson.
 */
export function extractFacts({ cells }: Notebook): readonly Fact[] {
  const found = cells.flatMap(({ cell_type: type, source }, cell) => {
    if (type !== "markdown") return [];
    return [...source.matchAll(comment)].map(({ index, groups }) => ({
      cell,
      name: groups!["name"],
      // Inside a Markdown table, `|` has to be escaped.
      expression: groups!["expression"]!.replaceAll(String.raw`\|`, "|").trim(),
      words: plainText(textBeforeComment(source.slice(0, index).replace(lastComments, ""))).replace(
        /^[,.;:)\s]+/,
        "",
      ),
    }));
  });
  const named = new Map(found.map(({ name, expression }) => [name, expression]));
  return found.map(({ cell, expression, words }) => ({
    cell,
    expression: named.get(expression) ?? expression,
    words,
  }));
}

/** Removes the fact comments from Markdown. */
export const withoutFacts = (source: string): string => source.replaceAll(comment, "");

const comment = /<!--\s*fact:(?:\s*(?<name>@\w+) =)?(?<expression>[^]*?)-->/g;

/** Matches the comments at the end of a string. Consecutive comments refer to the same prose. */
const lastComments = /(?:<!--(?:(?!-->)[^])*-->\**)+$/;

function textBeforeComment(text: string): string {
  const line = text.slice(text.lastIndexOf("\n") + 1);
  const begins = line.trimStart().startsWith("|") ? /-->|(?<!\\)\|/ : proseBoundary;
  return text.split(begins).at(-1)!;
}

/** Matches where the prose of a fact begins: an earlier comment, a blank line, a list marker or a heading marker. */
const proseBoundary = /-->|\n[ \t]*\n|^[ \t>]*(?:[-*+]|\d+[.)]|#+)[ \t]/m;

/** Strips link targets, HTML tags and Markdown markup. */
export const plainText = (markdown: string): string =>
  markdown
    .replaceAll(/\]\([^)]*\)|<[^>]*>|[*_`[\]\\]/g, "")
    .replaceAll(/\s+/g, " ")
    .trim();

/**
 * Prepares a lesson for learners by removing its fact comments. If its metadata sets `resultsAfterRun`, as that of the
 * built-in lessons does, the stored outputs are removed too, so that they never enter a working copy: the lab loads them
 * separately, from {@link storedOutputsOf}. Games (see {@link gameType}) are kept even then.
 */
export function prepareForLearners(lesson: Notebook): Notebook {
  const { paxoslab, ...metadata } = lesson.metadata;
  const { resultsAfterRun = false, ...settings } = isRecord(paxoslab) ? paxoslab : {};
  const own = Object.keys(settings).length > 0 ? { paxoslab: settings } : {};
  const cells = lesson.cells.map((cell) => prepareCell(cell, resultsAfterRun === true));
  return { ...lesson, metadata: { ...metadata, ...own }, cells };
}

function prepareCell(cell: Cell, hidesOutputs: boolean): Cell {
  if (cell.cell_type === "code")
    return hidesOutputs ? { ...cell, execution_count: null, outputs: cell.outputs.flatMap(keepGame) } : cell;
  return cell.cell_type === "markdown" ? { ...cell, source: withoutFacts(cell.source) } : cell;
}

/**
 * The MIME type of a game (an interactive run), whose data is JSON with “<” escaped. Frontends that do not know the
 * type show the image in the same bundle.
 */
export const gameType = "application/vnd.paxoslab.game";

/** The number of the level that an output's HTML stands for, or null. The lab shows a board in its place. */
export function levelIn(html: unknown): number | null {
  const [, number] = /^<div class="paxoslab-level" data-level="(\d+)">/.exec(String(html)) ?? [];
  return number === undefined ? null : Number(number);
}

/**
 * Keeps a level, and a game's data, from which the lab renders the player. In Jupyter, the cell must be run to load the player's
 * script.
 */
function keepGame(output: Output): readonly Output[] {
  if ("data" in output && levelIn(output.data["text/html"]) !== null) return [output];
  const game = "data" in output ? output.data[gameType] : undefined;
  if (typeof game !== "string") return [];
  const html = `<div class="paxoslab-player"><script type="application/json">${game}</script><p>Run this cell to play.</p></div>`;
  return [{ output_type: "display_data", data: { "text/html": html }, metadata: {} }];
}

/**
 * The MIME type under which a stored output keeps the bundle that the lab renders, such as a chart's data or a diagram's
 * SVG. Other frontends do not know the type, and show the image or text beside it.
 */
export const labBundleType = "application/vnd.paxoslab.bundle+json";

/** The outputs that {@link prepareForLearners} removes from a lesson, by cell id. */
export type StoredOutputs = Readonly<Record<string, readonly Output[]>>;

export function storedOutputsOf({ metadata: { paxoslab }, cells }: Notebook): StoredOutputs {
  if (!isRecord(paxoslab) || paxoslab["resultsAfterRun"] !== true) return {};
  const entries = withIds(cells).flatMap((cell) => {
    const outputs = cell.cell_type === "code" ? cell.outputs : [];
    const hasGame = outputs.flatMap(keepGame).length > 0;
    return outputs.length === 0 || hasGame ? [] : [[cell.id, outputs.map(withLabBundle)] as const];
  });
  return Object.fromEntries(entries);
}

function withLabBundle(output: Output): Output {
  const data = "data" in output ? output.data[labBundleType] : undefined;
  return isRecord(data) ? { output_type: "display_data", data, metadata: {} } : output;
}

/** The translation of a cell. `of` is the digest of the English source from which it was made. */
export interface Translated {
  readonly of: string;
  readonly text: string;
}

/** The translated cells of a lesson, by cell id. */
export type Translation = ReadonlyMap<string, Translated>;

/** The digest that identifies a version of an English cell in a translation file. */
export const digestForTranslation = (english: string): string =>
  textDigest(withoutFacts(english).trim()).slice(0, 8);

/**
 * Looks up the translation of a cell. Returns undefined if there is none, or if the English source has changed since.
 */
export function translated(translation: Translation, id: string, english: string): string | undefined {
  const found = translation.get(id);
  return found?.of === digestForTranslation(english) ? found.text : undefined;
}

/** Replaces the source of every Markdown cell that has an up-to-date translation. */
export function translateNotebook(notebook: Notebook, translation: Translation): Notebook {
  const cells = notebook.cells.map((cell) => {
    const text =
      cell.cell_type === "markdown" && cell.id ? translated(translation, cell.id, cell.source) : undefined;
    return text === undefined ? cell : { ...cell, source: text };
  });
  return { ...notebook, cells };
}
