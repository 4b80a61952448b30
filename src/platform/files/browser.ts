/** The part of this folder that also runs in a browser. */
export {
  fileLimits,
  LimitError,
  requireJsonLimits,
  requireSize,
  formatMegabytes,
  maxCellsInPage,
  requireCount,
  isDeeperThan,
  type FileLimit,
} from "./limits.ts";
export { withUnixLineEnds, textDigest } from "./text.ts";
export { asidePath, asideSuffix } from "./aside.ts";
export { notFoundMessage } from "./not-found.ts";
export { parseWorkFile, maxWorkFiles, workFormat } from "./work-format.ts";
export { SerialQueue } from "./serial-queue.ts";
