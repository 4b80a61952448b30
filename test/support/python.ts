import { spawnSync } from "node:child_process";

/** Debian's own Python, which Debian's packages are for, whatever else is on the path. */
export const python = "/usr/bin/python3";

/** A reason for `needs` if this Python package is missing. */
export function whyNoPython(module: string): string | undefined {
  if (spawnSync(python, ["-c", `import ${module}`]).status === 0) return undefined;
  return `${python} cannot import ${module}: on Debian, install python3-${module.replaceAll("_", "-")}`;
}
