/** Generates the course as a static site that any web server can host. */
import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { searchIndex } from "../lab/front/search-index.ts";
import {
  declarationsFile,
  reviewQuestionsFile,
  customJudgeFile,
  type SiteIndex,
  searchFile,
  storedOutputsFile,
} from "../lab/host/site-index.ts";
import { licenceLinks } from "../lab/host/licence-files.ts";
import { readText } from "../../notebook/files/index.ts";
import { serializeNotebook, framePolicy } from "../../notebook/ipynb/index.ts";
import { linkedSourceText } from "../study/linked-source.ts";
import { packageRoot } from "../study/package-root.ts";
import { escapeHtml } from "../../text/index.ts";
import { declarations, readClient, type ClientFiles } from "./client-files.ts";
import { framePage } from "../lab/server/pages.ts";
import { exercisePath, lessonPath, readAddress, type SiteAddress } from "./address.ts";
import { readCourse, type SiteCourse } from "./course.ts";
import {
  renderPage,
  type SitePage,
  exerciseList,
  extraPractice,
  exerciseText,
  header,
  lessonText,
} from "./text.ts";
import { serviceWorkerScript, type OfflineFiles } from "./service-worker.ts";
import { formerNames } from "../lab/shared/former-names.ts";
import { linkedSource, sourceRoute } from "../lab/shared/linked-sources.ts";
import { lessonNumber } from "../lab/shared/paths.ts";
import { reviewQuestions } from "../lab/shared/recall.ts";
import { siteParts, storyHtml } from "../lab/front/text.ts";
import { writeFiles, type FileContent, type SiteFiles } from "./write-files.ts";

export { readCourse } from "./course.ts";
export { SiteError } from "./address.ts";

/** The lessons that come with the package. */
export const courseNotebooks = join(packageRoot, "notebooks");

export interface SiteOptions {
  /** The output folder. */
  readonly out: string;
  /** A path such as `/paxos/`, or a full URL. */
  readonly base: string;
  /** The URL of the course's repository. */
  readonly source?: string | undefined;
  /** The folder of lessons. Default: the built-in ones. */
  readonly notebooks?: string | undefined;
  /** Connects the pages to a workshop room, and adds the instructor and projector pages. */
  readonly isWorkshop?: boolean;
}

export interface WrittenSite {
  readonly lessons: number;
  readonly exercises: number;
  readonly files: number;
  /** The number of exercises whose solution is hidden. */
  readonly hidden: number;
}

/** Writes the site. The output is reproducible byte for byte. @throws SiteError */
export async function writeSite(options: SiteOptions): Promise<WrittenSite> {
  return writeCourse(await readCourse(options.notebooks ?? courseNotebooks), options);
}

/** Writes the site for a course that has already been read. @throws SiteError */
export async function writeCourse(
  course: SiteCourse,
  { out, base, source, isWorkshop = false }: Omit<SiteOptions, "notebooks">,
): Promise<WrittenSite> {
  const address = readAddress(base, source);
  const client = await readClient(isWorkshop ? "participant" : "site");
  const files = new Map<string, FileContent>(client.files);
  for (const [path, make] of filesOf(course, address, client)) files.set(path, await make());
  if (isWorkshop)
    for (const page of ["instructor", "projector"] as const) files.set(...(await roomPage(page, address)));
  // Without this file, GitHub Pages omits paths that begin with an underscore.
  files.set(".nojekyll", "");
  files.set("service-worker.js", serviceWorkerScript(offlineFiles(files)));
  await writeFiles(out, files);
  const hidden = course.exercises.filter(({ reference }) => reference === null).length;
  return { lessons: course.lessons.length, exercises: course.exercises.length, files: files.size, hidden };
}

/** The files of the package that the lessons link to. A link to a file that does not exist stays a dead link. */
function sourcesLinkedFrom({ lessons }: SiteCourse): readonly string[] {
  const texts = lessons.flatMap(({ notebook }) => notebook.cells.map(({ source }) => source));
  const links = texts.flatMap((text) => text.match(/(?<=\]\()[^)\s]+/g) ?? []);
  const paths = new Set(links.flatMap((href) => linkedSource(href) ?? []));
  return [...paths].filter((path) => existsSync(join(packageRoot, path)));
}

/** All files of a site except the bundle, by path. Each is generated on demand, since generating all takes seconds. */
export function filesOf(
  course: SiteCourse,
  address: SiteAddress,
  client: ClientFiles,
): ReadonlyMap<string, () => FileContent | Promise<FileContent>> {
  const pages = pagesOf(course, address);
  const sitemap = pages.map(({ path }) => `${address.origin}${address.base}${path}\n`).join("");
  return new Map<string, () => FileContent | Promise<FileContent>>([
    ["404.html", () => renderPage(notFoundPage(course, address.base), address, { ...client, scripts: [] })],
    ...(address.origin === null ? [] : [["sitemap.txt", () => sitemap] as const]),
    ...pages.map(
      (page) =>
        [`${decodeURIComponent(page.path)}index.html`, () => renderPage(page, address, client)] as const,
    ),
    ...course.lessons.map(
      ({ slug, notebook }) => [`notebooks/${slug}.ipynb`, () => serializeNotebook(notebook)] as const,
    ),
    ...course.lessons.map(
      ({ slug, storedOutputs }) => [storedOutputsFile(slug), () => JSON.stringify(storedOutputs)] as const,
    ),
    ...dataOf(course).map(([path, text]) => [path, () => text] as const),
    // Static hosts often declare no encoding for plain text, and then browsers rely on the byte order mark.
    ...sourcesLinkedFrom(course).map(
      (path) => [sourceRoute(path), async () => `\uFEFF${await linkedSourceText(path)}`] as const,
    ),
    [searchFile, async () => searchIndex(course, await readText(join(packageRoot, "docs", "glossary.md")))],
    [declarationsFile, async () => JSON.stringify(await declarations())],
    [
      "frame.html",
      () => framePage(client.font, `<meta http-equiv="content-security-policy" content="${framePolicy}">`),
    ],
    ["picture.png", () => readFile(join(packageRoot, "docs", "site.png"))],
  ]);
}

/** The instructor or projector page of a workshop. */
async function roomPage(
  name: "instructor" | "projector",
  address: SiteAddress,
): Promise<readonly [string, string]> {
  const page = {
    path: `${name}/`,
    title: "Workshop · Paxos Lab",
    description: `The workshop’s ${name} page.`,
    text: () => "",
  };
  return [`${name}/index.html`, renderPage(page, address, await readClient(name))];
}

/** The manifest of files that the service worker caches for offline use. */
function offlineFiles(files: SiteFiles): OfflineFiles {
  const hashes = [...files]
    .filter(([path]) => path !== "picture.png" && !path.startsWith("."))
    .map(([path, content]) => {
      const digest = createHash("sha256").update(content).digest("hex").slice(0, 16);
      return [path.replace(/(^|\/)index\.html$/, "$1"), digest] as const;
    });
  const version = createHash("sha256").update(JSON.stringify(hashes)).digest("hex").slice(0, 16);
  return { version, files: Object.fromEntries(hashes) };
}

function pagesOf(course: SiteCourse, address: SiteAddress): readonly SitePage[] {
  const { base } = address;
  const names = course.lessons.map((lesson) => [lesson.slug, lesson] as const);
  return [
    frontPage(course, address),
    {
      path: "evening/",
      title: "Play a node · Paxos Lab",
      description: "Play one node of Paxos: without rules, with three rules, and with a liar.",
      text: () => `<div class="home">${header(base, "")}<main><h1>Play a node</h1></main></div>`,
    },
    // Old links use the lessons' former slugs, and a static host cannot redirect, so those get pages too.
    ...[...names, ...formerNames(course.lessons)].map(([name, lesson]) => ({
      path: lessonPath(name),
      title: `${lesson.title} · Paxos Lab`,
      description: lesson.summary ?? lesson.title,
      part: "lesson" as const,
      data: ["course.json", `notebooks/${lesson.slug}.ipynb`, `notebooks/${lesson.slug}.hinglish.json`],
      text: () => lessonText(lesson, course, base),
    })),
    ...course.exercises.map((exercise) => ({
      path: exercisePath(exercise.slug),
      title: `${exercise.title} · Paxos Lab`,
      description: `An exercise in TypeScript: ${exercise.task}.`,
      part: "exercise" as const,
      text: () => exerciseText(exercise, course, base),
    })),
  ];
}

/** The data files that the pages fetch at run time. */
function dataOf({ lessons, exercises }: SiteCourse): readonly (readonly [string, string])[] {
  const index: SiteIndex = {
    lessons: lessons.map(({ slug, title, summary, minutes, origins, digest }) => ({
      slug,
      title,
      summary,
      minutes,
      origins,
      digest,
    })),
    exercises: exercises.map(({ slug, title, minutes, lesson, isProject, isExtra }) => ({
      slug,
      title,
      minutes,
      lesson,
      ...(isProject && { isProject }),
      ...(isExtra && { isExtra }),
    })),
  };
  return [
    ["course.json", JSON.stringify(index)],
    [
      reviewQuestionsFile,
      JSON.stringify(lessons.flatMap((lesson) => reviewQuestions(lesson, lesson.hinglish))),
    ],
    ...lessons.map(
      ({ slug, hinglish }) => [`notebooks/${slug}.hinglish.json`, JSON.stringify([...hinglish])] as const,
    ),
    ...exercises.flatMap(
      ({ slug, introduction, contract, hints, hinglish, stages, stub, reference, judge }) => [
        [
          `exercises/${slug}/exercise.json`,
          JSON.stringify({
            introduction,
            contract,
            hints,
            hinglish,
            stages,
            isReferenceHidden: reference === null,
          }),
        ] as const,
        [`exercises/${slug}/stub.ts`, stub] as const,
        // A hidden solution is an empty file rather than a missing one, because lessons request it even offline.
        [`exercises/${slug}/reference.ts`, reference ?? ""] as const,
        ...(judge === undefined ? [] : [[customJudgeFile(slug), judge] as const]),
      ],
    ),
  ];
}

function lessonList({ lessons, exercises }: SiteCourse, base: string): string {
  const rows = lessons.map(({ slug, title, summary, minutes }) => {
    const own = exercises.filter(({ lesson, isExtra }) => lesson === slug && !isExtra);
    return `<li><a href="${base}${lessonPath(slug)}"><span class="number" aria-hidden="true">${lessonNumber(slug)}</span>
<span class="about"><span class="title">${escapeHtml(title)}</span><span class="summary">${escapeHtml(summary ?? "")}</span></span>
<span class="facts"><span>${minutes} min</span></span></a>${exerciseList(own, base)}</li>`;
  });
  return `<section><h2 id="lab:lessons">Lessons</h2><ol class="lessons">${rows.join("\n")}</ol></section>
<section class="extra-practice">${extraPractice(exercises, base)}</section>`;
}

/** The 404 page. */
const notFoundPage = (course: SiteCourse, base: string): SitePage => ({
  path: "404.html",
  title: "Page not found · Paxos Lab",
  description: "The course has no page at this address.",
  text: () => `<div class="home">${header(base, "")}<main><h1>Page not found</h1>
<p>Choose a lesson below, or <a href="${base}#lab:lessons">search the course</a>.</p>${lessonList(course, base)}</main></div>`,
});

/** The start page, with the interactive demo and the list of lessons and exercises. */
function frontPage(course: SiteCourse, { base, source }: SiteAddress): SitePage {
  const { lessons, exercises } = course;
  const [first] = lessons;
  const start = first
    ? {
        address: base + lessonPath(first.slug),
        words: "Start the first lesson",
        note: `${first.minutes} minutes, nothing to install`,
        hasBegun: false,
      }
    : null;
  const timed = lessons.map(({ slug, minutes }) => ({
    slug,
    minutes,
    exercises: exercises.filter(({ lesson }) => lesson === slug),
  }));
  return {
    path: "",
    title: "Paxos Lab",
    description:
      "Learn distributed consensus by breaking it: lessons and exercises in TypeScript that run in your browser.",
    text: () => `<div class="home">${header(base, "", `<nav aria-label="Sections of this page">${siteParts.links}</nav>`)}<main>
<section>${storyHtml({ start, lessons: timed })}</section>
${lessonList(course, base)}
${exerciseList(
  exercises.filter(({ judge }) => judge !== undefined),
  base,
)}
<div class="afterword">${siteParts.afterword(source, `${base}evening/`)}</div>
<footer class="colophon"><p>${licenceLinks(base)}</p></footer>
</main></div>`,
  };
}
