import {
  NotebookFileError,
  readTranslation,
  type StoredOutputs,
  type Translation,
} from "../kernel/ipynb/index.ts";
import { catalogue as allExercises, type CatalogueEntry } from "../judge/core/index.ts";
import { HttpError } from "../lab/server/http.ts";
import { importableIn } from "../lab/server/exercises/importable.ts";
import { readTask } from "../lab/server/exercises/task.ts";
import { Catalogue, type LessonFile } from "../lab/server/lessons/catalogue.ts";
import { readSlides } from "../lab/server/lessons/slides.ts";
import { isOfCourse, stubText } from "../judge/study/stubs.ts";
import { isSolutionHidden, solutionText } from "../judge/study/reference-solutions.ts";
import type { Importable, Task } from "../lab/host/exercises.ts";
import { SiteError } from "./address.ts";
import type { CoursePlan } from "./plan.ts";
import type { StageSummary } from "../judge/study/ladder.ts";

/** The content from which a site is generated. */
export interface SiteCourse {
  readonly lessons: readonly SiteLesson[];
  readonly exercises: readonly SiteExercise[];
  readonly hiddenSolutions: readonly string[];
  readonly plan?: CoursePlan | undefined;
}

export interface SiteLesson extends LessonFile {
  readonly hinglish: Translation;
  readonly storedOutputs: StoredOutputs;
  readonly slides: string | null;
}

export interface SiteExercise
  extends
    Pick<CatalogueEntry, "slug" | "title" | "minutes" | "lesson" | "isProject" | "isExtra" | "scale">,
    Task {
  /** A phrase that describes what the learner implements. */
  readonly task: string;
  /** The task in Hinglish, if there is one. */
  readonly hinglish?: Task;
  /** Present for a project. */
  readonly stages?: readonly StageSummary[];
  readonly stub: string;
  readonly importable: readonly Importable[];
  /** The reference solution; null if the course hides it. */
  readonly reference: string | null;
  /**
   * The bundled judge of a custom exercise, which is empty if it would give away a hidden solution. The judges of built-in exercises
   * are part of the site's own bundle.
   */
  readonly judge?: string;
}

/** Reads the lessons in the folder `notebooks`, and all exercises. @throws SiteError if a lesson cannot be read. */
export async function readCourse(
  notebooks: string,
  hiddenSolutions: readonly string[] = [],
): Promise<SiteCourse> {
  const catalogue = new Catalogue(notebooks);
  const lessons: SiteLesson[] = [];
  for (const lesson of await catalogue.list()) {
    if ("problem" in lesson) throw new SiteError(lesson.problem);
    try {
      const hinglish = await readTranslation(catalogue.fileOf(lesson.slug), "hinglish");
      const storedOutputs = await catalogue.storedOutputs(lesson.slug);
      const slides = await readSlides(catalogue.fileOf(lesson.slug));
      lessons.push({ ...(await catalogue.read(lesson.slug)), hinglish, storedOutputs, slides });
    } catch (error) {
      // Listing reads only the title of a large notebook, so errors can still surface here.
      if (!(error instanceof HttpError || error instanceof NotebookFileError)) throw error;
      throw new SiteError(error.message, { cause: error });
    }
  }
  if (lessons.length === 0) throw new SiteError(`No notebooks (*.ipynb) found in ${notebooks}.`);
  const exercises = await Promise.all(allExercises.map((entry) => readExercise(entry, hiddenSolutions)));
  return { lessons, exercises, hiddenSolutions };
}

async function readExercise(
  entry: CatalogueEntry,
  hiddenSolutions: readonly string[],
): Promise<SiteExercise> {
  const { slug, title, minutes, lesson, task, isProject, isExtra, scale, packed } = entry;
  const texts = await readTask(slug);
  const stub = await stubText(slug);
  if (packed === undefined && !isOfCourse(stub))
    throw new SiteError(
      `exercises/${slug}/${slug}.ts differs from the original stub, and the site would publish it. Restore the stub, or fetch the history so that git can find it ("git fetch --unshallow", then "npm run build").`,
    );
  const isHidden = isSolutionHidden(slug, hiddenSolutions);
  return {
    slug,
    title,
    minutes,
    lesson,
    task,
    ...(isProject && { isProject }),
    ...(isExtra && { isExtra }),
    scale,
    ...texts,
    stub,
    importable: await importableIn(slug, stub),
    reference: isHidden ? null : await solutionText(slug),
    // Load the bundler lazily, since it is slow to import and few courses have custom exercises.
    ...(packed && {
      judge: await (await import("./own-judge.ts")).judgeForBrowsers(packed, hiddenSolutions.includes(slug)),
    }),
  };
}
