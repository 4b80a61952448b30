/** Plotly support shared by the kernel, the lab's web UI and exported pages. */

export const plotlyMime = "application/vnd.plotly.v1+json";

/** A figure in the form of `Plotly.newPlot`. */
export interface PlotlyFigure {
  readonly data?: readonly { readonly type?: string }[];
  readonly layout?: { readonly width?: number; readonly height?: number };
  readonly config?: object;
}

/** The part of the plotly.js API that we use. */
export interface Plotly {
  newPlot(container: Element, figure: unknown): Promise<unknown>;
  toImage(figure: unknown, options: object): Promise<string>;
}

/**
 * Draws a figure in its output area. This function is serialised into the page, so it cannot refer to anything else in
 * this file.
 *
 * @param packed plotly.js, gzipped and in base64, or empty if an earlier output embeds it.
 */
export function drawPlotly(
  figure: PlotlyFigure & { readonly config?: object },
  packed: string,
  isFull: boolean,
): void {
  // Notebook 6 runs scripts outside their output area, but one at a time and in order.
  const container =
    document.currentScript?.closest(".paxoslab-chart") ??
    document.querySelector(".paxoslab-chart:has(script):not([data-live])");
  if (!container) return;
  container.setAttribute("data-live", "");
  const builds = globalThis as unknown as Record<string, Promise<Plotly> | undefined>;
  const name = isFull ? "paxoslabFullPlotly" : "paxoslabPlotly";
  const unpack = async (): Promise<Plotly> => {
    const bytes = new Blob([Uint8Array.from(atob(packed), (character) => character.charCodeAt(0))]);
    const source = await new Response(bytes.stream().pipeThrough(new DecompressionStream("gzip"))).text();
    const script = document.createElement("script");
    // The library must not register with the page's module loader.
    script.text = `(function(module,exports,define){${source}\n}).call(window)`;
    document.head.append(script);
    return Reflect.get(globalThis, "Plotly") as Plotly;
  };
  if (packed !== "") builds[name] ??= unpack();
  const draw = async (triesLeft: number): Promise<unknown> => {
    const plotly = await builds[name];
    // JupyterLab may render the outputs out of order, so wait for the one that has the library.
    if (!plotly) return triesLeft > 0 && setTimeout(() => void draw(triesLeft - 1), 200);
    container.replaceChildren();
    // A responsive figure takes the size of its container.
    const { width, height = 450 } = figure.layout ?? {};
    container.setAttribute("style", `height: ${height}px; width: ${width ? `${width}px` : "100%"}`);
    return plotly.newPlot(container, {
      ...figure,
      config: { responsive: true, ...figure.config, showSendToCloud: false },
    });
  };
  void draw(50);
}
