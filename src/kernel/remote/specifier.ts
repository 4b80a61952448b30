/** An npm package, or a JSR package under its name in JSR's npm-compatible registry. */
export interface RemotePackage {
  /** The import as written, such as `npm:lodash@4/fp`. */
  readonly specifier: string;
  readonly registry: "npm" | "jsr";
  readonly name: string;
  /** The requested version range, such as `^18.2`, or empty for any version. */
  readonly range: string;
  /** The bare specifier by which Node imports it once it is installed, such as `lodash/fp`. */
  readonly installed: string;
}

/** Whether this is a Deno-style remote specifier: `npm:`, `jsr:` or a URL. */
export function isRemote(specifier: string): boolean {
  return /^(?:npm:|jsr:|https?:\/\/)/.test(specifier);
}

/** Whether this is an HTTP or HTTPS URL. */
export function isHttpUrl(specifier: string | undefined): boolean {
  return specifier !== undefined && /^https?:\/\//.test(specifier);
}

const packageSpecifier = /^(npm|jsr):\/?((?:@[\w~-][\w.~-]*\/)?[\w~-][\w.~-]*)(?:@([^/]*))?(\/.*)?$/;

/** Parses an `npm:` or `jsr:` specifier. Returns undefined for a URL or a malformed specifier. */
export function parsePackageSpecifier(specifier: string): RemotePackage | undefined {
  const [, registry, named = "", range = "", path = ""] = packageSpecifier.exec(specifier) ?? [];
  if (registry !== "npm" && registry !== "jsr") return undefined;
  const name = registry === "jsr" ? `@jsr/${named.replace(/^@/, "").replace("/", "__")}` : named;
  return { specifier, registry, name, range: decodeURIComponent(range), installed: name + path };
}

/** Thrown when an import cannot be fetched. The message says what failed and how to fix it. */
export class RemoteError extends Error {
  override readonly name = "ImportError";
  // The same code as Node's own error, for programs that fall back to another module.
  readonly code = "ERR_MODULE_NOT_FOUND";
}

/** Matches the error codes that mean a server is unreachable. */
const unreachable =
  /\b(ENOTFOUND|EAI_AGAIN|ECONNREFUSED|ECONNRESET|ENETUNREACH|EHOSTUNREACH|ETIMEDOUT|ERR_SOCKET_TIMEOUT|UND_ERR_\w+|ENOTCACHED)\b/;

/** Extracts the error code if the message describes a connection failure. */
export function connectionProblem(text: string): string | undefined {
  return unreachable.exec(text)?.[1];
}

export function offlineError(specifier: string, server: string, code: string): RemoteError {
  return new RemoteError(
    `"${specifier}" has not been downloaded yet, and ${server} cannot be reached (${code}). ` +
      "Connect to the network and run the cell again; after that, it works offline.",
  );
}
