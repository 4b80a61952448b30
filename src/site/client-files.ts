import { readFile } from "node:fs/promises";
import { join, dirname, relative } from "node:path";
import { licenceFiles } from "../lab/host/licence-files.ts";
import { pageFolder, readPage } from "../lab/server/pages.ts";
import { packageRoot } from "../judge/study/package-root.ts";
import { SiteError } from "./address.ts";
import { existsSync } from "node:fs";
import { findCompiler, joinedDeclarations } from "../kernel/service/index.ts";

/** The built browser bundle. */
export interface ClientFiles {
  /** File contents by path, relative to the base path. */
  readonly files: ReadonlyMap<string, Buffer>;
  /** The style sheets and scripts that every page loads. */
  readonly styles: readonly string[];
  readonly scripts: readonly string[];
  /** The additional chunks that each kind of page preloads. */
  readonly parts: Readonly<Record<PagePart, readonly string[]>>;
  readonly icon: string;
  /** The Latin sans-serif font, which is inlined into sandboxed frames because they cannot fetch it. */
  readonly font: Buffer;
}

/** A lazily loaded part of the bundle. */
export type PagePart = "start" | "lesson" | "exercise";

/** An entry in Vite's manifest. */
interface Chunk {
  readonly file: string;
  readonly css?: readonly string[];
  /** The manifest keys of its static imports. */
  readonly imports?: readonly string[];
}

type Manifest = Readonly<Record<string, Chunk>>;

/** The bundle's entry points. */
const programs = {
  site: "site/main.tsx",
  participant: "room/main.tsx",
  instructor: "room/instructor.tsx",
  projector: "room/projector.tsx",
} as const;

/** Reads the bundle for an entry point. @throws SiteError if the package has not been built. */
export async function readClient(program: keyof typeof programs = "site"): Promise<ClientFiles> {
  const page = await readPage();
  const manifest = JSON.parse(page.get(".vite/manifest.json")?.toString() ?? "{}") as Manifest;
  const entry = manifest[programs[program]];
  if (!entry) throw new SiteError(`The web UI in ${pageFolder} has not been built. Run \`npm run build\`.`);
  const unused = [
    "index.html",
    ...(program === "site" ? [programs.participant, programs.instructor, programs.projector] : []),
  ];
  const unusedFiles = new Set(unused.map((name) => manifest[name]?.file));
  // Leave out unused entry points, notably the lab's, which includes the Jupyter client.
  const names = [...page.keys()]
    .filter((name) => name.startsWith("assets/") && !unusedFiles.has(name))
    .sort();
  const files = new Map([...names, ...Object.values(licenceFiles)].map((name) => [name, page.get(name)!]));
  const chunks = chunksOf(entry, manifest);
  return {
    files,
    styles: [...new Set(chunks.flatMap(({ css = [] }) => css))],
    scripts: [entry.file],
    parts: {
      start: filesOf([entry, manifest["front/parts.tsx"], manifest["repair/opening.tsx"]], manifest),
      lesson: filesOf([entry, manifest["lesson/lesson-page.tsx"]], manifest),
      exercise: filesOf([entry, manifest["exercise/exercise-page.tsx"]], manifest),
    },
    font: files.get(names.find((name) => name.includes("source-sans-3-latin-wght-normal")) ?? "")!,
    icon: names.find((name) => /\/icon-.*\.svg$/.test(name)) ?? "",
  };
}

const filesOf = (chunks: readonly (Chunk | undefined)[], manifest: Manifest): readonly string[] => [
  ...new Set(chunks.flatMap((chunk) => (chunk ? chunksOf(chunk, manifest) : [])).map(({ file }) => file)),
];

/** A chunk and its transitive static imports. */
function chunksOf(chunk: Chunk, manifest: Manifest): readonly Chunk[] {
  const imported = (chunk.imports ?? []).flatMap((name) => manifest[name] ?? []);
  return [...imported.flatMap((dependency) => chunksOf(dependency, manifest)), chunk];
}

const distFolder = join(packageRoot, "dist");
const cellGlobals = join(distFolder, "kernel", "language", "cell-globals.d.ts");

/** The globals that cells have in addition to those of JavaScript and of a web worker. */
const cellGlobalNames = ["display", "progress", "prompt", "confirm", "clearOutput", "html", "md", "svg"];

const cellDeclarations = `import * as cells from "/course/kernel/language/cell-globals";
declare global {
${cellGlobalNames.map((name) => `  const ${name}: typeof cells.${name};`).join("\n")}
}`;

/** Untyped declarations for the few Node APIs that cells can use in a browser. */
const nodeDeclarations = `declare module "node:crypto";
declare const Buffer: any;`;

/** The declaration files for the in-browser TypeScript compiler, by their paths in its virtual file system. */
export async function declarations(): Promise<Readonly<Record<string, string>>> {
  const texts = new Map<string, string>();
  for (const file of [cellGlobals, ...(await entryPoints())]) await addWithImports(file, texts);
  return {
    "/library/language.d.ts": await readFile(join(joinedDeclarations, "typescript", "index.d.ts"), "utf8"),
    "/library/worker.d.ts": await readFile(join(dirname(findCompiler()), "lib.webworker.d.ts"), "utf8"),
    "/library/cells.d.ts": cellDeclarations,
    "/library/node.d.ts": nodeDeclarations,
    ...Object.fromEntries(
      [...texts].map(([file, text]) => [`/course/${relative(distFolder, file).replaceAll("\\", "/")}`, text]),
    ),
  };
}

/** The declaration file of each entry point that cells can import. */
async function entryPoints(): Promise<readonly string[]> {
  const { exports } = JSON.parse(await readFile(join(packageRoot, "package.json"), "utf8")) as {
    readonly exports: Readonly<Record<string, string | { readonly types: string }>>;
  };
  return Object.entries(exports).flatMap(([name, target]) =>
    typeof target === "string" || name === "./vitest" ? [] : [join(packageRoot, target.types)],
  );
}

async function addWithImports(file: string, texts: Map<string, string>): Promise<void> {
  if (texts.has(file) || !existsSync(file)) return;
  const text = await readFile(file, "utf8");
  texts.set(file, text);
  for (const [, path = ""] of text.matchAll(/\b(?:from|import)\s*\(?"(\.[^"]+)"/g)) {
    await addWithImports(join(dirname(file), path.replace(/\.[jt]s$/, ".d.ts")), texts);
  }
}
