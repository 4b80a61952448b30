/** The part of this folder that needs no modules of Node, for pages. */
export {
  fileLimits,
  LimitError,
  requireJsonLimits,
  requireSize,
  inMegabytes,
  maxCellsInPage,
  requireCount,
  type FileLimit,
} from "./limits.ts";
export { withUnixLineEnds, textDigest } from "./text.ts";
