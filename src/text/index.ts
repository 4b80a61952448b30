export { formatCount, formatList, notFoundMessage, pluralise } from "./english.ts";
export { escapeHtml, escapeMarkdown, escapeRegExp, escapeXml } from "./escape.ts";
