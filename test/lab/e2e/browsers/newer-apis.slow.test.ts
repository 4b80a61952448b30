import { readFileSync } from "node:fs";
import { join } from "node:path";
import { build } from "esbuild";
import { describe, expect, test } from "vitest";
import { root } from "../../../../dev/places.ts";
import { script as diagramScript } from "../../../../src/figures/diagram.ts";
import { embeddedScript, plotlyHtml } from "../../../../src/figures/mime.ts";
import { drawFigures, fitFrames, framedHtml } from "../../../../src/kernel/ipynb/html/figures.ts";
import { drawPlotly } from "../../../../src/kernel/worker/display/plotly.ts";
import { withControls } from "../../../../src/kernel/worker/display/table-controls.ts";
import { browserTargets, oldestBrowsers } from "../../../../src/platform/browsers/index.ts";
import { framePage, readPage } from "../../../../src/lab/server/pages.ts";
import { withServiceWorker } from "../../../../src/site/service-worker.ts";
import { newerApisIn } from "./newer-apis.ts";

/** Findings that are harmless. Where a pattern is given, it has to match the code around the use. */
const accepted: readonly (readonly [api: RegExp, why: string, near?: RegExp])[] = [
  [
    /^(?:Symbol\.(?:dispose|asyncDispose)|SuppressedError)$/,
    "defined by disposal-globals.ts where it is needed",
  ],
  [/^Highlight$/, "the find bar tests for it", /highlights/],
  [/^(?:EditContext|Window\.cancelIdleCallback)$/, "CodeMirror tests for it", /editContext=|clearTimeout/],
  [
    /^Uint8Array\.(?:toHex|fromHex)$/,
    "noble tests for it",
    /hex string expected|padStart\(2,|\w\)return \w+\.toHex\(\)/,
  ],
  [/^Error\.stackTraceLimit$/, "Firefox ignores it"],
  [/^Window\.setImmediate$/, "JupyterLab's fallback for Node", /requestAnimationFrame/],
  [
    /^(?:Iterator\.(?:take|drop)|MediaSource\.handle|CSSFontFeatureValuesRule\.annotation)$/,
    "a namesake",
    /[^)]\.(?:take|drop|handle|annotation)\(/,
  ],
  [/^Iterator\.filter$/, "the model checker's `entries` returns a typed array", /get asked\(\)/],
];

const problemsIn = (code: string): readonly string[] =>
  newerApisIn(code)
    .filter((use) => !accepted.some(([api, , near = /(?:)/]) => api.test(use.api) && near.test(use.excerpt)))
    .map(({ api, missingIn, excerpt }) => `${api} is missing in ${missingIn.join(", ")}: ${excerpt}`);

const apisIn = (code: string): readonly string[] => problemsIn(code).map((problem) => problem.split(" ")[0]!);

describe("the oldest supported browsers have every API that is used", () => {
  test("in the page, its workers and their libraries", async () => {
    const scripts = [...(await readPage())].filter(([name]) => name.endsWith(".js"));
    expect(scripts.map(([name]) => name)).toContainEqual(expect.stringMatching(/^assets\/worker-/));
    expect(
      scripts.flatMap(([name, code]) => problemsIn(code.toString()).map((one) => `${name}: ${one}`)),
    ).toEqual([]);
  });

  const scriptIn = (html: string): string => /<script>([^]*?)<\/script>/.exec(html)![1]!;

  test.for<readonly [string, () => string]>([
    ...["board", "player", "levels", "knob"].map(
      (name) =>
        [
          `the embedded ${name}`,
          () => readFileSync(join(root, `dist/lab/${name}/${name}.js`), "utf8"),
        ] as const,
    ),
    ["the unpacking of an embedded script", () => embeddedScript("knob").replaceAll(/<\/?script.*?>/g, "")],
    ["the service worker", () => String(withServiceWorker(new Map()).get("service-worker.js"))],
    ["the frame for outputs", () => scriptIn(framePage(Buffer.alloc(0)))],
    ["diagrams", () => diagramScript],
    ["tables", () => scriptIn(withControls("<table></table>", {} as never))],
    [
      "the course's charts",
      () => scriptIn(plotlyHtml({ title: "", data: [], layout: {}, alt: "" } as never, null)),
    ],
    ["the kernel's charts", () => drawPlotly.toString()],
    ["exported pages", () => `${drawFigures.toString()};${fitFrames.toString()}`],
    [
      "frames of exported pages",
      () =>
        scriptIn(framedHtml("").replaceAll("&lt;", "<").replaceAll("&gt;", ">").replaceAll("&quot;", '"')),
    ],
  ])("in %s", ([, script]) => expect(problemsIn(script())).toEqual([]));
});

describe("the scan for unsupported browser APIs", () => {
  test("finds newer APIs that are planted in a module of the kernel and then bundled", async () => {
    const folder = join(root, "src/kernel/worker");
    const bundled = async (contents: string): Promise<string> => {
      const { outputFiles } = await build({
        stdin: { contents, resolveDir: folder, loader: "ts" },
        bundle: true,
        minify: true,
        write: false,
        format: "esm",
        external: ["node:*"],
        target: [...browserTargets],
      });
      return outputFiles[0]!.text;
    };
    const source = readFileSync(join(folder, "current-cell.ts"), "utf8");
    const planted = `${source.replace("new Resources()", "new AsyncDisposableStack()")}
      export const cached = (map: Map<string, number>) => map.getOrInsert("key", 0);`;
    expect(apisIn(await bundled(source))).not.toContain("AsyncDisposableStack");
    expect(apisIn(await bundled(planted))).toEqual(
      expect.arrayContaining(["AsyncDisposableStack", "Map.getOrInsert"]),
    );
  });

  test.for([
    ["Promise.try(run)", "Promise.try"],
    ["globalThis.RegExp.escape(text)", "RegExp.escape"],
    ["map.values().map(String)", "Iterator.map"],
    ["map.keys().take(2)", "Iterator.take"],
    ["bytes.toBase64()", "Uint8Array.toBase64"],
    ["URL.parse(text)", "URL.parse"],
    ["window.requestIdleCallback(run)", "Window.requestIdleCallback"],
    ["document.startViewTransition(run)", "Document.startViewTransition"],
    ["new Intl.DurationFormat()", "Intl.DurationFormat"],
    ["if (isReady) new Float16Array(1)", "Float16Array"],
  ] as const)("reports %s", ([code, api]) => expect(apisIn(code)).toEqual([api]));

  test.for([
    "Promise.withResolvers(); Object.values(object).map(String); list.toSorted()",
    'if (typeof Float16Array === "function") new Float16Array(1)',
    '"requestIdleCallback" in window ? requestIdleCallback(run) : setTimeout(run)',
    "document.startViewTransition?.(run)",
    "ML(); function ML() {}",
    "const cache = { getOrInsert() {} }; cache.getOrInsert()",
  ])("accepts %s", (code) => expect(apisIn(code)).toEqual([]));
});

test("the manual states the oldest supported browser versions", () => {
  const section = /^#+ Browsers$([^#]+)/m.exec(readFileSync(join(root, "docs/static-site.md"), "utf8"))?.[1];
  for (const [name, version] of Object.entries(oldestBrowsers))
    expect(section).toMatch(new RegExp(`${name.replace("safari_", "")}.*\\| ${version} \\|`, "i"));
});
