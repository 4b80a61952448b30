/** Parses the code of cells. */
export { dynamicSpecifiers, bindingsOf, declaredBy, withoutExport } from "./declarations.ts";
export { codeFrame, offsetAt } from "./position.ts";
export { parseWithRanges, programOf, readCell } from "./parse.ts";
