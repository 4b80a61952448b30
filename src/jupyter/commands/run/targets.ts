import { existsSync, readdirSync, statSync } from "node:fs";
import { access, constants } from "node:fs/promises";
import { basename, dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { makeFolder, describeFileError } from "../../../platform/files/index.ts";
import type { Parameter, OtherLanguage } from "../../../kernel/ipynb/index.ts";
import { formerNames } from "../../../lab/shared/former-names.ts";
import { expandPatterns, badUsage, CliError, rejectOverwriting } from "../../../platform/command/index.ts";
import { runExitCode } from "../exit-codes.ts";

export interface RunFlags {
  readonly kernel: string;
  readonly out?: string;
  readonly html?: true;
  readonly execute: boolean;
  readonly allowErrors?: true;
  readonly facts?: true;
  readonly inPlace?: true;
  /** In seconds. */
  readonly timeout?: number;
  readonly parameter?: readonly Parameter[];
  readonly lang?: "english" | OtherLanguage;
}

/** A notebook to run, and where its results go, if anywhere. */
export interface Job {
  /** The path as the user gave it. */
  readonly source: string;
  /** Where to write the executed notebook. */
  readonly notebook?: string;
  readonly page?: string;
}

/** Plans the output paths before anything runs. @throws CliError if a source or another result would be overwritten. */
export async function planTargets(files: readonly string[], flags: RunFlags): Promise<readonly Job[]> {
  if (!flags.execute && !flags.html) throw badUsage("--no-execute writes only the HTML page. Add --html.");
  if (flags.html && flags.out === undefined && !flags.inPlace) {
    throw badUsage(
      "--html needs an output location. Add --out DIR, or --in-place to write beside the notebook.",
    );
  }
  const sources = [...new Map(files.map((file) => [resolve(file), file])).values()];
  const jobs = sources.map((source) => jobFor(source, flags));
  const outputs = jobs.flatMap(({ source: name, notebook, page }) => [
    { name, path: notebook, mayReplace: flags.inPlace ? [name] : [] },
    { name, path: page },
  ]);
  await rejectOverwriting(
    outputs,
    () => sources,
    "Choose another --out folder, or use --in-place to update each notebook.",
  );
  if (flags.out !== undefined) await requireFolder(flags.out);
  return jobs;
}

/** Checks the output folder first, so that a run of several minutes is not wasted. */
async function requireFolder(folder: string): Promise<void> {
  try {
    makeFolder(folder);
    await access(folder, constants.W_OK);
  } catch (error) {
    const message = `${folder} cannot be written: ${describeFileError(error)}. Choose another folder with --out.`;
    throw new CliError(message, runExitCode.file, { cause: error });
  }
}

function jobFor(source: string, flags: RunFlags): Job {
  const folder = flags.inPlace ? dirname(source) : flags.out;
  if (folder === undefined) return { source };
  const notebook = flags.inPlace ? source : join(folder, basename(source));
  if (!flags.html) return { source, notebook };
  return {
    source,
    ...(flags.execute && { notebook }),
    page: join(folder, `${basename(source, ".ipynb")}.html`),
  };
}

/** The notebooks to run: expands patterns and folders. */
export async function resolveNotebooks(
  paths: readonly string[],
  { inPlace }: Pick<RunFlags, "inPlace"> = {},
): Promise<readonly string[]> {
  return (await expandPatterns(paths)).flatMap((path) => {
    // With --in-place, a name never resolves to a packaged lesson, which must not be overwritten.
    if (!existsSync(path)) return [(!inPlace && findLesson(basename(path, ".ipynb"))) || path];
    const notebooks = notebooksIn(path);
    // A notebook file is kept as it is. So is a folder without notebooks, which is reported as an error later.
    return notebooks.length === 0 ? [path] : notebooks;
  });
}

/** Finds a packaged lesson by its name or a unique prefix, such as `01-bmc-meeting` or `01`. */
function findLesson(name: string): string | undefined {
  const current = notebooksIn(lessons).map((path) => ({ slug: basename(path, ".ipynb"), path }));
  const named = [
    ...current.map(({ slug, path }) => [slug, path] as const),
    ...[...formerNames(current)].map(([slug, { path }]) => [slug, path] as const),
  ];
  const starting = named.filter(([slug]) => slug.startsWith(name));
  // Prefer an exact lesson number, so that `06` is not ambiguous between lessons 06 and 06b.
  const numbered = starting.filter(([slug]) => slug.startsWith(`${name}-`));
  const matching = new Set((numbered.length > 0 ? numbered : starting).map(([, path]) => path));
  return name.length > 1 && matching.size === 1 ? [...matching][0] : undefined;
}

const lessons = fileURLToPath(new URL("../../../../notebooks", import.meta.url));

function notebooksIn(path: string): readonly string[] {
  if (!existsSync(path) || !statSync(path).isDirectory()) return [];
  const names = readdirSync(path).filter((name) => /\.ipynb$/i.test(name) && !name.startsWith("."));
  return names.sort().map((name) => join(path, name));
}
