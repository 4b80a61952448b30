/** The pictures of a run on a slide. Each fills the room that the words around it leave. */
import type { ComponentChildren } from "preact";
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { votesAt, type Move, type Playback, type Situation } from "../../../figures/index.ts";
import { describeSheet, drawTable, layOutSheet, type Sheet } from "../../../figures/sheet/index.ts";
import { layOutSlide, planRows, type Frame, type Item } from "../../../figures/stage/index.ts";
import { Shadow } from "../board/shadow.tsx";
import { Diagram } from "../player/diagram.tsx";
import listingCss from "../player/listing.css?inline";
import { SheetSvg } from "../player/sheet-svg.tsx";
import { Stage } from "../stage/stage.tsx";
import runCss from "./run.css?inline";

/** Gives a slide the player's styles. Contexts do not reach its children. */
export const WithPlayerStyles = ({ children }: { readonly children: ComponentChildren }) => (
  <div class="of-player">
    <Shadow css={listingCss + runCss}>{children}</Shadow>
  </div>
);

interface Size {
  readonly width: number;
  readonly height: number;
}

/** Takes up the free space, and tells its children how large that is. */
export function FreeSpace({ children }: { readonly children: (size: Size) => ComponentChildren }) {
  const box = useRef<HTMLDivElement>(null);
  const [size, setSize] = useState<Size | null>(null);
  const measure = (): void => {
    const { clientWidth: width, clientHeight: height } = box.current!;
    setSize((before) => (width === before?.width && height === before.height ? before : { width, height }));
  };
  // The words change with each render, and printing cannot wait for the observer.
  useLayoutEffect(measure);
  useLayoutEffect(() => {
    const observer = new ResizeObserver(measure);
    observer.observe(box.current!);
    return () => observer.disconnect();
  }, []);
  return (
    <div class="room" ref={box}>
      {size && children(size)}
    </div>
  );
}

/** From the height that a box has in a lesson to the least in which a vote fits. */
const boxHeights = [35, 31, 27, 24, 22];
const verdictHeight = 52;

/** The run's sheet, if it has one that fits. The words on the slide take the place of the sentences about its red marks. */
function sheetIn(size: Size, playback: Playback, moves: readonly Move[], step: number) {
  const votes = votesAt(playback, moves, step);
  if (votes === undefined) return undefined;
  const fitting = (sheet: Sheet, footHeight: number) =>
    boxHeights
      .map((boxHeight) => {
        const layout = layOutSheet(sheet, size.width, true, boxHeight);
        const bottom = (layout.lines?.at(-1)?.top ?? 0) + layout.y(sheet.rows.length);
        return { ...layout, ...votes, sheet, notes: [], height: bottom + footHeight };
      })
      .find(({ height }) => height <= size.height);
  // A log can do without its verdicts, because a frame still marks what is chosen.
  const slots = votes.sheet.slots?.map(
    (slot) => ({ ...slot, verdict: { kind: "withheld", values: [] } }) as const,
  );
  return (
    fitting(votes.sheet, playback.isFog ? 0 : verdictHeight) ??
    (slots && fitting({ ...votes.sheet, slots }, 0))
  );
}

interface RunPictureProps {
  readonly size: Size;
  readonly playback: Playback;
  readonly moves: readonly Move[];
  readonly step: number;
  /** The current frame and the items of all steps that will be shown, unless the run is better seen as a diagram. */
  readonly stage: { readonly frame: Frame; readonly steps: readonly (readonly Item[])[] } | null;
  readonly answered?: number | undefined;
  readonly reveal?: Situation["reveal"];
}

const zooms = [1.5, 1.3, 1.15, 1];

/** The sheet or else the stage if it fits, and otherwise the space-time diagram. */
export function RunPicture({ size, playback, moves, step, stage, answered, reveal }: RunPictureProps) {
  const fitted = useMemo(() => {
    if (stage === null) return null;
    const plans = planRows(playback, moves);
    let best;
    for (const zoom of zooms) {
      const room = { width: size.width / zoom, height: size.height / zoom };
      const layout = layOutSlide(plans, stage.steps, room, playback);
      if (layout && layout.omitted < (best?.layout.omitted ?? Infinity)) best = { layout, zoom };
      if (best?.layout.omitted === 0) break;
    }
    return best;
  }, [playback, moves, size, stage?.steps]);
  const scene = sheetIn(size, playback, moves, step);
  if (scene)
    return (
      <div class="run-sheet" role="img" aria-label={`A vote sheet. ${describeSheet(scene.sheet).join(" ")}`}>
        <SheetSvg width={scene.width} height={scene.height} svg={drawTable(scene)} />
      </div>
    );
  if (stage && fitted)
    return (
      <div style={{ height: `${fitted.zoom * fitted.layout.height}px` }}>
        <Stage frame={stage.frame} {...fitted} step={step} />
      </div>
    );
  const walk = { moves, end: playback.situations[moves.at(-1)?.to ?? 0]! };
  return (
    <Diagram
      {...{ playback, walk, reveal }}
      {...(answered !== undefined && { answered })}
      time={step}
      height={size.height}
      go={() => undefined}
    />
  );
}
