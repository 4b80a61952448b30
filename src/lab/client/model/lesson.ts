import { signal } from "@preact/signals";
import type { PageHost } from "../../host/host.ts";
import type { Language } from "../../host/kernel.ts";
import type { Change, Erratum, Answer, Lesson } from "../../host/lessons.ts";
import { CellEdits } from "./cell-edits.ts";
import { cellLanguage, Staleness, staleReason } from "./staleness.ts";
import {
  cellModel,
  isPending,
  newCell,
  type CellModel,
  type CodeCellModel,
  type ProseCellModel,
} from "./cell.ts";
import { drafts as browserDrafts, type Drafts } from "./drafts.ts";
import { storeChoices, recoverChoices, storeEdits, loadEdits } from "./journal.ts";
import { lessonDocument, versionOf, type Cells } from "./lesson-document.ts";
import type { GameState } from "../player/position.ts";
import { rememberAnswers } from "./games.ts";
import { ownPrefix } from "../../shared/storage/paths.ts";
import { showsPass } from "../../shared/tasks.ts";
import { noOutputs } from "../outputs/reduce.ts";
import { KnobRuns } from "./knob-runs.ts";
import { recoverResults } from "./results.ts";
import { Runner } from "./runner.ts";
import { Saver } from "./saver.ts";
import { Tabs } from "./tabs.ts";
import { closeChanges, pendingChanges } from "./update-changes.ts";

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
  /** A dismissible status or error message. */
  readonly message = signal<string | null>(null);
  readonly runner: Runner;
  readonly saver: Saver<Cells>;
  readonly tabs: Tabs;
  /** Resolves once the drafts of earlier visits have been taken over. */
  readonly recovered: Promise<void>;
  readonly knobRuns = new KnobRuns(() => this.codeCells);

  /** The corrections that this update has brought, until the learner closes them. */
  readonly errata = signal<readonly Erratum[]>([]);
  /** What the latest update has changed, until the learner closes its notice. */
  readonly changes = signal<readonly Change[] | null>(null);
  readonly #host: PageHost;
  readonly #closed = new AbortController();
  readonly #staleness = new Staleness(() => this.codeCells);

  constructor(host: PageHost, lesson: Lesson, drafts = browserDrafts) {
    this.#host = host;
    this.slug = lesson.slug;
    this.title = lesson.title;
    this.isOwn = lesson.file !== undefined;
    this.hasHinglish = lesson.cells.some((cell) => cell.kind === "markdown" && cell.hinglish !== undefined);
    const cells = () => this.cells.peek();
    this.cells.value = lesson.cells.length > 0 ? lesson.cells.map(cellModel) : [newCell("code")];
    this.tabs = new Tabs(
      lesson.slug,
      () => void this.#report("The changes from another tab could not be loaded", this.saver.refresh()),
    );
    const document = lessonDocument(host, lesson.slug, {
      cells,
      show: (shown) => this.#show(shown),
      edit: (change) => this.edits.replace("Switched to the other version.", change),
      saved: (backup) => {
        this.tabs.saved();
        // After an update, its notice links to the backup.
        if (backup !== null && !this.changes.peek())
          this.message.value = `Your old copy was backed up to ${backup}.`;
      },
    });
    this.saver = new Saver(document, versionOf(lesson), drafts);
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
    this.recovered = this.#report(
      "Your unsaved changes are still in this browser, but could not be loaded",
      this.#recoverText(lesson, drafts),
    );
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
    this.saver.watchPage(this.#closed.signal);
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
    const unsaved = this.saver.isDirty ? await this.saver.keepOwn() : null;
    const { lesson, backup } = await this.#host.resetLesson(this.slug);
    // Restart first, so that running executions end before their cells are replaced.
    const restarted = this.runner.restart();
    this.edits.replace("The lesson has been reset.", () => lesson.cells.map(cellModel));
    this.saver.adopt(versionOf(lesson));
    this.closeChanges();
    storeChoices(this.slug, this.cells.peek());
    const kept = unsaved ?? backup;
    if (kept !== null) this.message.value = `Your version was backed up to ${kept}.`;
    await restarted;
  }

  /** Removes the outputs of the cells that have finished. A game or a level stays, because its output is what is played. */
  clearOutputs(): void {
    for (const cell of this.codeCells) {
      if (isPending(cell) || cell.isGame || cell.level !== null) continue;
      cell.outputs.value = noOutputs;
      cell.overrides.value = null;
    }
    this.saver.changed();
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

  /** Also takes over the drafts of a notebook that is gone, if this one has the same cells and so is its renamed file. */
  async #recoverText({ cells }: Lesson, drafts: Drafts): Promise<void> {
    const recovered = this.saver.recover();
    const related = drafts.own().filter(({ slug, json }) => {
      const isOther = this.isOwn && slug.startsWith(ownPrefix) && slug !== this.slug;
      return isOther && cells.some(({ id }) => json.includes(`"${id}"`));
    });
    const existing = related.length === 0 ? [] : await this.#host.notebooks.recent();
    const renamed = new Set(
      related.map(({ slug }) => slug).filter((slug) => !existing.some((one) => one.slug === slug)),
    );
    await Promise.all([recovered, ...[...renamed].map(async (slug) => this.saver.recover(slug))]);
  }

  async #report(failure: string, work: Promise<void>): Promise<void> {
    await work.catch(({ message }: Error) => (this.message.value = `${failure}: ${message}`));
  }

  #show(cells: readonly CellModel[]): void {
    const current = this.cells.peek();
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
