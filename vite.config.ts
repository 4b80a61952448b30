import { rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { defineConfig, type Plugin } from "vite";
import { commit } from "./dev/commit.ts";
import { pageLicences } from "./dev/licences.ts";
import { treeshake } from "./dev/side-effects.ts";
import { browserTargets } from "./src/platform/browsers/index.ts";

const inBrowser = (name: string): string =>
  `${import.meta.dirname}/src/lab/client/in-browser/node/${name}.ts`;

/** What the kernel uses of Node and of native programs, for cells that run in the browser. */
const nodeInBrowser = {
  "node:async_hooks": inBrowser("builtins"),
  "node:crypto": inBrowser("crypto"),
  "node:module": inBrowser("builtins"),
  "node:path": inBrowser("builtins"),
  "node:timers/promises": inBrowser("builtins"),
  "node:url": inBrowser("builtins"),
  "node:util": inBrowser("util"),
  "node:zlib": inBrowser("zlib"),
  "oxc-parser": inBrowser("oxc"),
  "oxc-transform": inBrowser("oxc"),
};

/**
 * Style sheets of fonts offer older formats, too: every browser that can run the page takes WOFF2. And only the Latin
 * script, in which the course is written, gets optical sizes: they make a font more than twice as large.
 */
const smallFonts: Plugin = {
  name: "small fonts",
  enforce: "pre",
  transform: {
    filter: { id: /node_modules.*\.css$/ },
    handler: (css) =>
      css
        .replaceAll(/,\s*url\([^)]+\.(?:woff|ttf)\)\s*format\([^)]+\)/g, "")
        .replaceAll(/(?<!latin|latin-ext)-opsz-(?=\w+\.woff2)/g, "-wght-"),
  },
};

/**
 * Exported pages need Plotly and KaTeX's fonts too, so the package has them already. In the page's folder, a file `*.link` names
 * each of them, and `readPage` follows it.
 */
const linksToInstalled: Plugin = {
  name: "links to installed files",
  async writeBundle({ dir = "" }, bundle) {
    for (const [name, file] of Object.entries(bundle)) {
      const [source = ""] = file.type === "asset" ? file.originalFileNames : [];
      const installed = /(?<=node_modules\/)(?:katex\/dist\/fonts|plotly\.js-[\w-]+)\/.+/.exec(source)?.[0];
      if (installed === undefined) continue;
      await writeFile(join(dir, `${name}.link`), installed);
      await rm(join(dir, name));
    }
  },
};

const licences = pageLicences();

/** The page of the lab: built once, served by `paxoslab lab`, working without a network. */
export default defineConfig({
  root: "src/lab/client",
  oxc: { jsx: { runtime: "automatic", importSource: "preact" } },
  logLevel: "warn",
  define: commit,
  plugins: [smallFonts, linksToInstalled, licences.inPage],
  resolve: {
    alias: [
      ...Object.entries(nodeInBrowser).map(([find, replacement]) => ({ find, replacement })),
      { find: /^katex$/, replacement: `${import.meta.dirname}/src/lab/client/light/katex.ts` },
      { find: /^entities$/, replacement: `${import.meta.dirname}/src/lab/client/light/entities.ts` },
    ],
  },
  experimental: {
    // The lab serves its page from the root; `paxoslab site` puts the same files below any path.
    renderBuiltUrl: (_, { hostType }) => (hostType === "html" ? undefined : { relative: true }),
  },
  // Each module of the course is loaded when a cell imports it.
  worker: {
    format: "es",
    plugins: () => [licences.inWorkers],
    rolldownOptions: { treeshake, checks: { eval: false } },
  },
  build: {
    outDir: "../../../dist/lab/page",
    emptyOutDir: true,
    // `paxoslab site` looks up there what its pages load.
    manifest: true,
    reportCompressedSize: false,
    target: [...browserTargets],
    // JupyterLab's client reads a configuration file by `eval`, but only when it runs in Node.
    rolldownOptions: {
      treeshake,
      checks: { eval: false, pluginTimings: false },
      input: {
        index: "src/lab/client/index.html",
        site: "src/lab/client/site/main.tsx",
        participant: "src/lab/client/room/main.tsx",
        instructor: "src/lab/client/room/instructor.tsx",
        projector: "src/lab/client/room/projector.tsx",
      },
    },
    // Plotly alone is larger than the default limit; it is loaded only when a figure is shown.
    chunkSizeWarningLimit: 6000,
  },
});
