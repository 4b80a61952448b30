/** Downloads the real package of each platform, with the real npm and its configured registry. */
import { spawnSync } from "node:child_process";
import { expect, it } from "vitest";
import { nodePackages } from "../../../src/platform/runtime/fallback-node.js";
import { folderOfTest } from "../../support/folders.ts";
import { needsPosix } from "../../support/needs.ts";

const module = new URL("../../../src/platform/runtime/fallback-node.js", import.meta.url).href;
const here = `${process.platform}-${process.arch}`;

/** Calls `fallbackNode` in a process that claims to run on the given platform. */
function downloadFor(target: string) {
  const [platform, arch] = target.split("-");
  const program = `
    Object.defineProperties(process, { platform: { value: "${platform}" }, arch: { value: "${arch}" } });
    const { fallbackNode } = await import("${module}");
    process.stdout.write(fallbackNode());`;
  // On Windows, npm is looked for in the `node_modules` of each folder of the PATH.
  const modules = spawnSync("npm", ["root", "--global"], { encoding: "utf8" }).stdout.trim();
  // Linux hands a binary that it cannot run to `sh`, whose redirections create files in the working directory.
  const cwd = folderOfTest();
  const env = {
    ...process.env,
    PAXOSLAB_NODE_CACHE: cwd,
    PATH: `${process.env["PATH"]}:${modules}/..`,
  };
  return spawnSync(process.execPath, ["--input-type=module", "--eval", program], {
    cwd,
    env,
    encoding: "utf8",
  });
}

it("the pinned Node of this platform runs", needsPosix, () => {
  const { stdout: node, stderr } = downloadFor(here);
  expect(node, stderr).toMatch(/node$/);
  expect(spawnSync(node, ["--version"], { encoding: "utf8" }).stdout).toBe(
    `v${nodePackages[here]!.version}\n`,
  );
});

// Starting the binary is the last step, after unpacking and the checksum. An emulator such as Rosetta may even run it.
it.each(Object.keys(nodePackages).filter((target) => target !== here))(
  "the pinned Node of %s is unpacked and has its checksum",
  needsPosix,
  (target) => {
    const { status, stderr } = downloadFor(target);
    expect(status === 0 || stderr.includes("does not run on this system"), stderr).toBe(true);
  },
);
