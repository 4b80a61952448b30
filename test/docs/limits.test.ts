import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { fileLimits, formatMegabytes } from "../../src/platform/files/limits.ts";

const root = join(import.meta.dirname, "../..");
const textOf = (path: string): string => readFileSync(join(root, path), "utf8");

it("docs/limits.md states the size limit of every kind of file", () => {
  const rows = textOf("docs/limits.md").toLowerCase().split("\n");
  const stated = Object.values(fileLimits).map(({ kind }) => {
    const name = kind.replace(/^(?:an?|the) /, "").toLowerCase();
    return [
      kind,
      rows
        .find((row) => row.startsWith(`| **${name}**`))
        ?.split(" | ")[1]
        ?.toUpperCase(),
    ];
  });
  expect(stated).toEqual(Object.values(fileLimits).map(({ kind, bytes }) => [kind, formatMegabytes(bytes)]));
});

/** The modules that may read without `readBytes` and its relatives in src/platform/files, by the reason. */
const exceptions: Readonly<Record<string, readonly string[]>> = {
  "They implement the limits.": [
    "notebook/files/read-sync.ts",
    "notebook/files/yaml/document.ts",
    "programs/grader/intake/archives.ts",
  ],
  "They read only files of this package and its dependencies.": [
    "course/figures/mime.ts",
    "notebook/files/licences.ts",
    "notebook/ipynb/html/figures.ts",
    "notebook/kernel/service/join-declarations.ts",
    "notebook/kernel/service/project.ts",
    "notebook/kernel/worker/display/libraries.ts",
    "notebook/runtime/fallback-node.js",
    "notebook/runtime/installation.ts",
    "programs/cli/grade/pack.ts",
    "programs/cli/grade/semester.ts",
    "programs/cli/new/run.ts",
    "programs/lab/server/pages.ts",
    "programs/site/client-files.ts",
    "programs/site/index.ts",
  ],
  "They read only what the operating system, or the same run of the program, has written.": [
    "notebook/kernel/ipc.ts",
    "programs/cluster/node/journal.ts",
    "programs/cluster/watchdog.ts",
    "programs/grader/isolation.ts",
    "programs/grader/linux/child.ts",
    "programs/grader/linux/spawner-process.ts",
  ],
  "They are APIs with which a cell reads what it likes, as any program may.": [
    "notebook/kernel/worker/compatibility/deno/files.ts",
    "notebook/kernel/worker/compatibility/deno/index.ts",
    "notebook/kernel/worker/compatibility/deno/jupyter.ts",
    "notebook/kernel/worker/standard-input.ts",
  ],
};

/** The page's own `readFile` reads from the browser's storage, hence the test for Node's module. */
const readsWithoutLimit = (source: string): boolean =>
  (/"node:fs[/"]/.test(source) && /\b(?:readFile|readFileSync|createReadStream)\b/.test(source)) ||
  /import \{[^}]*\b(?:parse|parseDocument|parseAllDocuments)\b[^}]*\} from "yaml"/.test(source) ||
  /import \{[^}]*\bcreateInterface\b[^}]*\} from "node:readline"[^]*process\.stdin/.test(source);

it("only the exempt modules read a file, YAML or standard input without a limit", () => {
  const modules = globSync("**/*.{ts,tsx,js}", { cwd: join(root, "src") }).map((path) =>
    path.replaceAll("\\", "/"),
  );
  const unlimited = modules.filter((path) => readsWithoutLimit(textOf(`src/${path}`)));
  expect(unlimited).toContain("notebook/files/read-sync.ts");
  expect(unlimited.filter((path) => !Object.values(exceptions).flat().includes(path))).toEqual([]);
});
