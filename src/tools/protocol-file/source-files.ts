import { basename, dirname, resolve } from "node:path";
import { ProjectConfigs } from "../../kernel/project/index.ts";
import { LocalFiles } from "../../kernel/service/index.ts";

/** A user's module, and the local files that it imports, directly or indirectly. */
export class SourceFiles extends LocalFiles {
  readonly #importer: string;

  constructor(path: string) {
    const folder = dirname(resolve(path));
    super({ folder, settings: new ProjectConfigs().for(folder) });
    this.#importer = `import ${JSON.stringify(`./${basename(path)}`)};`;
    this.changesFor(this.#importer);
  }

  /** Whether any of the files has changed since the previous call. */
  haveChanged(): boolean {
    return this.changesFor(this.#importer).length > 0;
  }
}
