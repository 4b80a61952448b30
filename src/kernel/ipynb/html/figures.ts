import { readFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { licenceComment } from "../../../platform/files/licences.ts";
import { jsonForScript } from "../../worker/display/markup.ts";
import { escapeHtml, withTitleObjects } from "../../../text/index.ts";
import { framePolicy } from "./policy.ts";

export const figureClass = "figure";

/** A placeholder that holds a figure's data until {@link drawFigures} draws it in the browser. */
export function figureHtml(figure: unknown, description: unknown): string {
  const data = jsonForScript(withTitleObjects(figure));
  const altText = typeof description === "string" ? escapeHtml(description) : "A figure.";
  return `<div class="${figureClass}" style="min-height: ${figureHeight(figure)}px"><script type="application/json">${data}</script><noscript>${altText}</noscript></div>`;
}

/**
 * The figure's height, or Plotly's default of 450. Reserving it keeps the layout from shifting when the figure is
 * drawn.
 */
function figureHeight(figure: unknown): number {
  const height = (figure as Figure | null)?.layout?.height;
  return typeof height === "number" && Number.isFinite(height) ? height : 450;
}

interface Figure {
  readonly data?: readonly object[];
  readonly layout?: {
    readonly template?: unknown;
    readonly height?: unknown;
    readonly meta?: { readonly followsPage?: boolean };
  };
  readonly config?: object;
  readonly frames?: readonly object[];
}

/**
 * Draws every figure on the page. A figure that has no template, or has `followsPage` in its `meta`, takes the page's
 * colours and is redrawn when the colour scheme changes or the page is printed.
 *
 * This function is serialised into the page, so it cannot refer to anything else in this file.
 */
export function drawFigures(): void {
  const plotly = (
    globalThis as unknown as {
      readonly Plotly: { react(element: Element, figure: object): Promise<unknown> };
    }
  ).Plotly;
  const figures = [...document.querySelectorAll(".figure")].map((element) => ({
    figure: JSON.parse(element.querySelector("script")!.textContent) as Figure,
    element,
  }));
  const dark = matchMedia("(prefers-color-scheme: dark)");

  const template = (isDark: boolean): object => {
    const axis = {
      gridcolor: isDark ? "#3a3f47" : "#e3e5e8",
      linecolor: isDark ? "#6b7280" : "#9aa0a6",
      zerolinecolor: isDark ? "#6b7280" : "#9aa0a6",
      automargin: true,
    };
    const layout = {
      paper_bgcolor: "rgba(0,0,0,0)",
      plot_bgcolor: "rgba(0,0,0,0)",
      font: { color: isDark ? "#e3e5e8" : "#1f2328" },
      xaxis: axis,
      yaxis: axis,
      hoverlabel: { align: "left" },
      modebar: { bgcolor: "rgba(0,0,0,0)", color: "#9aa0a6", activecolor: isDark ? "#e3e5e8" : "#1f2328" },
    };
    return { layout };
  };
  const drawAll = (isDark: boolean): void => {
    for (const { figure, element } of figures) {
      // The course's own figures carry a template only as a fallback for pages that provide no colours.
      const { template: ownTemplate, ...rest } = figure.layout ?? {};
      const followsPage = ownTemplate === undefined || rest.meta?.followsPage === true;
      const layout = { ...rest, template: followsPage ? template(isDark) : ownTemplate };
      const config = { responsive: true, displaylogo: false, ...figure.config, showSendToCloud: false };
      const { data = [], frames } = figure;
      void plotly.react(element, { data, layout, config, ...(frames ? { frames } : {}) });
    }
  };

  drawAll(dark.matches);
  dark.addEventListener("change", () => drawAll(dark.matches));
  addEventListener("beforeprint", () => drawAll(false));
  addEventListener("afterprint", () => drawAll(dark.matches));
}

const require = createRequire(import.meta.url);

/** KaTeX's style sheet with its licence and embedded fonts. */
export async function katexStyle(): Promise<string> {
  const path = require.resolve("katex/dist/katex.min.css");
  const style = await readFile(path, "utf8");
  const names = new Set([...style.matchAll(fontSources)].map(([, name]) => name ?? ""));
  const fonts = new Map<string, string>();
  for (const name of names) {
    const font = await readFile(join(dirname(path), name));
    fonts.set(name, `src:url(data:font/woff2;base64,${font.toString("base64")}) format("woff2")`);
  }
  return (
    licenceComment([path]) + style.replaceAll(fontSources, (all, name: string) => fonts.get(name) ?? all)
  );
}

/** Matches a font's list of sources in several formats. Current browsers use the first, WOFF2. */
const fontSources = /src:\s*url\(([^)]+\.woff2)\)[^;}]*/g;

/** The source of plotly.js with its licence, escaped for a script element. */
export async function plotlyScript(): Promise<string> {
  const path = require.resolve("plotly.js-cartesian-dist-min");
  const script = licenceComment([path]) + (await readFile(path, "utf8"));
  return script.replaceAll("</script", String.raw`<\/script`);
}

const style =
  ":root{color-scheme:light dark}body{margin:0;display:flow-root;font:16px/1.5 system-ui,sans-serif}";

/**
 * A script that posts a frame's height to the parent page whenever it changes. It polls as well, because browsers deliver
 * no observations to a frame that is out of sight, which may get its width only after it has loaded.
 */
export const reportHeight = `(() => {
  let reported;
  const report = () => {
    const height = document.documentElement.offsetHeight;
    if (height !== reported) parent.postMessage({ height: (reported = height) }, "*");
  };
  new ResizeObserver(report).observe(document.documentElement);
  setInterval(report, 300);
  report();
})()`;

/** Wraps HTML in a sandboxed iframe, so that its scripts and styles cannot affect the rest of the page. */
export function framedHtml(html: string): string {
  const page =
    `<!doctype html><meta charset="utf-8"><meta http-equiv="Content-Security-Policy" content="${framePolicy}">` +
    `<style>${style}</style><script>${reportHeight}</script>${html}`;
  return (
    `<iframe class="framed" sandbox="allow-scripts" title="Output drawn by the cell" ` +
    `srcdoc="${escapeHtml(page)}"></iframe>`
  );
}

/**
 * Resizes each iframe to the height that it reports. The script must precede the first iframe, because an iframe may
 * report its height while the page is still being parsed.
 *
 * This function is serialised into the page, so it cannot refer to anything else in this file.
 */
export function fitFrames(): void {
  addEventListener("message", ({ source, data }: MessageEvent<{ readonly height?: unknown } | null>) => {
    const height = Number(data?.height);
    const frames = [...document.querySelectorAll<HTMLIFrameElement>("iframe.framed")];
    const frame = frames.find(({ contentWindow }) => contentWindow === source);
    if (frame && height > 0) frame.style.height = `${Math.min(Math.ceil(height), 100_000)}px`;
  });
}
