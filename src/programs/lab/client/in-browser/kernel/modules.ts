import { transform } from "sucrase";
import { lowerUsing } from "./lower-using.ts";

/** Loads a module of the course, or of Node, by its name. */
export type LoadModule = (specifier: string) => Promise<object>;

/** The text of the learner's own solution of an exercise; null if there is no such exercise. */
export type ReadSolution = (slug: string) => Promise<string | null>;

/** Loads modules for cells: those of the course, and what the learner has written. */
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
      throw new Error(`There is no file ${specifier}: the files here are your solutions of exercises.`);
    return loadText(text, this.import, `${slug}.ts`);
  };
}

/** `./exercises/acceptor/acceptor.ts`, seen from a lesson or from another solution. */
function solutionAt(specifier: string): string | null {
  return /^(?:\.{1,2}\/|#exercise\/)(?:[^"]*\/)?([\w-]+)(?:\.[jt]s)?$/.exec(specifier)?.[1] ?? null;
}

/**
 * Loads a module from its text. Its lines stay where they are.
 *
 * @param change may change the module when its types are gone.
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
