import { extname } from "node:path";
import { fileURLToPath } from "node:url";
import { build, type Plugin } from "esbuild";
import { allowedImports, type AnyExercise } from "../../judge/core/index.ts";

/** The extension differs between sources and built files. */
const extension = extname(import.meta.url);

/**
 * The folder from which the sandbox's code is bundled at run time. The package's build merges most modules into large chunks,
 * which would pull unrelated code into the sandbox. It therefore also emits the sandbox's modules as separate files under
 * `beside/` (see rolldown.config.ts).
 */
const folder = new URL(extension === ".ts" ? "." : "../../beside/grader/inside/", import.meta.url);

const pathOf = (relative: string): string => fileURLToPath(new URL(`${relative}${extension}`, folder));

const bundled = new Map<string, Promise<string>>();

/**
 * Bundles the support code that is loaded into the sandbox together with a submission. The judge stays outside and sends its
 * calls as messages, so the sandbox needs a dispatcher for them (./answering.ts), the exercise's interface (its `port`), and
 * the modules that a submission may import. The bundle contains nothing that is hidden from learners.
 */
export function exerciseScript(exercise: AnyExercise): Promise<string> {
  const { slug } = exercise;
  const known = bundled.get(slug);
  if (known !== undefined) return known;
  const script = bundle(exercise);
  bundled.set(slug, script);
  return script;
}

/** The statements that define the exercise's `port`. */
function portSource({ slug, port: { file, exports }, hasPlainPort, isStaged }: AnyExercise): string {
  const inJudge = (path: string): string => JSON.stringify(pathOf(`../../judge/${path}`));
  if (isStaged)
    return `import { projectPort } from ${inJudge("exercises/project/port")};
      const port = projectPort(${JSON.stringify(slug)});`;
  if (hasPlainPort)
    return `import { portOfFunctions } from ${inJudge("core/port")};
      const port = portOfFunctions(${JSON.stringify(file)}, ${JSON.stringify(exports)});`;
  return `import { port } from ${inJudge(`exercises/${slug}/port`)};`;
}

async function bundle(exercise: AnyExercise): Promise<string> {
  const provides = allowedImports(exercise.port);
  const modules = Object.keys(provides);
  const imports = modules.map((name, index) => `import * as provided${index} from ${JSON.stringify(name)};`);
  const entries = modules.map((name, index) => `${JSON.stringify(name)}: provided${index}`);
  const contents = `
    import ${JSON.stringify(pathOf("./text-encoder"))};
    import { answering } from ${JSON.stringify(pathOf("../../judge/submission/answering"))};
    import { purify } from ${JSON.stringify(pathOf("../../judge/submission/purity"))};
    ${imports.join("\n")}
    ${portSource(exercise)}
    purify(globalThis);
    export const open = (load) => answering(port, { ${entries.join(", ")} }, load);`;
  const { outputFiles } = await build({
    stdin: { contents, resolveDir: fileURLToPath(folder), loader: "js" },
    bundle: true,
    write: false,
    format: "iife",
    globalName: "exercise",
    banner: { js: "(() => {" },
    footer: { js: "return exercise.open; })()" },
    target: "es2023",
    logOverride: { "empty-import-meta": "silent" },
    plugins: [providedNamesPlugin(provides), unusedImportsPlugin],
  });
  return outputFiles[0]!.text;
}

/** Limits each module to the names that the exercise provides. */
function providedNamesPlugin(provides: Readonly<Record<string, readonly string[]>>): Plugin {
  return {
    name: "provided",
    setup(building) {
      building.onResolve({ filter: /^paxoslab\// }, ({ path }) => ({ path, namespace: "provided" }));
      building.onLoad({ filter: /.*/, namespace: "provided" }, ({ path }) => {
        const file = pathOf(`../../api/${path.slice("paxoslab/".length)}`);
        return {
          contents: `export { ${provides[path]?.join(", ") ?? ""} } from ${JSON.stringify(file)};`,
          resolveDir: "/",
        };
      });
    },
  };
}

/** Marks libraries and Node modules as free of side effects, so that unused imports are dropped. */
const unusedImportsPlugin: Plugin = {
  name: "without unused",
  setup(building) {
    building.onResolve({ filter: /^node:/ }, ({ path }) => ({ path, external: true, sideEffects: false }));
    building.onResolve({ filter: /^#library\// }, async ({ path, pluginData, ...from }) => {
      if (pluginData === resolving) return null;
      const { resolveDir, importer, kind } = from;
      const found = await building.resolve(path, { resolveDir, importer, kind, pluginData: resolving });
      return { ...found, sideEffects: false };
    });
  },
};

/** Marks the plugin's own calls to `resolve`, so that it does not handle them again and recurse forever. */
const resolving = Symbol("resolving");

/** The runner as the text of a CommonJS module. */
export async function runnerScript(): Promise<string> {
  const { outputFiles } = await build({
    entryPoints: [pathOf("./runner")],
    bundle: true,
    write: false,
    format: "cjs",
    platform: "node",
    minify: true,
  });
  return outputFiles[0]!.text;
}
