// Stack traces and error messages that refer to the source of cells.
import { SourceMap } from "node:module";
import { relative } from "node:path";
import { fileURLToPath } from "node:url";
import { inspect } from "node:util";
import { frameLocations } from "../../text/index.ts";
import { codeFrame } from "../language/position.ts";
import {
  plainError,
  withoutAliases,
  type Cell,
  type CellError,
  type MapJson,
  type Position,
} from "./protocol.ts";
import { kernelFolders } from "../modules/own-code.ts";

/** A cell or a module that was compiled, kept for later stack traces. */
export interface KnownScript {
  /** The name in tracebacks. */
  readonly label: string;
  /** The source before compilation. */
  readonly source: string;
  readonly maps: readonly MapJson[];
}

/** The sources and source maps of all compiled code in this process. */
class KnownScripts {
  readonly #scripts = new Map<string, KnownScript>();
  /** Parsed only when an error needs them. */
  readonly #parsed = new WeakMap<MapJson, SourceMap>();

  /** @param name V8's name for the script: the URL of an ES module or a cell, or the path of a CommonJS module. */
  remember(name: string, script: KnownScript): void {
    this.#scripts.set(name, script);
  }

  forget(name: string): void {
    this.#scripts.delete(name);
  }

  get(name: string): KnownScript | undefined {
    return this.#scripts.get(name);
  }

  /** The newest script with this label, since silent executions can repeat a label. */
  newestOf(label: string): KnownScript | undefined {
    return [...this.#scripts.values()].findLast((script) => script.label === label);
  }

  /** Whether any known script looks as if it might define a global with this name. */
  mayDefine(name: string): boolean {
    return [...this.#scripts.values()].some(
      ({ source }) => /\b(?:globalThis|global|eval|vm)\b/.test(source) && source.includes(name),
    );
  }

  /** The position in the source for a position in the compiled code. */
  positionIn(script: KnownScript, generated: Position): Position {
    let { line, column } = generated;
    for (const map of script.maps) {
      const found = nearest(this.#parse(map), { line, column });
      if (!found) break;
      ({ line, column } = found);
    }
    return { line, column };
  }

  #parse(map: MapJson): SourceMap {
    const parsed = this.#parsed.get(map) ?? new SourceMap(map as ConstructorParameters<typeof SourceMap>[0]);
    this.#parsed.set(map, parsed);
    return parsed;
  }
}

/** How many columns to search past a position for the next mapping, which covers the code that rewriting inserts. */
const lookAhead = 100;

/** The source position of the first mapping at or after a position in its line. */
function nearest(map: SourceMap, { line, column }: Position): Position | undefined {
  for (let ahead = 0; ahead < lookAhead; ahead += 1) {
    const entry = map.findEntry(line - 1, column - 1 + ahead);
    if ("originalLine" in entry && entry.generatedLine === line - 1) {
      return { line: entry.originalLine + 1, column: entry.originalColumn + 1 };
    }
  }
  return undefined;
}

/** The scripts of this thread. */
export const scripts = new KnownScripts();

/** V8's name for a cell's script. */
export function scriptName({ id }: Pick<Cell, "id">): string {
  return `cell:${id}`;
}

/** Makes every `error.stack` in this thread refer to the source of cells, without frames of the kernel. */
export function installStackTraces(): void {
  Error.prepareStackTrace = (error, sites) => {
    const frames = sites
      .map((site: { toString(): string }) => `    at ${site.toString()}`)
      .filter((frame) => !isKernelFrame(frame));
    return withoutAliases([headline(error), ...frames.map(toSourcePosition)].join("\n"));
  };
}

function headline(error: Error): string {
  try {
    return Error.prototype.toString.call(error);
  } catch {
    return "Error";
  }
}

function isKernelFrame(frame: string): boolean {
  return (
    kernelFolders.some((folder) => frame.includes(folder)) ||
    /\((?:node:internal\/|node:inspector)|at (?:async )?node:internal\//.test(frame)
  );
}

/** `cell:7:3:12` becomes `In [4]:2:9`; the URL of a local file becomes its relative path. */
function toSourcePosition(frame: string): string {
  const [generated] = frameLocations(frame);
  if (generated === undefined) return frame;
  const { script: name } = generated;
  const script = scripts.get(name);
  const { line, column } = script ? scripts.positionIn(script, generated) : generated;
  const label = script?.label ?? (name.startsWith("file:") ? pathOf(name) : name);
  return frame
    .replace(`${name}:${generated.line}:${generated.column}`, () => `${label}:${line}:${column}`)
    .replace(/^( +at (?:async )?)<anonymous> \((.*)\)$/, "$1$2");
}

/** The name of a module in tracebacks. */
export function pathOf(url: string): string {
  const path = fileURLToPath(url.replace(/[?#].*$/, ""));
  const fromHere = relative(process.cwd(), path);
  return fromHere.startsWith("..") ? path : fromHere;
}

/** The text on stderr for an uncaught error. */
export function describeUncaught(thrown: unknown): string {
  const { traceback } = describeError(thrown);
  return [...traceback.slice(0, -1), `Uncaught ${traceback.at(-1) ?? ""}\n`].join("\n");
}

/** Converts a thrown value to a cell error, whose traceback has a code frame followed by the error and its stack. */
export function describeError(thrown: unknown): CellError {
  try {
    return isErrorLike(thrown) ? describe(thrown) : plainError("Thrown", inspect(thrown));
  } catch (error) {
    // One of the value's getters, or its custom inspect method, has thrown.
    return plainError(
      "Thrown",
      `The thrown value cannot be shown, because inspecting it throws ${String(error)}.`,
    );
  }
}

function describe(error: Error): CellError {
  const { message } = error;
  const ename = nameOf(error);
  const text = withoutBrackets(inspect(error, { depth: 4 }), [`${error.name}: ${message}`, error.name]);
  // Read the stack after calling `inspect`, which in Safari and Firefox converts it to V8's format.
  const frame = codeFrameFor(String(error.stack));
  const evalue = typeof message === "string" ? withoutAliases(message) : message;
  return { ename, evalue, traceback: [...(frame === undefined ? [] : [frame]), withoutAliases(text)] };
}

/** Subclasses of Error rarely set `name`, so use the name of the class. */
function nameOf({ name, constructor }: Error): string {
  return name === "Error" && constructor.name !== "" ? constructor.name : name;
}

/** `inspect` puts an error without stack frames into brackets. */
function withoutBrackets(text: string, headlines: readonly string[]): string {
  const headline = headlines.find((candidate) => text.startsWith(`[${candidate}]`));
  return headline === undefined ? text : headline + text.slice(headline.length + 2);
}

function isErrorLike(value: unknown): value is Error {
  return (
    typeof value === "object" && value !== null && "stack" in value && "message" in value && "name" in value
  );
}

/** The source lines around the innermost frame in a cell. */
function codeFrameFor(stack: string): string | undefined {
  const found = /^ +at .*?(In \[\d+\]|silent cell \d+|user expression "[^"]*"):(\d+):(\d+)\)?$/m.exec(stack);
  if (!found) return undefined;
  const [, label = "", line, column] = found;
  const script = scripts.newestOf(label);
  return script && codeFrame(script.source, { line: Number(line), column: Number(column) });
}
