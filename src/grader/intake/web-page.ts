/** Extracts a program that was pasted into a text field of Moodle or Canvas. */
import sanitizeHtml from "sanitize-html";

/** The platforms' editors wrap each line in an element or end it with `<br>`. */
const lineEnd = /<br\s*\/?>|<\/(?:p|div|li|pre|h\d)>/gi;

const entities: Readonly<Record<string, string>> = { "&lt;": "<", "&gt;": ">", "&quot;": '"', "&amp;": "&" };

/** Canvas puts the names of the assignment and the student into a title, and repeats them in a heading. */
function withoutWrapper(page: string): string {
  const title = /<title\b[^>]*>[^]*?<\/title>/i;
  return title.test(page) ? page.replace(title, "").replace(/<h1\b[^>]*>[^]*?<\/h1>/i, "") : page;
}

export function plainText(page: string): string {
  const html = withoutWrapper(page);
  // If there is exactly one code block, ignore the text around it, which may be a greeting.
  const [block, ...others] = html.match(/<pre\b[^>]*>[\s\S]*?<\/pre>/gi) ?? [];
  const program = block === undefined || others.length > 0 ? html : block;
  const text = sanitizeHtml(program.replace(lineEnd, "\n"), { allowedTags: [] });
  return text.replace(/&(?:lt|gt|quot|amp);/g, (entity) => entities[entity]!).replaceAll("\u00A0", " ");
}
