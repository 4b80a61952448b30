import { existsSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { writeAtomically as replaceFile, fileLimits, readBytes, readText, reasonOf } from "../files/index.ts";
import { NotebookFileError, NotebookFormatError, parseNotebook, type OnRepair } from "./parse.ts";
import { serializeNotebook } from "./serialize.ts";
import type { Translation } from "./lesson.ts";
import type { Notebook, OtherLanguage } from "./types.ts";

/** @throws NotebookFileError, NotebookFormatError */
export async function readNotebook(path: string, onRepair?: OnRepair): Promise<Notebook> {
  const bytes = await readBytes(path, fileLimits.notebook).catch((error: NodeJS.ErrnoException) => {
    throw new NotebookFileError(path, whyUnreadable(error), { cause: error });
  });
  return parseNotebook(decode(bytes, path), path, onRepair);
}

/** Notebooks are UTF-8. Some Windows programs write UTF-16 with a byte order mark. */
function decode(bytes: Buffer, path: string): string {
  const encoding = { fffe: "utf-16le", feff: "utf-16be" }[bytes.toString("hex", 0, 2)] ?? "utf-8";
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    throw new NotebookFormatError(path, "is not text in UTF-8, so it is not a notebook; save it as UTF-8");
  }
}

function whyUnreadable(error: NodeJS.ErrnoException): string {
  switch (error.code ?? "") {
    case "ENOENT":
    case "ENOTDIR":
      return "does not exist";
    case "EISDIR":
      return "is a folder, and no notebook (*.ipynb) lies directly in it";
    case "ELOOP":
      return "is a link that leads back to itself";
    case "EACCES":
    case "EPERM":
      return "may not be read by this user";
    default:
      return `cannot be read: ${reasonOf(error)}`;
  }
}

/** Replaces the file atomically, so that no reader sees half a notebook. */
export async function writeNotebook(path: string, notebook: Notebook): Promise<void> {
  let text: string;
  try {
    text = serializeNotebook(notebook);
  } catch (cause) {
    if (!(cause instanceof RangeError)) throw cause;
    const why = `cannot be written: its outputs are too large for one file; ${fileLimits.notebook.advice}`;
    throw new NotebookFileError(path, why, { cause });
  }
  await writeAtomically(path, text);
}

/** @throws NotebookFileError */
export async function writeAtomically(path: string, text: string): Promise<void> {
  try {
    await replaceFile(path, text);
  } catch (error) {
    throw new NotebookFileError(path, `cannot be written: ${(error as Error).message}`, { cause: error });
  }
}

/**
 * Reads `hinglish/02-single-decree.md`, which lies beside `02-single-decree.ipynb`. Before each text stands the id of its
 * cell and the digest of the English text: `<!-- title 1f2e3d4c -->`.
 *
 * @returns an empty map if there is no such file.
 */
export async function readTranslation(lesson: string, language: OtherLanguage): Promise<Translation> {
  return readTranslationFile(join(dirname(lesson), language, `${basename(lesson, ".ipynb")}.md`));
}

/** Reads one file of translated texts. @throws NotebookFileError */
export async function readTranslationFile(file: string): Promise<Translation> {
  if (!existsSync(file)) return new Map();
  const text = await readText(file).catch((error: unknown) => {
    throw new NotebookFileError(file, `cannot be read: ${reasonOf(error)}`, { cause: error });
  });
  const [, ...parts] = text.split(marker);
  const count = parts.length / 3;
  return new Map(
    Array.from({ length: count }, (_, nth) => {
      const [id = "", of = "", text = ""] = parts.slice(3 * nth, 3 * nth + 3);
      return [id, { of, text: text.trim() }];
    }),
  );
}

const marker = /^<!-- (\S+) ([0-9a-f]{8}) -->$/m;
