/** The language service: diagnostics, completion and inspection. */
export { typesModes, initialTypesMode } from "./types-mode.ts";
export { compilerOptions, findCompiler, joinedDeclarations } from "./compiler.ts";
export { LocalFiles } from "./local-files.ts";
export { MagicError, readMagics } from "./magics.ts";
export { complete } from "./completion.ts";
export { inspect } from "./inspection.ts";
export { LanguageService } from "./service.ts";
export { linesInFront } from "./notebook.ts";
