import { join } from "node:path";
import { safeParse, summarize } from "valibot";
import type { Calls } from "../../host/calls.ts";
import type { Course } from "../../host/lessons.ts";
import { lessonsOrOwn, type OwnNotebooks } from "../../shared/own-notebooks.ts";
import type { NotebookList } from "../storage/notebook-list.ts";
import { catalogue as allExercises } from "../../../judge/core/index.ts";
import { readProgressOrExplain } from "../../../judge/study/progress.ts";
import type { KernelRegistry } from "../kernels/registry.ts";
import type { Sessions } from "../kernels/routes.ts";
import { HttpError } from "../http.ts";
import type { Catalogue, ListedLesson } from "./catalogue.ts";
import { parseTask } from "../exercises/task.ts";
import { readText, maxCellsInPage } from "../../../platform/files/index.ts";
import { handedOut } from "../../../judge/study/index.ts";
import { packageRoot } from "../../../judge/study/package-root.ts";
import { searchIndex } from "../../front/search-index.ts";
import { levelResultsSchema } from "../../shared/level-results.ts";
import { LevelsRefused } from "../../shared/levels-file.ts";
import { isDay, recordEvent } from "../../shared/review-history.ts";
import { levelResultsIn, reviewHistoryIn } from "./records.ts";
import { reviewQuestions, planReview, type StudiedLesson, studiedLesson } from "../../shared/recall.ts";
import { readEditTimes, type WorkFolder } from "../storage/folder.ts";
import type { WorkingCopies } from "../../shared/working-copies.ts";
import { readSlides } from "./slides.ts";
import { exercisesOf } from "../../shared/solutions.ts";

export interface CourseParts {
  readonly catalogue: Catalogue;
  readonly disk: WorkFolder;
  readonly copies: WorkingCopies;
  readonly notebooks: NotebookList;
  readonly own: OwnNotebooks;
  readonly registry: KernelRegistry;
  readonly sessions: Sessions;
  /** The folder with the learner's solutions. */
  readonly exercises: string;
}

/** Implements the calls for lessons and working copies. The user's own notebooks go through the same calls. */
export function lessonCalls(parts: CourseParts) {
  const {
    catalogue,
    copies: { calls },
    notebooks,
    own,
    registry,
    sessions,
  } = parts;
  const cells = lessonsOrOwn(calls, own.calls, (slug) => notebooks.has(slug));
  const levels = levelResultsIn(parts.disk.folder);
  return {
    course: async () => listCourse(parts, await levels.read()),
    async saveLevels(added) {
      const { success, output, issues } = safeParse(levelResultsSchema, added);
      if (!success) throw new HttpError(400, `These are not valid results of levels: ${summarize(issues)}`);
      await levels.add(output).catch((error: unknown) => {
        throw error instanceof LevelsRefused ? new HttpError(409, error.message) : error;
      });
    },
    searchIndex: cachedSearchIndex(catalogue),
    ...cells,
    async lesson(slug) {
      const lesson = await cells.lesson(slug);
      if (lesson.cells.length > maxCellsInPage)
        throw tooManyCells(lesson.file ?? `${lesson.slug}.ipynb`, lesson.cells.length);
      return lesson;
    },
    storedOutputs: async (slug) => (notebooks.has(slug) ? {} : catalogue.storedOutputs(slug)),
    async slides(slug) {
      const notebook = notebooks.fileOf(slug) ?? catalogue.fileOf((await catalogue.read(slug)).slug);
      return readSlides(notebook, parts.disk.folder);
    },
    definition: async (slug, name) => (notebooks.has(slug) ? null : calls.definition(slug, name)),
    async resetLesson(slug) {
      const reset = await calls.resetLesson(slug);
      const session = sessions.byPath(`${reset.lesson.slug}.ipynb`);
      if (session) registry.get(session.kernelId).executions.forget();
      return reset;
    },
    ...recallCalls(parts),
  } satisfies Partial<Calls>;
}

/** Lists the course. A lesson that cannot be opened is listed with its error. */
async function listCourse(
  { catalogue, disk, copies, exercises: folder }: CourseParts,
  results: Pick<Course, "levels" | "levelsProblem">,
): Promise<Course> {
  const unread: { progressProblem?: string } = {};
  const solved = await readProgressOrExplain(
    join(disk.folder, "progress.json"),
    (problem) => void (unread.progressProblem = problem),
  );
  const written = await readEditTimes(folder);
  const lessons = (await catalogue.list()).map(async (lesson) => {
    const exercises = exercisesOf(lesson.slug, allExercises, solved, written);
    if (!("problem" in lesson)) return copies.summary(lesson, exercises, results.levels);
    return { ...lesson, title: lesson.slug, minutes: null, summary: null, progress: null, exercises };
  });
  return {
    lessons: await Promise.all(lessons),
    exercises: exercisesOf("", allExercises, solved, written),
    ...results,
    ...unread,
    workFolder: disk.folder,
  };
}

function tooManyCells(file: string, count: number): HttpError {
  const format = (cells: number): string => cells.toLocaleString("en");
  return new HttpError(
    413,
    `${file} has ${format(count)} cells, but the lab can show at most ${format(maxCellsInPage)}. ` +
      "Split the notebook, or run it with `paxoslab run`.",
  );
}

/** Returns a function that builds the search index on first use, and rebuilds it after a lesson has changed. */
function cachedSearchIndex(catalogue: Catalogue): () => Promise<string> {
  let cached: { readonly version: string; readonly text: Promise<string> } | null = null;
  return async () => {
    const lessons = (await catalogue.list()).filter(
      (lesson): lesson is ListedLesson => "digest" in lesson && !lesson.isLarge,
    );
    const version = lessons.map(({ slug, digest }) => `${slug} ${digest}`).join("\n");
    if (cached?.version !== version) cached = { version, text: buildIndex(catalogue, lessons) };
    // Do not cache a failure: the file may be readable next time.
    cached.text.catch(() => (cached = null));
    return cached.text;
  };
}

async function buildIndex(catalogue: Catalogue, listed: readonly ListedLesson[]): Promise<string> {
  const lessons = await Promise.all(listed.map(async ({ slug }) => catalogue.read(slug)));
  const names = new Set(["", ...listed.map(({ slug }) => slug)]);
  const exercises = allExercises
    .filter(({ lesson }) => names.has(lesson))
    .map(async ({ slug, title, task }) => {
      const { introduction } = parseTask(await readText(join(handedOut(slug), "README.md")));
      return { slug, title, task, introduction };
    });
  const glossary = await readText(join(packageRoot, "docs", "glossary.md"));
  return searchIndex({ lessons, exercises: await Promise.all(exercises) }, glossary);
}

/** Implements the calls for review questions. The review history is a file in the work folder. */
function recallCalls({ catalogue, disk, copies }: CourseParts): Pick<Calls, "recall" | "noteRecall"> {
  const history = reviewHistoryIn(disk.folder);
  return {
    async recall(day) {
      if (!isDay(day)) throw new HttpError(400, `"${day}" is not a valid date: use the form 2026-07-26.`);
      const lessons: StudiedLesson[] = [];
      for (const lesson of await catalogue.list()) {
        if ("problem" in lesson || lesson.lasting.length === 0) continue;
        // Skip a damaged copy: the lesson list reports it.
        const copy = await copies.workIn(lesson).catch(() => null);
        if (copy)
          lessons.push(
            studiedLesson(
              lesson,
              reviewQuestions(lesson, await catalogue.hinglishOf(lesson.slug)),
              copy.notebook,
            ),
          );
      }
      return planReview(day, lessons, await history.read());
    },
    noteRecall: async (note) => history.update((before) => recordEvent(before, note)),
  };
}
