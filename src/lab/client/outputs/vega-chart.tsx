import { useEffect, useState } from "preact/hooks";
import { FramedHtml } from "./isolated-html.tsx";

interface Props {
  readonly specification: unknown;
  readonly isLite: boolean;
}

/**
 * A Vega or Vega-Lite chart. Vega compiles the expressions in a specification to JavaScript, so the chart is drawn in a
 * sandboxed frame, which can reach neither the lab nor the network.
 */
export function VegaChart({ specification, isLite }: Props) {
  const [html, setHtml] = useState<string | Error | null>(null);
  useEffect(() => {
    import("./vega-page.ts").then(({ vegaPage }) => setHtml(vegaPage(specification, isLite)), setHtml);
  }, [specification, isLite]);
  if (html === null)
    return (
      <div class="plain" aria-busy>
        Loading the chart…
      </div>
    );
  if (typeof html === "string") return <FramedHtml html={html} />;
  return <div class="plain">The library for this chart did not load. Reload the page to try again.</div>;
}
