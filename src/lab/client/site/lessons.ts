import { notFoundMessage } from "../../../platform/files/browser.ts";
import type { StoredOutputs } from "../../../kernel/ipynb/index.ts";
import type { NotebookFiles, PageHost } from "../../host/host.ts";
import type { LevelResults } from "../../shared/level-results.ts";
import { filesOfUpdate, levelsFile, parseLevels, updateLevels } from "../../shared/levels-file.ts";
import { notebookDigest } from "../../shared/merge.ts";
import { lessonsOrOwn, notebookName, OwnNotebooks } from "../../shared/own-notebooks.ts";
import { lessonPath, ownNotebookPath, ownPrefix, solutionPath, stemOf } from "../../shared/storage/paths.ts";
import { WorkStore } from "../../shared/storage/store.ts";
import { findLesson } from "../../shared/former-names.ts";
import {
  type Notebook,
  type Translated,
  type Translation,
  parseNotebook,
} from "../../../kernel/ipynb/browser.ts";
import {
  changeFile,
  readFile,
  readFolder,
  isStorageBlocked,
  filesInBrowser,
  siteFile,
  readProgress,
} from "../in-browser/storage.ts";
import {
  type SiteIndex,
  reviewQuestionsFile,
  searchFile,
  slidesFile,
  storedOutputsFile,
} from "../../host/site-index.ts";
import {
  type CopyStore,
  type CourseLesson,
  type Lessons,
  WorkingCopies,
} from "../../shared/working-copies.ts";
import { type StudiedLesson, planReview, studiedLesson } from "../../shared/recall.ts";
import { exercisesOf, type EditTimes } from "../../shared/solutions.ts";
import { historyFile, historyOrEmpty, serialiseHistory, recordEvent } from "../../shared/review-history.ts";

const lessonsOfSite: Lessons = {
  list: async () => (await siteIndex()).lessons,
  read: courseLesson,
  find: async (slug) =>
    (await siteIndex()).lessons.some((one) => one.slug === slug) ? courseLesson(slug) : null,
  hinglishOf: async (slug) => (await courseLesson(slug)).hinglish,
};

const parsed = new Map<string, { readonly text: string; readonly notebook: Notebook }>();

/** An unchanged copy stays the same object, so that its merge is not repeated. */
function parsedCopy(text: string | null, slug: string): Notebook | null {
  if (text === null) return null;
  if (parsed.get(slug)?.text !== text) parsed.set(slug, { text, notebook: parseNotebook(text, slug) });
  return parsed.get(slug)!.notebook;
}

/** The learner's work in this browser. */
export const store = new WorkStore(
  filesInBrowser(async (path, text) => {
    const slug = stemOf(path);
    // Offline, or for an exercise that this site lacks, the text counts as the learner's.
    return path === solutionPath(slug) && text === (await stubOf(slug).catch(() => null));
  }),
);

const copiesInBrowser: CopyStore = {
  work: store,
  text: async (slug) => (await readFile(lessonPath(slug)))?.text ?? null,
  read: async (slug) => parsedCopy(await copiesInBrowser.text(slug), slug),
};

const copies = new WorkingCopies(copiesInBrowser, lessonsOfSite);

const own = new OwnNotebooks(store, {
  pathOf: (slug) => ownNotebookPath(slug.slice(ownPrefix.length)),
  fileOf: (slug) => `${slug.slice(ownPrefix.length)}.ipynb`,
  beside: async (_, name) => ownPrefix + name,
});

const isOwn = (slug: string): boolean => slug.startsWith(ownPrefix);

/** A browser has no folders, so all of the learner's own notebooks are listed, and each is known by its name. */
const notebooks: NotebookFiles = {
  ...own.files,
  async recent() {
    const byTime = [...(await store.files.list("own/"))].sort(([, a], [, b]) => (a < b ? 1 : -1));
    return byTime
      .map(([path]) => stemOf(path))
      .map((name) => ({ slug: ownPrefix + name, path: `${name}.ipynb`, name }));
  },
  complete: async () => [],
  open: async (typed) => (await own.calls.lesson(ownPrefix + notebookName(typed))).slug,
  async create(typed) {
    const slug = ownPrefix + notebookName(typed);
    await own.create(slug);
    return slug;
  },
};

/** The lesson methods of the site's host. Lessons are static files, and working copies are in IndexedDB. */
export const lessons = {
  ...copies.calls,
  ...lessonsOrOwn(copies.calls, own.calls, isOwn),
  definition: async (slug, name) => (isOwn(slug) ? null : copies.calls.definition(slug, name)),
  notebooks,

  async course() {
    const index = await siteIndex();
    const [solved, written] = [await readProgress(), await readEditTimes(index)];
    const { levels, problem } = await readLevels();
    const exercisesIn = (lesson: string) => exercisesOf(lesson, index.exercises, solved, written);
    return {
      lessons: await Promise.all(
        index.lessons.map(async (one) => copies.summary(one, exercisesIn(one.slug), levels)),
      ),
      exercises: exercisesIn(""),
      levels,
      ...(problem !== null && { levelsProblem: problem }),
      plan: index.plan,
      workFolder: isStorageBlocked() ? "this page only" : "this browser",
    };
  },

  saveLevels: async (added) => void (await addLevels(added)),

  async storedOutputs(slug) {
    if (isOwn(slug)) return {};
    const file = storedOutputsFile(encodeURIComponent(slug));
    return parseSiteJson(await requireFile(file), file) as StoredOutputs;
  },

  async slides(slug) {
    if (isOwn(slug)) return null;
    const file = slidesFile(encodeURIComponent(slug));
    return (parseSiteJson(await requireFile(file), file) as { readonly markdown: string | null }).markdown;
  },

  searchIndex: async () => requireFile(searchFile),

  async recall(today) {
    // A first-time visitor has nothing to review, so skip loading the questions.
    if ((await readFolder("lessons/")).size === 0) return { questions: [], next: null };
    const all = JSON.parse(await requireFile(reviewQuestionsFile)) as StudiedLesson["questions"];
    const started: StudiedLesson[] = [];
    for (const lesson of (await siteIndex()).lessons) {
      const questions = all.filter((question) => question.lesson === lesson.slug);
      // Skip a damaged copy: the lesson list reports it.
      const copy = questions.length > 0 && (await copies.workIn(lesson).catch(() => null));
      if (copy) started.push(studiedLesson(lesson, questions, copy.notebook));
    }
    return planReview(today, started, historyOrEmpty((await readFile(historyFile))?.text));
  },

  noteRecall: async (note) =>
    changeFile(historyFile, (before) => ({
      write: { [historyFile]: serialiseHistory(recordEvent(historyOrEmpty(before), note)) },
      result: undefined,
    })),
} satisfies Partial<PageHost>;

/** The modification times of the solutions that the learner has edited, whether or not they have been judged. */
async function readEditTimes({ exercises }: SiteIndex): Promise<EditTimes> {
  const files = await readFolder("exercises/");
  const found = exercises.map(async ({ slug }): Promise<readonly [string, string][]> => {
    const file = files.get(solutionPath(slug));
    return file && file.text !== (await stubOf(slug).catch(() => null)) ? [[slug, file.changedAt]] : [];
  });
  return new Map((await Promise.all(found)).flat());
}

const cachedFiles = new Map<string, string>();

/** Fetches a file once per visit, so that a check that needs it also works while the server is down. */
export async function cachedFile(path: string): Promise<string> {
  const text = cachedFiles.get(path) ?? (await requireFile(path));
  cachedFiles.set(path, text);
  return text;
}

/** An exercise's starter code. */
export const stubOf = async (slug: string): Promise<string> => cachedFile(`exercises/${slug}/stub.ts`);

let index: Promise<SiteIndex> | undefined;

/** The site's list of lessons and exercises, fetched once per visit. */
export async function siteIndex(): Promise<SiteIndex> {
  index ??= requireFile("course.json").then((text) => parseSiteJson(text, "course.json") as SiteIndex);
  index.catch(() => (index = undefined));
  return index;
}

export async function requireFile(path: string): Promise<string> {
  const text = await siteFile(path);
  if (text === null) throw new Error(notFoundMessage("File", path));
  return text;
}

/** @throws Error that names the file if it is not valid JSON, as after an incomplete upload. */
export function parseSiteJson(text: string, path: string): unknown {
  try {
    return JSON.parse(text) as unknown;
  } catch (cause) {
    throw new Error(`The site's file ${path} is damaged: build the site again.`, { cause });
  }
}

type SiteLesson = CourseLesson & { readonly hinglish: Translation };

const opened = new Map<string, SiteLesson>();

/** @param name a current or former slug. */
async function courseLesson(name: string): Promise<SiteLesson> {
  const listed = findLesson(name, (await siteIndex()).lessons);
  const slug = listed?.slug ?? name;
  const known = opened.get(slug);
  if (known) return known;
  const file = `notebooks/${encodeURIComponent(slug)}`;
  const [text, hinglish] = await Promise.all([
    requireFile(`${file}.ipynb`),
    translationIn(`${file}.hinglish.json`),
  ]);
  const notebook = parseNotebook(text, `${slug}.ipynb`);

  const lesson = { slug, title: listed?.title ?? slug, notebook, digest: notebookDigest(notebook), hinglish };
  opened.set(slug, lesson);
  return lesson;
}

/** Returns an empty translation if the file is missing or invalid, so that the lesson appears in English. */
async function translationIn(path: string): Promise<Translation> {
  try {
    return new Map(JSON.parse(await requireFile(path)) as [string, Translated][]);
  } catch {
    return new Map();
  }
}

async function addLevels(added: LevelResults) {
  return changeFile(levelsFile, (stored, isTaken) => {
    const result = updateLevels(stored, added, isTaken);
    return { write: filesOfUpdate(stored, result), result };
  });
}

/** Only a damaged file needs a transaction that can write. */
async function readLevels() {
  const stored = await readFile(levelsFile);
  const parsed = stored ? parseLevels(stored.text) : { levels: {}, problem: null };
  return parsed.problem === null ? parsed : addLevels({});
}
