import { randomUUID } from "node:crypto";
import { inspect } from "node:util";
import { currentCell } from "./current-cell.ts";
import type { BarPhase, BarState, ShownBars } from "./protocol.ts";

export interface ProgressOptions {
  /** A short description of the work. */
  readonly label?: string;
  /** The number of items, if it cannot be read from the iterable. */
  readonly total?: number;
}

/**
 * Shows a progress bar for a loop: yields each item and shows the count, the speed and the remaining time.
 */
export interface Progress {
  <T>(items: Iterable<T>, options?: ProgressOptions): Generator<T, void, undefined>;
  <T>(items: AsyncIterable<T>, options?: ProgressOptions): AsyncGenerator<T, void, undefined>;
}

export function progressWith(bars: ProgressBars): Progress {
  const progress = (items: unknown, options: ProgressOptions = {}): unknown => {
    const { label = "", total = sizeOf(items) } = options;
    if (total !== undefined && !(typeof total === "number" && total >= 0)) {
      throw new TypeError(`The total of progress() must be a number of items, not ${inspect(total)}.`);
    }
    const open = (): Bar => bars.open(label, total);
    if (hasMethod(items, Symbol.asyncIterator)) return countAsync(items as AsyncIterable<unknown>, open);
    if (hasMethod(items, Symbol.iterator)) return count(items as Iterable<unknown>, open);
    throw new TypeError(
      `progress() needs something to iterate over, such as an array or a stream, not ${inspect(items, { depth: 0 })}.`,
    );
  };
  return progress as Progress;
}

function* count<T>(items: Iterable<T>, open: () => Bar): Generator<T, void, undefined> {
  const bar = open();
  try {
    for (const item of items) {
      yield item;
      bar.advance();
    }
    bar.end("done");
  } catch (error) {
    bar.end("failed");
    throw error;
  } finally {
    bar.end("stopped");
  }
}

async function* countAsync<T>(items: AsyncIterable<T>, open: () => Bar): AsyncGenerator<T, void, undefined> {
  const bar = open();
  try {
    for await (const item of items) {
      yield item;
      bar.advance();
    }
    bar.end("done");
  } catch (error) {
    bar.end("failed");
    throw error;
  } finally {
    bar.end("stopped");
  }
}

function hasMethod(value: unknown, method: symbol): boolean {
  if (value === null || value === undefined) return false;
  return typeof Reflect.get(Object(value) as object, method) === "function";
}

function sizeOf(items: unknown): number | undefined {
  if (Array.isArray(items) || ArrayBuffer.isView(items))
    return (items as unknown as ArrayLike<unknown>).length;
  return items instanceof Set || items instanceof Map ? items.size : undefined;
}

/** The minimum interval between updates of the displayed bars, in milliseconds. */
const updateIntervalMs = 100;

interface Bar {
  advance(): void;
  end(phase: Exclude<BarPhase, "running">): void;
}

interface Line {
  readonly label: string;
  readonly total: number | undefined;
  readonly start: number;
  /** When the bar ended, or when its state was last read. */
  now: number;
  count: number;
  phase: BarPhase;
}

/** The concurrent bars of one cell, which are shown in a single output, one per line. */
interface Group {
  readonly id: string;
  readonly cellId: number;
  readonly lines: Line[];
  lastShown: number;
  timer: NodeJS.Timeout | undefined;
}

export class ProgressBars {
  readonly #show: (shown: ShownBars) => void;
  /** The groups that have a running bar, by cell id. */
  readonly #groups = new Map<number, Group>();
  /** Bars of loops that were left by `break` or by an exception in this turn of the event loop. */
  readonly #justStopped = new Map<Line, Group>();

  constructor(show: (shown: ShownBars) => void) {
    this.#show = show;
  }

  open(label: string, total: number | undefined): Bar {
    const start = performance.now();
    const line: Line = { label, total, start, now: start, count: 0, phase: "running" };
    const group = this.#join(line);
    this.#showSoon(group);
    return {
      advance: () => {
        line.count += 1;
        this.#showSoon(group);
      },
      end: (phase) => this.#end(line, group, phase),
    };
  }

  /** Ends a cell's bars, since a loop that V8 has terminated, or that waits forever, cannot end its own. */
  interruptCell(cellId: number): void {
    const group = this.#groups.get(cellId);
    for (const line of group?.lines ?? []) {
      if (group && line.phase === "running") this.#end(line, group, "interrupted");
    }
  }

  /**
   * Marks as failed the bars whose loops were left in the same event loop turn in which their cell failed. We assume that
   * the exception ended those loops.
   */
  failCell(cellId: number): void {
    for (const [line, group] of this.#justStopped) {
      if (group.cellId !== cellId) continue;
      line.phase = "failed";
      this.#showNow(group);
    }
  }

  /**
   * Adds a bar to the cell's group. It replaces a finished bar if there is one, so that an inner loop takes one line
   * rather than hundreds.
   */
  #join(line: Line): Group {
    const cellId = currentCell();
    const group = this.#groups.get(cellId) ?? newGroup(cellId);
    this.#groups.set(cellId, group);
    const done = group.lines.findIndex(({ phase }) => phase === "done");
    if (done === -1) group.lines.push(line);
    else group.lines[done] = line;
    return group;
  }

  #end(line: Line, group: Group, phase: BarPhase): void {
    // An interrupted loop may still finish in the background.
    if (line.phase !== "running") return;
    line.phase = phase;
    line.now = performance.now();
    if (phase === "stopped") {
      this.#justStopped.set(line, group);
      setTimeout(() => this.#justStopped.delete(line), 0);
    }
    if (group.lines.some((other) => other.phase === "running")) {
      this.#showSoon(group);
    } else {
      this.#groups.delete(group.cellId);
      this.#showNow(group);
    }
  }

  #showSoon(group: Group): void {
    const wait = group.lastShown + updateIntervalMs - performance.now();
    if (wait <= 0) this.#showNow(group);
    else group.timer ??= setTimeout(() => this.#showNow(group), wait);
  }

  #showNow(group: Group): void {
    clearTimeout(group.timer);
    group.timer = undefined;
    const isNew = group.lastShown === never;
    group.lastShown = performance.now();
    this.#show({ cellId: group.cellId, id: group.id, bars: group.lines.map(stateOf), isNew });
  }
}

const never = Number.NEGATIVE_INFINITY;

function newGroup(cellId: number): Group {
  return { id: randomUUID(), cellId, lines: [], lastShown: never, timer: undefined };
}

function stateOf(line: Line): BarState {
  const { label, count, total, start, phase } = line;
  if (phase === "running") line.now = performance.now();
  return { label, count, elapsedMs: line.now - start, phase, ...(total === undefined ? {} : { total }) };
}

/** Implements `%%time`. Returns a function that formats the time elapsed since this call, as IPython does. */
export function startStopwatch(): () => string {
  const [start, cpu] = [performance.now(), process.cpuUsage()];
  return () => {
    const wall = formatDuration(performance.now() - start);
    const { user, system } = process.cpuUsage(cpu);
    const [userTime, systemTime, total] = [user, system, user + system].map((microseconds) =>
      formatDuration(microseconds / 1_000),
    );
    return `CPU times: user ${userTime}, sys: ${systemTime}, total: ${total}\nWall time: ${wall}\n`;
  };
}

function formatDuration(ms: number): string {
  const inUnit = (unitMs: number, unit: string): string => `${Number((ms / unitMs).toPrecision(3))} ${unit}`;
  if (ms >= 1_000) return ms >= 60_000 ? inUnit(60_000, "min") : inUnit(1_000, "s");
  return ms >= 1 || ms === 0 ? inUnit(1, "ms") : inUnit(0.001, "µs");
}
