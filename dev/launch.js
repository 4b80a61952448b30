// @ts-check
// Runs a script or a tool of this clone after checking the version of Node and the installation:
//
//   node dev/launch.js dev/build.ts        a file, after any options for Node
//   node dev/launch.js vitest run          the command of a development dependency
//
// All npm scripts start here. This file is plain JavaScript, because an old Node cannot load TypeScript.
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { exitIfNodeIsOld, unavailableExitCode } from "../src/platform/runtime/node-version.js";

exitIfNodeIsOld();
const { runInstead } = await import("../src/platform/runtime/node.ts");
const { findManifest, incompleteInstallation } = await import("../src/platform/runtime/installation.ts");

const problem =
  findManifest("rolldown") === undefined
    ? "The development dependencies are not installed: run npm ci --include=dev."
    : incompleteInstallation(["rolldown"]);
if (problem !== undefined) {
  process.stderr.write(`paxoslab: ${problem}\n`);
  process.exit(unavailableExitCode);
}

const args = process.argv.slice(2);
const [name = ""] = args;
const tool = /^[a-z]+$/.test(name) ? findManifest(name) : undefined;
if (tool !== undefined) args[0] = join(dirname(tool), JSON.parse(readFileSync(tool, "utf8")).bin[name]);
process.exitCode = await runInstead(process.execPath, args);
