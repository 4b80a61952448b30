/** Parses the code of cells. */
export { dynamicSpecifiers, bindingsOf, declaredBy, namesIn, withoutExport } from "./declarations.ts";
export { codeFrame, offsetAt, positionAt } from "./position.ts";
export { parseWithRanges, programOf, readCell } from "./parse.ts";
export { childrenOf } from "./walk.ts";
