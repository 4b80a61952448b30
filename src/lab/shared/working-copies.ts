/**
 * Opens, saves and resets working copies, for both the local lab and the static site.
 *
 * This file does the I/O, through a `CopyStore` and a `Lessons` source. The merge itself is in merge.ts, and the
 * migration between lessons is in moved.ts.
 *
 * Saves use optimistic concurrency control. For example, two tabs open revision r1. The first saves and gets r2. The
 * second still sends r1 as its base, so it gets a conflict with the stored copy, and nothing is written.
 *
 * Invariant: the lessons themselves are never written.
 * Invariant: a reset, a lesson update and a save over a damaged file count as replacing the copy (see storage/change.ts).
 */

import {
  parseNotebook,
  serializeNotebook,
  translated,
  type Translation,
  type Notebook,
} from "../../kernel/ipynb/browser.ts";
import { LimitError } from "../../platform/files/browser.ts";
import type { PageHost } from "../host/host.ts";
import type {
  Definition,
  EarlierCopy,
  Lesson,
  LessonCell,
  LessonSummary,
  SaveReply,
} from "../host/lessons.ts";
import { hasSlideMark, lessonCells } from "./cells.ts";
import {
  copyAfterReset,
  hasLessonChanged,
  openCopy,
  planSave,
  savedCopy,
  workingCopy,
  type OpenedCopy,
} from "./merge.ts";
import type { LessonVersion } from "./course-texts.ts";
import { unseenErrata } from "./errata.ts";
import { successors } from "./former-names.ts";
import type { LevelResults } from "./level-results.ts";
import { originsOf, type MigrationTarget, type RelatedLessons, type Origin } from "./moved.ts";
import { namesIn, findDependencies } from "./needed-cells.ts";
import { progressOf } from "./progress.ts";
import { describeChanges } from "./update-notice.ts";
import type { WorkChange } from "./storage/change.ts";
import { latestCopy, lessonPath, stemOf } from "./storage/paths.ts";
import type { WorkStore } from "./storage/store.ts";

export type CourseLesson = LessonVersion & Pick<Lesson, "slug" | "title">;

/** The current lessons, from a folder of notebooks or from a static site. */
export interface Lessons {
  /** All lessons, each with the slugs of the lessons that it took sections from. */
  list(): Promise<readonly { readonly slug: string; readonly origins?: readonly string[] }[]>;
  /** @param name a current or former slug. */
  read(name: string): Promise<CourseLesson>;
  /** Unlike `read`, ignores former slugs, and returns null if there is no such lesson. */
  find(slug: string): Promise<CourseLesson | null>;
  hinglishOf(slug: string): Promise<Translation>;
}

/** A learner's files, with quick ways to read the working copies among them. */
export interface CopyStore {
  readonly work: WorkStore;
  /** The raw text of a copy, or null if there is none. */
  text(slug: string): Promise<string | null>;
  /** Null if there is no copy. An unchanged copy stays the same object. @throws Error if it is damaged. */
  read(slug: string): Promise<Notebook | null>;
}

type Saved =
  | { readonly kind: "saved"; readonly revision: string }
  | { readonly kind: "conflict"; readonly current: OpenedCopy | null };

type Listed = Pick<LessonSummary, "slug" | "title" | "summary" | "minutes"> & {
  readonly origins: readonly string[];
  readonly digest: string;
};

type CopyWithErrata = OpenedCopy & Pick<Lesson, "errata">;

export class WorkingCopies {
  readonly #store: CopyStore;
  readonly #lessons: Lessons;
  /**
   * The latest merge of each lesson. An outdated copy is merged for every list of the course until it is opened, so this
   * spares a host whose unchanged files are the same objects each time.
   */
  readonly #merges = new Map<
    string,
    { readonly inputs: readonly unknown[]; readonly opened: CopyWithErrata | null }
  >();

  constructor(store: CopyStore, lessons: Lessons) {
    this.#store = store;
    this.#lessons = lessons;
  }

  readonly calls: Pick<
    PageHost,
    | "lesson"
    | "saveLesson"
    | "keepCells"
    | "offerCells"
    | "settleLesson"
    | "earlierCopy"
    | "definition"
    | "resetLesson"
  > = {
    lesson: async (name) => {
      const lesson = await this.#lessons.read(name);
      return this.#forClient(lesson, await this.open(lesson));
    },
    saveLesson: async (name, { revision, cells }) => {
      const lesson = await this.#lessons.read(name);
      const saved = await this.save(lesson, revision, cells);
      return saved.kind === "saved"
        ? saved
        : { ...saved, current: await this.#forClient(lesson, saved.current) };
    },
    keepCells: async (name, cells) => this.#store.work.files.place(await this.#setAside(name, cells, "keep")),
    offerCells: async (name, cells) => void (await this.#setAside(name, cells, "offer")),
    settleLesson: async (name, id) => {
      const path = lessonPath((await this.#lessons.read(name)).slug);
      await this.#store.work.change(path, (change) => change.settle(path, id));
    },
    earlierCopy: async (slug, name) => this.#earlierCopy(await this.#lessons.read(slug), name),
    definition: async (slug, name) => {
      for await (const [place, notebook] of this.#sourcesFor(await this.#lessons.read(slug))) {
        const code = (notebook?.cells ?? []).filter(({ cell_type: type }) => type === "code");
        const cell = code.findLast(({ source }) => namesIn(source).declared.has(name));
        if (cell)
          return { place, cells: [...findDependencies(code, cell), cell].map(({ source }) => source) };
      }
      return null;
    },
    resetLesson: async (name) => {
      const lesson = await this.#lessons.read(name);
      const { copy, backup } = await this.reset(lesson);
      return { lesson: await this.#forClient(lesson, copy), backup };
    },
  };

  /**
   * Reads the copy and merges in the current lesson and any work on sections that have moved here. Nothing is written
   * until the next save. Returns null if the learner has no work in this lesson.
   */
  async open(lesson: CourseLesson): Promise<CopyWithErrata | null> {
    const stored = await this.#store.read(lesson.slug);
    const related = await this.#relatedLessons(lesson, stored !== null && hasLessonChanged(stored, lesson));
    const inputs = [stored, lesson, ...notebooksIn(related)];
    const known = this.#merges.get(lesson.slug);
    if (known?.inputs.length === inputs.length && known.inputs.every((one, index) => one === inputs[index]))
      return known.opened;
    const opened = await this.#merge(stored, lesson, related);
    this.#merges.set(lesson.slug, { inputs, opened });
    return opened;
  }

  async #merge(
    stored: Notebook | null,
    lesson: CourseLesson,
    related: RelatedLessons,
  ): Promise<CopyWithErrata | null> {
    const opened = openCopy(stored && workingCopy(stored, lesson), lesson, related);
    if (opened?.lessonChanged !== true) return opened;
    // If an update that had no erratum yet has replaced the wrong text, only a backup still has it.
    const errata = await unseenErrata(lesson.notebook, stored, async () => [
      ...related.origins.map((origin) => origin.copy),
      ...(await readAllOrSkip(await this.#backups(lesson), async (path) => this.#readBackup(path))),
    ]);
    return errata.length === 0 ? opened : { ...opened, errata };
  }

  /**
   * Writes the cells if the copy is still at revision `base`. Saving cells that are already stored is not a conflict, so
   * a save is idempotent. If the stored copy is damaged, it is backed up and replaced whatever `base` is.
   */
  async save(
    lesson: CourseLesson,
    base: string | null,
    cells: readonly LessonCell[],
  ): Promise<Saved & Pick<SaveReply, "backup">> {
    const path = lessonPath(lesson.slug);
    return this.#change(lesson, (change, current, isDamaged) => {
      const { kind, notebook, revision } = planSave(current, lesson, { revision: base, cells });
      if (isDamaged || kind === "replaces text")
        return { kind: "saved", revision, backup: this.#place(change.replace(path, notebook)) };
      if (kind === "conflict") return { kind, current, backup: null };
      if (kind === "changed") change.edit(path, notebook);
      return { kind: "saved", revision, backup: null };
    });
  }

  /** Saves for a client that names no revision, and so may not have seen what the lab has saved. */
  async overwrite(lesson: CourseLesson, cells: readonly LessonCell[]): Promise<void> {
    await this.#change(lesson, (change, current, isDamaged) => {
      const notebook = savedCopy(current, lesson, cells, new Date());
      if (isDamaged || current?.lessonChanged) change.replace(lessonPath(lesson.slug), notebook);
      else change.write(lessonPath(lesson.slug), serializeNotebook(notebook));
    });
  }

  /**
   * Backs up the copy and starts the lesson afresh.
   * @returns the new copy (null if none is needed) and the backup's path.
   */
  async reset(
    lesson: CourseLesson,
  ): Promise<{ readonly copy: OpenedCopy | null; readonly backup: string | null }> {
    return this.#change(lesson, (change, current, _, { origins }) => {
      const copy = copyAfterReset(current, lesson, origins);
      return { copy, backup: this.#place(change.replace(lessonPath(lesson.slug), copy?.notebook ?? null)) };
    });
  }

  async #setAside(name: string, cells: readonly LessonCell[], how: "keep" | "offer"): Promise<string> {
    const lesson = await this.#lessons.read(name);
    const notebook = savedCopy(await this.open(lesson).catch(() => null), lesson, cells, new Date());
    return this.#store.work.change(lessonPath(lesson.slug), (change) =>
      change[how](lessonPath(lesson.slug), notebook),
    );
  }

  #place(path: string | null): string | null {
    return path && this.#store.work.files.place(path);
  }

  /** The paths of a lesson's backups, oldest first. */
  async #backups({ slug }: CourseLesson): Promise<readonly string[]> {
    return [...(await this.#store.work.backups(lessonPath(slug))).keys()];
  }

  async #readBackup(path: string): Promise<Notebook> {
    return parseNotebook((await this.#store.work.text(path)) ?? "", this.#place(path)!);
  }

  /** The learner's work in a lesson as `open` gives it, or null if there is none. The lesson is loaded only if necessary. */
  async workIn({
    slug,
    origins,
    digest,
  }: Listed): Promise<(Partial<CopyWithErrata> & { readonly notebook: Notebook }) | null> {
    const earlier = await Promise.all(origins.map(async (origin) => this.#store.text(origin)));
    const needsMerge = earlier.some((text) => text !== null) || (await this.#isOutdated({ slug, digest }));
    // A lesson that fails to load must not hide the others, so fall back to the stored copy.
    const lesson = needsMerge && (await this.#lessons.read(slug).catch(() => null));
    if (lesson) return this.open(lesson);
    const notebook = await this.#store.read(slug);
    return notebook && { notebook };
  }

  /** An up-to-date copy contains the lesson's digest. Searching for it is much cheaper than parsing the copy. */
  async #isOutdated({ slug, digest }: Pick<Listed, "slug" | "digest">): Promise<boolean> {
    return (await this.#store.text(slug))?.includes(digest) === false;
  }

  /** A lesson's entry on the start page. If the copy cannot be opened, the entry carries the error. */
  async summary(
    lesson: Listed & { readonly isLarge?: true },
    exercises: LessonSummary["exercises"],
    levels: LevelResults = {},
  ): Promise<LessonSummary> {
    const { slug, title, minutes, summary } = lesson;
    const listed = { slug, title, minutes, summary, progress: null, exercises };
    try {
      const copy = lesson.isLarge ? null : await this.workIn(lesson);
      if (copy === null) return listed;
      const { notebook, newSections = 0, errata, isUnopened } = copy;
      const news = { ...(newSections > 0 && { newSections }), ...(errata && { isCorrected: true as const }) };
      const progress = progressOf(notebook, exercises, levels);
      // A few cells that have moved into a lesson do not begin it, but enough of them can complete it.
      const isUnread = isUnopened && progress.sectionsDone < progress.sections;
      return { ...listed, progress: isUnread ? null : progress, ...news };
    } catch (error) {
      return { ...listed, problem: (error as Error).message, isCopyBroken: true };
    }
  }

  /** The earlier copies are the backups, a copy whose update has not been saved yet, and those of removed origins. */
  async #earlierCopy(lesson: CourseLesson, wanted: string): Promise<EarlierCopy | null> {
    const backups = new Map((await this.#backups(lesson)).map((path) => [stemOf(path), path]));
    const { origins } = await this.#relatedLessons(lesson, false);
    const names = [
      ...((await this.#isOutdated(lesson)) ? [lesson.slug] : []),
      ...[...backups.keys()].toReversed(),
      ...origins.filter((origin) => origin.lesson === null).map(({ slug }) => slug),
    ];
    const name = wanted === latestCopy ? names[0] : names.find((one) => one === wanted);
    if (name === undefined) return null;
    const file = backups.get(name);
    const notebook = await (file === undefined ? this.#store.read(name) : this.#readBackup(file));
    return notebook && { name, names, cells: lessonCells(notebook) };
  }

  async #change<T>(
    lesson: CourseLesson,
    plan: (change: WorkChange, current: OpenedCopy | null, isDamaged: boolean, related: RelatedLessons) => T,
  ): Promise<T> {
    const path = lessonPath(lesson.slug);
    const related = await this.#relatedLessons(lesson, await this.#isOutdated(lesson));
    return this.#store.work.change(path, (change) => {
      // A copy that could not be read is not damaged, and may hold newer work from another tab.
      const unread = change.files.get(path);
      if (unread instanceof Error && !(unread instanceof LimitError)) throw unread;
      let current: OpenedCopy | null;
      try {
        const stored = change.notebook(path);
        current = openCopy(stored && workingCopy(stored, lesson), lesson, related);
      } catch {
        return plan(change, openCopy(null, lesson, related), true, related);
      }
      return plan(change, current, false, related);
    });
  }

  /**
   * Loads the lessons that have exchanged sections with this one.
   * @param isChanged whether the copy is based on another version of the lesson. Only then can sections have moved out.
   */
  async #relatedLessons({ slug, notebook }: CourseLesson, isChanged: boolean): Promise<RelatedLessons> {
    const origins = await readAllOrSkip(originsOf(slug, notebook), async (name): Promise<Origin | null> => {
      const copy = await this.#store.read(name);
      if (copy === null) return null;
      const lesson = await this.#lessons.find(name);
      const hasOtherSuccessor = (successors[name] ?? slug) !== slug;
      return { slug: name, copy, lesson, hasOtherSuccessor, otherTargets: await this.#targetsOf(name, slug) };
    });
    return { origins, targets: isChanged ? await this.#targetsOf(slug, slug) : [] };
  }

  /** The lessons, other than `except`, that took sections from `origin`. */
  async #targetsOf(origin: string, except: string): Promise<readonly MigrationTarget[]> {
    const candidates = (await this.#lessons.list()).filter(
      (one) => one.slug !== except && one.origins?.includes(origin),
    );
    return readAllOrSkip(candidates, async (target): Promise<MigrationTarget | null> => {
      const lesson = await this.#lessons.find(target.slug);
      return lesson && { slug: target.slug, lesson, copy: await this.#store.read(target.slug) };
    });
  }

  /**
   * The notebooks to search for a missing declaration: the lesson, its backups (newest first), then its targets and
   * origins.
   */
  async *#sourcesFor(lesson: CourseLesson): AsyncGenerator<readonly [Definition["place"], Notebook | null]> {
    yield [{ kind: "lesson", slug: lesson.slug }, lesson.notebook];
    for (const path of (await this.#backups(lesson)).toReversed())
      yield [{ kind: "backup", file: this.#place(path)! }, await this.#readBackup(path).catch(() => null)];
    const { origins, targets } = await this.#relatedLessons(lesson, true);
    for (const { slug, lesson: other } of [...targets, ...origins])
      yield [{ kind: "lesson", slug }, other?.notebook ?? null];
  }

  /**
   * The copy, or the lesson itself if there is none, in the client's format. Unedited text cells get their Hinglish
   * translation.
   */
  async #forClient(lesson: CourseLesson, copy: CopyWithErrata | null): Promise<Lesson> {
    const { slug, title, notebook } = lesson;
    const other = await this.#store.work.peek(lessonPath(slug), (change) =>
      change.otherNotebook(lessonPath(slug)),
    );
    const otherCopy = other && openCopy(workingCopy(other.notebook, lesson), lesson);
    const translation = await this.#lessons.hinglishOf(slug);
    const cells = (copy === null ? lessonCells(notebook) : cellsOfCopy(copy, notebook)).map((cell) => {
      const hinglish = cell.kind === "markdown" ? translated(translation, cell.id, cell.source) : undefined;
      return hinglish === undefined ? cell : { ...cell, hinglish };
    });
    const { revision = null, lessonChanged = false, changes, errata } = copy ?? {};
    return {
      slug,
      title,
      cells,
      revision,
      lessonChanged,
      ...(changes && { changes, news: describeChanges(changes) }),
      ...(errata && { errata }),
      ...(other && otherCopy && { other: { id: other.id, cells: cellsOfCopy(otherCopy, notebook) } }),
    };
  }
}

const notebooksIn = ({ origins, targets }: RelatedLessons): readonly unknown[] =>
  [...origins, ...origins.flatMap(({ otherTargets = [] }) => otherTargets), ...targets].flatMap(
    ({ lesson, copy }) => [lesson, copy],
  );

/** The cells of a copy. Each one that differs from the lesson also carries the lesson's text, as `lessonText`. */
function cellsOfCopy({ notebook }: OpenedCopy, lesson: Notebook): readonly LessonCell[] {
  const ofLesson = new Map(lessonCells(lesson).map((cell) => [cell.id, cell]));
  // Release 0.5.0 marked a few cells as slides, and a merge renews only the metadata of cells that the lesson still has.
  const keepsMarks = [...ofLesson.values()].some(hasSlideMark);
  return lessonCells(notebook).map((own) => {
    const { slideType: _, ...unmarked } = own;
    const cell = keepsMarks || !hasSlideMark(own) ? own : unmarked;
    const theirs = ofLesson.get(cell.id);
    const lessonText = theirs?.kind === cell.kind ? theirs.source : null;
    return lessonText === cell.source ? cell : { ...cell, lessonText };
  });
}

/**
 * Reads all items and skips those that fail. A broken lesson reports its error on its own page, and must not block
 * others.
 */
async function readAllOrSkip<Name, Found>(
  names: readonly Name[],
  read: (name: Name) => Promise<Found | null>,
): Promise<readonly Found[]> {
  const found = await Promise.all(names.map(async (name) => read(name).catch(() => null)));
  return found.filter((one) => one !== null);
}
