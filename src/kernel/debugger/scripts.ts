import { tmpdir } from "node:os";
import { basename, join, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { originalPositionFor, TraceMap } from "@jridgewell/trace-mapping";
import type { Protocol } from "devtools-protocol";
import murmurhash from "murmurhash";
import { isSamePath } from "../../platform/files/disk.ts";
import { CellSyntaxError, positionAt } from "../language/position.ts";
import type { Position, Cell, MapJson } from "../worker/protocol.ts";
import { transpile } from "../language/transpile.ts";
import { MagicError, codeOf } from "../service/magics.ts";
import { parse } from "../language/parse.ts";
import { withoutExport } from "../language/declarations.ts";
import { escapeRegExp } from "../../text/index.ts";

export type CompiledCell = Pick<Cell, "source" | "code" | "maps">;

/** One of the user's scripts: a cell or a file. */
export interface Script {
  readonly id: string;
  /** V8's name for the script. */
  readonly url: string;
  /** `name` also labels the stack frame of the script's top-level code. */
  readonly source: { readonly name: string; readonly path: string };
  readonly isCell: boolean;
  readonly map: SourceMapChain;
}

/** The URL prefixes of the kernel's own code: the parts `kernel`, `platform` and `text`, their chunks and the bundled libraries. */
const ownCode = [
  "kernel/",
  "platform/",
  "text/",
  "chunks/text.",
  "chunks/rolldown-runtime.",
  "libraries/",
].map((path) => new URL(`../../${path}`, import.meta.url).href);

/**
 * V8's blackbox patterns, for the scripts that stepping skips: Node, the kernel, unnamed code and, with `isJustMyCode`,
 * packages.
 */
export function skippedScripts(isJustMyCode: boolean): string[] {
  const own = ownCode.map((prefix) => `^${escapeRegExp(prefix)}`);
  return ["^node:", "^$", ...own, ...(isJustMyCode ? ["/node_modules/"] : [])];
}

/** Tracks which of V8's scripts belong to the user, and maps the debugger's paths of cells to their code. */
export class Scripts {
  /** Each run of a cell, by script URL. The path is computed lazily. */
  readonly #runs = new Map<string, { readonly cell: Cell; path?: string }>();
  /** The code that a client has sent by `dumpCell`, by path. */
  readonly #dumped = new Map<string, string>();
  readonly #byId = new Map<string, Script>();
  readonly #idByUrl = new Map<string, string>();

  addRun(url: string, cell: Cell): void {
    this.#runs.set(url, { cell });
  }

  /** Forgets the given runs, or all of them by default. */
  forgetRuns(urls: Iterable<string> = this.#runs.keys()): void {
    for (const url of urls) this.#runs.delete(url);
  }

  /** Stores the code of a cell that may not have run, and returns its path. */
  dump(source: string): string {
    const path = pathOfCell(source);
    this.#dumped.set(path, source);
    return path;
  }

  /** Registers a script that V8 has parsed, and returns it if it belongs to the user. */
  add({ scriptId: id, url, sourceMapURL }: Protocol.Debugger.ScriptParsedEvent): Script | undefined {
    this.#idByUrl.set(url, id);
    const cell = this.#runs.get(url)?.cell;
    const isUserFile = url.startsWith("file:") && !ownCode.some((prefix) => url.startsWith(prefix));
    if (!cell && !isUserFile) return undefined;
    const path = cell ? pathOfCell(cell.source) : fileURLToPath(url);
    const source = { name: cell?.label ?? basename(path), path };
    const map = new SourceMapChain(cell?.maps ?? inlineMaps(sourceMapURL));
    const script = { id, url, source, isCell: cell !== undefined, map };
    this.#byId.set(id, script);
    return script;
  }

  /** Call this when the V8 session ends; the next one reports all scripts again. */
  forgetIds(): void {
    this.#byId.clear();
    this.#idByUrl.clear();
  }

  byId(id: string): Script | undefined {
    return this.#byId.get(id);
  }

  idOf(url: string): string | undefined {
    return this.#idByUrl.get(url);
  }

  /** All loaded files, without duplicates. */
  files(): readonly Script[] {
    const byPath = new Map<string, Script>();
    for (const script of this.#byId.values()) if (!script.isCell) byPath.set(script.source.path, script);
    return [...byPath.values()];
  }

  /** The newest loaded version of a file. */
  file(path: string): Script | undefined {
    return this.files().find(({ source }) => isSamePath(source.path, path));
  }

  /** The script URLs of all runs of a cell, oldest first. */
  cellUrls(path: string): readonly string[] {
    return [...this.#runs].flatMap(([url, run]) =>
      (run.path ??= pathOfCell(run.cell.source)) === path ? url : [],
    );
  }

  sourceOfCell(path: string): string | undefined {
    return this.#dumped.get(path) ?? this.compiledCell(path)?.source;
  }

  compiledCell(path: string): CompiledCell | undefined {
    const source = this.#dumped.get(path);
    const ran = this.#runs.get(this.cellUrls(path).at(-1) ?? "")?.cell;
    return ran ?? (source === undefined ? undefined : tryTranspile(source));
  }
}

/** Reads an inline source map. The kernel's maps always have a single source, so any other map is ignored. */
function inlineMaps(url: string | undefined): readonly MapJson[] {
  const [, base64, data] = /^data:application\/json[^,]*?(;base64)?,(.*)$/s.exec(url ?? "") ?? [];
  if (data === undefined) return [];
  const text = base64 ? Buffer.from(data, "base64").toString() : decodeURIComponent(data);
  const map = JSON.parse(text) as MapJson;
  return map.sources.length === 1 ? [map] : [];
}

/** Larger than any column. */
const lineEnd = 2 ** 30;

/** Maps positions in a compiled script to the source, through several source maps. */
export class SourceMapChain {
  readonly #maps: readonly TraceMap[];

  /** @param maps applied in this order; empty if the script was not compiled. */
  constructor(maps: readonly MapJson[]) {
    this.#maps = maps.map((map) => new TraceMap(map as ConstructorParameters<typeof TraceMap>[0]));
  }

  /** Undefined if the source has no such position. */
  original(generated: Position): Position | undefined {
    let { line, column } = generated;
    for (const map of this.#maps) {
      const found = originalPositionFor(map, { line, column: column - 1 });
      if (found.line === null) return undefined;
      line = found.line;
      column = found.column + 1;
    }
    return { line, column };
  }

  /** Like {@link original}, but falls back to an earlier line, since compiled scripts end with generated code. */
  nearest(generated: Position): Position {
    for (let { line, column } = generated; line > 0; line -= 1, column = lineEnd) {
      const found = this.original({ line, column });
      if (found) return found;
    }
    return { line: 1, column: 1 };
  }
}

/**
 * DAP identifies sources by path, which cells do not have. In Jupyter, the frontend and the kernel therefore both
 * derive a path from the code: `prefix + murmur2(code) + suffix`. No file is written there.
 */
export const cellPaths = {
  hashMethod: "Murmur2",
  hashSeed: 0xc70f6907,
  tmpFilePrefix: join(tmpdir(), `paxoslab_${process.pid}`) + sep,
  tmpFileSuffix: ".ts",
} as const;

export function pathOfCell(code: string): string {
  const { tmpFilePrefix, hashSeed, tmpFileSuffix } = cellPaths;
  return `${tmpFilePrefix}${murmurhash.v2(code, hashSeed)}${tmpFileSuffix}`;
}

/** Undefined if the source has syntax errors. */
function tryTranspile(source: string): CompiledCell | undefined {
  try {
    return { source, ...transpile(codeOf(source)) };
  } catch (error) {
    if (error instanceof CellSyntaxError || error instanceof MagicError) return undefined;
    throw error;
  }
}

/**
 * Returns a predicate for the positions of a cell's top-level function declarations. These compile to assignments (see
 * language/transpile.ts), which breakpoints and steps must skip in favour of the function's body.
 */
export function functionDeclarationsIn(cell: string): (position: Position) => boolean {
  const source = codeOf(cell);
  const positions = parse(source).program.body.flatMap((statement) => {
    const declaration = withoutExport(statement);
    return declaration.type === "FunctionDeclaration" ? positionAt(source, declaration.start) : [];
  });
  return (position) =>
    positions.some(({ line, column }) => line === position.line && column === position.column);
}

/** V8 counts lines and columns from 0. */
export function toPosition({ lineNumber, columnNumber = 0 }: Protocol.Debugger.Location): Position {
  return { line: lineNumber + 1, column: columnNumber + 1 };
}
