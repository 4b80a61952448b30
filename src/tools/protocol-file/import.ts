import { existsSync } from "node:fs";
import { registerHooks, setSourceMapsSupport } from "node:module";
import { extname, isAbsolute, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL, fileURLToPath } from "node:url";
import { compileFile, exposePrivateNames } from "../../kernel/modules/index.ts";
import {
  notFoundMessage,
  decodeText,
  fileLimits,
  LimitError,
  readBytesSync,
  setImportRules,
  AccessError,
} from "../../platform/files/index.ts";
import {
  formatValue,
  type Answered,
  type Execute,
  type Protocol,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";
import { frameLocations, findConflictMarker, withUpgradeHint } from "../../text/index.ts";

/** A user's file cannot be loaded or lacks something. The message is a sentence that says what. */
export class FileError extends Error {
  override readonly name = "FileError";
}

/** What a module exports, by name. */
export type Exported = Readonly<Record<string, unknown>>;

/** @throws FileError if there is no such file, or if it does not load. */
export async function importFile(path: string): Promise<Exported> {
  if (!existsSync(path)) throw new FileError(notFoundMessage("File", path));
  setImportRules();
  installLoader();
  return importOf(path, () => import(urlOf(path)));
}

/** A fresh copy of the module and of all that it imports, except packages. @throws FileError */
export async function importAgain(path: string): Promise<Exported> {
  return importOf(path, () => importFreshCopy(urlOf(path)));
}

const urlOf = (path: string): string => pathToFileURL(resolve(path)).href;

async function importOf(path: string, load: () => Promise<unknown>): Promise<Exported> {
  try {
    return (await Promise.race([load(), rejectAfterTimeout()])) as Exported;
  } catch (error) {
    if (error instanceof LimitError || error instanceof AccessError)
      throw new FileError(error.message, { cause: error });
    if (error instanceof SyntaxError) rejectConflict(path, error);
    const why = error instanceof Error ? withUpgradeHint(error.message) : `it throws ${formatValue(error)}`;
    throw new FileError(`${path} cannot be loaded: ${lineOf(error)}${why}`, { cause: error });
  }
}

/** Looks for conflict markers in the file with the syntax error, which Node names only if it is TypeScript. */
function rejectConflict(path: string, cause: SyntaxError): void {
  const url = /^(file:.*):\d+\n/.exec(cause.stack ?? "")?.[1];
  const file = url === undefined || url === urlOf(path) ? path : fileURLToPath(url);
  const conflict = findConflictMarker(decodeText(readBytesSync(file, fileLimits.source)).text);
  if (conflict) throw new FileError(`${file} cannot be loaded: ${conflict.reason}.`, { cause });
}

const formats: Readonly<Record<string, string>> = {
  ".ts": "module-typescript",
  ".mts": "module-typescript",
  ".js": "module",
  ".mjs": "module",
};

const identifier = String.raw`[\p{ID_Continue}$]+`;
const spaceOrComments = String.raw`(?:\s|//.*\n|/\*(?:[^*]|\*(?!/))*\*/)*`;

/**
 * The TypeScript that Node cannot run by stripping types. A false match, as in a comment, costs only the time to load the
 * compiler.
 */
const notErasable = new RegExp(
  [
    String.raw`\b(?:enum|namespace|module)\s+${identifier}${spaceOrComments}[.{]`,
    // A parameter property.
    String.raw`[(,]${spaceOrComments}(?:(?:public|protected|private|override|readonly)\s+)+${identifier}\s*[?:=,)]`,
    // An alias for a member of a namespace.
    String.raw`\bimport\s+${identifier}\s*=`,
    // An assertion such as `<Ballot>data`.
    String.raw`(?:[=(,:]|=>|\breturn)\s*<[\w$.[\]]+>\s*[{\w$["]`,
  ].join("|"),
  "u",
);

let isLoaderInstalled = false;

/**
 * Loads what Node cannot load without help: TypeScript that has to be compiled, files in UTF-16, as Windows PowerShell
 * saves them, and extensions in upper case. It also exposes `#` fields, which a search could otherwise not copy.
 */
function installLoader(): void {
  if (isLoaderInstalled) return;
  isLoaderInstalled = true;
  registerHooks({
    load(url, context, nextLoad) {
      const ending = isUsersFile(url) ? extname(fileURLToPath(url)) : "";
      const format = formats[ending.toLowerCase()];
      if (format === undefined) return nextLoad(url, context);
      const { text: written, encoding } = decodeText(readBytesSync(fileURLToPath(url), fileLimits.source));
      const text = exposePrivateNames(written, format === "module" ? "js" : "ts");
      if (format === "module-typescript" && notErasable.test(text)) {
        // Compiling moves the code, and errors are located by their stack traces.
        setSourceMapsSupport(true);
        return { format: "module", source: compileFile(text, url), shortCircuit: true };
      }
      const isUsual = ending in formats && !encoding.startsWith("utf-16");
      if (!isUsual) return { format, source: text, shortCircuit: true };
      return text === written ? nextLoad(url, context) : { ...nextLoad(url, context), source: text };
    },
  });
}

/** Whether a module is the user's own code. Installed packages and this program's modules, which are stateless, are not. */
export const isUsersFile = (url: string): boolean =>
  url.startsWith("file:") && !url.includes("/node_modules/") && !isOwn(url);

/** The timeout for loading a file, in milliseconds. A slower file is probably waiting forever. */
const loadTimeout = 60_000;

async function rejectAfterTimeout(): Promise<never> {
  await sleep(loadTimeout, undefined, { ref: false });
  throw new Error(`its top-level await has not finished after ${loadTimeout / 1000} seconds`);
}

/** Counts the fresh copies, to give each one distinct module URLs. */
let copies = 0;

async function importFreshCopy(url: string): Promise<unknown> {
  const mark = `?anew=${++copies}`;
  const hooks = registerHooks({
    resolve(specifier, context, nextResolve) {
      const resolved = nextResolve(specifier, context);
      const isPart = context.parentURL?.endsWith(mark) === true && isUsersFile(resolved.url);
      return isPart ? { ...resolved, url: resolved.url + mark } : resolved;
    },
  });
  try {
    return await import(url + mark);
  } finally {
    hooks.deregister();
  }
}

/** Whether a file belongs to this package. It compares paths, because loaders escape different characters in a URL. */
const isOwn = (url: string): boolean =>
  fileURLToPath(url).startsWith(fileURLToPath(new URL("../../", import.meta.url)));

/** Formats an error with its location if it was thrown in a user's file rather than in this package; otherwise null. */
export function faultInFile(error: unknown): string | null {
  if (!(error instanceof Error)) return null;
  const frame = frameLocations(error.stack ?? "")
    .map(({ script, line }) => ({ script: mappedUrl(script) ?? script, line }))
    .find(({ script }) => script.startsWith("file:"));
  if (frame === undefined || isOwn(frame.script)) return null;
  return `${error.name}: ${error.message} (${fileURLToPath(frame.script)}, line ${frame.line})`;
}

/** The URL of a user's file that a frame names by its path, as it does after a source map has been applied. */
function mappedUrl(script: string): string | undefined {
  return isAbsolute(script) && isUsersFile(urlOf(script)) ? urlOf(script) : undefined;
}

/**
 * The line of a TypeScript syntax error as a message prefix, or "" for other errors. Node reports it only at the top of
 * the stack.
 */
function lineOf(error: unknown): string {
  const line = error instanceof SyntaxError ? /^file:.*:(\d+)\n/.exec(error.stack ?? "")?.[1] : undefined;
  return line === undefined ? "" : `line ${line}: `;
}

/** Recognises a protocol in a user's file by its fields. */

export function isProtocol(data: unknown): data is Protocol<ProtocolTypes> {
  const { step, initial } = Object(data) as Partial<Protocol<ProtocolTypes>>;
  return typeof step === "function" && typeof initial === "function";
}

export function isExecute(request: unknown): request is Execute {
  const { kind, client, sequence } = Object(request) as Partial<Execute>;
  return kind === "execute" && typeof client === "number" && typeof sequence === "number";
}

export const isAnswer = (decision: unknown): decision is Answered =>
  (Object(decision) as Partial<Answered>).kind === "answered";
