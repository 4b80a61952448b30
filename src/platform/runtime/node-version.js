// @ts-check
// This file is plain JavaScript without imports, because it has to load on an old Node, also in a clone that is not built.

/** The exit code when Node or a part of the installation is missing (EX_UNAVAILABLE). */
export const unavailableExitCode = 69;

const minMajor = 26;

/** Exits with advice if this Node is too old. npm only warns about `engines`, and our code would fail in obscure ways. */
export function exitIfNodeIsOld() {
  const { node } = process.versions;
  if (Number.parseInt(node, 10) >= minMajor) return;
  process.stderr.write(
    `paxoslab: Node ${node} is too old: install Node ${minMajor} or later from https://nodejs.org.\n`,
  );
  process.exit(unavailableExitCode);
}
