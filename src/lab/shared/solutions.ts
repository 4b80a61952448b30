import { textDigest } from "../../platform/files/browser.ts";
import type { Attempt, Solution, ExerciseProgress } from "../host/exercises.ts";
import type { SolutionSaved } from "../host/host.ts";
import { openedHints, untouched, type Progress } from "../../judge/study/progress-record.ts";
import { recheckNotice, stricterTaskNotice } from "../../judge/study/stricter-judges.ts";
import type { ExerciseSummary } from "../host/lessons.ts";
import type { WorkChange } from "./storage/change.ts";
import { solutionPath, stemOf } from "./storage/paths.ts";
import type { WorkStore } from "./storage/store.ts";

/** What a host knows about an exercise's file. */
interface ExerciseFiles {
  /** Describes where the solution is stored, for display. */
  readonly place: (slug: string) => string;
  /** The starter code. */
  readonly stub: (slug: string) => Promise<string>;
}

/** The learner's solutions, and their backups, which are called attempts. */
export class Solutions {
  readonly #work: WorkStore;
  readonly #files: ExerciseFiles;

  constructor(work: WorkStore, files: ExerciseFiles) {
    this.#work = work;
    this.#files = files;
  }

  /** Returns the stub if there is no file yet, so that viewing an exercise does not start it. */
  async read(slug: string): Promise<Solution> {
    const stub = await this.#files.stub(slug);
    return this.#work.peek(solutionPath(slug), (change) => this.#solution(slug, change, stub));
  }

  /** Writes the text if the file is still at revision `base`, and reports a conflict otherwise. */
  async save(slug: string, text: string, base: string | null): Promise<SolutionSaved> {
    const [path, stub] = [solutionPath(slug), await this.#files.stub(slug)];
    return this.#work.change(path, (change) => {
      const current = this.#solution(slug, change, stub);
      if (current.revision !== base && current.text !== text) return { kind: "conflict", current };
      change.edit(path, text, text !== stub);
      return { kind: "saved", solution: this.#solution(slug, change, stub) };
    });
  }

  /** Saves a text as an attempt, unless it equals the stub or an existing attempt. @returns all attempts. */
  async keep(slug: string, text: string): Promise<readonly Attempt[]> {
    const isStub = text === (await this.#files.stub(slug));
    return this.#change(slug, (change, path) => isStub || change.keep(path, text));
  }

  /** Saves a text as an attempt, and offers it as the other version. @returns all attempts. */
  async offer(slug: string, text: string): Promise<readonly Attempt[]> {
    return this.#change(slug, (change, path) => change.offer(path, text));
  }

  /** Stops offering the other version. @returns all attempts. */
  async settle(slug: string, id: string): Promise<readonly Attempt[]> {
    return this.#change(slug, (change, path) => change.settle(path, id));
  }

  /** The saved attempts, newest first. */
  async attempts(slug: string): Promise<readonly Attempt[]> {
    const backups = await this.#work.backups(solutionPath(slug));
    return [...backups].map(([path, keptAt]) => ({ name: `${stemOf(path)}.ts`, keptAt })).toReversed();
  }

  /** Null if there is no such attempt. */
  async attempt(slug: string, name: string): Promise<string | null> {
    const path = `exercises/${slug}/${name}`;
    return (await this.#work.backups(solutionPath(slug))).has(path) ? this.#work.text(path) : null;
  }

  async #change(
    slug: string,
    plan: (change: WorkChange, path: string) => unknown,
  ): Promise<readonly Attempt[]> {
    await this.#work.change(solutionPath(slug), (change) => plan(change, solutionPath(slug)));
    return this.attempts(slug);
  }

  #solution(slug: string, change: WorkChange, stub: string): Solution {
    const [text, other] = [change.text(solutionPath(slug)), change.otherVersion(solutionPath(slug))];
    const revision = text === null ? null : solutionRevision(text);
    return { text: text ?? stub, revision, place: this.#files.place(slug), ...(other && { other }) };
  }
}

export const solutionRevision = (text: string): string => textDigest(text).slice(0, 16);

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
