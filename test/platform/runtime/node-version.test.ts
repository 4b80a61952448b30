import { spawnSync } from "node:child_process";
import { describe, expect, it } from "vitest";
import { root } from "../../../dev/places.ts";

/** Runs a program on a Node that claims to have the given version. */
function runOn(version: string, args: readonly string[]) {
  const claim = `data:text/javascript,Object.defineProperty(process.versions,"node",{value:"${version}"})`;
  return spawnSync(process.execPath, ["--import", claim, ...args], { cwd: root, encoding: "utf8" });
}

describe("the check of Node's version", () => {
  const programs = ["src/cli/bin.ts", "src/kernel/commands/kernel-bin.ts", "dev/launch.js"];

  it.each([...programs, "dev/install.js"])("%s refuses Node 25, and says what to install", (program) => {
    expect(runOn("25.9.0", [program, "--version"])).toMatchObject({
      status: 69,
      stdout: "",
      stderr: "paxoslab: Node 25.9.0 is too old: install Node 26 or later from https://nodejs.org.\n",
    });
  });

  it.each(programs)("%s accepts Node 26.0", (program) => {
    expect(runOn("26.0.0", [program, "--version"])).toMatchObject({ status: 0, stderr: "" });
  });
});
