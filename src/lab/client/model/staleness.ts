import { type CodeCellModel, hasFailed, isLearnerCell } from "./cell.ts";
import { isPlayed } from "./games.ts";
import { caveatOf } from "./stored.ts";
import {
  fingerprints,
  findDependencies,
  findOverwritten,
  usesExercise,
  withDependents,
} from "../../shared/needed-cells.ts";
import type { Language } from "../../host/kernel.ts";

/** Delays the analysis, so that it does not slow down typing. */
const updateAfterMs = 250;

/** A cell that took longer than this is slow, and does not run by itself. */
const maxQuickMs = 2_000;

/** Tracks which outputs are stale, and which dependencies have to run before a cell can. */
export class Staleness {
  readonly #cells: () => readonly CodeCellModel[];
  #fingerprints: ReadonlyMap<CodeCellModel, string> = new Map();
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(cells: () => readonly CodeCellModel[]) {
    this.#cells = cells;
  }

  /** Schedules an update. Call this when a cell's source or run state has changed. */
  scheduleUpdate(): void {
    this.#timer ??= setTimeout(() => this.updateIfNeeded(), updateAfterMs);
  }

  /** The analysis parses every cell, so this skips it if nothing can be stale. */
  updateIfNeeded(): void {
    this.stop();
    const mayBeStale = (cell: CodeCellModel): boolean =>
      cell.run.peek().kind === "finished" ||
      cell.storedCaveat.peek() !== null ||
      isLearnersCode(cell) ||
      usesExercise(cell.source.peek());
    if (this.#cells().some(mayBeStale)) this.update();
  }

  update(): void {
    this.stop();
    const cells = this.#cells();
    const hashes = fingerprints(cells.map(textOf));
    this.#fingerprints = new Map(cells.map((cell, index) => [cell, hashes[index] ?? ""]));
    for (const [cell, hash] of this.#fingerprints) {
      const ranAs = cell.runFingerprint.peek();
      const hasRun = cell.run.peek().kind === "finished";
      cell.isChanged.value = hasRun && ranAs !== null && ranAs !== hash;
    }
    const failed = new Set(cells.filter((cell) => cell.run.peek().kind === "finished" && hasFailed(cell)));
    const texts = cells.map(withTexts);
    const edited = withDependents(texts, ({ cell }) => isLearnersCode(cell));
    const personal = withDependents(texts, ({ cell }) => usesExercise(cell.source.peek()));
    for (const text of texts) {
      text.cell.dependencyFailed.value =
        failed.size > 0 && findDependencies(texts, text).some(({ cell }) => failed.has(cell));
      text.cell.storedCaveat.value = edited.has(text)
        ? "uses your code"
        : personal.has(text)
          ? "uses exercise"
          : null;
    }
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  fingerprint(cell: CodeCellModel): string | null {
    return this.#fingerprints.get(cell) ?? null;
  }

  /**
   * The dependencies that have to run before these cells, in lesson order: those that this kernel has not run, that
   * were edited since, or whose declarations another cell has overwritten.
   */
  missingFor(...wanted: readonly CodeCellModel[]): readonly CodeCellModel[] {
    const needed = this.#neededFor(wanted);
    const runs = this.#cells().map((cell) => {
      const count = hasRunHere(cell) ? cell.executionCount.peek() : null;
      return { ...textOf(cell), count, cell };
    });
    const dependents = runs.filter(({ cell }) => wanted.includes(cell) || needed.includes(cell));
    const replaced = new Set(findOverwritten(runs, dependents).map(({ cell }) => cell));
    return needed.filter(
      (cell) => !cell.isManual && (!hasRunHere(cell) || cell.isChanged.peek() || replaced.has(cell)),
    );
  }

  /**
   * The cells to run once a check has passed, with their dependencies: the quick ones further down whose outputs do not
   * reflect the code that passed. Cells that the learner added, or has edited and not yet run, are left to the learner.
   */
  outdatedAfter(check: CodeCellModel): readonly CodeCellModel[] {
    const cells = this.#cells();
    const passed = new Set([check, ...this.#neededFor([check]).filter(differsFromLesson)]);
    const mayRun = (cell: CodeCellModel): boolean => {
      const run = cell.run.peek();
      const isSlow =
        cells.some(({ checkedBy }) => checkedBy === cell.id) ||
        (run.kind === "finished" && (run.elapsedMs ?? 0) > maxQuickMs);
      const isDraft = run.kind === "never" && differsFromLesson(cell);
      return !isSlow && !isDraft && !cell.isManual && !isLearnerCell(cell);
    };
    const wanted = [...withDependents(cells.map(withTexts), ({ cell }) => passed.has(cell))]
      .map(({ cell }) => cell)
      .filter((cell) => cells.indexOf(cell) > cells.indexOf(check))
      .filter((cell) => caveatOf(cell) !== null || staleReason(cell) !== null)
      .map((cell) => [...this.missingFor(cell), cell])
      .filter((needed) => needed.every(mayRun))
      .flat();
    return cells.filter((cell) => wanted.includes(cell));
  }

  /** The cell's dependencies that the kernel has not run in their current form, including those that are queued. */
  unknownFor(wanted: CodeCellModel): readonly CodeCellModel[] {
    const isKnown = ({ run, isOld, isChanged }: CodeCellModel): boolean =>
      run.peek().kind === "finished" && !isOld.peek() && !isChanged.peek();
    return this.#neededFor([wanted]).filter((cell) => !isKnown(cell));
  }

  #neededFor(wanted: readonly CodeCellModel[]): readonly CodeCellModel[] {
    this.update();
    return dependenciesOf(this.#cells(), wanted);
  }
}

/** The transitive dependencies of the wanted cells, in lesson order. */
export function dependenciesOf(
  cells: readonly CodeCellModel[],
  wanted: readonly CodeCellModel[],
): readonly CodeCellModel[] {
  const texts = cells.map((cell) => ({ ...textOf(cell), cell }));
  return findDependencies(texts, ...texts.filter(({ cell }) => wanted.includes(cell))).map(
    ({ cell }) => cell,
  );
}

/** Whether the code is not the lesson's, which includes the learner's own cells. */
const differsFromLesson = ({ source, lessonText }: CodeCellModel): boolean =>
  source.peek() !== lessonText.peek();

/** Whether the cell has code that the learner wrote or is asked to write, or judges such code. */
const isLearnersCode = (cell: CodeCellModel): boolean =>
  cell.isExercise || cell.task === "check" || differsFromLesson(cell);

const textOf = ({ source }: CodeCellModel) => ({ source: source.peek() });

const withTexts = (cell: CodeCellModel) => ({ ...textOf(cell), original: cell.lessonText.peek(), cell });

/** Why the cell's outputs are stale, as a phrase for display. Null if they are current or the cell has not run. */
export function staleReason(cell: CodeCellModel): string | null {
  const { isChanged, isOld, isOutdated, run } = cell;
  if (run.value.kind !== "finished" || isPlayed(cell)) return null;
  if (isOutdated.value) return "the lesson has updated this cell";
  if (isOld.value) return "output from an earlier session";
  return isChanged.value ? "output from before an edit" : null;
}

/** Whether the current kernel has run the cell. A queued cell counts too, since it runs before anything queued later. */
const hasRunHere = ({ run, isOld }: CodeCellModel): boolean => run.peek().kind !== "never" && !isOld.peek();

/**
 * Wraps the kernel's language service so that it also sees dependencies that have not run, by prepending their code to
 * each request. Types are therefore available before any cell has run.
 *
 * @param pendingSources returns the code of those dependencies.
 */
export function cellLanguage(kernel: Language, pendingSources: () => readonly string[]): Language {
  const prefixFor = (code: string): string => {
    const texts = pendingSources();
    // Nothing can be prepended to a cell that starts with a magic (`%`) or a shell command (`!`).
    return texts.length === 0 || /^\s*[%!]/.test(code) ? "" : `${texts.join("\n;")}\n;`;
  };
  return {
    complete: async (code, cursor) => {
      const prefix = prefixFor(code);
      const found = await kernel.complete(prefix + code, prefix.length + cursor);
      return found && { ...found, start: found.start - prefix.length, end: found.end - prefix.length };
    },
    inspect: async (code, cursor) => {
      const prefix = prefixFor(code);
      return kernel.inspect(prefix + code, prefix.length + cursor);
    },
    problems: async (code) => {
      const prefix = prefixFor(code);
      const found = await kernel.problems(prefix + code);
      return (
        found
          ?.filter(
            ({ from, message }) => from >= prefix.length && !(prefix !== "" && isRedeclaration(message)),
          )
          .map(({ from, to, message }) => ({
            from: from - prefix.length,
            to: to - prefix.length,
            message,
          })) ?? null
      );
    },
  };
}

/** Cells may redeclare each other's names, but the compiler sees the concatenated code as one cell. */
const isRedeclaration = (message: string): boolean =>
  /^(Cannot redeclare|Duplicate identifier)/.test(message);
