/** The project around a notebook: its tsconfig.json and its packages. */
export { ProjectConfigs, languageOf } from "./config.ts";
export { installCommand, isInstalled, isModulePackage, runCommand } from "./packages.ts";
export type { ProjectConfig } from "./read-config.ts";
