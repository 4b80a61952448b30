import { transform } from "sucrase";
import { notFoundMessage } from "../../../../platform/files/browser.ts";
import { lowerUsing } from "./lower-using.ts";

/** Loads a course module or a Node shim by its specifier. */
export type LoadModule = (specifier: string) => Promise<object>;

/** Returns the source of the learner's solution, or null if there is no such exercise. */
export type ReadSolution = (slug: string) => Promise<string | null>;

/** Resolves a cell's imports to course modules or to the learner's solutions. */
export class Modules {
  readonly #load: LoadModule;
  readonly #read: ReadSolution;

  constructor(load: LoadModule, read: ReadSolution) {
    this.#load = load;
    this.#read = read;
  }

  readonly import = async (specifier: string): Promise<object> => {
    const slug = solutionAt(specifier);
    if (slug === null) return this.#load(specifier);
    const text = await this.#read(slug);
    if (text === null)
      throw new Error(
        `${notFoundMessage("File", specifier)} (in the browser, only your exercise solutions can be imported)`,
      );
    return loadText(text, this.import, `${slug}.ts`);
  };
}

/** The exercise slug in a specifier such as `./exercises/acceptor/acceptor.ts`, or null if it names a package. */
function solutionAt(specifier: string): string | null {
  return /^(?:\.{1,2}\/|#exercise\/)(?:[^"]*\/)?([\w-]+)(?:\.[jt]s)?$/.exec(specifier)?.[1] ?? null;
}

/**
 * Evaluates TypeScript source as a module, preserving its line numbers.
 *
 * @param change an optional transformation, applied after the types have been stripped.
 * @throws SyntaxError
 */
export async function loadText(
  text: string,
  load: LoadModule,
  name: string,
  change: (script: string) => string = (script) => script,
): Promise<object> {
  const options = { disableESTransforms: true, filePath: name };
  const script = transform(text, { ...options, transforms: ["typescript"] }).code;
  const { code } = transform(change(script), { ...options, transforms: ["imports"] });
  const imported = new Map<string, object>();
  for (const [, specifier = ""] of code.matchAll(/\brequire\(['"]([^'"]+)['"]\)/g)) {
    if (!imported.has(specifier)) imported.set(specifier, await load(specifier));
  }
  const exports = {};
  const loader = lowerUsing(`(function (require, exports) {${code}\n})`).code;
  // oxlint-disable-next-line no-eval -- running code is its purpose; it sees the global scope, and nothing of this module.
  const run = (0, eval)(`${loader}\n//# sourceURL=${name}`) as (
    require: (specifier: string) => object | undefined,
    exports: object,
  ) => void;
  run((specifier) => imported.get(specifier), exports);
  return exports;
}
