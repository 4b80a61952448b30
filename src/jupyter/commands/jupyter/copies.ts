/**
 * Copies the course into the work folder, because JupyterLab saves a notebook in place and must never write to the
 * course's own files.
 */
import { cp, readdir } from "node:fs/promises";
import { dirname, join, relative } from "node:path";
import { catalogue } from "../../../judge/core/index.ts";
import { AccessError, readText, writeAtomically } from "../../../platform/files/index.ts";
import {
  NotebookFormatError,
  readNotebook,
  serializeNotebook,
  type Notebook,
} from "../../../kernel/ipynb/index.ts";
import type { KernelSpec } from "../../../kernel/client/index.ts";
import { packageRoot } from "../../../judge/study/package-root.ts";
import { layOut, linkPackage, updateExercise } from "../../../judge/study/stubs.ts";
import { rewriteLinks } from "./manual-links.ts";
import { isAsHandedOut, updatedCopy } from "../../../lab/server/lessons/jupyter-copy.ts";
import { WorkFolder } from "../../../lab/server/storage/folder.ts";
import type { WorkChange } from "../../../lab/shared/storage/change.ts";
import { withFigures } from "./figures.ts";
import { withStandaloneGames } from "./games.ts";

/** The subfolder of the work folder with JupyterLab's copies of the lessons. The lab keeps its own, in another format. */
export const lessonsFolder = "notebooks";

/** The subfolder with copies of the manual and of the sources that lessons link to. It is replaced on every start. */
const referenceFolder = "reference";

/** JupyterLab opens only files under its root, which is the work folder. */
const referenced = ["docs", "src/protocols", "src/course/scenarios", "src/course/systems"];

export interface Destination {
  readonly work: string;
  readonly exercises: string;
  readonly kernel: Pick<KernelSpec, "name" | "displayName" | "language">;
}

/** Adds the lessons and exercises that are missing, and updates whatever the learner has not changed in the others. */
export async function copyCourse(destination: Destination): Promise<void> {
  const { work, exercises } = destination;
  await copyLessons(destination);
  for (const { slug } of catalogue) {
    await layOut(slug, exercises);
    await updateExercise(slug, exercises);
  }
  await copyReference(destination);
  // tslab looks for both from the notebook's folder, and does not know `console` without Node's types.
  for (const name of ["paxoslab", "@types/node"]) await linkPackage(work, name);
}

async function copyLessons(destination: Destination): Promise<void> {
  const { work, exercises, kernel } = destination;
  const [course, store] = [join(packageRoot, lessonsFolder), new WorkFolder(work, exercises).work];
  for (const name of (await readdir(course)).filter((file) => file.endsWith(".ipynb"))) {
    const path = `${lessonsFolder}/${name}`;
    const lesson = withFigures(withStandaloneGames(await readNotebook(join(course, name))));
    const cells = lesson.cells.map((cell) =>
      cell.cell_type === "markdown"
        ? { ...cell, source: withLocalLinks(path, cell.source, destination) }
        : cell,
    );
    const outcome = await store.change(path, (change) =>
      updateCopy(change, path, { ...lesson, cells }, kernel),
    );
    if (outcome instanceof Error) reportUnreadable(outcome, store.files.place(path));
    else if (outcome !== null)
      console.log(
        `Updated ${name} and kept your work in it. The earlier copy is ${store.files.place(outcome)}.`,
      );
  }
}

/** @returns the path of the backup if one was needed, or why the copy has to be left as it is. */
function updateCopy(
  change: WorkChange,
  path: string,
  lesson: Notebook,
  kernel: Destination["kernel"],
): string | Error | null {
  let copy: Notebook | null;
  try {
    copy = change.notebook(path);
  } catch (error) {
    return error as Error;
  }
  const merged = updatedCopy(copy, lesson);
  if (merged !== null && copy !== null && !isAsHandedOut(copy))
    return change.replace(path, withKernel(merged, kernel));
  const { name } = (copy?.metadata["kernelspec"] ?? {}) as { readonly name?: unknown };
  if (merged !== null || name !== kernel.name)
    change.write(path, serializeNotebook(withKernel(merged ?? copy!, kernel)));
  return null;
}

function reportUnreadable(error: Error, file: string): void {
  const isDamaged = error instanceof NotebookFormatError;
  const message = isDamaged ? file + error.message.slice(error.path.length) : error.message;
  const advice = error instanceof AccessError ? "" : " Move the file away to get a new copy of the lesson.";
  process.stderr.write(`paxoslab: ${message}${advice}\n`);
}

async function copyReference(destination: Destination): Promise<void> {
  for (const path of referenced) {
    const [original, copy] = [join(packageRoot, path), join(destination.work, referenceFolder, path)];
    await cp(original, copy, { recursive: true });
    for (const name of (await readdir(original, { recursive: true })).filter((file) =>
      file.endsWith(".md"),
    )) {
      const page = `${path}/${name.replaceAll("\\", "/")}`;
      await writeAtomically(
        join(copy, name),
        withLocalLinks(page, await readText(join(original, name)), destination),
      );
    }
  }
}

/** Points a page's links at the learner's copies. @param page its path in the repository. */
function withLocalLinks(page: string, markdown: string, destination: Destination): string {
  const from = dirname(copyOf(page, destination)!);
  return rewriteLinks(page, markdown, (path) => {
    const copy = copyOf(path, destination);
    return copy && (encodeURI(relative(from, copy).replaceAll("\\", "/")) || ".");
  });
}

/** Where the learner finds a file of the repository, or null if it is not copied. An exercise's folder stands for its task. */
function copyOf(path: string, { work, exercises }: Destination): string | null {
  const [, slug, file = "README.md"] = /^exercises\/([\w-]+)(?:\/(.+))?$/.exec(path) ?? [];
  if (slug !== undefined) return join(exercises, slug, file);
  if (/^notebooks(?:\/[^/]+\.ipynb)?$/.test(path)) return join(work, path);
  const isReferenced = referenced.some((folder) => `${path}/`.startsWith(`${folder}/`));
  return isReferenced ? join(work, referenceFolder, path) : null;
}

function withKernel(notebook: Notebook, { name, displayName, language }: Destination["kernel"]): Notebook {
  const kernelspec = { display_name: displayName, language, name };
  return { ...notebook, metadata: { ...notebook.metadata, kernelspec } };
}
