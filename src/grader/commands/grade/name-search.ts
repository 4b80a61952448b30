/** Finds where students' names occur in a folder. Symbolic links are never followed. */
import { readdir, stat } from "node:fs/promises";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { fromBufferPromise } from "yauzl";
import { decodeText, fileLimits, readBytes, describeFileError } from "../../../platform/files/index.ts";

export interface Occurrence {
  /** A file, or an entry of a zip file. */
  readonly location: string;
  /** Counted from 1; empty if only the file's name matches. */
  readonly lines: readonly number[];
  readonly names: readonly string[];
}

export interface SearchResult {
  readonly occurrences: Occurrence[];
  /** The paths that were skipped, each with the reason in parentheses. */
  readonly notSearched: string[];
}

/** Writing systems that put no spaces around a name. Each of their characters counts as a word. */
const unspaced = String.raw`\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}`;
const wordPattern = new RegExp(String.raw`[${unspaced}]|[[\p{L}\p{M}\p{N}]--[${unspaced}]]+`, "gv");

/** Splits text into words, ignoring case, accents and HTML entities. */
const wordsOf = (text: string): readonly string[] =>
  text
    .replace(/&#?\w+;/g, " ")
    .normalize("NFKD")
    .replace(/[\u0300-\u036F]/g, "")
    .toLowerCase()
    .match(wordPattern) ?? [];

/**
 * Finds names in a text as whole words, whatever separates them and whichever word comes first. For example, Asha Rao also
 * matches `Rao, Asha`, `asha-rao` and `raoasha`.
 */
class NameIndex {
  readonly #names = new Map<string, string>();
  readonly #prefixes = new Set<string>();

  constructor(names: readonly string[]) {
    for (const name of names) {
      const words = wordsOf(name);
      for (const first of words.keys()) {
        const key = [...words.slice(first), ...words.slice(0, first)].join("");
        this.#names.set(key, name);
        for (let length = 1; length <= key.length; length++) this.#prefixes.add(key.slice(0, length));
      }
    }
  }

  namesIn(text: string): readonly string[] {
    const words = wordsOf(text);
    const found: string[] = [];
    for (const first of words.keys()) {
      let key = "";
      for (let next = first; next < words.length && this.#prefixes.has(key + words[next]); next++) {
        key += words[next];
        if (this.#names.has(key)) found.push(this.#names.get(key)!);
      }
    }
    return found;
  }
}

const maxBytes = fileLimits.searched.bytes;

class NameSearch implements SearchResult {
  readonly occurrences: Occurrence[] = [];
  readonly notSearched: string[] = [];
  readonly #whole: NameIndex;
  /**
   * Matches single parts of names. It is used only for YAML comments, where instructors often write just a first name, because
   * in other text it would match too much.
   */
  readonly #parts: NameIndex;
  readonly #changes: ReadonlyMap<string, string | null>;

  constructor(names: readonly string[], changes: ReadonlyMap<string, string | null>) {
    const parts = names.filter((name) => !name.includes("@")).flatMap((name) => name.split(/[\s,]+/));
    this.#whole = new NameIndex(names);
    this.#parts = new NameIndex(parts.filter((part) => part.length > 2));
    this.#changes = changes;
  }

  async folder(folder: string): Promise<void> {
    for (const entry of await readdir(folder, { withFileTypes: true })) {
      const path = join(folder, entry.name);
      if (this.#changes.get(path) === null || entry.name === "node_modules") continue;
      try {
        if (entry.name === ".git") this.notSearched.push(`${path} (the history of a repository)`);
        else if (entry.isDirectory()) await this.#subfolder(path, entry.name);
        else if (entry.isFile()) await this.#file(path, entry.name);
        else this.notSearched.push(`${path} (${entry.isSymbolicLink() ? "a link" : "not a regular file"})`);
      } catch (error) {
        this.notSearched.push(`${path} (${describeFileError(error)})`);
      }
    }
  }

  async #subfolder(path: string, name: string): Promise<void> {
    this.#text(path, name, "");
    await this.folder(path);
  }

  async #file(path: string, name: string): Promise<void> {
    const replacement = this.#changes.get(path);
    if (typeof replacement === "string") return this.#text(path, name, replacement);
    if ((await stat(path)).size > maxBytes) return this.#skip(path, name, "too large");
    const bytes = await readBytes(path, fileLimits.searched);
    // Office documents and spreadsheets are zip files too.
    if (bytes.toString("latin1", 0, 4) !== "PK\u0003\u0004") return this.#bytes(path, name, bytes);
    this.#text(path, name, "");
    const zip = await fromBufferPromise(bytes);
    for await (const entry of zip.eachEntry()) {
      const location = `${path} → ${entry.fileName}`;
      if (entry.uncompressedSize > maxBytes) this.#skip(location, entry.fileName, "too large");
      else this.#bytes(location, entry.fileName, await buffer(await zip.openReadStreamPromise(entry)));
    }
  }

  #bytes(location: string, name: string, bytes: Uint8Array): void {
    const { text } = decodeText(bytes);
    if (text.includes("\0") || text.startsWith("%PDF")) this.#skip(location, name, "not a text file");
    else this.#text(location, name, text);
  }

  #skip(location: string, name: string, reason: string): void {
    this.#text(location, name, "");
    this.notSearched.push(`${location} (${reason})`);
  }

  #text(location: string, name: string, text: string): void {
    const names = new Set(this.#whole.namesIn(name));
    const isYaml = /\.ya?ml$/.test(name);
    const lines = text.split("\n").flatMap((line, index) => {
      const whole = this.#whole.namesIn(line);
      const found = whole.length > 0 || !isYaml ? whole : this.#parts.namesIn(/#.*/.exec(line)?.[0] ?? "");
      for (const match of found) names.add(match);
      return found.length === 0 ? [] : [index + 1];
    });
    if (names.size > 0) this.occurrences.push({ location, lines, names: [...names] });
  }
}

/**
 * Searches the names and contents of all files, including hidden ones and the entries of zip files.
 *
 * @param changes the pending changes, by path: null for a deletion, or the file's new text. The folder is searched as if they
 * had already been made.
 */
export async function searchNames(
  folder: string,
  names: readonly string[],
  changes: ReadonlyMap<string, string | null>,
): Promise<SearchResult> {
  const search = new NameSearch(names, changes);
  await search.folder(folder);
  return search;
}
