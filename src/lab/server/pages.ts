import { readdir, readFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { extname, join, relative, sep } from "node:path";
import type { FastifyInstance } from "fastify";
import { notFoundMessage } from "../../platform/files/index.ts";
import { framePolicy, reportHeight } from "../../kernel/ipynb/index.ts";
import { packageRoot } from "../../judge/study/package-root.ts";
import { escapeHtml } from "../../text/index.ts";
import { licenceFiles } from "../host/licence-files.ts";
import { HttpError, LabStartError } from "./http.ts";

export const pageFolder = join(packageRoot, "dist", "lab", "page");

const mimeTypes: Readonly<Record<string, string>> = {
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".css": "text/css; charset=utf-8",
  ".svg": "image/svg+xml",
  ".woff2": "font/woff2",
  ".woff": "font/woff",
  ".ttf": "font/ttf",
};

/** The policy for the worker that evaluates cells: it may compute, but cannot reach the lab's API or the network. */
const workerPolicy = "default-src 'none'; script-src 'self' 'unsafe-eval'";

/**
 * Serves the built web UI. Assets are public, whereas pages require the token. All files are read at startup, so that a
 * rebuild does not remove chunks that an open page has yet to load.
 *
 * @param work the work folder, to which a page's drafts belong.
 * @param prefix the URL prefix under which browsers see the lab.
 */
export async function servePages(app: FastifyInstance, work: string, prefix = "/"): Promise<void> {
  const files = await readPage();
  const index = files.get("index.html")?.toString().replaceAll('="/assets/', `="${prefix}assets/`);
  if (index === undefined) {
    throw new LabStartError(
      `The lab's web UI has not been built (${pageFolder} is missing): run \`npm run build\`.`,
    );
  }
  app.get("/assets/*", { config: { public: true } }, async (request, reply) => {
    const path = `assets/${(request.params as { readonly "*": string })["*"]}`;
    const body = files.get(path);
    if (!body) throw new HttpError(404, notFoundMessage("File", path));
    if (path.startsWith("assets/worker-")) reply.header("content-security-policy", workerPolicy);
    return reply
      .type(mimeTypes[extname(path)] ?? "application/octet-stream")
      .header("cache-control", "public, max-age=31536000, immutable")
      .send(body);
  });
  for (const path of ["/", "/lessons/:slug", "/exercises/:slug", "/evening"]) {
    app.get(path, { config: { page: true } }, async (_, reply) =>
      reply
        .type("text/html; charset=utf-8")
        .header("cache-control", "no-cache")
        .send(index.replace("<html", () => `<html data-prefix="${prefix}" data-work="${escapeHtml(work)}"`)),
    );
  }
  for (const name of Object.values(licenceFiles)) {
    app.get(`/${name}`, { config: { public: true } }, async (_, reply) =>
      reply.type("text/plain; charset=utf-8").send(files.get(name)),
    );
  }
  serveFrame(app, fontIn(files));
}

/** The UI's sans-serif font, in its Latin subset. */
function fontIn(files: ReadonlyMap<string, Buffer>): Buffer {
  const font = [...files].find(([path]) => path.startsWith("assets/source-sans-3-latin-wght-normal"));
  if (!font) throw new Error(`${pageFolder} has no font for frames: run \`npm run build\`.`);
  return font[1];
}

/** All files of the built UI, by relative path. Empty if it has not been built. */
export async function readPage(): Promise<ReadonlyMap<string, Buffer>> {
  const entries = await readdir(pageFolder, { recursive: true, withFileTypes: true }).catch(() => []);
  const paths = entries.filter((entry) => entry.isFile()).map((entry) => join(entry.parentPath, entry.name));
  const files = paths.map(async (path) => {
    const [name, bytes] = [relative(pageFolder, path).replaceAll(sep, "/"), await readFile(path)];
    if (!name.endsWith(".link")) return [name, bytes] as const;
    // A .link file names a file in an installed dependency, to avoid shipping it twice: see vite.config.ts.
    return [name.slice(0, -".link".length), await readFile(require.resolve(bytes.toString()))] as const;
  });
  return new Map(await Promise.all(files));
}

const require = createRequire(import.meta.url);

/** Scripts in the frame run in an opaque origin, without access to the lab. */
const policy = `sandbox allow-scripts; ${framePolicy}; frame-ancestors 'self'`;

/**
 * The frame that displays HTML outputs with scripts. It receives the HTML through `postMessage`, because a srcdoc frame
 * would inherit the lab's Content Security Policy, and it reports its height the same way. `document.open` removes the
 * listener, so HTML that is sent twice is rendered only once.
 */
export const framePage = (font: Buffer, head = ""): string => `<!doctype html>
<meta charset="utf-8">${head}
<script>
addEventListener("message", (event) => {
  // Outside of a sandbox, scripts could reach the learner's work.
  if (origin !== "null" || event.source !== parent || typeof event.data.html !== "string") return;
  document.open();
  document.write('<meta charset="utf-8"><style>${frameStyle(font)}</style>' + event.data.html);
  document.close();
  ${reportHeight};
});
parent.postMessage({ ready: true }, "*");
</script>
`;

/** Embeds the UI's font, which a sandboxed frame cannot fetch, and applies it to the course's figures too. */
const frameStyle = (font: Buffer): string =>
  [
    `@font-face{font-family:lab;font-weight:200 900;src:url(data:font/woff2;base64,${font.toString("base64")})}`,
    ":root{color-scheme:light dark}",
    "body{margin:0;display:flow-root;font:16px/1.5 lab,system-ui,sans-serif}",
    "body :is(.paxoslab-st,.paxoslab-explorer){font-family:inherit}",
  ].join("");

/** @param font in WOFF2 format. */
function serveFrame(app: FastifyInstance, font: Buffer): void {
  const page = framePage(font);
  app.get("/lab/frame", { config: { public: true } }, async (_, reply) =>
    reply.header("content-security-policy", policy).type("text/html; charset=utf-8").send(page),
  );
}
