// Reports imports that a module does not export. The in-browser kernel also uses this module.

import { editDistance, withUpgradeHint } from "../../text/index.ts";

/**
 * Checks that a module exports these names, and returns its namespace.
 *
 * @throws SyntaxError if one is missing, as Node does.
 */
export function need(namespace: object, specifier: string, names: readonly string[]): object {
  const missing = names.find((name) => !(name in namespace));
  if (missing === undefined) return namespace;
  throw new SyntaxError(missingExport(namespace, specifier, missing));
}

export function missingExport(namespace: object, specifier: string, name: string): string {
  const similar = similarTo(name, Object.keys(namespace));
  const advice = similar === undefined ? "" : ` Did you mean "${similar}"?`;
  return withUpgradeHint(`The module "${specifier}" does not provide an export named "${name}".${advice}`);
}

/** The name in `names` that is closest to `name`, if it is close enough to be a typo. */
export function similarTo(name: string, names: readonly string[]): string | undefined {
  const maxDistance = name.length < 3 ? 0 : name.length < 6 ? 1 : 2;
  const near = names
    .filter((candidate) => Math.abs(candidate.length - name.length) <= maxDistance)
    .map((candidate) => ({ candidate, distance: editDistance(name.toLowerCase(), candidate.toLowerCase()) }))
    .filter(({ distance }) => distance <= maxDistance);
  return near.toSorted((a, b) => a.distance - b.distance)[0]?.candidate;
}
