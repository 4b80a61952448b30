import { join } from "node:path";
import { expect, it } from "vitest";
import { stableNodePath } from "../../../src/platform/runtime/stable-node.ts";
import { folderOfTest, writeFiles } from "../../support/folders.ts";
import { needsPosix } from "../../support/needs.ts";

it.each([
  ["Cellar/node@26/26.9.0_1/bin/node", "opt/node@26/bin/node"],
  ["snap/node/10653/bin/node", "snap/node/current/bin/node"],
  ["usr/bin/node", "usr/bin/node"],
])("stableNodePath maps %s to %s, which survives an upgrade", needsPosix, (running, stored) => {
  const root = writeFiles(folderOfTest(), { [running]: "", [stored]: "" });
  expect(stableNodePath(join(root, running))).toBe(join(root, stored));
});
