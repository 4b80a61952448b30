/** The views of an attack on a lesson's listing: the handler of the current step, and the vote sheet. */
import { useMemo, useRef } from "preact/hooks";
import { sheetAt, type Listing, type Method, type StoredSheets } from "../../../../course/figures/index.ts";
import {
  describeSheet,
  drawTable,
  heightOf,
  layOutSheet,
  legendOf,
} from "../../../../course/figures/sheet/index.ts";
import { useWidth } from "../ui/use-width.ts";
import { Marks, SheetSvg } from "./sheet-svg.tsx";
import type { Position } from "./position.ts";
import { RunStage } from "./run-stage.tsx";

export function ListingView({ listing, ...position }: Position & { readonly listing: Listing }) {
  const { step, playback } = position;
  const { sheets, steps } = listing;
  return (
    <div class="beside">
      {sheets ? (
        <RunSheet sheets={sheets} step={step} values={playback.values} />
      ) : (
        <RunStage {...position} hasOnlyCards={false} />
      )}
      {/* All steps share one cell of a grid, so that the controls below stay in place. */}
      <div class="handlers">
        {steps.map(({ ran, remark }, index) => (
          <div key={index} class="handler" aria-hidden={index !== step - 1}>
            {remark && <p class="soft">{remark}</p>}
            {ran.map(([name, reached]) => (
              <Code
                key={name}
                {...listing.methods.find((one) => one.name === name)!}
                {...{ reached, listing }}
              />
            ))}
          </div>
        ))}
      </div>
    </div>
  );
}

interface CodeProps extends Method {
  readonly reached: readonly number[];
  readonly listing: Listing;
}

const Code = ({ head, lines, reached, listing: { struck } }: CodeProps) => (
  <div class="method">
    <code class="line">
      <b />
      <span>{head}</span>
    </code>
    {lines.map(({ text, depth, letter }, index) => {
      const isStruck = letter !== undefined && letter === struck;
      const Text = isStruck ? "del" : reached.includes(index) ? "mark" : "span";
      return (
        <code key={index} class="line inner" style={{ "--depth": `${depth}` }}>
          <b>{letter}</b>
          <Text>{text}</Text>
        </code>
      );
    })}
    <code class="line">
      <b />
      <span>{"}"}</span>
    </code>
  </div>
);

interface RunSheetProps {
  readonly sheets: StoredSheets;
  readonly step: number;
  readonly values: readonly string[];
}

function RunSheet({ sheets, step, values }: RunSheetProps) {
  const host = useRef<HTMLDivElement>(null);
  const width = useWidth(host);
  const sceneAt = (at: number) => {
    const sheet = sheetAt(sheets, at);
    return { ...layOutSheet(sheet, width, true), sheet, values };
  };
  const scene = sceneAt(step);
  // The last sheet has every mark, so its legend serves for all steps.
  const legend = useMemo(() => legendOf(sceneAt(sheets.frames.length - 1), true), [sheets, width]);
  return (
    <div class="run-sheet" ref={host}>
      <div role="img" aria-label={`A vote sheet. ${describeSheet(scene.sheet).join(" ")}`}>
        {width > 0 && <SheetSvg width={scene.width} height={heightOf(scene)} svg={drawTable(scene)} />}
      </div>
      <Marks legend={legend} />
    </div>
  );
}
