import { textDigest } from "../../../notebook/files/browser.ts";
import type { Attempt, Solution, ExerciseProgress } from "../host/exercises.ts";
import type { SolutionSaved } from "../host/host.ts";
import { openedHints, stricterTaskNotice, untouched, type Progress } from "../../study/progress-record.ts";
import type { ExerciseSummary } from "../host/lessons.ts";

/** Where the files of exercises are: folders on a disk, or the storage of a browser. Each is found by exercise and name. */
export interface SolutionFiles {
  /** Where a solution is, in words. */
  readonly place: (slug: string) => string;
  /** What the learner begins with. */
  readonly stub: (slug: string) => Promise<string>;
  /** Null if there is no such file. */
  readonly read: (slug: string, name: string) => Promise<string | null>;
  /** All files of an exercise, with the time when they were written. */
  readonly list: (slug: string) => Promise<readonly Attempt[]>;
  /** Writes what `decide` makes of the text that is there; null writes nothing. No other page can write in between. */
  readonly write: (
    slug: string,
    name: string,
    decide: (before: string | null) => string | null,
  ) => Promise<void>;
}

/** The learner's solutions, and the texts that were kept before they were replaced. */
export class Solutions {
  readonly #files: SolutionFiles;

  constructor(files: SolutionFiles) {
    this.#files = files;
  }

  /** The stub while there is no file: to look at an exercise is not to begin it. */
  async read(slug: string): Promise<Solution> {
    const text = await this.#files.read(slug, `${slug}.ts`);
    return this.#solution(slug, text, await this.#files.stub(slug));
  }

  /** Writes the text if the file is still what it grew from. */
  async save(slug: string, text: string, base: string | null): Promise<SolutionSaved> {
    const stub = await this.#files.stub(slug);
    let saved: SolutionSaved = { kind: "saved", solution: this.#solution(slug, text, stub) };
    await this.#files.write(slug, `${slug}.ts`, (before) => {
      const current = this.#solution(slug, before, stub);
      if (current.revision === base || current.text === text) return text;
      saved = { kind: "conflict", current };
      return null;
    });
    return saved;
  }

  /** Keeps a text beside the solution, unless it is the stub or is kept already. @returns all that are kept. */
  async keep(slug: string, text: string): Promise<readonly Attempt[]> {
    const kept = await this.attempts(slug);
    const known = kept.map(async ({ name }) => this.#files.read(slug, name));
    if ((await Promise.all([this.#files.stub(slug), ...known])).includes(text)) return kept;
    const name = `${slug}.attempt-${numberIn(kept[0]?.name ?? "") + 1}.ts`;
    let isFree = true;
    await this.#files.write(slug, name, (before) => {
      isFree = before === null;
      return isFree ? text : null;
    });
    // Another page may have taken the name meanwhile.
    return isFree ? this.attempts(slug) : this.keep(slug, text);
  }

  /** The latest first. */
  async attempts(slug: string): Promise<readonly Attempt[]> {
    const files = await this.#files.list(slug);
    return files
      .filter(({ name }) => isAttempt(slug, name))
      .sort((a, b) => numberIn(b.name) - numberIn(a.name));
  }

  /** Null if there is no such attempt. */
  async attempt(slug: string, name: string): Promise<string | null> {
    return isAttempt(slug, name) ? this.#files.read(slug, name) : null;
  }

  #solution(slug: string, text: string | null, stub: string): Solution {
    const revision = text === null ? null : textDigest(text).slice(0, 16);
    return { text: text ?? stub, revision, place: this.#files.place(slug) };
  }
}

/** Slugs are letters and hyphens. */
const isAttempt = (slug: string, name: string): boolean =>
  new RegExp(`^${slug}\\.attempt-\\d+\\.ts$`).test(name);

const numberIn = (name: string): number => Number(/(\d+)\.ts$/.exec(name)?.[1] ?? 0);

interface ListedExercise extends Pick<ExerciseSummary, "slug" | "title" | "minutes"> {
  readonly lesson: string;
}

/** When the learner last wrote in each solution that is more than its stub, as ISO 8601. */
export type Written = ReadonlyMap<string, string>;

/** The exercises of a lesson, with what `paxoslab learn`, `paxoslab check`, notebooks and pages have noted of them. */
export function exercisesOf(
  lesson: string,
  all: readonly ListedExercise[],
  { exercises }: Progress,
  written: Written,
): readonly ExerciseSummary[] {
  return all
    .filter((entry) => entry.lesson === lesson)
    .map(({ slug, title, minutes }) => {
      const { attempts, passedAt } = exercises[slug] ?? untouched;
      const isBegun = attempts > 0 || written.has(slug);
      const state = passedAt !== null ? "passed" : isBegun ? "tried" : "untouched";
      return { slug, title, minutes, state, workedAt: written.get(slug) ?? null };
    });
}

/** What a page shows of the progress in an exercise. */
export function shownProgress(known: Progress["exercises"][string] = untouched): ExerciseProgress {
  const { attempts, best, of, passedAt } = known;
  return { attempts, best, of, passedAt, stricter: stricterTaskNotice(known), hints: openedHints(known) };
}
