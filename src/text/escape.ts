const entities: Readonly<Record<string, string>> = {
  "&": "&amp;",
  "<": "&lt;",
  ">": "&gt;",
  '"': "&quot;",
  "'": "&#39;",
};

/** Escapes a string for use as the content of an element or as a quoted attribute value, in HTML or XML. */
export function escapeHtml(text: string): string {
  return text.replaceAll(/[&<>"']/g, (character) => entities[character]!);
}

/** Like {@link escapeHtml}, but with numeric references, the form in which figures are stored in notebooks. */
export function escapeXml(text: string): string {
  return text.replaceAll(/[&<>"']/g, (character) => `&#${character.charCodeAt(0)};`);
}

/** Escapes a single line so that Markdown shows it literally, even in a table cell. */
export function escapeMarkdown(text: string): string {
  return text.replaceAll(/[\\`*_~{}[\]<>#|&]/g, "\\$&");
}

/** The source of a regular expression that matches exactly this string, with or without the `u` flag. */
export function escapeRegExp(text: string): string {
  return text.replaceAll(/[\\^$.*+?()[\]{}|]/g, "\\$&");
}

/**
 * Quotes a path, if necessary, for a command that the user is meant to copy. Double quotes work in every shell, including
 * cmd.exe, so single quotes are used only for the characters that a POSIX shell would still interpret.
 */
export function shellArgument(path: string): string {
  if (/^[\w./-]+$/.test(path)) return path;
  return /["$`!]/.test(path) ? `'${path.replaceAll("'", String.raw`'\''`)}'` : `"${path}"`;
}
