/** The part of this folder that also runs in a browser. */
export { createMarkdown, type Heading, highlightCode, parseMarkdown, slugger, titlesIn } from "./markdown.ts";
export type { Attachments } from "./attachments.ts";
export { latexAsMarkdown } from "./tex.ts";
export {
  foldedTitle,
  keptPrefixes,
  isLearnersId,
  learnerPrefix,
  type Notebook,
  isFolded,
  tagsOf,
  type MimeBundle,
  unusedId,
  withIds,
  type Cell,
  type Output,
  isKeptId,
  type JsonObject,
} from "./types.ts";
export { withoutAnswer, type Question, readQuestion } from "./question.ts";
export { overwriteLines } from "./terminal-lines.ts";
export { allowedAttributes, allowedTags, classesIn, sanitizeAttribute } from "./html/sanitize-rules.ts";
export { limitNesting } from "./html/nesting.ts";
export { levelIn, type Translated, type Translation, translated } from "./lesson.ts";
export { parseNotebook } from "./parse.ts";
export { serializeNotebook } from "./serialize.ts";
export { NotebookFormatError } from "./parse.ts";
