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
    "platform/files/read-sync.ts",
    "platform/files/yaml/document.ts",
    "grader/intake/archives.ts",
  ],
  "They read only files of this package and its dependencies.": [
    "figures/mime.ts",
    "platform/files/licences.ts",
    "kernel/ipynb/html/figures.ts",
    "kernel/service/join-declarations.ts",
    "kernel/service/project.ts",
    "kernel/worker/display/libraries.ts",
    "platform/runtime/installation.ts",
    "grader/commands/grade/pack.ts",
    "grader/commands/grade/semester.ts",
    "judge/commands/new/run.ts",
    "tools/commands/new/run.ts",
    "lab/server/pages.ts",
    "site/client-files.ts",
    "site/index.ts",
  ],
  "They read only what the operating system, or the same run of the program, has written.": [
    "kernel/ipc.ts",
    "cluster/node/journal.ts",
    "cluster/watchdog.ts",
    "grader/isolation.ts",
    "grader/linux/child.ts",
    "grader/linux/spawner-process.ts",
  ],
  "They are APIs with which a cell reads what it likes, as any program may.": [
    "kernel/worker/compatibility/deno/files.ts",
    "kernel/worker/compatibility/deno/index.ts",
    "kernel/worker/compatibility/deno/jupyter.ts",
    "kernel/worker/standard-input.ts",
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
  expect(unlimited).toContain("platform/files/read-sync.ts");
  expect(unlimited.filter((path) => !Object.values(exceptions).flat().includes(path))).toEqual([]);
});
