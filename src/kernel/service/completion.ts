import { readdirSync, statSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import type { CompletionItem, CompletionList, Range } from "vscode-languageserver-types";
import { offsetAt } from "../language/position.ts";
import { linesInFront } from "./notebook.ts";
import type { LanguageService } from "./service.ts";
import { typesModes } from "./types-mode.ts";
import { completeKeys, type KeysAt, memberAccessAt } from "./member-access.ts";

/**
 * Signatures are fetched only if there are at most this many completions, because the compiler recomputes the whole list
 * for each signature.
 */
const maxResolvedItems = 6;

/**
 * The completions at `cursor`, an offset in UTF-16 code units, most likely first.
 *
 * @param keysAt is asked for the keys of a value if its type has no matching member.
 */
export async function complete(
  service: LanguageService,
  source: string,
  cursor: number,
  keysAt?: KeysAt,
): Promise<Completion> {
  const magic = completeMagic(source, cursor);
  if (magic) return magic;
  const wordStart = cursor - wordBefore(source, cursor).length;
  const query = withoutMember(source, wordStart) ?? { text: source, at: cursor };
  const found = await service.withDraft(query.text, async (draft) => {
    const response = await draft.requestAt<CompletionList | readonly CompletionItem[]>(
      "textDocument/completion",
      query.at,
    );
    const items = response === null || !("items" in response) ? (response ?? []) : response.items;
    const matching = matchingItems(items, (item) => source.slice(startOf(item, source) ?? wordStart, cursor));
    if (matching.length > maxResolvedItems) return matching;
    return Promise.all(
      matching.map(async (item) => draft.request<CompletionItem>("completionItem/resolve", item)),
    );
  });
  if (found?.length) return toCompletion(found, source, wordStart, cursor);
  const access = memberAccessAt(source, cursor);
  if (keysAt && access && isInCode(source, cursor - access.typed.length - access.opening.length)) {
    const { texts, replaced } = await completeKeys(access, keysAt);
    const proposals = texts.map((text) => ({ text, type: "property" }));
    return { proposals, start: cursor - replaced.length, end: cursor };
  }
  // Inside a string, the compiler only completes module names and string literal types, so fall back to file paths.
  return completePath(source, cursor, service.project.folder) ?? toCompletion([], source, wordStart, cursor);
}

/** Whether the offset is outside of strings and shell commands, where `data.c` is the name of a file. */
function isInCode(source: string, offset: number): boolean {
  const line = lineBefore(source, offset);
  const text = openString(line);
  return !line.startsWith("!") && (text === undefined || /\$\{[^}]*$/.test(text));
}

/**
 * Removes the partly typed member name after a dot, which does not affect the completions there. The compiler then sees
 * the same text at every keystroke and can answer from its cache.
 */
function withoutMember(
  source: string,
  wordStart: number,
): { readonly text: string; readonly at: number } | undefined {
  if (!/(?<!\.)\.$/.test(source.slice(0, wordStart)) || source[wordStart] === "#") return undefined;
  const after = source.slice(wordStart).replace(/^[\p{ID_Continue}$]+/u, "");
  return { text: source.slice(0, wordStart) + after, at: wordStart };
}

/** Keeps the items that start with the typed text; those that differ in case come last. */
function matchingItems(
  items: readonly CompletionItem[],
  typedOf: (item: CompletionItem) => string,
): readonly CompletionItem[] {
  return items
    .filter(({ label }) => !/^(__cell\d+|\.cells-.*)$/.test(label))
    .map((item) => {
      const name = withoutDot(item.filterText ?? item.label);
      const typed = withoutDot(typedOf(item));
      const differs = name.startsWith(typed) ? 0 : 1;
      return { item, differs, fits: name.toLowerCase().startsWith(typed.toLowerCase()) };
    })
    .filter(({ fits }) => fits)
    .sort(
      (a, b) =>
        a.differs - b.differs ||
        (a.item.sortText ?? "").localeCompare(b.item.sortText ?? "") ||
        a.item.label.localeCompare(b.item.label),
    )
    .map(({ item }) => item);
}

/** Strips a leading `.` or `?.`. Some completions replace the dot before the member name too, with `?.` or a bracket. */
function withoutDot(text: string): string {
  return text.replace(/^\??\./, "");
}

function toCompletion(
  items: readonly CompletionItem[],
  source: string,
  wordStart: number,
  cursor: number,
): Completion {
  const startOfItem = (item: CompletionItem): number => startOf(item, source) ?? wordStart;
  // Jupyter replaces the same range for all matches, so those that also replace the dot are omitted unless there are no
  // others.
  const start = items.length === 0 ? wordStart : Math.max(...items.map(startOfItem));
  const proposals = items
    .filter((item) => startOfItem(item) === start)
    .map((item) => {
      const text = item.textEdit?.newText ?? item.insertText ?? item.label;
      const type = kinds[item.kind ?? 0] ?? "text";
      const signature = item.detail === undefined ? undefined : withoutAlias(item.detail);
      return { text, type, ...(signature !== undefined && { signature }) };
    });
  return { proposals, start, end: cursor };
}

/** The start of the range that an item replaces, if it is not the word at the cursor. */
function startOf({ textEdit }: CompletionItem, source: string): number | undefined {
  if (!textEdit) return undefined;
  const { start }: Range = "range" in textEdit ? textEdit.range : textEdit.insert;
  return offsetAt(source, start.line - linesInFront, start.character);
}

function wordBefore(source: string, cursor: number): string {
  return /#?[\p{ID_Continue}$]*$/u.exec(source.slice(0, cursor))?.[0] ?? "";
}

/** To the compiler, names from other cells are import aliases. This removes the traces of that from a signature. */
export function withoutAlias(text: string): string {
  return text
    .replaceAll("(alias) ", "")
    .replaceAll(/\n(import|export) [\p{ID_Continue}$]+ = __cell\d+\.\S+/gu, "");
}

/** The names of LSP's `CompletionItemKind` values, which start at 1. */
const kinds = [
  "text",
  "text",
  "method",
  "function",
  "constructor",
  "field",
  "variable",
  "class",
  "interface",
  "module",
  "property",
  "unit",
  "value",
  "enum",
  "keyword",
  "snippet",
  "color",
  "file",
  "reference",
  "folder",
  "enum-member",
  "constant",
  "struct",
  "event",
  "operator",
  "type-parameter",
];

/** One completion item. */
export interface CompletionMatch {
  readonly text: string;
  /** The kind, which determines the icon: function, class, property, … */
  readonly type: string;
  /** The declaration, which is omitted if there are many items. */
  readonly signature?: string;
}

export interface Completion {
  readonly proposals: readonly CompletionMatch[];
  /** The range that the items replace, in UTF-16 code units. */
  readonly start: number;
  readonly end: number;
}

const managers = ["npm", "pnpm", "yarn", "bun"];
/** The magics, which start a line with `%`. */
const magics = ["%types", "%%time", ...managers.map((name) => `%${name}`)];
/** The arguments to suggest for each magic. */
const magicArguments: Readonly<Record<string, readonly string[]>> = {
  "%types": typesModes,
  ...Object.fromEntries(managers.map((name) => [`%${name}`, [name === "npm" ? "install" : "add"]])),
};

/** Completes lines such as `%types`; undefined for other lines. */
export function completeMagic(source: string, cursor: number): Completion | undefined {
  const line = lineBefore(source, cursor);
  const [, first, typed = first] = /^(%%?\w*)(?:\s+(\w*))?$/.exec(line) ?? [];
  if (first === undefined || typed === undefined) return undefined;
  const known = typed === first ? magics : (magicArguments[first] ?? []);
  const proposals = known
    .filter((candidate) => candidate.startsWith(typed))
    .map((text) => ({ text, type: "keyword" }));
  return { proposals, start: cursor - typed.length, end: cursor };
}

/** Completes the path of a file in a string, or in a line such as `!cat data.csv`. */
export function completePath(source: string, cursor: number, folder: string): Completion | undefined {
  const line = lineBefore(source, cursor);
  const path = line.startsWith("!") ? /[^\s"'=<>|&;]*$/.exec(line)?.[0] : openString(line);
  if (path === undefined) return undefined;
  const typed = path.endsWith("/") ? "" : basename(path);
  const parent = resolve(folder, path.endsWith("/") ? path : dirname(path));
  const proposals = listFolder(parent, typed.startsWith("."))
    .filter((name) => name.startsWith(typed))
    .map((name) => fileProposal(parent, name));
  return { proposals, start: cursor - typed.length, end: cursor };
}

function lineBefore(source: string, cursor: number): string {
  return source.slice(source.lastIndexOf("\n", cursor - 1) + 1, cursor);
}

/** If the line ends inside a string literal, returns the string's contents so far. */
function openString(line: string): string | undefined {
  let start: number | undefined;
  for (let index = 0; index < line.length; index += 1) {
    const character = line.charAt(index);
    if (character === "\\") index += 1;
    else if (start === undefined && /["'`]/.test(character)) start = index;
    else if (start !== undefined && character === line[start]) start = undefined;
  }
  return start === undefined ? undefined : line.slice(start + 1);
}

function listFolder(folder: string, withHidden: boolean): readonly string[] {
  try {
    return readdirSync(folder).filter((name) => withHidden || !name.startsWith("."));
  } catch {
    // The folder does not exist or is not readable.
    return [];
  }
}

function fileProposal(parent: string, name: string): CompletionMatch {
  const isFolder = statSync(join(parent, name), { throwIfNoEntry: false })?.isDirectory() === true;
  return { text: isFolder ? `${name}/` : name, type: isFolder ? "folder" : "file" };
}
