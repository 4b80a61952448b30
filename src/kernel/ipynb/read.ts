import { existsSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import {
  writeAtomically as replaceFile,
  fileLimits,
  readBytes,
  readText,
  describeFileError,
  isNotFound,
} from "../../platform/files/index.ts";
import { NotebookFileError, NotebookFormatError, parseNotebook, type OnRepair } from "./parse.ts";
import { serializeNotebook } from "./serialize.ts";
import type { Translation } from "./lesson.ts";
import type { Notebook, OtherLanguage } from "./types.ts";

/** @throws NotebookFileError, NotebookFormatError */
export async function readNotebook(path: string, onRepair?: OnRepair): Promise<Notebook> {
  const bytes = await readBytes(path, fileLimits.notebook).catch((error: NodeJS.ErrnoException) => {
    const message = isNotFound(error) ? error.message : `${path} ${describeUnreadable(error)}.`;
    throw new NotebookFileError(path, message, { cause: error });
  });
  return parseNotebook(decode(bytes, path), path, onRepair);
}

/** Notebooks are UTF-8. Some Windows programs write UTF-16 with a byte order mark. */
function decode(bytes: Buffer, path: string): string {
  const encoding = { fffe: "utf-16le", feff: "utf-16be" }[bytes.toString("hex", 0, 2)] ?? "utf-8";
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    throw new NotebookFormatError(path, "is not valid UTF-8, which notebooks must be; save it as UTF-8");
  }
}

function describeUnreadable(error: NodeJS.ErrnoException): string {
  switch (error.code ?? "") {
    case "EISDIR":
      return "is a folder with no notebooks (*.ipynb) directly inside it";
    case "ELOOP":
      return "is a symbolic link that points back to itself";
    default:
      return `cannot be read: ${describeFileError(error)}`;
  }
}

/** Replaces the file atomically, so that no reader sees half a notebook. */
export async function writeNotebook(path: string, notebook: Notebook): Promise<void> {
  let text: string;
  try {
    text = serializeNotebook(notebook);
  } catch (cause) {
    if (!(cause instanceof RangeError)) throw cause;
    const message = `${path} cannot be written: its outputs are too large for one file; ${fileLimits.notebook.advice}.`;
    throw new NotebookFileError(path, message, { cause });
  }
  await writeAtomically(path, text);
}

/** @throws NotebookFileError */
export async function writeAtomically(path: string, text: string): Promise<void> {
  try {
    await replaceFile(path, text);
  } catch (error) {
    throw new NotebookFileError(path, `${path} cannot be written: ${describeFileError(error)}.`, {
      cause: error,
    });
  }
}

/**
 * Reads the translation of a lesson, such as `hinglish/02-single-decree.md` next to `02-single-decree.ipynb`. Each
 * translated cell is preceded by its id and the digest of its English source: `<!-- title 1f2e3d4c -->`.
 *
 * @returns an empty map if the file does not exist.
 */
export async function readTranslation(lesson: string, language: OtherLanguage): Promise<Translation> {
  return readTranslationFile(join(dirname(lesson), language, `${basename(lesson, ".ipynb")}.md`));
}

/**
 * Reads one translation file.
 *
 * @throws NotebookFileError
 */
export async function readTranslationFile(file: string): Promise<Translation> {
  if (!existsSync(file)) return new Map();
  const text = await readText(file).catch((error: unknown) => {
    throw new NotebookFileError(file, `${file} cannot be read: ${describeFileError(error)}.`, {
      cause: error,
    });
  });
  const [, ...parts] = text.split(marker);
  const count = parts.length / 3;
  return new Map(
    Array.from({ length: count }, (_, index) => {
      const [id = "", of = "", text = ""] = parts.slice(3 * index, 3 * index + 3);
      return [id, { of, text: text.trim() }];
    }),
  );
}

const marker = /^<!-- (\S+) ([0-9a-f]{8}) -->$/m;
