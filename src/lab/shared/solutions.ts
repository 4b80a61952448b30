import { textDigest } from "../../platform/files/browser.ts";
import type { Attempt, Solution, ExerciseProgress } from "../host/exercises.ts";
import type { SolutionSaved } from "../host/host.ts";
import { openedHints, untouched, type Progress } from "../../judge/study/progress-record.ts";
import { recheckNotice, stricterTaskNotice } from "../../judge/study/stricter-judges.ts";
import type { ExerciseSummary } from "../host/lessons.ts";

/** Storage for exercise files, on disk or in the browser. A file is identified by its exercise's slug and its name. */
export interface SolutionFiles {
  /** Describes where the solution is stored, for display. */
  readonly place: (slug: string) => string;
  /** The starter code. */
  readonly stub: (slug: string) => Promise<string>;
  /** Returns null if the file does not exist. */
  readonly read: (slug: string, name: string) => Promise<string | null>;
  /** All files of an exercise, with their modification times. */
  readonly list: (slug: string) => Promise<readonly Attempt[]>;
  /** An atomic read-modify-write. `decide` maps the current text to the new one, or to null to write nothing. */
  readonly write: (
    slug: string,
    name: string,
    decide: (before: string | null) => string | null,
  ) => Promise<void>;
}

/** The learner's solutions, and the earlier attempts that are saved before a solution is replaced. */
export class Solutions {
  readonly #files: SolutionFiles;

  constructor(files: SolutionFiles) {
    this.#files = files;
  }

  /** Returns the stub if there is no file yet, so that viewing an exercise does not start it. */
  async read(slug: string): Promise<Solution> {
    const text = await this.#files.read(slug, `${slug}.ts`);
    return this.#solution(slug, text, await this.#files.stub(slug));
  }

  /** Writes the text if the file is still at revision `base`, and reports a conflict otherwise. */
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

  /** Saves a text as an attempt, unless it equals the stub or an existing attempt. @returns all attempts. */
  async keep(slug: string, text: string): Promise<readonly Attempt[]> {
    const kept = await this.attempts(slug);
    const known = kept.map(async ({ name }) => this.#files.read(slug, name));
    if ((await Promise.all([this.#files.stub(slug), ...known])).includes(text)) return kept;
    const name = `${slug}.attempt-${attemptNumber(kept[0]?.name ?? "") + 1}.ts`;
    let isFree = true;
    await this.#files.write(slug, name, (before) => {
      isFree = before === null;
      return isFree ? text : null;
    });
    // Retry if another tab took the name in the meantime.
    return isFree ? this.attempts(slug) : this.keep(slug, text);
  }

  /** The saved attempts, newest first. */
  async attempts(slug: string): Promise<readonly Attempt[]> {
    const files = await this.#files.list(slug);
    return files
      .filter(({ name }) => isAttempt(slug, name))
      .sort((a, b) => attemptNumber(b.name) - attemptNumber(a.name));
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

/** Slugs consist of letters and hyphens, so they need no escaping. */
const isAttempt = (slug: string, name: string): boolean =>
  new RegExp(`^${slug}\\.attempt-\\d+\\.ts$`).test(name);

const attemptNumber = (name: string): number => Number(/(\d+)\.ts$/.exec(name)?.[1] ?? 0);

/** What the course says about an exercise, whatever the learner's progress. */
interface ListedExercise extends Omit<ExerciseSummary, "state" | "workedAt"> {
  /** Empty for a custom exercise. */
  readonly lesson: string;
}

/** The modification time (ISO 8601) of each solution that differs from its stub, by slug. */
export type EditTimes = ReadonlyMap<string, string>;

/** A lesson's exercises with their state, from the progress file that the CLI, notebooks and the lab share. */
export function exercisesOf(
  lesson: string,
  all: readonly ListedExercise[],
  { exercises }: Progress,
  editTimes: EditTimes,
): readonly ExerciseSummary[] {
  return all
    .filter((entry) => entry.lesson === lesson)
    .map(({ slug, title, minutes, isProject, isExtra }) => {
      const known = exercises[slug] ?? untouched;
      const { attempts, passedAt } = known;
      const isBegun = attempts > 0 || editTimes.has(slug);
      const state = passedAt !== null ? "passed" : isBegun ? "tried" : "untouched";
      const kind = { ...(isProject && { isProject }), ...(isExtra && { isExtra }) };
      const recheck = recheckNotice(slug, known) !== null && { needsRecheck: true as const };
      return { slug, title, minutes, ...kind, state, ...recheck, workedAt: editTimes.get(slug) ?? null };
    });
}

/** The part of an exercise's progress record that the client displays. */
export function progressForClient(
  slug: string,
  known: Progress["exercises"][string] = untouched,
): ExerciseProgress {
  const { attempts, best, of, passedAt } = known;
  const notices = { stricter: stricterTaskNotice(slug, known), recheck: recheckNotice(slug, known) };
  return { attempts, best, of, passedAt, ...notices, hints: openedHints(known) };
}
