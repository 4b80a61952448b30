/** An output that shares its slide with a headline and words. */
import type { ComponentChildren } from "preact";
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { diagramMime, type Diagram } from "../../../figures/index.ts";
import type { MimeBundle } from "../../host/lessons.ts";
import { sanitisedSvg, sheetFor } from "../outputs/diagram-view.tsx";
import { mimeText } from "../outputs/parse.ts";
import { PlotlyFigure } from "../outputs/plotly-figure.tsx";
import { useListeners } from "../ui/hooks.ts";
import { arrange } from "./arrange.ts";
import { canvas } from "./canvas.tsx";
import { chartForSlide } from "./chart.ts";

interface Props {
  readonly data: MimeBundle;
  readonly words: ComponentChildren;
}

export function DiagramWithWords({ data, words }: Props) {
  const [parts, picture, said] = [
    useRef<HTMLDivElement>(null),
    useRef<HTMLDivElement>(null),
    useRef<HTMLDivElement>(null),
  ];
  useLayoutEffect(() => {
    const [around, host, text] = [parts.current!, picture.current!, said.current!];
    const root = host.shadowRoot ?? host.attachShadow({ mode: "open" });
    root.adoptedStyleSheets = [sheetFor(host)];
    const wide = sanitisedSvg(mimeText(data["text/html"]));
    const narrow = sanitisedSvg((data[diagramMime] as Diagram).narrow ?? "");
    const layOut = (): void => void (wide && arrange(around, root, text, { wide, narrow }));
    layOut();
    // The fonts and KaTeX may arrive later.
    const observer = new MutationObserver(layOut);
    observer.observe(text, { childList: true, subtree: true });
    document.fonts.addEventListener("loadingdone", layOut);
    return () => {
      observer.disconnect();
      document.fonts.removeEventListener("loadingdone", layOut);
    };
  }, [data]);
  return (
    <div class="parts" ref={parts}>
      <div class="picture" ref={picture} />
      <div class="said" ref={said}>
        {words}
      </div>
    </div>
  );
}

/** A chart takes the height that the words leave. */
export function ChartWithWords({ figure, words }: Pick<Props, "words"> & { readonly figure: object }) {
  const room = useRef<HTMLDivElement>(null);
  const [height, setHeight] = useState(0);
  useListeners((signal) => {
    const observer = new ResizeObserver(([entry]) => setHeight(Math.floor(entry!.contentRect.height)));
    observer.observe(room.current!);
    signal.addEventListener("abort", () => observer.disconnect());
  }, []);
  const chart = useMemo(() => chartForSlide(figure, height, false), [figure, height]);
  return (
    <div class="parts" data-layout="below">
      <div class="outputs chart" ref={room} aria-busy={height === 0}>
        {height > 0 && <PlotlyFigure figure={chart} size={{ width: canvas.width - 48, height }} />}
      </div>
      <div class="said">{words}</div>
    </div>
  );
}

/** A run, a game or a level keeps its own layout, below any words. */
export const LiveWithWords = ({
  words,
  children,
}: Pick<Props, "words"> & { readonly children: ComponentChildren }) => (
  <>
    {words && <div class="said above">{words}</div>}
    <div class="live">{children}</div>
  </>
);
