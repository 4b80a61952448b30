import { randomBytes } from "node:crypto";
import { readFileSync } from "node:fs";
import { extname, join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { defaultOptions, type LanguageOptions } from "../language/compile.ts";
import { legacyDecorators, usesLegacyDecorators } from "../language/decorators.ts";
import { languageOf, ProjectConfigs } from "../project/config.ts";
import type { ProjectConfig } from "../project/read-config.ts";
import { RemoteImports } from "../remote/remote-imports.ts";
import { compilerOptions } from "./compiler.ts";
import { namesOf } from "./names.ts";
import { jsxPattern } from "../language/parse.ts";

/**
 * Presents the notebook to the language server as a TypeScript project of virtual files. They are located in the
 * notebook's folder, so that imports resolve as they do for the cells themselves.
 *
 * Each cell that has run occupies a file called a *slot*. Modules have separate scopes, so a later cell can redeclare a
 * name while earlier cells keep the old meaning. One more file, the *hub*, re-exports every slot as a namespace (see
 * {@link slotName}). The hub rarely changes, and every slot imports it even when empty. A new cell therefore leaves the
 * import graph unchanged, and the server needs only a millisecond or two to check it.
 */
export class Project {
  readonly folder: string;
  /** The notebook's remote imports. */
  readonly remote: RemoteImports;
  readonly hub: VirtualFile;
  /** The file for code that is still being edited. */
  readonly draft: VirtualFile;
  readonly config: VirtualFile;
  configText = "";
  /** The tsconfig.json that applies to the notebook's folder, if there is one. */
  settings: ProjectConfig | undefined;
  language = defaultOptions;
  /**
   * The common prefix of the file names. It is random, so that it clashes with neither a real file nor another kernel
   * in the same folder.
   */
  readonly #stem = `.cells-${randomBytes(6).toString("hex")}`;
  readonly #slots: VirtualFile[] = [];
  readonly #configs = new ProjectConfigs();
  /** Whether the most recently used decorators were legacy ones. A setting in the project takes precedence. */
  #hasLegacyDecorators = false;
  #knownTypes = 0;

  constructor(folder: string) {
    this.folder = folder;
    this.remote = new RemoteImports(folder);
    this.hub = this.#file(".hub.ts");
    this.draft = this.#file(".draft.ts");
    this.config = this.#file(".json");
    this.#read();
  }

  /**
   * Returns the compiler options for a cell, rereading the project's settings if they have changed. Call this before
   * each cell.
   *
   * @param sourceOf returns the source of the earlier cell that declares a name.
   */
  refreshFor(source: string, sourceOf?: (name: string) => string | undefined): LanguageOptions {
    // The JSX options depend on the installed packages, too.
    const hasElements = jsxPattern.test(source);
    const hasNewTypes = this.remote.types.size !== this.#knownTypes;
    const isLegacy = usesLegacyDecorators(source, this.folder, sourceOf);
    this.#hasLegacyDecorators = isLegacy ?? this.#hasLegacyDecorators;
    if (this.#configs.refresh() || hasElements || hasNewTypes || isLegacy !== undefined) this.#read();
    const isSet = this.settings?.options.experimentalDecorators !== undefined;
    return isLegacy === true && !isSet ? { ...this.language, ...legacyDecorators } : this.language;
  }

  slot(index: number): VirtualFile {
    return (this.#slots[index] ??= this.#file(`.${index}.ts`));
  }

  /** The slot of a file, whose path may lack the extension. */
  slotOf(path: string): number | undefined {
    const [, stem, index] = /[/\\](\.cells-\w+)\.(\d+)(?:\.ts)?$/.exec(path) ?? [];
    return stem === this.#stem ? Number(index) : undefined;
  }

  /**
   * The import statement with which every slot and the draft begin. It is present even if no slots are used, since the
   * server rebuilds its program whenever a file's imports change.
   */
  hubImport(slots: Iterable<number>): string {
    return `import { ${[...slots].map(slotName).join(", ")} } from "./${this.hub.name}";`;
  }

  /** The text of the hub for this number of slots. */
  hubText(slots: number): string {
    const paths = [
      globalsFile,
      ...Array.from({ length: slots }, (_, index) => `./${this.slot(index + 1).name}`),
    ];
    const lines = paths.map((path, slot) => `export * as ${slotName(slot)} from ${JSON.stringify(path)};`);
    return [looserTypes, ...lines].join("\n");
  }

  #file(suffix: string): VirtualFile {
    const name = this.#stem + suffix;
    return { name, uri: pathToFileURL(join(this.folder, name)).href };
  }

  #read(): void {
    const { folder, remote } = this;
    this.settings = this.#configs.for(folder);
    const projectLanguage = languageOf(this.settings, folder);
    this.language = { ...projectLanguage, jsx: projectLanguage.jsx ?? remote.jsx };
    this.#knownTypes = remote.types.size;
    this.configText = JSON.stringify({
      compilerOptions: {
        experimentalDecorators: this.#hasLegacyDecorators,
        ...compilerOptions(folder, this.settings, this.language, remote.types),
      },
      // Listing the config file itself keeps the server from searching for other projects.
      files: [this.config, this.hub, this.draft].map(({ name }) => `./${name}`),
    });
  }
}

export interface VirtualFile {
  /** The file name without its folder. */
  readonly name: string;
  readonly uri: string;
}

/** The slot of the globals that all cells have. */
export const globalsSlot = 0;

/** The name under which the hub exports a slot. */
export const slotName = (slot: number): string => `__cell${slot}`;

/** Makes these `json()` methods return `any` instead of `unknown`, as `JSON.parse` does. */
const looserTypes = [
  "declare global { interface Response { json(): Promise<any>; } interface Request { json(): Promise<any>; } }",
  'declare module "undici-types" { interface Response { json(): Promise<any>; } interface Request { json(): Promise<any>; } }',
  'declare module "node:stream/consumers" { function json(stream: any): Promise<any>; }',
].join(" ");

const globalsFile = fileURLToPath(
  new URL(`../language/cell-globals${extname(import.meta.url)}`, import.meta.url),
);

/** The names of the globals that all cells have. */
export function globalNames(): readonly string[] {
  // After a build, the declarations are in the .d.ts file.
  return [...namesOf(readFileSync(globalsFile.replace(/\.js$/, ".d.ts"), "utf8")).exported];
}
