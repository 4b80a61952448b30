/** Compiles files for programs other than the kernel. The compiler is loaded only when it is first used. */
export { compileFile, exposePrivateNames } from "./compile-file.ts";
