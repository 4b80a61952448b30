import type * as Plotly from "plotly.js";
import type { Config, Data, Layout } from "plotly.js";
import plotlyAddress from "plotly.js-cartesian-dist-min/plotly-cartesian.min.js?url";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { useMedia, NearViewport, whenLongIdle } from "../ui/hooks.ts";
import { isRecord, withTitleObjects } from "../../../text/index.ts";
import { hideOverlappingTicks } from "./parse.ts";
import { isPrinting } from "./printing.ts";

interface Figure {
  readonly data?: Data[];
  readonly layout?: Partial<Layout>;
  readonly config?: Partial<Config>;
}

interface PlotlyFigureProps {
  readonly figure: unknown;
  /** A size that replaces the figure's own. */
  readonly size?: { readonly width: number; readonly height: number };
}

/** A Plotly figure that follows the page's theme and width. */
export function PlotlyFigure({ figure, size }: PlotlyFigureProps) {
  const host = useRef<HTMLDivElement>(null);
  const isDrawn = useRef(false);
  const [problem, setProblem] = useState<string | null>(null);
  const [isBusy, setIsBusy] = useState(true);
  const isOnPaper = isPrinting.value;
  const isDark = useMedia("(prefers-color-scheme: dark)") && !isOnPaper;
  const isNarrow = useMedia("(max-width: 600px)");
  const { data = [], layout = {}, config = {} } = figure as Figure;
  // An ordinary effect would come too late for printing.
  useLayoutEffect(() => {
    const element = host.current;
    if (!element) return;
    const settings = {
      ...config,
      responsive: size === undefined,
      displaylogo: false,
      showSendToCloud: false,
      ...(isTouchScreen && { displayModeBar: false }),
    };
    let isCurrent = true;
    const draw = async () => {
      // Loading Plotly and drawing a chart each block the page for about 200 ms, or longer on a slow machine.
      if (!isDrawn.current && !isOnPaper && !size) await whenWanted(element);
      const plotly = await loadPlotly();
      if (!isCurrent) return;
      // Plotly mutates its arguments, and the outputs are saved with the notebook.
      const own = withTitleObjects(structuredClone({ data, layout }));
      isDrawn.current = true;
      const { xaxis = {} } = own.layout;
      const width =
        size?.width ?? (isOnPaper ? Math.min(layout.width ?? Infinity, paperWidthPx) : element.clientWidth);
      const fitted = {
        ...own.layout,
        ...(isOnPaper && { width }),
        ...(size && { ...size, autosize: false }),
        xaxis: hideOverlappingTicks(xaxis, width - plotMarginPx),
      };
      await plotly.react(element, own.data, themed(fitted, isDark), settings);
      setIsBusy(false);
    };
    draw().then(
      () => setProblem(null),
      (error: Error) => setProblem(error.message),
    );
    return () => void (isCurrent = false);
  }, [figure, isDark, isNarrow, isOnPaper]);
  useEffect(() => () => void (isDrawn.current && host.current && purge(host.current)), []);
  return (
    <>
      {problem !== null && <div class="plain">The figure could not be drawn: {problem}</div>}
      <div
        class={(size ?? layout).height === undefined ? "figure" : "figure own-height"}
        // Reserve the height, so that the text below does not move when the chart is drawn.
        style={{ minHeight: `${(size ?? layout).height ?? 0}px` }}
        ref={host}
        role="figure"
        aria-busy={isBusy && problem === null}
        aria-label={titleOf(layout)}
      />
    </>
  );
}

/** The width of an output on A4 or Letter paper, which cannot be measured before printing. */
const paperWidthPx = 600;

/** The typical width of the y-axis labels and the margins, in pixels. */
const plotMarginPx = 95;

/** On touch screens, dragging on a figure should scroll the page. */
const isTouchScreen = matchMedia("(pointer: coarse)").matches;

/** Draw figures within 300 pixels of the viewport, so that they are ready when they scroll into view. */
const nearViewport = new NearViewport(300, 300);

/** Resolves when the element nears the viewport, or after a few seconds without user input. */
async function whenWanted(element: Element): Promise<void> {
  const { promise, resolve } = Promise.withResolvers<void>();
  const leave = nearViewport.follow(element, (isNear) => isNear && resolve());
  const cancel = whenLongIdle(resolve);
  await promise;
  leave();
  cancel();
}

let isLoaded = false;

/** Loads Plotly's prebuilt script, which sets a global. The cartesian build has the same API as the full one. */
export async function loadPlotly(): Promise<typeof Plotly> {
  // Even a repeated import may take longer than printing waits.
  if (!isLoaded) await import(/* @vite-ignore */ plotlyAddress);
  isLoaded = true;
  return Reflect.get(globalThis, "Plotly");
}

async function purge(element: HTMLElement): Promise<void> {
  (await loadPlotly()).purge(element);
}

function titleOf(layout: Partial<Layout>): string {
  const title: unknown = typeof layout.title === "object" ? layout.title.text : layout.title;
  return typeof title === "string" && title !== "" ? title.replaceAll(/<[^>]*>/g, " ") : "Figure";
}

/** Palettes that colour-blind readers can distinguish, for light and dark backgrounds. */
const colorway = {
  light: ["#1d5f86", "#c2571a", "#2f7d4f", "#8a4f9e", "#a8842c", "#5a6b75"],
  dark: ["#7fbbdc", "#ec9a5e", "#7cc79a", "#c99ad8", "#d8bd6a", "#a3b3bd"],
};

const family = '"Source Sans 3 Variable", system-ui, sans-serif';

/** Applies the page's theme as defaults under the figure's layout. Only the font family overrides the figure. */
function themed(layout: Partial<Layout>, isDark: boolean): Partial<Layout> {
  const ink = isDark ? "#dfe5e6" : "#22272b";
  const grid = isDark ? "#2c373e" : "#e3ded3";
  const axis = { gridcolor: grid, zerolinecolor: grid, linecolor: grid, automargin: true };
  const page: Partial<Layout> = {
    paper_bgcolor: "rgba(0,0,0,0)",
    plot_bgcolor: "rgba(0,0,0,0)",
    font: { size: 14, color: ink },
    modebar: { bgcolor: "rgba(0,0,0,0)", color: isDark ? "#95a2a8" : "#5a646a", activecolor: ink },
    colorway: isDark ? colorway.dark : colorway.light,
    hoverlabel: { bgcolor: isDark ? "#1d272d" : "#ffffff", bordercolor: grid, font: { color: ink } },
    autosize: true,
    ...(isTouchScreen && { dragmode: false }),
  };
  const axes = Object.keys({ xaxis: 0, yaxis: 0, ...layout }).filter((key) => /^[xy]axis\d*$/.test(key));
  const withAxes = { ...page, ...Object.fromEntries(axes.map((key) => [key, axis])) };
  return merge(merge(withAxes, layout), { font: { family } });
}

type Tree = Readonly<Record<string, unknown>>;

function merge(under: Tree, over: Tree): Tree {
  const entries = Object.entries(over).map(([key, value]) => {
    const base = under[key];
    return [key, isRecord(base) && isRecord(value) ? merge(base, value) : value] as const;
  });
  return { ...under, ...Object.fromEntries(entries) };
}
