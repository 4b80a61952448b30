export { formatCount, formatList, pluralise } from "./english.ts";
export { escapeHtml, escapeMarkdown, escapeRegExp, escapeXml } from "./escape.ts";
