import * as core from "./public-core.ts";
import type { AnyPort } from "./port.ts";

/** The names that a solution may import as values, by module. */
export type Allowed = Readonly<Record<string, readonly string[]>>;

const coreModule = "paxoslab/core";

/**
 * Allows all of `paxoslab/core` except the names that would solve the exercise, plus the few protocol helpers that the exercise
 * needs.
 */
export function allowedImports({ solvedBy = [], provides }: Pick<AnyPort, "solvedBy" | "provides">): Allowed {
  const names = Object.keys(core).filter((name) => !solvedBy.includes(name));
  return { [coreModule]: names, ...provides };
}

/** States the allowed imports in one sentence, for the exercise's README and for the error about a forbidden import. */
export function importRule({ solvedBy = [], provides }: Pick<AnyPort, "solvedBy" | "provides">): string {
  const helpers = Object.entries(provides).map(([module, names]) => `${listed(names)} of \`${module}\``);
  const except = solvedBy.length === 0 ? "" : ` except ${listed(solvedBy)}`;
  return `You may import types, ${["", ...helpers].join(", ").slice(2)}${helpers.length === 0 ? "" : ", "}and all of \`${coreModule}\`${except}; the grader rejects all other imports.`;
}

export function listed(names: readonly string[]): string {
  const quoted = names.map((name) => `\`${name}\``);
  return [quoted.slice(0, -1).join(", "), ...quoted.slice(-1)].filter((part) => part !== "").join(" and ");
}
