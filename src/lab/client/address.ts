import type { CourseLocation } from "../host/room.ts";
import { ownPrefix } from "../shared/storage/paths.ts";
import { linkedSource, sourceRoute } from "../shared/linked-sources.ts";

/** The base path of a static site, from the root element's `data-base`. Undefined in the local lab. */
const sitePath = globalThis.document?.documentElement.dataset["base"];

/** The lab's URL prefix, which under JupyterHub differs for each user. */
export const labPath = globalThis.document?.documentElement.dataset["prefix"] ?? "/";

/** Whether the page belongs to a static site rather than the local lab. */
export const isSite = sitePath !== undefined;

/** The URL of the course's source code, if the site provides one. */
export const sourceUrl = globalThis.document?.documentElement.dataset["source"] ?? null;

/** On a static site each page is a folder, so its URL ends with a slash. */
const trailingSlash = sitePath === undefined ? "" : "/";

/** The URL of the start page. */
export const homeUrl = sitePath ?? labPath;

/** What the page's work belongs to: the lab's work folder, or the site, of which an origin may have several. */
export const workId = globalThis.document?.documentElement.dataset["work"] ?? homeUrl;

/** The URL of a lesson. A slug can be any file name, including spaces, `#`, `%` and non-Latin scripts. */
export function lessonUrl(slug: string, query = ""): string {
  // A static site has no page for a notebook that its author did not know.
  if (isSite && slug.startsWith(ownPrefix))
    return `${homeUrl}notebook/?name=${encodeURIComponent(slug.slice(1))}${query && `&${query}`}`;
  return `${homeUrl}lessons/${encodeURIComponent(slug)}${trailingSlash}${query && `?${query}`}`;
}

/** The URL of one of the learner's earlier copies of a lesson. */
export const earlierCopyUrl = (slug: string, name: string): string =>
  lessonUrl(slug, `copy=${encodeURIComponent(name)}`);

/** The base URL for images that notebooks reference by relative path. */
export const imagesUrl = sitePath === undefined ? `${labPath}lab/files/` : `${sitePath}notebooks/`;

/** The URL of the sandboxed frame for HTML outputs with scripts. */
export const frameUrl = sitePath === undefined ? `${labPath}lab/frame` : `${sitePath}frame.html`;

/** The slug in a lesson's URL path and query, or null for any other page. */
export function lessonSlugIn(path: string, query = ""): string | null {
  if (isSite && /^notebook\/?$/.test(relativePath(path)))
    return ownPrefix + (new URLSearchParams(query).get("name") ?? "");
  const name = /^lessons\/([^/]+)\/?$/.exec(relativePath(path))?.[1];
  return name === undefined ? null : decoded(name);
}

export const exerciseUrl = (slug: string): string =>
  `${homeUrl}exercises/${encodeURIComponent(slug)}${trailingSlash}`;

/** The slug in an exercise's URL path, or null for any other path. */
export function exerciseSlugIn(path: string): string | null {
  const name = /^exercises\/([^/]+)\/?$/.exec(relativePath(path))?.[1];
  return name === undefined ? null : decoded(name);
}

/** The URL of the single-player version of the workshop games. */
export const gameUrl = `${homeUrl}evening${trailingSlash}`;

export const isGamePath = (path: string): boolean => /^evening\/?$/.test(relativePath(path));

const relativePath = (path: string): string => (path.startsWith(homeUrl) ? path.slice(homeUrl.length) : "");

/** Maps a notebook's relative link to an exercise folder to that exercise's URL. Returns null for other links. */
export function resolveExerciseLink(href: string): string | null {
  const slug = /^\.\.\/exercises\/([\w-]+)(?:\/|\/README\.md)?$/.exec(href)?.[1];
  return slug === undefined ? null : exerciseUrl(slug);
}

/** Maps a relative link to a sibling notebook to that lesson's URL. Returns null for other links. */
export function resolveNotebookLink(href: string): string | null {
  const [, name, section = ""] = /^(?:\.\/)?([^/?#:]+)\.ipynb(#.*)?$/i.exec(href) ?? [];
  const slug = name === undefined ? null : decoded(name);
  return slug === null ? null : lessonUrl(slug) + section;
}

/** Maps a relative link to a source file or a page of the manual to its URL. Returns null for other links. */
export function resolveSourceLink(href: string): string | null {
  const path = linkedSource(href);
  return path === null ? null : homeUrl + sourceRoute(path);
}

/** The decoded anchor in a URL fragment such as `#further-reading`, or null if there is none. */
export const sectionAt = (hash: string): string | null => decoded(hash.slice(1)) || null;

/** Returns null if the percent-encoding is invalid. */
function decoded(text: string): string | null {
  try {
    return decodeURIComponent(text);
  } catch {
    return null;
  }
}

export const isPresenting = (): boolean => new URLSearchParams(location.search).has("present");

/** The URL of a location. @param mode `present` opens a lesson as slides. */
export function locationUrl(
  { kind, slug, section }: Omit<CourseLocation, "title">,
  mode?: "present",
): string {
  if (kind === "exercise") return exerciseUrl(slug);
  return `${lessonUrl(slug, mode)}${section === "" ? "" : `#${section}`}`;
}
