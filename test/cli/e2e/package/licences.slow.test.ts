import { globSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { build, type BuildOptions } from "esbuild";
import { expect, test } from "vitest";
import { fillKernelPackage } from "../../../../dev/kernel-package.ts";
import { root } from "../../../../dev/places.ts";
import manifest from "../../../../package.json" with { type: "json" };
import { mimeBundle } from "../../../../src/figures/mime.ts";
import { embedPlotlyAgain } from "../../../support/fixtures/figures/html.ts";
import { renderHtml, type Cell } from "../../../../src/kernel/ipynb/index.ts";
import { licenceFiles } from "../../../../src/lab/host/licence-files.ts";
import { readClient } from "../../../../src/site/client-files.ts";

const read = (...path: string[]): string =>
  readFileSync(join(root, ...path), "utf8").replaceAll("\r\n", "\n");
const client = "src/lab/client";

/** The folders of the packages that contribute code, styles or fonts, found by another bundler than that of the build. */
async function bundledPackages(options: BuildOptions): Promise<readonly string[]> {
  const { metafile } = await build({
    ...options,
    absWorkingDir: root,
    bundle: true,
    splitting: true,
    format: "esm",
    outdir: "unwritten",
    write: false,
    metafile: true,
    logLevel: "error",
    loader: { ".woff2": "copy", ".woff": "empty", ".ttf": "empty", ".svg": "empty", ".md": "empty" },
  });
  const files = Object.values(metafile.outputs).flatMap(({ inputs }) =>
    Object.keys(inputs).filter((file) => inputs[file]!.bytesInOutput > 0),
  );
  return [
    ...new Set(files.flatMap((file) => /^(?:node_modules\/(?:@[^/]+\/)?[^/]+\/)+/.exec(file)?.[0] ?? [])),
  ];
}

/** The packages whose name, version or licence text is missing. */
const withoutNotice = (folders: readonly string[], notices: string): readonly string[] =>
  folders.filter((folder) => {
    const { name, version } = JSON.parse(read(folder, "package.json")) as Record<string, string>;
    const files = readdirSync(join(root, folder)).filter((file) => /^licen[cs]e(?:\.\w+)?$/i.test(file));
    const texts = [`${name} ${version}`, ...files.map((file) => read(folder, file).trim())];
    return !texts.every((text) => notices.includes(text));
  });

const forBrowsers: BuildOptions = {
  jsx: "automatic",
  jsxImportSource: "preact",
  // The build replaces the first four with modules of our own, which are among the entry points. The last are
  // Vega's prebuilt scripts, whose packages the test names itself.
  external: ["node:*", "oxc-*", "esbuild", "entities", "*.min.js?raw"],
};

test("the web UI ships our licence and the notice of every bundled package and font", async () => {
  const sources = globSync(`${client}/**/*.{ts,tsx}`, { cwd: root });
  const entryPoints = sources.filter((file) => !/\.(?:d|config)\.ts$/.test(file));
  const packages = await bundledPackages({ ...forBrowsers, entryPoints });
  const expected = ["preact", "typescript-6", "@fontsource-variable/source-sans-3"];
  expect(packages).toEqual(expect.arrayContaining(expected.map((name) => `node_modules/${name}/`)));
  const { files } = await readClient();
  const insideVega = ["vega", "vega-lite", "vega-view", "d3-scale"].map((name) => `node_modules/${name}/`);
  expect(withoutNotice([...packages, ...insideVega], String(files.get(licenceFiles.thirdParty)))).toEqual([]);
  expect(files.get(licenceFiles.own)).toEqual(readFileSync(join(root, "LICENSE")));
});

test.each([
  ["player", "embedded.ts"],
  ["board", "standalone.tsx"],
])("the embedded %s contains the notice of every package in it", async (name, entry) => {
  const packages = await bundledPackages({ ...forBrowsers, entryPoints: [`${client}/${name}/${entry}`] });
  expect(packages).toContain("node_modules/preact/");
  expect(withoutNotice(packages, read(`dist/lab/${name}/${name}.js`))).toEqual([]);
});

test("both packages have the notice of every library that is bundled for Node", async ({
  onTestFinished,
}) => {
  const sources = globSync("src/**/*.ts", { cwd: root }).map((file) => file.replaceAll("\\", "/"));
  const packages = await bundledPackages({
    entryPoints: sources.filter((file) => !/\/lab\/client\/|\/check\/assembly\/|\.d\.ts$/.test(file)),
    platform: "node",
    external: [
      ...Object.keys({ ...manifest.dependencies, ...manifest.peerDependencies }),
      "esbuild",
      "paxoslab",
    ],
  });
  expect(packages).toContain("node_modules/fastify/");
  const notices = read("dist/libraries/LICENSES.txt");
  expect(withoutNotice(packages, notices)).toEqual([]);

  const kernel = mkdtempSync(join(tmpdir(), "kernel-package-"));
  onTestFinished(() => rmSync(kernel, { recursive: true }));
  fillKernelPackage(kernel);
  expect(readFileSync(join(kernel, "dist/libraries/LICENSES.txt"), "utf8")).toBe(notices);
});

const plotly = "node_modules/plotly.js-cartesian-dist-min";

test("an exported page has the notices of KaTeX and plotly.js exactly if it contains them", async () => {
  const packages = ["node_modules/katex", plotly];
  const missingIn = async (...cells: Cell[]): Promise<readonly string[]> =>
    withoutNotice(packages, await renderHtml({ cells, metadata: {}, nbformat: 4, nbformat_minor: 4 }));
  const data = { "application/vnd.plotly.v1+json": { data: [] } };
  const outputs = [{ output_type: "display_data" as const, data, metadata: {} }];
  const figure: Cell = { cell_type: "code", source: "", metadata: {}, execution_count: 1, outputs };
  expect(await missingIn({ cell_type: "markdown", source: "$n$", metadata: {} }, figure)).toEqual([]);
  expect(await missingIn({ cell_type: "markdown", source: "n", metadata: {} })).toEqual(packages);
});

test("a figure that embeds plotly.js includes its licence", () => {
  embedPlotlyAgain();
  const figure = { kind: "plotly", title: "", alt: "", data: [], layout: {}, config: {} };
  const html = String(mimeBundle(figure as never)["text/html"]);
  embedPlotlyAgain();
  expect(html.includes(readFileSync(join(root, plotly, "LICENSE"), "utf8"))).toBe(true);
});
