/** Links into a workshop carry their secret in the URL fragment, which browsers do not send to the server. */

const prefixes = { join: "#join=", me: "#me=" } as const;

const after = (prefix: string, hash: string): string | null =>
  hash.startsWith(prefix) ? decodeURIComponent(hash.slice(prefix.length)) : null;

/** A link that opens the join form with the room code filled in. */
export const joinLink = (url: string, code: string): string => `${url}${prefixes.join}${code}`;

/** The room code in a URL fragment, or null if there is none. */
export const codeIn = (hash: string): string | null => after(prefixes.join, hash);

/** A link that opens one participant's work on any device. */
export const personalLink = (url: string, key: string): string => `${url}${prefixes.me}${key}`;

/** The participant's key in a URL fragment, or null if there is none. */
export const keyIn = (hash: string): string | null => after(prefixes.me, hash);

/** Normalises a name or a free-text answer for comparison, since phone keyboards change case and add spaces. */
export const normaliseAnswer = (text: string): string =>
  text.normalize("NFKC").trim().replaceAll(/\s+/g, " ").toLowerCase();

/** The votes for a choice, after those that it had when the question was last asked. */
export const tallyText = (count: number, before: number | undefined): string =>
  before === undefined ? `${count}` : `${before} → ${count}`;
