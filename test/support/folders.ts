import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, onTestFinished } from "vitest";

/** An empty folder for all tests of the file or group that calls this. It goes after the last of them. */
export const folderOfSuite = (): string => emptyFolder(afterAll);

/** An empty folder that goes after the running test. Call it in a test, or in `beforeEach`. */
export const folderOfTest = (): string => emptyFolder(onTestFinished);

/** Writes files, by their paths in the folder. @returns the folder. */
export function writeFiles(folder: string, files: Readonly<Record<string, string>>): string {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}

function emptyFolder(atEnd: (remove: () => Promise<void>) => void): string {
  const folder = mkdtempSync(join(tmpdir(), "test-"));
  // On Windows, a program that has just ended may hold its files for a moment.
  atEnd(async () => rm(folder, { recursive: true, force: true, maxRetries: 5 }));
  return folder;
}
