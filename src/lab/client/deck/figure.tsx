/** A slide with one of a cell's outputs. */
import type { ComponentChildren } from "preact";
import { signal } from "@preact/signals";
import { useEffect, useMemo, useRef } from "preact/hooks";
import { diagramMime, valueOf, type Knob, type KnobValue } from "../../../figures/index.ts";
import { limitNesting } from "../../../kernel/ipynb/browser.ts";
import { plotlyMime } from "../../../kernel/worker/display/browser.ts";
import type { Output } from "../../host/lessons.ts";
import { withoutKnobs } from "../../shared/deck/cell-contents.ts";
import type { CodeCellModel } from "../model/cell.ts";
import type { KnobRuns } from "../model/knob-runs.ts";
import { DiagramView } from "../outputs/diagram-view.tsx";
import { hasPlayer, withoutPlayers } from "../outputs/isolated-html.tsx";
import { Outputs } from "../outputs/outputs.tsx";
import { knobsIn } from "../outputs/declared-knobs.ts";
import { bestMime, mimeText } from "../outputs/parse.ts";
import { PlotlyFigure } from "../outputs/plotly-figure.tsx";
import { noOutputs } from "../outputs/reduce.ts";
import { canvas, Fit } from "./canvas.tsx";
import { chartForSlide } from "./chart.ts";
import { Clicker } from "./clicker.ts";
import { RunSlide } from "./run.tsx";
import { Heading } from "./heading.tsx";
import { ChartWithWords, DiagramWithWords, LiveWithWords } from "./with-words.tsx";

interface FigureProps {
  readonly cell: CodeCellModel;
  readonly index: number;
  readonly title: string;
  readonly clicker: Clicker;
  /** Null for a borrowed figure, whose cell cannot run here. */
  readonly knobRuns: KnobRuns | null;
  /** Present, if only as null, on a written slide. */
  readonly words?: ComponentChildren;
}

/** Once the figure itself has nothing left to show, a press moves the cell's switch or menu to its next position. */
export function Figure({ cell, index, title, clicker, knobRuns, words }: FigureProps) {
  const overrides = clicker.opensAt === "paper" ? null : cell.overrides.value;
  const own = cell.outputs.value.outputs;
  const outputs = withoutKnobs(overrides?.outputs ?? own);
  const output = outputs[Math.min(index, outputs.length - 1)]!;
  const isFirst = useRef(true);
  const inner = useMemo(
    () => new Clicker(isFirst.current ? clicker.opensAt : "start", clicker.status),
    [output],
  );
  isFirst.current = false;
  useEffect(() => () => void (clicker.opensAt === "paper" || knobRuns?.reset(cell)), []);
  const knob = knobsIn(own).find(({ kind }) => kind !== "number");
  clicker.choose = (letter) => inner.choose(letter);
  clicker.press = (by) => {
    if (inner.press(by)) return true;
    if (knob === undefined || knobRuns === null) return false;
    const positions = positionsOf(knob);
    const next = positions[positions.indexOf(valueOf(knob, overrides?.knobs ?? {})) + by];
    if (next !== undefined) void knobRuns.turn(cell, knob.label, next);
    return next !== undefined;
  };
  return <OutputOnSlide key={inner.key} {...{ output, title, words }} clicker={inner} />;
}

const positionsOf = (knob: Knob): readonly KnobValue[] => [
  ...new Set([knob.start, ...(knob.kind === "choice" ? knob.choices : [!knob.start])]),
];

/** The canvas without its footer. */
const figureSize = { width: canvas.width, height: 420 };

function OutputOnSlide({
  output,
  title,
  clicker,
  words,
}: Pick<FigureProps, "title" | "clicker" | "words"> & { readonly output: Output }) {
  const data = "data" in output ? output.data : {};
  const html = useMemo(
    () => (bestMime(data) === "text/html" ? limitNesting(mimeText(data["text/html"])) : ""),
    [output],
  );
  const playback = useMemo(() => (hasPlayer(html) ? withoutPlayers(html).playbacks[0] : undefined), [html]);
  const [isWritten, figure] = [words !== undefined, data[plotlyMime] as object];
  if (bestMime(data) === plotlyMime)
    return isWritten ? <ChartWithWords {...{ figure, words }} /> : <ChartOnSlide figure={figure} />;
  if (html !== "" && data[diagramMime] !== undefined)
    return isWritten ? <DiagramWithWords {...{ data, words }} /> : <DiagramOnSlide {...{ data, html }} />;
  if (playback) {
    const run = <RunSlide {...{ playback, clicker }} />;
    return isWritten ? <LiveWithWords words={words}>{run}</LiveWithWords> : run;
  }
  return (
    <>
      {!isWritten && <Heading text={title} />}
      <Fit max={20} class="said">
        {html.includes("paxoslab-verdict") ? (
          <Verdict html={html} />
        ) : (
          <Outputs state={signal({ ...noOutputs, outputs: [output] })} label="Output" />
        )}
        {words}
      </Fit>
    </>
  );
}

/** A verdict's headline and first paragraph have the result. The rest are details of the search. */
function Verdict({ html }: { readonly html: string }) {
  const verdict = new DOMParser().parseFromString(html, "text/html").querySelector(".paxoslab-verdict");
  const [headline, ...others] = [...(verdict?.querySelectorAll(":scope > p") ?? [])]
    .slice(0, 2)
    .map(({ textContent }) => textContent);
  return (
    <div>
      <p>
        <strong>{headline}</strong>
      </p>
      <p>{others}</p>
    </div>
  );
}

const chartSize = { width: figureSize.width - 32, height: figureSize.height - 4 };

const ChartOnSlide = ({ figure }: { readonly figure: object }) => (
  <div class="outputs whole">
    <PlotlyFigure
      figure={useMemo(() => chartForSlide(figure, chartSize.height), [figure])}
      size={chartSize}
    />
  </div>
);

function DiagramOnSlide({
  data,
  html,
}: {
  readonly data: Readonly<Record<string, unknown>>;
  readonly html: string;
}) {
  const [width = 0, height = 0] = /viewBox="0 0 ([\d.]+) ([\d.]+)"/.exec(html)?.slice(1).map(Number) ?? [];
  const scale = Math.min(figureSize.width / width, figureSize.height / height);
  return (
    <div class="whole">
      <div class="scaled" style={{ width: `${width}px`, scale: `${scale}` }}>
        <DiagramView data={data} />
      </div>
    </div>
  );
}
