import { expect, onTestFinished, test, vi } from "vitest";
import { blockBrowserStorage } from "../browser-storage.ts";
import {
  changeFile,
  changeFolder,
  readFile,
  readFolder,
  isStorageBlocked,
  siteFile,
} from "../../../../src/lab/client/in-browser/storage.ts";

test("files are kept in memory if browser storage is blocked", async () => {
  await blockBrowserStorage();
  // A browser that blocks cookies throws.
  Object.defineProperty(globalThis, "localStorage", { configurable: true, get: () => expect.unreachable() });
  expect(isStorageBlocked()).toBe(true);
  await changeFile("exercises/ballots/ballots.ts", () => ({
    write: { "exercises/ballots/ballots.ts": "// mine", "progress.json": "{}" },
    result: null,
  }));
  expect((await readFile("exercises/ballots/ballots.ts"))?.text).toBe("// mine");
  expect([...(await readFolder("exercises/")).keys()]).toEqual(["exercises/ballots/ballots.ts"]);
  const before = await changeFolder((all) => ({ write: { "progress.json": null }, result: [...all.keys()] }));
  expect(before).toEqual(["exercises/ballots/ballots.ts", "progress.json"]);
  expect(await readFile("progress.json")).toBeUndefined();
});

test("siteFile does not take a sign-in page for an exercise's starter code", async () => {
  vi.stubGlobal("fetch", async () => new Response("<h1>Sign in</h1>"));
  onTestFinished(() => void vi.unstubAllGlobals());
  await expect(siteFile("exercises/ballots/stub.ts")).rejects.toThrow("a web page arrived instead");
});
