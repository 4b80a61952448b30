import type { ReadonlySignal } from "@preact/signals";
import { createContext } from "preact";
import { useContext, useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import type { ErrorOutput, MimeBundle, Output } from "../../host/lessons.ts";
import { isRecord } from "../../../text/index.ts";
import { type OutputState, excerpt } from "./reduce.ts";
import { knobOf } from "./declared-knobs.ts";
import { tracebackParts, type FrameLine, type TracebackPart, bestMime, mimeText } from "./parse.ts";
import {
  createMarkdown,
  levelIn,
  limitNesting,
  type JsonObject,
  highlightCode,
  latexAsMarkdown,
  overwriteLines,
} from "../../../kernel/ipynb/browser.ts";
import { diagramMime } from "../../../figures/index.ts";
import { CourseHtml, hasPlayer, FramedHtml } from "./isolated-html.tsx";
import { LazyLevel } from "../board/lazy-level.tsx";
import { DiagramView } from "./diagram-view.tsx";
import { PlotlyFigure } from "./plotly-figure.tsx";
import { isPrinting } from "./printing.ts";
import { VegaChart } from "./vega-chart.tsx";
import { sanitize, safeHtml } from "./sanitize.ts";
import { plotlyMime, addTableControls, tableIn } from "../../../kernel/worker/display/browser.ts";
import Anser from "anser";
import { Button } from "../ui/controls.tsx";

/** Only this many of the latest outputs are rendered until the reader asks for all. */
const initialOutputCount = 60;

/** A cell's outputs, in order. */
export function Outputs({
  state,
  label,
  isCovered = false,
}: {
  readonly state: ReadonlySignal<OutputState>;
  readonly label: string;
  /** The outputs can be neither seen nor used. */
  readonly isCovered?: boolean;
}) {
  // Knobs are rendered separately, below the outputs.
  const outputs = state.value.outputs.filter((output) => knobOf(output) === null);
  const [isWhole, setIsWhole] = useState(false);
  if (outputs.length === 0) return null;
  const hidden = isWhole || isPrinting.value ? 0 : Math.max(0, outputs.length - initialOutputCount);
  return (
    <div class="outputs" role="group" aria-label={label} inert={isCovered}>
      {hidden > 0 && (
        <Button class="show-all" onClick={() => setIsWhole(true)}>
          Show {hidden} earlier outputs
        </Button>
      )}
      {outputs.slice(hidden).map((output, index) => (
        <OutputView key={hidden + index} output={output} />
      ))}
    </div>
  );
}

function OutputView({ output }: { readonly output: Output }) {
  switch (output.output_type) {
    case "stream":
      return (
        <div class={output.name === "stderr" ? "stream stderr" : "stream stdout"}>
          <LongText text={output.text} />
        </div>
      );
    case "error":
      return <ErrorView error={output} />;
    case "display_data":
    case "execute_result":
      return <Rich data={output.data} metadata={output.metadata} />;
    case "unknown":
      return <Unsupported types={[String(output.stored["output_type"])]} />;
  }
}

/** A cell's error as the kernel formatted it, with its code frames highlighted. */
function ErrorView({ error }: { readonly error: ErrorOutput }) {
  const traceback = error.traceback.join("\n");
  const headline = error.evalue === "" ? error.ename : `${error.ename}: ${error.evalue}`;
  const parts = useMemo(
    () => tracebackParts(traceback === "" ? headline : traceback, error.ename),
    [traceback, headline],
  );
  return (
    <div class="error">
      {parts.map((part, index) => (
        <Part key={index} part={part} />
      ))}
    </div>
  );
}

function Part({ part }: { readonly part: TracebackPart }) {
  switch (part.kind) {
    case "headline":
    case "text":
      return (
        <div class={part.kind}>
          <TerminalText text={part.text} />
        </div>
      );
    case "frame":
      return (
        <pre class="code-frame">
          {part.lines.map((line, index) => (
            <Line key={index} line={line} />
          ))}
        </pre>
      );
  }
}

function Line({ line: { number, code, isMarked } }: { readonly line: FrameLine }) {
  const kind = ["frame-line", ...(isMarked ? ["marked"] : [])].join(" ");
  const isCaret = number === "";
  return (
    <span class={kind}>
      <span class="number">{number}</span>
      {isCaret ? (
        <span class="caret">{code}</span>
      ) : (
        <span dangerouslySetInnerHTML={{ __html: highlightCode(code, "typescript") }} />
      )}
      {"\n"}
    </span>
  );
}

function textToDraw(data: MimeBundle, mime: string | undefined): string {
  if (mime === undefined || mime.endsWith("+json")) return "";
  // A diagram reads and checks its own HTML.
  if (mime === "text/html" && data[diagramMime] !== undefined) return "";
  const text = mimeText(data[mime]);
  return mime === "text/html" || mime === "image/svg+xml" ? limitNesting(text) : text;
}

/** A displayed value, in the richest of its MIME types. */
function Rich({ data, metadata }: { readonly data: MimeBundle; readonly metadata: JsonObject }) {
  const mime = bestMime(data);
  const text = useMemo(() => textToDraw(data, mime), [data]);
  if (mime === undefined) return <Unsupported types={Object.keys(data)} />;
  switch (mime) {
    case plotlyMime:
      return <PlotlyFigure figure={data[mime]} />;
    case "text/html":
      if (data[diagramMime] !== undefined) return <DiagramView data={data} />;
      if (levelIn(text) !== null) return <LevelOutput number={levelIn(text)!} />;
      return hasPlayer(text) ? <CourseHtml html={text} /> : <Html html={text} />;
    case "image/svg+xml":
      return <Html html={text} />;
    case "image/png":
    case "image/jpeg":
    case "image/gif":
    case "image/webp":
      return (
        <div class="html">
          <img
            class="picture"
            src={`data:${mime};base64,${text.replaceAll(/\s/g, "")}`}
            alt={altText(data)}
            width={widthIn(metadata[mime])}
          />
        </div>
      );
    case "text/markdown":
      return <Markdown text={text} />;
    case "text/latex":
      return <Markdown text={latexAsMarkdown(text)} />;
    case "application/json":
    case "text/plain":
      return (
        <div class="plain">
          <LongText text={text} />
        </div>
      );
    default:
      return <VegaChart specification={data[mime]} isLite={mime.includes("vegalite")} />;
  }
}

/** Provides the function to call when the learner makes the winning move in a cell's level. */
export const LevelWon = createContext<(() => void) | undefined>(undefined);

const LevelOutput = ({ number }: { readonly number: number }) => (
  <LazyLevel key={number} number={number} onWin={useContext(LevelWon)} />
);

/** The width that an output asks for, such as half its pixels for a high-resolution figure. */
const widthIn = (size: unknown): number | undefined =>
  isRecord(size) && typeof size["width"] === "number" ? size["width"] : undefined;

function Unsupported({ types }: { readonly types: readonly string[] }) {
  if (types.length === 0) return null;
  return (
    <div class="plain">
      The lab cannot display {types.join(", ")}. Open the notebook in JupyterLab, or change the cell to show
      HTML, an image or text.
    </div>
  );
}

/** Renders HTML inline if sanitising leaves it intact, and in a sandboxed frame if it needs scripts or styles. */
function Html({ html }: { readonly html: string }) {
  const container = useRef<HTMLDivElement>(null);
  const table = useMemo(() => tableIn(html), [html]);
  const safe = useMemo(() => sanitize(table?.table ?? html), [html]);
  useLayoutEffect(() => {
    if (table && container.current) addTableControls(container.current, table.data);
  }, [table]);
  if (!safe.isWhole) return <FramedHtml html={html} />;
  // The controls mutate the table's DOM, so the key gives a new table fresh elements.
  return (
    <>
      <div key={table && html} class="html" ref={container} dangerouslySetInnerHTML={{ __html: safe.html }} />
      {table && isPrinting.value && <WholeTable key={safe.html} html={safe.html} data={table.data} />}
    </>
  );
}

/** A paginated table with all its rows on one page. */
function WholeTable({
  html,
  data,
}: {
  readonly html: string;
  readonly data: Parameters<typeof addTableControls>[1];
}) {
  const container = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const body = container.current!.querySelector("tbody");
    if (!body) return;
    // The controls take the page size from the number of rows, and fill them in.
    for (let count = body.rows.length; count < data.rows.length; count++)
      body.append(document.createElement("tr"));
    addTableControls(container.current!, data);
  }, []);
  return <div class="html printed-instead" ref={container} dangerouslySetInnerHTML={{ __html: html }} />;
}

function Markdown({ text }: { readonly text: string }) {
  const safe = useMemo(() => createMarkdown(safeHtml).render(text).html, [text]);
  return <div class="prose" dangerouslySetInnerHTML={{ __html: safe }} />;
}

/** An image's alternative text is its plain-text representation. */
const altText = (data: MimeBundle): string => mimeText(data["text/plain"] ?? "Image output of the cell");

/** Terminal-style text. Only its end is rendered at first, so that a flood of output cannot freeze the page. */
function LongText({ text }: { readonly text: string }) {
  const [isWhole, setIsWhole] = useState(false);
  const shown = isWhole || isPrinting.value ? { text, hiddenLines: 0 } : excerpt(text);
  return (
    <>
      {shown.hiddenLines > 0 && (
        <Button class="show-all" onClick={() => setIsWhole(true)}>
          Show all ({shown.hiddenLines.toLocaleString("en")} more lines above)
        </Button>
      )}
      <div class={shown.hiddenLines > 0 ? "scroll from-end" : "scroll"}>
        <TerminalText text={shown.text} />
      </div>
    </>
  );
}

/** ANSI colours and carriage returns, as spans. */
function TerminalText({ text }: { readonly text: string }) {
  const pieces = useMemo(
    () => Anser.ansiToJson(overwriteLines(text), { use_classes: true, remove_empty: true }),
    [text],
  );
  return (
    <pre>
      {pieces.map((piece, index) => (
        <Piece key={index} piece={piece} />
      ))}
    </pre>
  );
}

function Piece({ piece }: { readonly piece: Anser.AnserJsonEntry }) {
  const { content, fg, bg, fg_truecolor: fgTrue, bg_truecolor: bgTrue, decorations } = piece;
  if (!fg && !bg && decorations.length === 0) return <>{content}</>;
  const names = [
    fg && `${fg}-fg`,
    bg && `${bg}-bg`,
    ...decorations.map((decoration) => `ansi-${decoration}`),
  ];
  const style = {
    ...(fgTrue ? { color: `rgb(${fgTrue})` } : {}),
    ...(bgTrue ? { backgroundColor: `rgb(${bgTrue})` } : {}),
  };
  return (
    <span class={names.filter(Boolean).join(" ")} style={style}>
      {content}
    </span>
  );
}
