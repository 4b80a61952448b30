import { readFile, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it } from "vitest";
import { describeFileError } from "../../src/platform/files/index.ts";

const errorMessageOf = (attempt: Promise<unknown>): Promise<string> =>
  attempt.then(() => "none", describeFileError);

it("describeFileError explains common file system errors", async () => {
  expect(await errorMessageOf(readFile(join(tmpdir(), "no-such-folder-at-all/x")))).toMatchInlineSnapshot(
    `"no such file or folder"`,
  );
  expect(await errorMessageOf(readFile(tmpdir()))).toBe("it is a folder");
  expect(await errorMessageOf(writeFile(join(import.meta.filename, "x"), ""))).toBe(
    process.platform === "win32" ? "no such file or folder" : "part of its path is a file, not a folder",
  );
});

it("describeFileError falls back to the message of an unknown error", () => {
  expect(describeFileError(new Error("The dog ate it."))).toBe("The dog ate it.");
});
