import { existsSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { describeFileError, readText } from "../../../platform/files/index.ts";
import { HttpError } from "../http.ts";

/**
 * The Markdown of a notebook's written deck, which is `slides/NAME.md` in the work folder, or else beside the notebook.
 *
 * @returns null if there is none.
 * @throws HttpError if it cannot be read.
 */
export async function readSlides(notebook: string, workFolder?: string): Promise<string | null> {
  const folders = [...(workFolder === undefined ? [] : [workFolder]), dirname(notebook)];
  const file = folders
    .map((folder) => join(folder, "slides", `${basename(notebook, ".ipynb")}.md`))
    .find(existsSync);
  if (file === undefined) return null;
  return readText(file).catch((error: unknown) => {
    throw new HttpError(500, `${file} cannot be read: ${describeFileError(error)}.`);
  });
}
