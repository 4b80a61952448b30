const reader = document.createElement("textarea");

/** Replaces a library's table of 2,231 HTML entities with the browser's own parser. @param text such as `&copy;`. */
export function decodeHTMLStrict(text: string): string {
  reader.innerHTML = text;
  const { value } = reader;
  // Reject partial matches of legacy entities: browsers decode `&ampere;` as `&ere;`.
  return value.length > 1 && value.endsWith(";") ? text : value;
}
