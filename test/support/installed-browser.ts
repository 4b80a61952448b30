import { existsSync } from "node:fs";

interface InstalledBrowser {
  /** A reason for `needs` if the browser is missing. */
  readonly whyNot: string | undefined;
  /** @throws Error if this machine has none. */
  path(): string;
}

/**
 * Looks for a browser that tests can drive.
 *
 * @param variable the environment variable with its path.
 * @param places where it may be otherwise; the first one found counts.
 */
export function installedBrowser(
  name: string,
  variable: string,
  places: readonly string[],
): InstalledBrowser {
  const found = [process.env[variable], ...places].find((path) => path !== undefined && existsSync(path));
  const remedy = `install it, or set ${variable} to its path`;
  return {
    whyNot: found === undefined ? `${name} was not found: ${remedy}` : undefined,
    path() {
      if (found === undefined) throw new Error(`${name} was not found: ${remedy}.`);
      return found;
    },
  };
}
