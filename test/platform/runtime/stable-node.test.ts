import { readFileSync, realpathSync, rmSync, statSync, utimesSync } from "node:fs";
import { join } from "node:path";
import envPaths from "env-paths";
import { afterEach, expect, it, vi } from "vitest";
import { nodeCache } from "../../../src/platform/runtime/fallback-node.js";
import { stableNodePath } from "../../../src/platform/runtime/stable-node.ts";
import { folderOfTest, writeFiles } from "../../support/folders.ts";
import { needsPosix } from "../../support/needs.ts";

afterEach(() => vi.unstubAllEnvs());

it("nodeCache defaults to a folder in paxoslab's cache", () => {
  vi.stubEnv("PAXOSLAB_NODE_CACHE", "");
  expect(nodeCache()).toBe(join(envPaths("paxoslab", { suffix: "" }).cache, "node"));
});

it("a kernel specification keeps working after the cache with the fallback Node is cleared", () => {
  const cache = writeFiles(realpathSync(folderOfTest()), { "v24/bin/node": "binary" });
  vi.stubEnv("PAXOSLAB_NODE_CACHE", cache);
  const spec = folderOfTest();
  const [first, second] = [1, 2].map(() => stableNodePath(spec, join(cache, "v24/bin/node")));
  rmSync(cache, { recursive: true });
  expect(second).toBe(first);
  expect(readFileSync(first!, "utf8")).toBe("binary");
});

it("stableNodePath leaves an identical copy alone, and replaces a different one", () => {
  const cache = writeFiles(realpathSync(folderOfTest()), { "v24/node": "old", "v26/node": "new" });
  vi.stubEnv("PAXOSLAB_NODE_CACHE", cache);
  const spec = folderOfTest();
  const copy = stableNodePath(spec, join(cache, "v24/node"));
  utimesSync(copy, 1, 1);
  stableNodePath(spec, join(cache, "v24/node"));
  expect(statSync(copy).mtimeMs).toBe(1_000);
  expect(readFileSync(stableNodePath(spec, join(cache, "v26/node")), "utf8")).toBe("new");
});

it.each([
  ["Cellar/node@24/24.9.0_1/bin/node", "opt/node@24/bin/node"],
  ["snap/node/10653/bin/node", "snap/node/current/bin/node"],
  ["usr/bin/node", "usr/bin/node"],
])("stableNodePath maps %s to %s, which survives an upgrade", needsPosix, (running, stored) => {
  const root = writeFiles(folderOfTest(), { [running]: "", [stored]: "" });
  expect(stableNodePath(folderOfTest(), join(root, running))).toBe(join(root, stored));
});
