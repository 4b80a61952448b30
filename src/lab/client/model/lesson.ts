import { signal } from "@preact/signals";
import type { PageHost } from "../../host/host.ts";
import type { Language } from "../../host/kernel.ts";
import type { Change, Erratum, Answer, Lesson } from "../../host/lessons.ts";
import { CellEdits } from "./cell-edits.ts";
import { cellLanguage, Staleness, staleReason } from "./staleness.ts";
import { cellData, cellModel, type CellModel, type CodeCellModel, type ProseCellModel } from "./cell.ts";
import {
  storeChoices,
  recoverChoices,
  differs,
  dropJournal,
  readJournal,
  textOf,
  applyJournal,
  type Journal,
  storeEdits,
  loadEdits,
} from "./journal.ts";
import type { GameState } from "../player/position.ts";
import { rememberAnswers } from "./games.ts";
import { showsPass } from "../../shared/tasks.ts";
import { KnobRuns } from "./knob-runs.ts";
import { recoverResults, adoptCopy, mergeResults } from "./results.ts";
import { Runner } from "./runner.ts";
import { Saver } from "./saver.ts";
import { Tabs } from "./tabs.ts";
import { closeChanges, pendingChanges } from "./update-changes.ts";
import { until } from "./until.ts";

/** Unsaved text from an earlier visit, and the path of its backup. */
interface UnsavedText {
  readonly journal: Journal;
  readonly backup: string;
}

/** The state of an open lesson: its cells, and the objects that run and save them. */
export class LessonModel {
  readonly slug: string;
  readonly title: string;
  /** Whether this is one of the user's own notebooks, which have no reset, navigation or time estimate. */
  readonly isOwn: boolean;
  readonly hasHinglish: boolean;
  readonly cells = signal<readonly CellModel[]>([]);
  readonly edits = new CellEdits(this.cells, (past) => {
    storeEdits(this.slug, this.cells.peek(), past);
    this.#textChanged();
  });
  /** Text from an earlier visit that was never saved and is based on a stale revision. */
  readonly unsavedText = signal<UnsavedText | null>(null);
  /** A dismissible status or error message. */
  readonly message = signal<string | null>(null);
  readonly runner: Runner;
  readonly saver: Saver;
  readonly tabs: Tabs;
  readonly knobRuns = new KnobRuns(() => this.codeCells);

  /** The corrections that this update has brought, until the learner closes them. */
  readonly errata = signal<readonly Erratum[]>([]);
  /** What the latest update has changed, until the learner closes its notice. */
  readonly changes = signal<readonly Change[] | null>(null);
  readonly #host: PageHost;
  readonly #closed = new AbortController();
  /** Counts the calls of `#followOtherTab`, so that only the latest takes effect. */
  #followCalls = 0;
  readonly #staleness = new Staleness(() => this.codeCells);

  constructor(host: PageHost, lesson: Lesson) {
    this.#host = host;
    this.slug = lesson.slug;
    this.title = lesson.title;
    this.isOwn = lesson.file !== undefined;
    this.hasHinglish = lesson.cells.some((cell) => cell.kind === "markdown" && cell.hinglish !== undefined);
    const cells = () => this.cells.peek();
    this.cells.value = lesson.cells.map(cellModel);
    this.tabs = new Tabs(lesson.slug, () => void this.#followOtherTab());
    this.saver = new Saver(host, lesson, {
      cells,
      saved: () => this.tabs.saved(),
      kept: (backup) => {
        // After an update, its notice links to the backup.
        if (!this.changes.peek()) this.message.value = `Your old copy was backed up to ${backup}.`;
      },
      savedElsewhere: (current) => mergeResults(cells(), current),
      editedElsewhere: (merged) => this.#show(merged),
    });
    this.runner = new Runner((listener) => host.kernel(lesson.slug, listener), {
      cells,
      changed: () => {
        this.#recordPasses();
        this.#staleness.scheduleUpdate();
        this.saver.changed();
      },
      ended: (cell) => {
        if (hasPassed(cell)) this.#runAutomatically(this.#staleness.outdatedAfter(cell));
      },
      failed: (message) => (this.message.value = message),
      fingerprint: (cell) => this.#staleness.fingerprint(cell),
    });
    // Recover edits and results that were unsaved when the page closed or the server stopped.
    this.#recoverText(lesson);
    recoverChoices(this.slug, cells());
    if (recoverResults(this.slug, cells(), lesson.cells)) this.saver.changed();
    this.edits.remember(loadEdits(this.slug, cells()));
    this.changes.value = pendingChanges(lesson);
    this.errata.value = lesson.errata ?? [];
    // The stored copy is still based on the earlier version, so save the merged one.
    if (lesson.lessonChanged) this.saver.changed();
    this.#staleness.scheduleUpdate();
    this.runner.kernel.open().catch((error: Error) => {
      this.message.value = `The kernel could not be started: ${error.message}`;
    });
    const { signal } = this.#closed;
    const leave = () => this.saver.leave();
    addEventListener("pagehide", leave, { signal });
    document.addEventListener("visibilitychange", () => document.hidden && leave(), { signal });
  }

  get codeCells(): readonly CodeCellModel[] {
    return this.cells.peek().filter((cell) => cell.kind === "code");
  }

  /** Runs a cell, preceded by any dependencies that this kernel has not run in their current form. */
  run(cell: CodeCellModel): void {
    const missing = this.#staleness.missingFor(cell);
    this.#runAutomatically(missing);
    cell.isAutomatic.value = false;
    this.runner.run([cell]);
    if (missing.length > 0) cell.note.value = describeDependencyRuns(missing.length);
  }

  updateStaleness(): void {
    this.#staleness.updateIfNeeded();
  }

  runAll(): void {
    this.#staleness.update();
    this.#runAutomatically(this.codeCells.filter((cell) => !cell.isManual));
  }

  /** Reruns the cells with stale outputs, and their dependencies. */
  bringUpToDate(): void {
    this.#staleness.update();
    const stale = this.codeCells.filter((cell) => staleReason(cell) !== null);
    const wanted = new Set([...stale, ...this.#staleness.missingFor(...stale)]);
    this.#runAutomatically(this.codeCells.filter((cell) => wanted.has(cell)));
  }

  /** Runs cells without revealing what they would give away, since the learner may not have looked at them. */
  #runAutomatically(cells: readonly CodeCellModel[]): void {
    for (const cell of cells) if (cell.run.peek().kind === "never") cell.isAutomatic.value = true;
    this.runner.run(cells);
  }

  answer(cell: ProseCellModel, answer: Answer): void {
    cell.answer.value = answer;
    storeChoices(this.slug, this.cells.peek());
    this.saver.changed();
  }

  /** Records the answers in a game. Any ending reveals the text after it, but only meeting its goal counts as progress. */
  play(cell: CodeCellModel, game: string, { answers, isPlayed, isWon }: GameState): void {
    rememberAnswers(cell, game, answers);
    if (isWon) cell.isCompleted.value = true;
    if (isPlayed) cell.isRevealed.value = true;
    this.saver.changed();
  }

  closeChanges(): void {
    this.changes.value = null;
    closeChanges(this.slug);
  }

  /** Records that the cell's level has been won, here or by a learner who has now read its section. */
  win(cell: CodeCellModel): void {
    cell.isCompleted.value = true;
    this.reveal(cell);
  }

  #recordPasses(): void {
    for (const cell of this.codeCells) if (hasPassed(cell)) cell.isCompleted.value = true;
  }

  /** Stops hiding what follows a question or game. */
  reveal(cell: CellModel): void {
    cell.isRevealed.value = true;
    this.saver.changed();
  }

  /** Selects a choice without committing to it. */
  choose(cell: ProseCellModel, choice: string): void {
    cell.choice.value = choice;
    storeChoices(this.slug, this.cells.peek());
  }

  /** Marks the section that starts at this cell as read. That alone does not create a working copy. */
  read(cell: ProseCellModel): void {
    cell.isRead.value = true;
    if (this.saver.revision !== null) this.saver.changed();
  }

  /** The language service for a cell, which also sees the dependencies that have not run yet. */
  language(cell: CodeCellModel): Language {
    const unknown = () => this.#staleness.unknownFor(cell).map(({ source }) => source.peek());
    return cellLanguage(this.runner.kernel, unknown);
  }

  edit(cell: CellModel, source: string): void {
    if (cell.source.peek() === source) return;
    cell.source.value = source;
    this.#textChanged();
  }

  /** Restores the original lesson on a fresh kernel. The learner's version is backed up, and this can be undone. */
  async reset(): Promise<void> {
    await this.saver.save();
    // The host backs up only what it has stored, so back up unsaved cells separately.
    const unsaved = this.saver.isDirty ? await this.#backUpCells() : null;
    const { lesson, backup } = await this.#host.resetLesson(this.slug);
    // Restart first, so that running executions end before their cells are replaced.
    const restarted = this.runner.restart();
    this.edits.replace("The lesson has been reset.", () => lesson.cells.map(cellModel));
    this.saver.adopt(lesson);
    this.closeChanges();
    storeChoices(this.slug, this.cells.peek());
    const kept = unsaved ?? backup;
    if (kept !== null) this.message.value = `Your version was backed up to ${kept}.`;
    await restarted;
  }

  /** Resolves a conflict with another tab's save. The discarded version is backed up. */
  async resolveConflict(keep: "mine" | "theirs"): Promise<void> {
    const state = this.saver.state.peek();
    if (state.kind !== "conflict") return;
    const { current } = state;
    const isMine = keep === "mine";
    const backup = await (isMine ? this.#host.keepCells(this.slug, current.cells) : this.#backUpCells());
    // A double click has already resolved the conflict.
    if (this.saver.state.peek() !== state) return;
    this.message.value = `${isMine ? "The other version" : "Your version"} was backed up to ${backup}.`;
    if (isMine) return this.saver.keepMine();
    const notice = `Switched to the other version. Yours was backed up to ${backup}.`;
    this.edits.replace(notice, () => adoptCopy(this.cells.peek(), current));
    this.saver.adopt(current);
  }

  /** Applies the unsaved text found in the browser, after backing up the current cells. */
  async restoreUnsavedText(): Promise<void> {
    const unsavedText = this.unsavedText.peek();
    if (!unsavedText) return;
    const backup = await this.#backUpCells();
    if (this.unsavedText.peek() !== unsavedText) return;
    this.unsavedText.value = null;
    this.edits.replace("Restored your unsaved changes.", () =>
      applyJournal(this.cells.peek(), unsavedText.journal),
    );
    this.message.value = `The previous version was backed up to ${backup}.`;
  }

  close(): void {
    this.#staleness.stop();
    this.#closed.abort();
    this.saver.stop();
    this.runner.kernel.close();
    this.knobRuns.close();
    this.tabs.close();
  }

  #textChanged(): void {
    this.#staleness.scheduleUpdate();
    this.saver.textChanged();
  }

  #recoverText(lesson: Lesson): void {
    const journal = readJournal(this.slug);
    if (!journal) return;
    if (!differs(journal.cells, textOf(this.cells.peek()))) dropJournal(this.slug);
    else if (journal.revision === lesson.revision) {
      // The previous page sent this text as it unloaded, and that request may still arrive.
      this.saver.mayHaveSent(journal.cells);
      this.cells.value = applyJournal(this.cells.peek(), journal);
      this.saver.textChanged();
    } else void this.#backUpUnsavedText(journal, lesson);
  }

  /** Backs up a stale journal immediately, because the next keystroke overwrites it. */
  async #backUpUnsavedText(journal: Journal, lesson: Lesson): Promise<void> {
    const cells = applyJournal(lesson.cells.map(cellModel), journal).map(cellData);
    try {
      const backup = await this.#host.keepCells(this.slug, cells);
      this.unsavedText.value = { journal, backup };
      if (!this.saver.isDirty) dropJournal(this.slug);
    } catch (error) {
      this.message.value =
        "This browser has unsaved changes from an earlier visit, which could not be backed up: " +
        `${(error as Error).message} Reload the page before editing.`;
    }
  }

  /** Backs up the current cells and returns the backup's path. */
  async #backUpCells(): Promise<string> {
    for (;;) {
      const cells = this.cells.peek().map(cellData);
      const backup = await this.#host.keepCells(this.slug, cells);
      // Repeat if the learner typed more in the meantime.
      if (!differs(cells, textOf(this.cells.peek()))) return backup;
    }
  }

  /** Loads what another tab has saved, once this tab has no unsaved changes. A later call supersedes this one. */
  async #followOtherTab(): Promise<void> {
    const call = ++this.#followCalls;
    const isSuperseded = () => call !== this.#followCalls || this.#closed.signal.aborted;
    await until(this.saver.state, ({ kind }) => kind === "saved");
    if (isSuperseded()) return;
    const { revision } = this.saver;
    try {
      const lesson = await this.#host.lesson(this.slug);
      if (isSuperseded() || lesson.revision === this.saver.revision) return;
      // This tab has changed in the meantime, so the response may be out of date.
      if (this.saver.isDirty || this.saver.revision !== revision) return await this.#followOtherTab();
      this.#show(lesson);
      this.saver.adopt(lesson);
    } catch (error) {
      this.message.value = `The changes from another tab could not be loaded: ${(error as Error).message}`;
    }
  }

  #show(lesson: Lesson): void {
    const current = this.cells.peek();
    const cells = adoptCopy(current, lesson);
    if (cells.length !== current.length || cells.some((cell, index) => cell !== current[index])) {
      this.cells.value = cells;
      this.edits.forget();
    }
    this.#staleness.scheduleUpdate();
  }
}

const hasPassed = ({ passMessage, outputs }: CodeCellModel): boolean =>
  passMessage !== null && showsPass(outputs.peek().outputs, passMessage);

const describeDependencyRuns = (count: number): string =>
  count === 1
    ? "Ran an earlier cell that this one depends on."
    : `Ran ${count} earlier cells that this one depends on.`;
