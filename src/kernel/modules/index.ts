/** Compiles files for programs other than the kernel. The compiler is loaded only when it is first used. */
export { compileFile } from "./compile-file.ts";
