// @ts-check
// Installs the dependencies of the package in the current folder, unless those of its lock file are there.
//
// `npm start` and `npm test` begin here. This file is plain JavaScript, because an old Node cannot load TypeScript.
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { exitIfNodeIsOld, unavailableExitCode } from "../src/platform/runtime/node-version.js";

exitIfNodeIsOld();
const { incompleteInstallation } = await import("../src/platform/runtime/installation.ts");

/** npm's list of what it has installed. It writes this file last, so an installation that was cut off has none. */
const installedList = "node_modules/.package-lock.json";

/** @type {(lockFile: string) => Record<string, { version?: string, optional?: boolean }>} */
const packagesIn = (lockFile) => JSON.parse(readFileSync(lockFile, "utf8")).packages;

function matchesLockFile() {
  const installed = packagesIn(installedList);
  return Object.entries(packagesIn("package-lock.json")).every(([path, { version, optional }]) =>
    // The empty path is the package itself. Most optional packages are for other platforms.
    path in installed ? installed[path]?.version === version : path === "" || optional,
  );
}

/** @param {string} command */
function install(command) {
  process.stdout.write("Installing the dependencies from package-lock.json …\n");
  // No dependency needs its install script, and the caller builds what it needs. On Windows, only a shell can start npm.
  const options = "--include=dev --include=optional --ignore-scripts --no-audit --no-fund";
  if (spawnSync(`${command} ${options}`, { shell: true, stdio: "inherit" }).status === 0) return;
  process.stderr.write(
    "paxoslab: npm could not install the dependencies, for the reason above. Installing needs access to the npm registry, " +
      "so check your network, proxy and registry settings, and run this command again.\n",
  );
  process.exit(unavailableExitCode);
}

if (!existsSync(installedList)) install("npm ci");
// `npm ci` would first empty node_modules, and so leave nothing that works if the download fails.
else if (!matchesLockFile() || incompleteInstallation(["rolldown"]) !== undefined)
  install("npm install --package-lock --no-save");
