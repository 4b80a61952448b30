/** Generates the course as a static site that any web server can host. */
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
  slidesFile,
  storedOutputsFile,
} from "../lab/host/site-index.ts";
import { readText } from "../platform/files/index.ts";
import { serializeNotebook, framePolicy } from "../kernel/ipynb/index.ts";
import { linkedSourceText } from "../judge/study/linked-source.ts";
import { packageRoot } from "../judge/study/package-root.ts";
import { declarations, readClient, type ClientFiles } from "./client-files.ts";
import { framePage } from "../lab/server/pages.ts";
import { readAddress, type SiteAddress } from "./address.ts";
import { readCourse, type SiteCourse } from "./course.ts";
import { renderPage } from "./text.ts";
import { withServiceWorker } from "./service-worker.ts";
import { linkedSource, sourceRoute } from "../lab/shared/linked-sources.ts";
import { reviewQuestions } from "../lab/shared/recall.ts";
import { writeFiles, type FileContent } from "./write-files.ts";
import { pagesOf, notFoundPage } from "./pages.ts";
import { planHtml, type CoursePlan } from "./plan.ts";

export { planOf } from "./plan.ts";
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
  /** The exercises whose solutions are hidden from learners. */
  readonly hiddenSolutions?: readonly string[] | undefined;
  readonly plan?: CoursePlan | undefined;
  /** Connects the pages to a workshop room, adds the instructor and projector pages, and leaves the written decks to the room. */
  readonly isWorkshop?: boolean;
}

export interface WrittenSite {
  readonly lessons: number;
  readonly exercises: number;
  readonly files: number;
  /** The number of exercises whose solution is hidden. */
  readonly hidden: number;
  /** The custom exercises that have no check, because it would give away a hidden solution. */
  readonly unchecked: readonly string[];
}

/** Writes the site. The output is reproducible byte for byte. @throws SiteError */
export async function writeSite(options: SiteOptions): Promise<WrittenSite> {
  const course = await readCourse(options.notebooks ?? courseNotebooks, options.hiddenSolutions);
  return writeCourse({ ...course, plan: options.plan }, options);
}

/** Writes the site for a course that has already been read. @throws SiteError */
export async function writeCourse(
  course: SiteCourse,
  { out, base, source, isWorkshop = false }: Omit<SiteOptions, "notebooks" | "hiddenSolutions" | "plan">,
): Promise<WrittenSite> {
  const address = readAddress(base, source);
  const client = await readClient(isWorkshop ? "participant" : "site");
  const files = new Map<string, FileContent>(client.files);
  for (const [path, make] of filesOf(course, address, client)) files.set(path, await make());
  if (isWorkshop) {
    for (const page of ["instructor", "projector"] as const) files.set(...(await roomPage(page, address)));
    for (const { slug } of course.lessons) files.delete(slidesFile(slug));
  }
  // Without this file, GitHub Pages omits paths that begin with an underscore.
  files.set(".nojekyll", "");
  const site = withServiceWorker(files);
  await writeFiles(out, site);
  const hidden = course.exercises.filter(({ reference }) => reference === null).length;
  const unchecked = course.exercises.flatMap(({ slug, judge }) => (judge === "" ? slug : []));
  return {
    lessons: course.lessons.length,
    exercises: course.exercises.length,
    files: site.size,
    hidden,
    unchecked,
  };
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
    ...course.lessons.map(
      ({ slug, slides }) => [slidesFile(slug), () => JSON.stringify({ markdown: slides })] as const,
    ),
    ...dataOf(course, address.base).map(([path, text]) => [path, () => text] as const),
    // Static hosts often declare no encoding for plain text, and then browsers rely on the byte order mark.
    ...sourcesLinkedFrom(course).map(
      (path) =>
        [
          sourceRoute(path),
          async () => `\uFEFF${await linkedSourceText(path, course.hiddenSolutions)}`,
        ] as const,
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

/** The data files that the pages fetch at run time. */
function dataOf(
  { lessons, exercises, plan }: SiteCourse,
  base: string,
): readonly (readonly [string, string])[] {
  const index: SiteIndex = {
    ...(plan && { plan: { title: plan.title, html: planHtml(plan, base) } }),
    lessons: lessons.map(({ slug, title, summary, minutes, origins, digest }) => ({
      slug,
      title,
      summary,
      minutes,
      origins,
      digest,
    })),
    exercises: exercises.map(({ slug, title, minutes, lesson, isProject, isExtra, scale }) => ({
      slug,
      title,
      minutes,
      lesson,
      ...(isProject && { isProject }),
      ...(isExtra && { isExtra }),
      ...(scale && { scale }),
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
      ({ slug, introduction, contract, hints, hinglish, stages, importable, stub, reference, judge }) => [
        [
          `exercises/${slug}/exercise.json`,
          JSON.stringify({
            introduction,
            contract,
            hints,
            hinglish,
            stages,
            importable,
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
