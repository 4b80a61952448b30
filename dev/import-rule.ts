/** The linter's rule for imports within `src`. It is a plugin, because the built-in rules do not resolve relative paths. */
import { posix, relative } from "node:path";
import { isPure, parts, usableBy } from "./parts.ts";
import { root } from "./places.ts";

/** These do no I/O either. Vite puts small programs in the place of Node's modules. */
const inBrowser = "lab/{client,front,host}/**";

/** A folder has a `browser.ts` if its `index.ts` needs Node's modules, and `models.ts` is the index of all protocols' models. */
const indexFiles = "{**/index.ts,**/browser.ts,protocols/models.ts}";

/** The imports that may break the rules below, by the importing files. */
const exceptions: Readonly<Record<string, string>> = {
  // A solution may import exactly what the entry point `paxoslab/core` exports.
  "judge/core/public-core.ts": "api/core.ts",
  // They may start on an old Node, which cannot load anything else.
  "{cli/bin,kernel/commands/kernel-bin}.ts": "platform/runtime/node-version.js",
  // The cell process must start quickly, and some of its modules also run in a browser.
  "kernel/**": "platform/**",
  // The search does not wait for its second thread, which must therefore load as little as possible.
  "tools/commands/verify/helper.ts": "engine/check/engine/core.ts",
  // It is bundled into the sandbox, which must not contain the judge's hidden cases.
  "judge/submission/answering.ts": "engine/check/step-limits.ts",
  // A judge's process loads one exercise, and must not wait for every scenario and protocol.
  "judge/{core,exercises}/**": "{course/scenarios/**,tools/verify/counterexample.ts}",
  // A notebook loads this on demand, because it needs the simulator, which would delay its first check.
  "judge/study/notebook-check.ts": "tools/verify/drawn-run.ts",
  // It assembles a kernel for the browser from the inner parts of the real one.
  "lab/client/in-browser/**": "{node:*,kernel/**,platform/**}",
};

const matches = (path: string, pattern: string): boolean => posix.matchesGlob(path, pattern);

/**
 * Why a module must not import another, or null if it may.
 *
 * @param importer relative to `src`, with forward slashes.
 * @param imported such a path too, or a module of Node such as `node:fs`.
 */
export function whyForbidden(importer: string, imported: string): string | null {
  const why = imported.startsWith("node:") ? whyNoNode(importer) : whyNotThisFile(importer, imported);
  if (why === null) return null;
  const isException = Object.entries(exceptions).some(
    ([files, allowed]) => matches(importer, files) && matches(imported, allowed),
  );
  return isException ? null : why;
}

const whyNoNode = (importer: string): string | null =>
  isPure(importer) || matches(importer, inBrowser) ? "This folder must stay free of input and output." : null;

function whyNotThisFile(importer: string, imported: string): string | null {
  const [part, other] = [importer, imported].map((path) => path.split("/")[0]!) as [string, string];
  if (!usableBy(part).has(other)) return `src/${part} must not use src/${other}: see dev/parts.ts.`;
  if (isPure(importer) && !isPure(imported)) return "Pure code must import only pure code.";
  if (part === other) {
    const { folders = [] } = parts[part]!;
    const rank = (path: string): number => {
      const folder = path.split("/")[1]!;
      return folders.indexOf(folders.includes(folder) ? folder : "*");
    };
    return rank(imported) > rank(importer)
      ? `src/${posix.dirname(imported)} builds on this folder: see dev/parts.ts.`
      : null;
  }
  // The other folders are programs, which would start slowly if they loaded each other whole.
  const hasIndex = isPure(imported) || matches(imported, "{platform/**,kernel/!(commands)/**}");
  return hasIndex && !matches(imported, indexFiles)
    ? "Import from another part through the index.ts of a folder."
    : null;
}

interface Importing {
  readonly source?: { readonly value?: unknown } | null;
}

interface Context {
  readonly filename: string;
  report(problem: { readonly node: unknown; readonly message: string }): void;
}

function create(context: Context): Record<string, (node: Importing) => void> {
  const importer = relative(`${root}/src`, context.filename).replaceAll("\\", "/");
  const check = ({ source }: Importing): void => {
    const specifier = source?.value;
    if (typeof specifier !== "string" || !/^(?:\.|node:)/.test(specifier)) return;
    const imported = specifier.startsWith(".") ? posix.join(posix.dirname(importer), specifier) : specifier;
    // A page may bundle a file from outside `src`, such as the glossary.
    const message = imported.startsWith("../") ? null : whyForbidden(importer, imported);
    if (message !== null) context.report({ node: source, message });
  };
  const kinds = [
    "ImportDeclaration",
    "ImportExpression",
    "ExportNamedDeclaration",
    "ExportAllDeclaration",
    "TSImportType",
  ];
  return Object.fromEntries(kinds.map((kind) => [kind, check]));
}

export default { meta: { name: "parts" }, rules: { imports: { create } } };
