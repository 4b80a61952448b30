/** Where a site will be hosted. */
export interface SiteAddress {
  /** The base path, which begins and ends with a slash. */
  readonly base: string;
  /** For example `https://example.org`, or null if unknown. Link previews and the sitemap need it. */
  readonly origin: string | null;
  /** The URL of the course's repository, for readers who want to run the lab locally; null if not given. */
  readonly source: string | null;
}

/**
 * Parses the location of a site.
 *
 * @param text - A path such as `/paxos/`, or a full URL.
 * @param source - The URL of the repository.
 * @throws SiteError if either is invalid.
 */
export function readAddress(text: string, source: string | null = null): SiteAddress {
  const isFullUrl = /^https?:\/\//i.test(text);
  const url = URL.parse(isFullUrl ? text : `/${text.replace(/^\/+/, "")}`, "https://nowhere.invalid");
  if (url === null || url.search !== "" || url.hash !== "") {
    throw new SiteError(
      `"${text}" is not a valid location for a site. Use a path such as /paxos/, or a URL.`,
    );
  }
  if (source !== null && !/^https?:$/.test(URL.parse(source)?.protocol ?? "")) {
    throw new SiteError(`"${source}" is not a valid repository URL. It must begin with https://.`);
  }
  return { base: url.pathname.replace(/\/*$/, "/"), origin: isFullUrl ? url.origin : null, source };
}

/** The path of a lesson's page, relative to the base path. */
export const lessonPath = (slug: string): string => `lessons/${encodeURIComponent(slug)}/`;

export const exercisePath = (slug: string): string => `exercises/${encodeURIComponent(slug)}/`;

/** A failure to build the site, with a message for the user. */
export class SiteError extends Error {
  override readonly name = "SiteError";
}
