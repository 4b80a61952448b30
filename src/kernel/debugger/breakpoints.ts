import { pathToFileURL } from "node:url";
import type { DebugProtocol } from "@vscode/debugprotocol";
import type { Position } from "../worker/protocol.ts";
import { escapeRegExp } from "../../text/index.ts";
import { compileCondition, matchesHitCondition } from "./condition.ts";
import { DebugRequestError } from "./dap.ts";
import { type Inspector, InspectorError } from "./inspector.ts";
import {
  cellPaths,
  functionDeclarationsIn,
  toPosition,
  SourceMapChain,
  type CompiledCell,
  type Scripts,
} from "./scripts.ts";

/** A location at which V8 can pause, in both the compiled script and the source. */
interface BreakpointLocation {
  /**
   * The position in the compiled script at which to set the breakpoint. It is just after the previous pausable location,
   * and V8 moves the breakpoint forward from there. The exact position is not used because locations are found in a copy
   * of the cell that is wrapped in a function, where V8 reports a different position for the last expression.
   */
  readonly generated: Position;
  readonly original: Position;
}

/** A breakpoint that the client has requested, with its state. */
interface Breakpoint {
  readonly id: number;
  readonly requested: DebugProtocol.SourceBreakpoint;
  readonly condition?: string | undefined;
  /** Why the breakpoint is invalid, if it is. */
  readonly problem?: string;
  /** Undefined until the source has been loaded. */
  location?: BreakpointLocation | undefined;
  hits: number;
}

let lastId = 0;
let lastProbe = 0;

/** Manages the client's breakpoints, and sets them in every run of a cell and every version of a file. */
export class Breakpoints {
  readonly #inspector: Inspector;
  readonly #scripts: Scripts;
  readonly #byPath = new Map<string, readonly Breakpoint[]>();
  /** By V8 breakpoint id. A breakpoint has one such id for each run of its cell. */
  readonly #byV8Id = new Map<string, Breakpoint>();
  #isAwaitingFiles = false;

  constructor(inspector: Inspector, scripts: Scripts) {
    this.#inspector = inspector;
    this.#scripts = scripts;
  }

  /** Replaces all breakpoints of a source. */
  async replace(
    path: string,
    requests: readonly DebugProtocol.SourceBreakpoint[],
  ): Promise<readonly DebugProtocol.Breakpoint[]> {
    for (const breakpoint of this.#validBreakpoints(path)) await this.#remove(breakpoint);
    const breakpoints = requests.map(newBreakpoint);
    if (breakpoints.length === 0) this.#byPath.delete(path);
    else this.#byPath.set(path, breakpoints);
    await this.#setAllIn(path);
    return breakpoints.map((breakpoint) => toDap(breakpoint, path));
  }

  all(): readonly object[] {
    return [...this.#byPath].map(([source, breakpoints]) => ({
      source,
      breakpoints: breakpoints.map((breakpoint) => toDap(breakpoint, source)),
    }));
  }

  /** Sets a cell's breakpoints. Call this before the cell runs, so that it can pause on its first line. */
  async beforeCell(path: string, url: string): Promise<void> {
    const breakpoints = this.#validBreakpoints(path);
    // The compiled code depends on which globals the earlier cells have shadowed, so the locations may have moved.
    if (breakpoints.length > 0) await this.#locate(path, breakpoints);
    for (const breakpoint of breakpoints) await this.#setInCell(breakpoint, url);
  }

  /** Resolves the breakpoints of a file once V8 has loaded it, and returns them. */
  async fileLoaded(path: string): Promise<readonly DebugProtocol.Breakpoint[]> {
    const breakpoints = this.#validBreakpoints(path);
    if (breakpoints.length > 0) await this.#locate(path, breakpoints);
    for (const breakpoint of breakpoints) {
      // Keep a breakpoint whose line is the same after compilation. V8 has normally set it correctly already, and setting
      // it again would come too late for the file's top-level code.
      if (breakpoint.location?.generated.line === breakpoint.location?.original.line) continue;
      await this.#remove(breakpoint);
      await this.#setInFile(breakpoint, path);
    }
    return breakpoints.map((breakpoint) => toDap(breakpoint, path));
  }

  /** Discards V8's state after the cell thread has exited. */
  forgetThread(): void {
    this.#byV8Id.clear();
    this.#isAwaitingFiles = false;
    for (const breakpoint of [...this.#byPath.values()].flat()) breakpoint.location = undefined;
  }

  /** Sets all breakpoints in a new thread. */
  async setAgain(): Promise<void> {
    for (const path of this.#byPath.keys()) await this.#setAllIn(path);
  }

  /**
   * Counts a hit on these V8 breakpoints.
   *
   * @returns their DAP ids if any of them should pause, and otherwise undefined.
   */
  countHits(v8Ids: readonly string[]): readonly number[] | undefined {
    const hit = v8Ids.flatMap((id) => this.#byV8Id.get(id) ?? []);
    const wanted = hit.filter((candidate) =>
      matchesHitCondition(candidate.requested.hitCondition, (candidate.hits += 1)),
    );
    return wanted.length > 0 ? hit.map(({ id }) => id) : undefined;
  }

  #validBreakpoints(path: string): readonly Breakpoint[] {
    return this.#byPath.get(path)?.filter(({ problem }) => problem === undefined) ?? [];
  }

  async #setAllIn(path: string): Promise<void> {
    const breakpoints = this.#validBreakpoints(path);
    await this.#locate(path, breakpoints);
    for (const breakpoint of breakpoints) {
      if (!path.startsWith(cellPaths.tmpFilePrefix)) await this.#setInFile(breakpoint, path);
      else for (const url of this.#scripts.cellUrls(path)) await this.#setInCell(breakpoint, url);
    }
  }

  /**
   * Moves each breakpoint to the first pausable location at or after it, since clients also set breakpoints on
   * comments, types and blank lines.
   */
  async #locate(path: string, breakpoints: readonly Breakpoint[]): Promise<void> {
    const [cell, file] = [this.#scripts.compiledCell(path), this.#scripts.file(path)];
    const found = cell
      ? await this.#locationsInCell(cell)
      : file
        ? await this.#locationsIn(file.id, file.map)
        : [];
    const locations = found.toSorted((a, b) => compare(a.original, b.original));
    for (const breakpoint of breakpoints) {
      const { line, column = 1 } = breakpoint.requested;
      breakpoint.location = locations.find(({ original }) => compare(original, { line, column }) >= 0);
    }
  }

  /**
   * Finds the pausable locations of a cell. The cell may not have run yet, so V8 is asked about a probe instead: the same
   * code inside a function that is never called.
   */
  async #locationsInCell({ source, code, maps }: CompiledCell): Promise<readonly BreakpointLocation[]> {
    const url = `probe:${(lastProbe += 1)}`;
    const expression = `(async () => {${code}\n})\n//# sourceURL=${url}`;
    const { objectId } = (await this.#inspector.post("Runtime.evaluate", { expression, silent: true }))
      .result;
    const scriptId = this.#scripts.idOf(url);
    if (scriptId === undefined) return [];
    const isDeclaration = functionDeclarationsIn(source);
    const locations = await this.#locationsIn(scriptId, new SourceMapChain(maps));
    if (objectId !== undefined) await this.#inspector.post("Runtime.releaseObject", { objectId });
    return locations.filter(({ original }) => !isDeclaration(original));
  }

  async #locationsIn(scriptId: string, map: SourceMapChain): Promise<readonly BreakpointLocation[]> {
    const start = { scriptId, lineNumber: 0, columnNumber: 0 };
    const { locations } = await this.#inspector.post("Debugger.getPossibleBreakpoints", { start });
    const all = locations.map(toPosition).toSorted(compare);
    return all.flatMap((exact, index) => {
      const original = map.original(exact);
      const before = all[index - 1];
      const column = before?.line === exact.line ? before.column + 1 : 1;
      return original ? [{ generated: { line: exact.line, column }, original }] : [];
    });
  }

  async #setInCell(breakpoint: Breakpoint, url: string): Promise<void> {
    if (breakpoint.location) await this.#setByUrl(breakpoint, { url }, breakpoint.location.generated);
  }

  /** Sets a breakpoint in the current version of a file and in all later ones. */
  async #setInFile(breakpoint: Breakpoint, path: string): Promise<void> {
    if (!this.#isAwaitingFiles) {
      this.#isAwaitingFiles = true;
      // Pause before a compiled file runs, since its breakpoint locations are not known any earlier.
      const instrumentation = "beforeScriptWithSourceMapExecution";
      await this.#inspector.post("Debugger.setInstrumentationBreakpoint", { instrumentation });
    }
    const position = breakpoint.location?.generated ?? { line: breakpoint.requested.line, column: 1 };
    await this.#setByUrl(breakpoint, { urlRegex: versionedUrlPattern(pathToFileURL(path).href) }, position);
  }

  async #setByUrl(
    breakpoint: Breakpoint,
    where: { readonly url: string } | { readonly urlRegex: string },
    { line, column }: Position,
  ): Promise<void> {
    try {
      const { breakpointId } = await this.#inspector.post("Debugger.setBreakpointByUrl", {
        ...where,
        lineNumber: line - 1,
        columnNumber: column - 1,
        ...(breakpoint.condition !== undefined && { condition: breakpoint.condition }),
      });
      this.#byV8Id.set(breakpointId, breakpoint);
    } catch (error) {
      // If two breakpoints resolve to the same location, the first one serves for both.
      if (!(error instanceof InspectorError) || !error.message.includes("already exists")) throw error;
    }
  }

  async #remove(breakpoint: Breakpoint): Promise<void> {
    for (const [breakpointId, candidate] of this.#byV8Id) {
      if (candidate !== breakpoint) continue;
      this.#byV8Id.delete(breakpointId);
      await this.#inspector.post("Debugger.removeBreakpoint", { breakpointId });
    }
  }
}

const compare = (a: Position, b: Position): number => a.line - b.line || a.column - b.column;

/** A regular expression for the URLs of all versions of a file. */
export function versionedUrlPattern(url: string): string {
  // VS Code writes drive letters in lower case, Node in upper case.
  const onAnyDrive = escapeRegExp(url).replace(
    /^file:\/\/\/([a-z]):/i,
    (_, drive: string) => `file:///[${drive.toLowerCase()}${drive.toUpperCase()}]:`,
  );
  return `^${onAnyDrive}(\\?v=\\d+)?$`;
}

function newBreakpoint(requested: DebugProtocol.SourceBreakpoint): Breakpoint {
  const breakpoint = { id: (lastId += 1), requested, hits: 0 };
  try {
    // Throws if the hit condition is invalid.
    matchesHitCondition(requested.hitCondition, 0);
    return { ...breakpoint, condition: compileCondition(requested) };
  } catch (error) {
    if (!(error instanceof DebugRequestError)) throw error;
    return { ...breakpoint, problem: error.message };
  }
}

function toDap({ id, requested, location, problem }: Breakpoint, path: string): DebugProtocol.Breakpoint {
  const message = problem ?? (location ? undefined : "No executable code has been loaded at this line.");
  return {
    id,
    verified: location !== undefined,
    line: location?.original.line ?? requested.line,
    ...(location && { column: location.original.column }),
    ...(message !== undefined && { message }),
    source: { path },
  };
}
