import { execFileSync } from "node:child_process";
import { truncate, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { Readable } from "node:stream";
import { beforeEach, describe, expect, it } from "vitest";
import {
  fileLimits,
  readBytes,
  readText,
  readTextSync,
  requireJsonLimits,
} from "../../../src/platform/files/index.ts";
import { readLines } from "../../../src/platform/files/lines.ts";
import { folderOfTest } from "../../support/folders.ts";
import { needsPosix } from "../../support/needs.ts";

const megabyte = 2 ** 20;
const list = { kind: "a list", bytes: 3 * megabyte, allowsPipes: true };

let file: string;
beforeEach(() => void (file = join(folderOfTest(), "list")));

async function writeZeros(size: number): Promise<void> {
  await writeFile(file, "");
  await truncate(file, size);
}

it("readText reports a missing file with “File not found” and ENOENT", async () => {
  const notFound = { message: `File not found: ${file}`, code: "ENOENT" };
  await expect(readText(file)).rejects.toMatchObject(notFound);
  expect(() => readTextSync(file)).toThrow(expect.objectContaining(notFound));
});

describe("file size limits", () => {
  it.each([0, 1, list.bytes])("readBytes accepts %d bytes", async (size) => {
    await writeZeros(size);
    expect((await readBytes(file, list)).length).toBe(size);
  });

  it.each([
    [list.bytes + 1, "it is 4 MB, and the limit for a list is 3 MB"],
    [700 * megabyte, "it is 700 MB, and the limit for a list is 3 MB"],
  ])("readBytes rejects %d bytes", async (size, reason) => {
    await writeZeros(size);
    await expect(readBytes(file, list)).rejects.toThrow(`${file} cannot be read: ${reason}.`);
  });

  it("readText has a default limit of 16 MB", async () => {
    await writeZeros(17 * megabyte);
    await expect(readText(file)).rejects.toThrow("the limit for a text file is 16 MB");
    expect(() => readTextSync(file)).toThrow("the limit for a text file is 16 MB");
  });
});

describe("pipes and devices", needsPosix, () => {
  it.each([5, 4_096, 2 * megabyte + 5])("readBytes reads all %d bytes from a pipe", async (size) => {
    execFileSync("mkfifo", [file]);
    const sent = Buffer.alloc(size, "0123456");
    let start = "";
    const reading = readBytes(file, list, (bytes) => void (start = bytes.toString("utf8", 0, 5)));
    await writeFile(file, sent);
    expect((await reading).equals(sent)).toBe(true);
    expect(start).toBe("01234");
  });

  it("readBytes stops reading an endless device at the limit", async () => {
    await expect(readBytes("/dev/zero", list)).rejects.toThrow(
      "it is larger than 3 MB, the limit for a list",
    );
  });

  it("readText rejects a pipe instead of blocking", async () => {
    execFileSync("mkfifo", [file]);
    await expect(readText(file)).rejects.toThrow("it is a pipe or a device, not a regular file");
    expect(() => readTextSync(file)).toThrow("it is a pipe or a device, not a regular file");
  });
});

describe("the limits on JSON files", () => {
  const check =
    (text: string, values = 1_000) =>
    () =>
      requireJsonLimits("a.json", text, { ...list, values });

  it("allow 500 levels of nesting, but not 501", () => {
    expect(check("[".repeat(500) + "]".repeat(500))).not.toThrow();
    expect(check("[".repeat(501) + "]".repeat(501))).toThrow(
      "a.json cannot be read: it exceeds the limit of 500 levels of nesting.",
    );
  });

  it("reject too many values", () => {
    expect(check('{"a": [1, 2]}', 4)).not.toThrow();
    expect(check('{"a": [1, 2, 3]}', 4)).toThrow("it exceeds the limit of 4 values");
  });

  it("do not count brackets inside strings as nesting", () => {
    const brackets = "[".repeat(600);
    expect(check(JSON.stringify([`"${brackets}`, "\\", brackets]))).not.toThrow();
    expect(check(`["\\\\", ${brackets}`)).toThrow("500 levels of nesting");
  });
});

describe("readLines", () => {
  it("handles chunks that are split anywhere, even inside a character", async () => {
    const chunks = [...Buffer.from("café\r\n\nchai")].map((byte) => Buffer.of(byte));
    expect(await Array.fromAsync(readLines(Readable.from(chunks), "The input"))).toEqual([
      "café",
      "",
      "chai",
    ]);
  });

  it("rejects a line longer than 64 MB", async () => {
    const chunks = Array<Buffer>(fileLimits.line.bytes / megabyte + 1).fill(Buffer.alloc(megabyte));
    await expect(Array.fromAsync(readLines(Readable.from(chunks), "The input"))).rejects.toThrow(
      "The input cannot be read: one of its lines exceeds the limit of 64 MB.",
    );
  });
});
