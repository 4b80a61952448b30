import { NotebookFileError, readTranslation, type Translation } from "../../notebook/ipynb/index.ts";
import { catalogue as allExercises, type CatalogueEntry } from "../../course/judge/catalogue.ts";
import { HttpError } from "../lab/server/http.ts";
import { readTask } from "../lab/server/exercises/task.ts";
import { Catalogue, type LessonFile } from "../lab/server/lessons/catalogue.ts";
import { isOfCourse, isSolutionHidden, solutionText, stubText } from "../study/stubs.ts";
import type { Task } from "../lab/host/exercises.ts";
import { SiteError } from "./address.ts";

/** All that a site is made of. */
export interface SiteCourse {
  readonly lessons: readonly SiteLesson[];
  readonly exercises: readonly SiteExercise[];
}

export interface SiteLesson extends LessonFile {
  readonly hinglish: Translation;
}

export interface SiteExercise extends Pick<CatalogueEntry, "slug" | "title" | "minutes" | "lesson">, Task {
  /** What the learner writes, in half a sentence. */
  readonly task: string;
  /** The task in Hinglish, if there is one. */
  readonly hinglish?: Task;
  readonly stub: string;
  /** Null if the course hides it. */
  readonly reference: string | null;
  /** The script that judges an exercise which a course has added. The page has the other judges. */
  readonly judge?: string;
}

/** @param notebooks the folder with the lessons. @throws SiteError if one of them cannot be read. */
export async function readCourse(notebooks: string): Promise<SiteCourse> {
  const catalogue = new Catalogue(notebooks);
  const lessons: SiteLesson[] = [];
  for (const lesson of await catalogue.list()) {
    if ("problem" in lesson) throw new SiteError(lesson.problem);
    try {
      const hinglish = await readTranslation(catalogue.fileOf(lesson.slug), "hinglish");
      lessons.push({ ...(await catalogue.read(lesson.slug)), hinglish });
    } catch (error) {
      // The list has read only the title of a large notebook.
      if (!(error instanceof HttpError || error instanceof NotebookFileError)) throw error;
      throw new SiteError(error.message, { cause: error });
    }
  }
  if (lessons.length === 0) throw new SiteError(`There is no notebook (*.ipynb) in ${notebooks}.`);
  return { lessons, exercises: await Promise.all(allExercises.map(readExercise)) };
}

async function readExercise(entry: CatalogueEntry): Promise<SiteExercise> {
  const { slug, title, minutes, lesson, task, packed } = entry;
  const texts = await readTask(slug);
  const stub = await stubText(slug);
  if (packed === undefined && !isOfCourse(stub))
    throw new SiteError(
      `exercises/${slug}/${slug}.ts is not the stub of the course, and the site would show it to everybody: put the stub back, or let git find it ("git fetch --unshallow", then "npm run build").`,
    );
  return {
    slug,
    title,
    minutes,
    lesson,
    task,
    ...texts,
    stub,
    reference: isSolutionHidden(slug) ? null : await solutionText(slug),
    // Few courses have their own, and the bundler takes time to load.
    ...(packed && { judge: await (await import("./own-judge.ts")).judgeForBrowsers(packed) }),
  };
}
