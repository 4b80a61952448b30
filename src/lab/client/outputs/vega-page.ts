/** The page that draws a Vega chart in a frame. It contains both libraries as text, so import this module lazily. */
import type * as Vega from "vega";
import type * as VegaLite from "vega-lite";
// The packages do not export their builds for browsers.
import vegaLiteSource from "../../../../node_modules/vega-lite/build/vega-lite.min.js?raw";
import vegaSource from "../../../../node_modules/vega/build/vega.min.js?raw";

export function vegaPage(specification: unknown, isLite: boolean): string {
  const json = JSON.stringify(specification).replaceAll("<", "\\u003c");
  const scripts = [vegaSource, isLite ? vegaLiteSource : "", `(${draw.toString()})(${json}, ${isLite})`];
  const body = '<div id="chart" style="overflow-x: auto"></div><div id="problem" role="status"></div>';
  const style = "<style>@media print { svg { max-width: 100%; height: auto } }</style>";
  return style + body + scripts.map((source) => `<script>${source}</script>`).join("");
}

/** This function is serialised into the frame, so it cannot refer to anything else in this file. */
function draw(specification: Vega.Spec & VegaLite.TopLevelSpec, isLite: boolean): void {
  const { vega, vegaLite } = globalThis as unknown as { vega: typeof Vega; vegaLite: typeof VegaLite };
  const report = (problem: string): void => {
    document.querySelector("#problem")!.textContent ||= problem;
  };
  const fail = (error: unknown): void => report(`Vega cannot draw this chart: ${String(error)}`);
  const loader = vega.loader();
  loader.load = async (url) => {
    report(
      `The lab does not load a chart's data from ${url}. Read the data in the cell, and pass it as "values".`,
    );
    throw new Error(`Not loaded: ${url}`);
  };
  // Vega does not throw on errors in the data flow: it logs them and draws an empty chart.
  const logger = vega.logger(vega.Error, undefined, (_, __, parts) => fail([...parts].join(" ")));
  try {
    const runtime = vega.parse(isLite ? vegaLite.compile(specification).spec : specification);
    const view = new vega.View(runtime, {
      renderer: "svg",
      container: "#chart",
      hover: true,
      loader,
      logger,
    });
    // The default black text needs a light background, also in the lab's dark theme.
    if (!view.background()) view.background("white");
    view.runAsync().catch(fail);
  } catch (error) {
    fail(error);
  }
}
