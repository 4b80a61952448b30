import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { dirname, extname, join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import envPaths from "env-paths";
import { readModule } from "../../platform/files/read-sync.ts";
import { makeFolder, writeAtomically } from "../../platform/files/disk.ts";
import { fileLimits, tooLarge, isNotFound } from "../../platform/files/limits.ts";
import { staticSpecifiers } from "../language/declarations.ts";
import { connectionProblem, RemoteError, offlineError, isRemote } from "./specifier.ts";
import { parse, type Lang } from "../language/parse.ts";
import { AccessError } from "../../platform/files/access.ts";

/** A module that was fetched from a URL. */
export interface FetchedModule {
  /** The final URL after redirects, which identifies the module. */
  readonly url: string;
  readonly path: string;
  readonly lang: Lang | "json";
  /** Its remote imports, as URLs or `npm:` and `jsr:` specifiers. */
  readonly imports: readonly string[];
}

/** An on-disk cache of modules imported by URL. Each is fetched only once. */
export class FetchedModules {
  readonly #folder: string;
  readonly #fetch: typeof fetch;

  constructor({ fetch: get = fetch, store = storeFolder() } = {}) {
    this.#folder = join(store, "web");
    this.#fetch = get;
  }

  find(url: string): FetchedModule | undefined {
    try {
      const found = JSON.parse(readModule(this.#recordPath(url))) as FetchedModule;
      return existsSync(found.path) ? found : undefined;
    } catch (error) {
      // Fetching it again would replace the version that the notebook has been using.
      if (error instanceof AccessError && !isNotFound(error)) throw new RemoteError(error.message);
      return undefined;
    }
  }

  /**
   * Fetches modules and their transitive imports, except those that are already cached.
   *
   * @returns the `npm:` and `jsr:` specifiers that they import.
   * @throws RemoteError
   */
  async fetch(urls: readonly string[], signal?: AbortSignal): Promise<readonly string[]> {
    const wanted = new Set(urls);
    const packages = new Set<string>();
    for (const url of wanted) {
      const { imports } = this.find(url) ?? (await this.#fetchOne(url, signal));
      for (const specifier of imports) (/^https?:/.test(specifier) ? wanted : packages).add(specifier);
    }
    return [...packages];
  }

  async #fetchOne(url: string, signal: AbortSignal | undefined): Promise<FetchedModule> {
    const { response, text } = await this.#download(url, signal);
    const lang = detectLang(new URL(response.url), response.headers.get("content-type") ?? "");
    if (lang === undefined)
      throw new RemoteError(
        `${url} is not a module: its content type is ${response.headers.get("content-type")}.`,
      );
    const module: FetchedModule = {
      url: response.url,
      path: this.#cachePath(new URL(response.url), lang),
      lang,
      imports: lang === "json" ? [] : remoteImports(text, lang, response.url),
    };
    makeFolder(dirname(module.path));
    makeFolder(dirname(this.#recordPath(url)));
    await writeAtomically(module.path, text);
    for (const specifier of new Set([url, response.url]))
      await writeAtomically(this.#recordPath(specifier), JSON.stringify(module));
    return module;
  }

  /** Retries once after a server error or a failed connection, as Deno does. */
  async #download(
    url: string,
    signal: AbortSignal | undefined,
    isRetry = false,
  ): Promise<{ readonly response: Response; readonly text: string }> {
    // Identify as Node, because some servers send different code to browsers.
    const headers = { accept: "*/*", "user-agent": `Node/${process.versions.node}` };
    const { host } = new URL(url);
    try {
      const response = await this.#fetch(url, { headers, ...(signal && { signal }) });
      if (response.ok) return { response, text: await readBody(url, response) };
      const advice = response.status < 500 ? "Check the URL" : "Try again later";
      if (isRetry || response.status < 500)
        throw new RemoteError(
          `${url} cannot be fetched: ${host} responded with status ${response.status}. ${advice}.`,
        );
    } catch (error) {
      if (error instanceof RemoteError) throw error;
      signal?.throwIfAborted();
      const { cause } = error as { readonly cause?: NodeJS.ErrnoException };
      const reason = cause?.code ?? String(cause ?? error);
      if (isRetry) throw offlineError(url, host, connectionProblem(reason) ?? reason);
    }
    await sleep(retryDelayMs);
    return this.#download(url, signal, true);
  }

  #recordPath(url: string): string {
    return join(this.#folder, "addresses", `${shortHash(url)}.json`);
  }

  /** Mirrors the server's folder layout, so that the type checker can resolve a module's relative imports. */
  #cachePath({ host, pathname, search }: URL, lang: FetchedModule["lang"]): string {
    const parts = [host, ...pathname.split("/").slice(1)].map((part) =>
      part.replaceAll(/[<>:"|?*%\\]/g, "_"),
    );
    // A server may have both `chart.js` and `chart.js/auto`, so a folder must not take the name of a module.
    const folders = parts.slice(0, -1).map((part) => (extensions.has(extname(part)) ? `${part}~` : part));
    const path = join(this.#folder, ...folders, parts.at(-1) || "~");
    const extension = extname(path);
    const stem =
      search === ""
        ? path
        : `${path.slice(0, path.length - extension.length)}~${shortHash(search)}${extension}`;
    return extensions.has(extension) ? stem : `${stem}~.${lang}`;
  }
}

/**
 * Reads a response body within the size limit. Content-Length may be missing or refer to compressed data, so the bytes
 * are counted.
 *
 * @throws RemoteError
 */
async function readBody(url: string, { body }: Response): Promise<string> {
  const chunks: Uint8Array[] = [];
  let size = 0;
  for await (const chunk of (body ?? []) as AsyncIterable<Uint8Array>) {
    size += chunk.length;
    if (size > fileLimits.fetchedModule.bytes)
      throw new RemoteError(tooLarge(url, fileLimits.fetchedModule).message);
    chunks.push(chunk);
  }
  return new TextDecoder().decode(Buffer.concat(chunks));
}

const retryDelayMs = 50;
const extensions = new Set([".ts", ".mts", ".tsx", ".js", ".mjs", ".jsx", ".json"]);

function detectLang({ pathname }: URL, type: string): FetchedModule["lang"] | undefined {
  const [, extension = ""] = /\.m?(ts|tsx|js|jsx|json)$/.exec(pathname) ?? [];
  if (extension !== "") return extension as FetchedModule["lang"];
  const [, named] = /\b(typescript|tsx|jsx|json|(?:java|ecma)script)\b/.exec(type) ?? [];
  if (named === "typescript") return "ts";
  if (named === "tsx" || named === "jsx" || named === "json") return named;
  return named === undefined && !type.startsWith("text/plain") ? undefined : "js";
}

function remoteImports(text: string, lang: Lang, url: string): readonly string[] {
  const { module } = parse(text, lang);
  return staticSpecifiers(module).flatMap((specifier) => {
    if (isRemote(specifier)) return [specifier];
    return /^\.{0,2}\//.test(specifier) ? [new URL(specifier, url).href] : [];
  });
}

/** The cache folder for remote imports. */
export function storeFolder(): string {
  const configured = process.env["PAXOSLAB_KERNEL_IMPORTS"];
  return configured ? resolve(configured) : join(envPaths("paxoslab", { suffix: "" }).cache, "imports");
}

export const shortHash = (text: string): string =>
  createHash("sha256").update(text).digest("hex").slice(0, 16);
