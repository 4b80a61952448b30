/** File operations that work the same on Linux, macOS and Windows. */
export { decodeText, decodingNote, withUnixLineEnds, textDigest } from "./text.ts";
export { setImportRules } from "./import-rules.ts";
export { makeFolder, moveFile, setAside, writeAtomically, isSamePath } from "./disk.ts";
export {
  AccessError,
  asAccessError,
  describeFileError,
  inUseReason,
  isSystemError,
  mayBeLocked,
  retryWhileLocked,
} from "./access.ts";
export { readBytes, readJsonText, readStored, readText } from "./read.ts";
export { readBytesSync, readTextSync } from "./read-sync.ts";
export {
  fileLimits,
  LimitError,
  isNotFound,
  requireJsonLimits,
  type FileLimit,
  requireCount,
  formatMegabytes,
  requireSize,
  tooLarge,
  maxCellsInPage,
  isDeeperThan,
  maxJsonDepth,
  tooDeep,
} from "./limits.ts";
export { recordsToCsv, csvTable } from "./spreadsheet.ts";
export { SerialQueue } from "./serial-queue.ts";
export { readLines } from "./lines.ts";
export { licenceComment } from "./licences.ts";
export { notFoundMessage } from "./not-found.ts";
export { parseWorkFile, workFormat } from "./work-format.ts";
