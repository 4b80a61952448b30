import fs from "node:fs/promises";
import { syncBuiltinESMExports } from "node:module";
import { join } from "node:path";
import { afterEach, expect, it, vi } from "vitest";
import { noTerminal } from "../../../../src/judge/commands/learn/run.ts";
import { SaveWatcher } from "../../../../src/judge/commands/learn/save-watcher.ts";
import { folderOfTest } from "../../../support/folders.ts";

afterEach(() => {
  vi.restoreAllMocks();
  syncBuiltinESMExports();
});

it("SaveWatcher retries while an editor has the file locked (EBUSY)", async () => {
  const file = join(folderOfTest(), "acceptor.ts");
  await fs.writeFile(file, "1;\n");
  const saved = Promise.withResolvers<void>();
  const saves = new SaveWatcher(saved.resolve, saved.reject);
  await saves.watch(file);

  const held = Object.assign(new Error("EBUSY: resource busy or locked"), { code: "EBUSY" });
  const open = vi.spyOn(fs, "open").mockRejectedValueOnce(held).mockRejectedValueOnce(held);
  syncBuiltinESMExports();
  await fs.writeFile(file, "2;\n");
  await saved.promise;
  saves.stop();
  expect(open).toHaveBeenCalledTimes(3);
});

it("noTerminal suggests Windows Terminal and winpty only in Git Bash on Windows", () => {
  const inGitBash = noTerminal({ MSYSTEM: "MINGW64" }, "win32");
  expect(inGitBash).toMatchInlineSnapshot(
    `""paxoslab learn" needs an interactive terminal. To check an exercise once, run "paxoslab check acceptor". Git Bash does not provide such a terminal: open Windows Terminal, or run winpty npx.cmd paxoslab learn."`,
  );
  expect(noTerminal({}, "win32")).not.toContain("winpty");
  expect(noTerminal({ MSYSTEM: "MINGW64" }, "linux")).not.toContain("winpty");
});
