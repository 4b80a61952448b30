/** Jupyter notebooks: reads, validates, runs, writes and renders them. */
export { NotebookFileError, NotebookFormatError, parseNotebook } from "./parse.ts";
export { withParameters, type Parameter } from "./parameters.ts";
export { renderHtml } from "./html/render.ts";
export {
  withIds,
  type Cell,
  type CodeCell,
  type MarkdownCell,
  type MimeBundle,
  tagsOf,
  type Notebook,
  type Output,
  otherLanguages,
  type OtherLanguage,
  isLearnersId,
  learnerPrefix,
  pictureTypes,
  foldedTitle,
  isFolded,
} from "./types.ts";
export {
  gameType,
  labBundleType,
  levelIn,
  prepareForLearners,
  type StoredOutputs,
  storedOutputsOf,
  translateNotebook,
  translated,
  type Translation,
} from "./lesson.ts";
export {
  readNotebook,
  readTranslation,
  readTranslationFile,
  writeNotebook,
  writeAtomically,
} from "./read.ts";
export { runNotebook, type CellProgress, type RunEnd, type RunResult } from "./run.ts";
export { serializeNotebook } from "./serialize.ts";
export { reportHeight } from "./html/figures.ts";
export { pagePolicy, framePolicy } from "./html/policy.ts";
export { sanitize } from "./html/sanitize.ts";
export { createMarkdown, highlightCode, type MarkdownRenderer, titlesIn, slugger } from "./markdown.ts";
export type { Question } from "./question.ts";
