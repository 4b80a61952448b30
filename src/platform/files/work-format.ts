/** The envelope of a work file, which holds all of a learner's files by their paths. */
import { fileLimits, requireCount, requireJsonLimits } from "./limits.ts";

export const workFormat = "paxoslab work";

export const maxWorkFiles = 20_000;

/** @throws Error if the text is not a work file. */
export function parseWorkFile(
  text: string,
  name: string,
): { readonly files: Readonly<Record<string, unknown>>; readonly versions: unknown } {
  requireJsonLimits(name, text, fileLimits.workFile);
  const { format: found, version: formatVersion, files, versions } = parseJson(text);
  if (found !== workFormat || typeof files !== "object" || files === null) {
    throw new Error("This is not a Paxos Lab work file.");
  }
  if (formatVersion !== 1)
    throw new Error("This work file was saved by a newer version of Paxos Lab. Update Paxos Lab to open it.");
  requireCount(name, Object.keys(files).length, maxWorkFiles, "files");
  return { files: files as Readonly<Record<string, unknown>>, versions };
}

function parseJson(text: string): Readonly<Record<string, unknown>> {
  try {
    return (JSON.parse(text) ?? {}) as Readonly<Record<string, unknown>>;
  } catch (cause) {
    // The file was truncated, for example by a full disk.
    if (text.includes(`"${workFormat}"`))
      throw new Error(
        "This work file is damaged and cannot be opened. Save it again on the device that it came from.",
        {
          cause,
        },
      );
    return {};
  }
}
