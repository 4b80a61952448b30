export { editDistance } from "./edit-distance.ts";
export { formatCount, formatList, pluralise } from "./english.ts";
export { escapeHtml, escapeMarkdown, escapeRegExp, escapeXml } from "./escape.ts";
export { isRecord } from "./record.ts";
