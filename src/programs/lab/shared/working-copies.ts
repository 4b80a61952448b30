import { translated, type Translation, type Notebook } from "../../../notebook/ipynb/browser.ts";
import type { PageHost } from "../host/host.ts";
import type { Definition, Lesson, LessonCell, LessonSummary, SaveReply } from "../host/lessons.ts";
import { lessonCells } from "./cells.ts";
import { copyAfresh, openCopy, planSave, savedCopy, workingCopy, type OpenedCopy } from "./copy.ts";
import type { LessonVersion } from "./course-texts.ts";
import { successors } from "./former-names.ts";
import { originsOf, type Heir, type Neighbours, type Origin } from "./moved.ts";
import { namesIn, neededCells } from "./needed-cells.ts";
import { progressOf } from "./progress.ts";

export type CourseLesson = LessonVersion & Pick<Lesson, "slug" | "title">;

/** The lessons of today: a folder of notebooks, or the files of a site. */
export interface Lessons {
  /** All lessons, each with those that its sections come from. */
  list(): Promise<readonly { readonly slug: string; readonly origins?: readonly string[] }[]>;
  /** @param name one of today, or of an earlier version. */
  read(name: string): Promise<CourseLesson>;
  /** Null if there is none of this very name. */
  find(slug: string): Promise<CourseLesson | null>;
  hinglishOf(slug: string): Promise<Translation>;
}

/** Where the learner's copies and their backups are: on a disk, or in a browser. */
export interface CopyStore {
  /** The stored text of a copy; null if there is none. */
  text(slug: string): Promise<string | null>;
  /** Null if there is no copy. @throws Error if it is damaged. */
  read(slug: string): Promise<Notebook | null>;
  /**
   * Does what `decide` says, while no other page can write.
   *
   * @param decide calls `read` for the stored copy. It must not wait for anything.
   * @returns also where the copy is kept as it was; null if it is not.
   */
  change<T>(
    slug: string,
    decide: (read: () => Notebook | null) => CopyChange<T>,
  ): Promise<{ readonly result: T; readonly backup: string | null }>;
  /** Writes a backup. @returns where. */
  keep(slug: string, notebook: Notebook): Promise<string>;
  /** Where the backups of a lesson are, the oldest first. */
  backups(slug: string): Promise<readonly string[]>;
  readBackup(file: string): Promise<Notebook>;
}

export interface CopyChange<T> {
  /** Null deletes the copy. Without, nothing is written. */
  readonly write?: Notebook | null;
  /** The stored copy becomes a backup first, byte for byte. */
  readonly backUp?: boolean;
  readonly result: T;
}

type Saved =
  | { readonly kind: "saved"; readonly revision: string }
  | { readonly kind: "conflict"; readonly current: OpenedCopy | null };

type Listed = Omit<LessonSummary, "progress" | "exercises"> & { readonly origins: readonly string[] };

/** The learner's own copies of the lessons, in the lab and on a site. The lessons themselves are never written. */
export class WorkingCopies {
  readonly #store: CopyStore;
  readonly #lessons: Lessons;

  constructor(store: CopyStore, lessons: Lessons) {
    this.#store = store;
    this.#lessons = lessons;
  }

  readonly calls: Pick<PageHost, "lesson" | "saveLesson" | "keepCells" | "definition" | "resetLesson"> = {
    lesson: async (name) => {
      const lesson = await this.#lessons.read(name);
      return this.#forPage(lesson, await this.open(lesson));
    },
    saveLesson: async (name, { revision, cells }) => {
      const lesson = await this.#lessons.read(name);
      const saved = await this.save(lesson, revision, cells);
      return saved.kind === "saved"
        ? saved
        : { ...saved, current: await this.#forPage(lesson, saved.current) };
    },
    keepCells: async (name, cells) => {
      const lesson = await this.#lessons.read(name);
      const current = await this.open(lesson).catch(() => null);
      return this.#store.keep(lesson.slug, savedCopy(current, lesson, cells, new Date()));
    },
    definition: async (slug, name) => {
      for await (const [place, notebook] of this.#sourcesFor(await this.#lessons.read(slug))) {
        const code = (notebook?.cells ?? []).filter(({ cell_type: type }) => type === "code");
        const cell = code.findLast(({ source }) => namesIn(source).declared.has(name));
        if (cell) return { place, cells: [...neededCells(code, cell), cell].map(({ source }) => source) };
      }
      return null;
    },
    resetLesson: async (name) => {
      const lesson = await this.#lessons.read(name);
      const { copy, backup } = await this.reset(lesson);
      return { lesson: await this.#forPage(lesson, copy), backup };
    },
  };

  /**
   * The copy with the text of the lesson as it is today, whichever version it grew from, and with what the learner did in
   * sections that have moved here. Nothing is written until the next save. Null while the learner has changed nothing.
   */
  async open(lesson: CourseLesson): Promise<OpenedCopy | null> {
    const stored = await this.#store.read(lesson.slug);
    const copy = stored && workingCopy(stored, lesson);
    return openCopy(copy, lesson, await this.#neighbours(lesson, copy?.lessonChanged === true));
  }

  /**
   * Writes the cells if the copy still has the revision they grew from. Cells equal to what is there are no conflict,
   * whoever wrote them. Nor is a copy that cannot be read: it is put aside.
   */
  async save(
    lesson: CourseLesson,
    base: string | null,
    cells: readonly LessonCell[],
  ): Promise<Saved & Pick<SaveReply, "backup">> {
    const { result, backup } = await this.#change<Saved>(lesson, (current, isDamaged) => {
      const { kind, notebook, revision } = planSave(current, lesson, { revision: base, cells });
      const saved = { kind: "saved", revision } as const;
      if (isDamaged || kind === "replaces text") return { write: notebook, backUp: true, result: saved };
      if (kind === "conflict") return { result: { kind, current } };
      return kind === "stored" ? { result: saved } : { write: notebook, result: saved };
    });
    return { ...result, backup };
  }

  /** Puts the copy aside, so that the lesson starts afresh. @returns the next copy; null if the lesson itself will do. */
  async reset(
    lesson: CourseLesson,
  ): Promise<{ readonly copy: OpenedCopy | null; readonly backup: string | null }> {
    const { result: copy, backup } = await this.#change(lesson, (current, _, { origins }) => {
      const result = copyAfresh(current, lesson, origins);
      return { write: result?.notebook ?? null, backUp: true, result };
    });
    return { copy, backup };
  }

  /** What the learner has done in a lesson, here or where its sections were before; null if nothing. */
  async workIn({ slug, origins }: Pick<Listed, "slug" | "origins">): Promise<Notebook | null> {
    const earlier = await Promise.all(origins.map(async (origin) => this.#store.text(origin)));
    // One lesson that does not load keeps nobody from the others.
    const lesson =
      earlier.some((text) => text !== null) && (await this.#lessons.read(slug).catch(() => null));
    return lesson ? ((await this.open(lesson))?.notebook ?? null) : this.#store.read(slug);
  }

  /** A lesson for the start page. One whose copy cannot be opened is listed with the reason. */
  async summary(
    lesson: Listed & { readonly isLarge?: true },
    exercises: LessonSummary["exercises"],
  ): Promise<LessonSummary> {
    const { slug, title, minutes, summary } = lesson;
    const listed = { slug, title, minutes, summary, progress: null, exercises };
    try {
      const copy = lesson.isLarge ? null : await this.workIn(lesson);
      return { ...listed, progress: copy && progressOf(copy, exercises) };
    } catch (error) {
      return { ...listed, problem: (error as Error).message, isCopyBroken: true };
    }
  }

  async #change<T>(
    lesson: CourseLesson,
    decide: (current: OpenedCopy | null, isDamaged: boolean, neighbours: Neighbours) => CopyChange<T>,
  ) {
    // A copy notes the lesson's digest. To parse it twice takes long, and this happens at each save.
    const isChanged = (await this.#store.text(lesson.slug))?.includes(lesson.digest) === false;
    const neighbours = await this.#neighbours(lesson, isChanged);
    return this.#store.change(lesson.slug, (read) => {
      let current: OpenedCopy | null;
      try {
        const stored = read();
        current = openCopy(stored && workingCopy(stored, lesson), lesson, neighbours);
      } catch {
        return decide(openCopy(null, lesson, neighbours), true, neighbours);
      }
      return decide(current, false, neighbours);
    });
  }

  /** @param isChanged whether the learner has a copy of another version: only then, sections can go to other lessons. */
  async #neighbours({ slug, notebook }: CourseLesson, isChanged: boolean): Promise<Neighbours> {
    const origins = await readable(originsOf(slug, notebook), async (name): Promise<Origin | null> => {
      const copy = await this.#store.read(name);
      if (copy === null) return null;
      const lesson = await this.#lessons.find(name);
      const hasOtherSuccessor = (successors[name] ?? slug) !== slug;
      const otherHeirs = lesson === null && successors[name] === slug ? await this.#heirsOf(name, slug) : [];
      return { slug: name, copy, lesson, hasOtherSuccessor, otherHeirs };
    });
    return { origins, heirs: isChanged ? await this.#heirsOf(slug, slug) : [] };
  }

  /** The lessons that have sections of `origin`, apart from one. */
  async #heirsOf(origin: string, except: string): Promise<readonly Heir[]> {
    const takers = (await this.#lessons.list()).filter(
      (one) => one.slug !== except && one.origins?.includes(origin),
    );
    return readable(takers, async (heir): Promise<Heir | null> => {
      const lesson = await this.#lessons.find(heir.slug);
      return lesson && { slug: heir.slug, lesson, copy: await this.#store.read(heir.slug) };
    });
  }

  /** Where a missing name may be declared: in the lesson, in backups, or where its sections have gone or come from. */
  async *#sourcesFor(lesson: CourseLesson): AsyncGenerator<readonly [Definition["place"], Notebook | null]> {
    yield [{ kind: "lesson", slug: lesson.slug }, lesson.notebook];
    for (const file of (await this.#store.backups(lesson.slug)).toReversed())
      yield [{ kind: "backup", file }, await this.#store.readBackup(file).catch(() => null)];
    const { origins, heirs } = await this.#neighbours(lesson, true);
    for (const { slug, lesson: other } of [...heirs, ...origins])
      yield [{ kind: "lesson", slug }, other?.notebook ?? null];
  }

  /** The learner's copy, or the lesson itself while there is none. Cells with the course's own text get their Hinglish. */
  async #forPage({ slug, title, notebook }: CourseLesson, copy: OpenedCopy | null): Promise<Lesson> {
    const translation = await this.#lessons.hinglishOf(slug);
    const cells = (copy === null ? lessonCells(notebook) : cellsOfCopy(copy, notebook)).map((cell) => {
      const hinglish = cell.kind === "markdown" ? translated(translation, cell.id, cell.source) : undefined;
      return hinglish === undefined ? cell : { ...cell, hinglish };
    });
    const { revision = null, lessonChanged = false, news } = copy ?? {};
    return { slug, title, cells, revision, lessonChanged, ...(news !== undefined && { news }) };
  }
}

/** The cells of a learner's copy. Those with another text than the lesson's know that one, too. */
function cellsOfCopy({ notebook, undecided }: OpenedCopy, lesson: Notebook): readonly LessonCell[] {
  const ofLesson = new Map(lessonCells(lesson).map((cell) => [cell.id, cell]));
  return lessonCells(notebook, undecided).map((cell) => {
    const theirs = ofLesson.get(cell.id);
    const lessonText = theirs?.kind === cell.kind ? theirs.source : null;
    return lessonText === cell.source ? cell : { ...cell, lessonText };
  });
}

/** What cannot be read keeps no other lesson from opening: its own page says what is wrong. */
async function readable<Name, Found>(
  names: readonly Name[],
  read: (name: Name) => Promise<Found | null>,
): Promise<readonly Found[]> {
  const found = await Promise.all(names.map(async (name) => read(name).catch(() => null)));
  return found.filter((one) => one !== null);
}
