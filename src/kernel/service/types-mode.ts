// `paxoslab --help` loads this module, so it must not import the parser.
/**
 * What happens to a cell with type errors. "hint": it runs, and one line of advice follows. "error": it does not run.
 * "warn": it runs after the errors are printed. "off": it is not checked.
 */
export type TypesMode = (typeof typesModes)[number];

export const typesModes = ["hint", "error", "warn", "off"] as const;

/** This environment variable sets the mode for all notebooks, for example in a kernelspec. */
export const typesVariable = "PAXOSLAB_KERNEL_TYPES";

export function isTypesMode(text: string | undefined): text is TypesMode {
  return typesModes.some((mode) => mode === text);
}

/** Reads the initial mode from the environment. `onProblem` receives a message if the value is invalid. */
export function initialTypesMode(
  env: Readonly<Record<string, string | undefined>>,
  onProblem: (message: string) => void,
): TypesMode {
  const configured = env[typesVariable];
  if (isTypesMode(configured)) return configured;
  if (configured !== undefined) {
    onProblem(`${typesVariable} must be one of ${typesModes.join(", ")}, not "${configured}"; ignored.`);
  }
  return "hint";
}
