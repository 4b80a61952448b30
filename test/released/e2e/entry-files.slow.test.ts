/** Kernel specs, JupyterHub's configuration, scripts and npm's links store the paths of these files. */
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { expect, it } from "vitest";
import { root } from "../../../dev/places.ts";
import manifest from "../../../package.json" with { type: "json" };
import { ownSpec } from "../../../src/kernel/client/index.ts";
import { newSession } from "../../kernel/e2e/session.ts";

it.each(["dist/kernel/main.js", "dist/notebook/kernel/main.js"])(
  "a kernel spec that starts %s runs a cell",
  async (file) => {
    const argv = [process.execPath, join(root, file), "{connection_file}"];
    const session = await newSession({ spec: { ...ownSpec(), argv } });
    const { shown } = await session.run("const answer: number = 6 * 7; answer");
    expect(shown.at(-1)?.[1]).toMatchObject({ "text/plain": expect.stringContaining("42") });
  },
);

it.each(["dist/cli/bin.js", "dist/programs/cli/bin.js", "dist/programs/cli/kernel-bin.js"])(
  "%s prints the version",
  (file) => {
    expect(execFileSync(process.execPath, [join(root, file), "--version"], { encoding: "utf8" })).toContain(
      manifest.version,
    );
  },
);
