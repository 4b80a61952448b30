import fs from "node:fs";
import { readdir, readFile, writeFile, stat } from "node:fs/promises";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import {
  retryWhileLocked,
  writeAtomically,
  makeFolder,
  isSamePath,
} from "../../../src/platform/files/index.ts";
import { folderOfTest } from "../../support/folders.ts";
import { needsLinux } from "../../support/needs.ts";

let folder: string;
beforeEach(() => void (folder = folderOfTest()));
afterEach(() => void vi.restoreAllMocks());

const refusal = (code: string): Error => Object.assign(new Error(`${code}: held`), { code });

/** Fails `times` times as Windows does for a file that another program has open. */
function heldFor(times: number, code: string): () => Promise<string> {
  let left = times;
  return async () => {
    if (left-- > 0) throw refusal(code);
    return "done";
  };
}

it.each(["EBUSY", "EPERM", "EACCES"])(
  "retryWhileLocked retries on %s until the file is free",
  async (code) => {
    expect(await retryWhileLocked(heldFor(3, code))).toBe("done");
  },
);

it("retryWhileLocked gives up after about a second and rethrows the error", async () => {
  const start = performance.now();
  await expect(retryWhileLocked(heldFor(Infinity, "EBUSY"))).rejects.toThrow("EBUSY: held");
  expect(performance.now() - start).toBeGreaterThan(900);
});

it("retryWhileLocked does not retry on ENOSPC", async () => {
  const work = vi.fn<() => Promise<string>>(heldFor(1, "ENOSPC"));
  await expect(retryWhileLocked(work)).rejects.toThrow("ENOSPC");
  expect(work).toHaveBeenCalledOnce();
});

it("writeAtomically replaces a file that is briefly locked", async () => {
  const file = join(folder, "progress.json");
  await writeFile(file, "old");
  vi.spyOn(fs, "rename").mockImplementationOnce((_from, _to, done) => done(refusal("EPERM")));
  await writeAtomically(file, "new");
  expect(await readFile(file, "utf8")).toBe("new");
  expect(await readdir(folder)).toEqual(["progress.json"]);
});

it("makeFolder creates a folder and its parents, and accepts an existing one", async () => {
  const path = join(folder, "a/b/c");
  makeFolder(path);
  makeFolder(path);
  expect((await stat(path)).isDirectory()).toBe(true);
});

it("makeFolder throws if a file is in the way", async () => {
  await writeFile(join(folder, "file"), "");
  expect(() => makeFolder(join(folder, "file"))).toThrow("EEXIST");
  expect(() => makeFolder(join(folder, "file/inside"))).toThrow(
    process.platform === "win32" ? "ENOENT" : "ENOTDIR",
  );
});

it("makeFolder throws instead of hanging under /proc", needsLinux, () => {
  expect(() => makeFolder("/proc/results/today")).toThrow("ENOENT");
});

it("isSamePath ignores the case of the drive letter only", () => {
  expect(isSamePath("c:\\course\\Own.ts", "C:\\course\\Own.ts")).toBe(true);
  expect(isSamePath("C:\\course\\own.ts", "C:\\course\\Own.ts")).toBe(false);
  expect(isSamePath("C:\\course", "D:\\course")).toBe(false);
  expect(isSamePath("/course/own.ts", "/Course/own.ts")).toBe(false);
});
