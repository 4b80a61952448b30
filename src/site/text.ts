import {
  foldedTitle,
  isFolded,
  sanitize,
  withIds,
  type Cell,
  createMarkdown,
  highlightCode,
  type MarkdownRenderer,
  type Notebook,
} from "../kernel/ipynb/index.ts";
import { licenceFiles } from "../lab/host/licence-files.ts";
import { pagePolicy } from "../lab/server/http.ts";
import { escapeHtml } from "../text/index.ts";
import { exercisePath, lessonPath, type SiteAddress } from "./address.ts";
import type { ClientFiles, PagePart } from "./client-files.ts";
import type { SiteCourse, SiteExercise, SiteLesson } from "./course.ts";
import { neighboursOf, projectLabel } from "../lab/shared/paths.ts";
import { ourMetadata } from "../lab/shared/cells.ts";
import { linkedSource, sourceRoute } from "../lab/shared/linked-sources.ts";
import { findSpoilers, outlineOf } from "../lab/shared/spoilers.ts";

/** The static HTML of a lesson, shown until the interactive page has loaded. */
export function lessonText(lesson: SiteLesson, course: SiteCourse, base: string): string {
  const markdown = siteMarkdown(base);
  const spoilers = spoilersIn(lesson.notebook);
  const cells = withIds(lesson.notebook.cells).flatMap((cell) => {
    if (ourMetadata(cell.metadata)["outsideLab"] === true) return [];
    const classes = spoilers.has(cell.id) ? "cell spoiler" : "cell";
    return `<div class="${classes}" data-cell="${escapeHtml(cell.id)}">${cellText(cell, markdown)}</div>`;
  });
  const { previous, next } = neighboursOf(lesson.slug, course.lessons);
  const neighbours = [neighbour(previous, "previous", base), neighbour(next, "next", base)];
  const exercises = course.exercises.filter((exercise) => exercise.lesson === lesson.slug);
  const onPath = exercises.filter(({ isExtra }) => !isExtra);
  return `<div class="lesson-page">
${header(base, lesson.title)}
<div class="columns">
<div class="contents"></div>
<main>
${cells.join("\n")}
${exerciseList(onPath, base)}
${extraPractice(exercises, base)}
<nav class="neighbours" aria-label="Previous and next lesson">${neighbours.join("")}</nav>
</main>
</div>
</div>`;
}

/** The ids of the cells whose text is hidden from a reader who has answered nothing. */
function spoilersIn(notebook: Notebook): ReadonlySet<string> {
  return new Set(
    [...findSpoilers(outlineOf(notebook))].flatMap(([{ id }, { part }]) => (part === "outputs" ? [] : [id])),
  );
}

/** The static HTML of an exercise, including its starter code. */
export function exerciseText(exercise: SiteExercise, course: SiteCourse, base: string): string {
  const markdown = siteMarkdown(base);
  const lesson = course.lessons.find(({ slug }) => slug === exercise.lesson);
  return `<div class="exercise-page">
${header(base, lesson?.title ?? "")}
<main class="exercise">
<div class="task">
<h1>${escapeHtml(exercise.title)}</h1>
<div class="prose">${markdown.render(exercise.introduction).html}</div>
${
  exercise.contract === ""
    ? ""
    : `<details class="contract"><summary>The whole contract</summary>
<div class="prose">${markdown.render(exercise.contract).html}</div></details>`
}
</div>
<div class="border"></div>
<div class="workbench"><div class="text"><div class="solution">${code(exercise.stub)}</div></div></div>
</main>
</div>`;
}

/** Links to the exercises of a lesson. */
export function exerciseList(exercises: readonly SiteExercise[], base: string): string {
  if (exercises.length === 0) return "";
  const items = exercises.map(({ slug, title, minutes, isProject }) => {
    const label = isProject ? ` <span class="project-label">${projectLabel(minutes)}</span>` : "";
    return `<li><a href="${base}${exercisePath(slug)}">○ ${escapeHtml(title)}${label}</a></li>`;
  });
  return `<ul class="exercises">${items.join("")}</ul>`;
}

/** Links to those of the exercises that are extra practice, under a heading. */
export function extraPractice(exercises: readonly SiteExercise[], base: string): string {
  const extra = exercises.filter(({ isExtra }) => isExtra);
  return extra.length === 0 ? "" : `<h2>Extra practice</h2>${exerciseList(extra, base)}`;
}

/**
 * The header of every page.
 * @param more - Extra HTML to append to it.
 */
export function header(base: string, where: string, more = ""): string {
  return `<header class="top"><a href="${base}" class="brand">Paxos Lab</a><span class="where">${escapeHtml(where)}</span>${more}</header>`;
}

function cellText(cell: Cell, markdown: MarkdownRenderer): string {
  switch (cell.cell_type) {
    case "markdown":
      return `<section class="prose-cell"><div class="prose">${markdown.render(cell.source, [], cell.attachments).html}</div></section>`;
    case "raw":
      return `<pre class="raw-cell">${escapeHtml(cell.source)}</pre>`;
    case "code":
      return `<section class="code-cell"><div class="code">${folded(cell, code(cell.source))}<div class="below"></div></div></section>`;
  }
}

const folded = (cell: Cell, html: string): string =>
  isFolded(cell)
    ? `<details class="folded-code"><summary>${foldedTitle(cell)}</summary>${html}</details>`
    : html;

const code = (source: string): string =>
  `<div class="editor"><pre class="static-code"><code>${highlightCode(source, "typescript")}</code></pre></div>`;

/** A Markdown renderer that rewrites links to notebooks and exercises into links to their pages on the site. */
function siteMarkdown(base: string): MarkdownRenderer {
  const link = /href="(?:\.\/)?([^"/?#:]+)\.ipynb(#[^"]*)?"|href="\.\.\/exercises\/([\w-]+)\/?"/gi;
  return createMarkdown((html) =>
    withSourceLinks(sanitize(html).html, base).replaceAll(
      link,
      (_, lesson: string | undefined, section: string | undefined, exercise: string | undefined) =>
        lesson === undefined
          ? `href="${base}${exercisePath(exercise ?? "")}"`
          : `href="${base}lessons/${lesson}/${section ?? ""}"`,
    ),
  );
}

const withSourceLinks = (html: string, base: string): string =>
  html.replaceAll(/href="([^"]*)"/g, (link, href: string) => {
    const path = linkedSource(href);
    return path === null ? link : `href="${base}${sourceRoute(path)}"`;
  });

function neighbour(lesson: SiteLesson | undefined, side: "previous" | "next", base: string): string {
  if (!lesson) return "";
  const word = side === "next" ? "Next" : "Previous";
  return `<a href="${base}${lessonPath(lesson.slug)}" class="${side}"><small>${word}</small>${escapeHtml(lesson.title)}</a>`;
}

/** One page of the site, as it is before any script has run. */
export interface SitePage {
  /** Relative to the base path, with a trailing slash; empty for the start page. */
  readonly path: string;
  readonly title: string;
  /** A sentence or two, for search engines and previews. */
  readonly description: string;
  /** The part of the bundle to preload. */
  readonly part?: PagePart;
  /** The data files to preload. */
  readonly data?: readonly string[];
  /** Renders the static HTML, which is shown until the scripts have loaded or if they never do. */
  readonly text: () => string;
}

/** A notice that CSS reveals after a few seconds. It is removed with the static HTML once the scripts run. */
const lateScriptNotice = `<aside class="corner-notice late">The interactive part of this page has not loaded yet. <a href="">Reload the page</a></aside>`;

export function renderPage(
  { path, title, description, part, data = [], text }: SitePage,
  { base, origin, source }: SiteAddress,
  { styles, scripts, parts, icon }: ClientFiles,
): string {
  const property = (name: string, content: string): string =>
    `<meta property="og:${name}" content="${escapeHtml(content)}">`;
  const picture = `${origin ?? ""}${base}picture.png`;
  const head = [
    // A static host cannot be relied on to send this as a header.
    `<meta http-equiv="content-security-policy" content="${pagePolicy}">`,
    `<meta name="viewport" content="width=device-width, initial-scale=1">`,
    `<meta name="color-scheme" content="light dark">`,
    `<title>${escapeHtml(title)}</title>`,
    `<meta name="description" content="${escapeHtml(description)}">`,
    property("type", "website"),
    property("site_name", "Paxos Lab"),
    property("title", title),
    property("description", description),
    property("image", picture),
    `<meta name="twitter:card" content="summary_large_image">`,
    ...(origin === null
      ? []
      : [
          property("url", `${origin}${base}${path}`),
          `<link rel="canonical" href="${origin}${base}${path}">`,
        ]),
    `<link rel="icon" href="${base}${icon}" type="image/svg+xml">`,
    ...Object.values(licenceFiles).map((file) => `<link rel="license" href="${base}${file}">`),
    ...styles.map((file) => `<link rel="stylesheet" href="${base}${file}">`),
    // Preloading avoids a waterfall of dependent requests.
    ...(part ? parts[part] : []).map((file) => `<link rel="modulepreload" href="${base}${file}">`),
    ...data.map((file) => `<link rel="preload" as="fetch" crossorigin href="${base}${file}">`),
    ...scripts.map((file) => `<script type="module" src="${base}${file}"></script>`),
  ];
  return `<!doctype html>
<html lang="en" data-base="${escapeHtml(base)}"${source === null ? "" : ` data-source="${escapeHtml(source)}"`}>
<head>
<meta charset="utf-8">
${head.join("\n")}
</head>
<body>
<div id="lab:page"></div>
<div id="lab:text">
${text()}
${scripts.length > 0 ? lateScriptNotice : ""}
</div>
</body>
</html>
`;
}
