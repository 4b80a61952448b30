import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { dirname, extname, join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import envPaths from "env-paths";
import { readModule } from "../../files/read-sync.ts";
import { makeFolder, writeAtomically } from "../../files/disk.ts";
import { fileLimits, tooLarge } from "../../files/limits.ts";
import { staticRequests } from "../language/declarations.ts";
import { connectionProblem, RemoteError, withoutNetwork, isRemote } from "./specifier.ts";
import { parse, type Lang } from "../language/parse.ts";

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
      const found = JSON.parse(readModule(this.#recordOf(url))) as FetchedModule;
      return existsSync(found.path) ? found : undefined;
    } catch {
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
      for (const each of imports) (/^https?:/.test(each) ? wanted : packages).add(each);
    }
    return [...packages];
  }

  async #fetchOne(url: string, signal: AbortSignal | undefined): Promise<FetchedModule> {
    const { answer, text } = await this.#download(url, signal);
    const lang = langOf(new URL(answer.url), answer.headers.get("content-type") ?? "");
    if (lang === undefined)
      throw new RemoteError(
        `${url} is not a module: its content type is ${answer.headers.get("content-type")}.`,
      );
    const module: FetchedModule = {
      url: answer.url,
      path: this.#pathOf(new URL(answer.url), lang),
      lang,
      imports: lang === "json" ? [] : importsIn(text, lang, answer.url),
    };
    makeFolder(dirname(module.path));
    makeFolder(dirname(this.#recordOf(url)));
    await writeAtomically(module.path, text);
    for (const each of new Set([url, answer.url]))
      await writeAtomically(this.#recordOf(each), JSON.stringify(module));
    return module;
  }

  /** Retries once after a server error or a failed connection, as Deno does. */
  async #download(
    url: string,
    signal: AbortSignal | undefined,
    isRetry = false,
  ): Promise<{ readonly answer: Response; readonly text: string }> {
    // Identify as Node, because some servers send different code to browsers.
    const headers = { accept: "*/*", "user-agent": `Node/${process.versions.node}` };
    const { host } = new URL(url);
    try {
      const answer = await this.#fetch(url, { headers, ...(signal && { signal }) });
      if (answer.ok) return { answer, text: await textOf(url, answer) };
      const advice = answer.status < 500 ? "Check the URL" : "Try again later";
      if (isRetry || answer.status < 500)
        throw new RemoteError(
          `${url} cannot be fetched: ${host} responded with status ${answer.status}. ${advice}.`,
        );
    } catch (error) {
      if (error instanceof RemoteError) throw error;
      signal?.throwIfAborted();
      const { cause } = error as { readonly cause?: NodeJS.ErrnoException };
      const reason = cause?.code ?? String(cause ?? error);
      if (isRetry) throw withoutNetwork(url, host, connectionProblem(reason) ?? reason);
    }
    await sleep(retryDelayMs);
    return this.#download(url, signal, true);
  }

  #recordOf(url: string): string {
    return join(this.#folder, "addresses", `${shortHash(url)}.json`);
  }

  /** Mirrors the server's folder layout, so that the type checker can resolve a module's relative imports. */
  #pathOf({ host, pathname, search }: URL, lang: FetchedModule["lang"]): string {
    const parts = [host, ...pathname.split("/").slice(1)].map((part) =>
      part.replaceAll(/[<>:"|?*%\\]/g, "_"),
    );
    // A server may have both `chart.js` and `chart.js/auto`, so a folder must not take the name of a module.
    const folders = parts.slice(0, -1).map((part) => (endings.has(extname(part)) ? `${part}~` : part));
    const path = join(this.#folder, ...folders, parts.at(-1) || "~");
    const ending = extname(path);
    const stem =
      search === "" ? path : `${path.slice(0, path.length - ending.length)}~${shortHash(search)}${ending}`;
    return endings.has(ending) ? stem : `${stem}~.${lang}`;
  }
}

/**
 * Reads a response body within the size limit. Content-Length may be missing or refer to compressed data, so the bytes
 * are counted.
 *
 * @throws RemoteError
 */
async function textOf(url: string, { body }: Response): Promise<string> {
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
const endings = new Set([".ts", ".mts", ".tsx", ".js", ".mjs", ".jsx", ".json"]);

function langOf({ pathname }: URL, type: string): FetchedModule["lang"] | undefined {
  const [, ending = ""] = /\.m?(ts|tsx|js|jsx|json)$/.exec(pathname) ?? [];
  if (ending !== "") return ending as FetchedModule["lang"];
  const [, named] = /\b(typescript|tsx|jsx|json|(?:java|ecma)script)\b/.exec(type) ?? [];
  if (named === "typescript") return "ts";
  if (named === "tsx" || named === "jsx" || named === "json") return named;
  return named === undefined && !type.startsWith("text/plain") ? undefined : "js";
}

function importsIn(text: string, lang: Lang, url: string): readonly string[] {
  const { module } = parse(text, lang);
  return staticRequests(module).flatMap((specifier) => {
    if (isRemote(specifier)) return [specifier];
    return /^\.{0,2}\//.test(specifier) ? [new URL(specifier, url).href] : [];
  });
}

/** The cache folder for remote imports. */
export function storeFolder(): string {
  const asked = process.env["PAXOSLAB_KERNEL_IMPORTS"];
  return asked ? resolve(asked) : join(envPaths("paxoslab", { suffix: "" }).cache, "imports");
}

export const shortHash = (text: string): string =>
  createHash("sha256").update(text).digest("hex").slice(0, 16);
