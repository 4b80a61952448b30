/** A slide of whole cells, in a notebook with Jupyter's slide marks. */
import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { ShownCell } from "../../shared/deck/slide.ts";
import type { CellModel } from "../model/cell.ts";
import { Outputs } from "../outputs/outputs.tsx";
import { useBeats, type Clicker } from "./clicker.ts";
import { Prose } from "./words.tsx";
import "../style/slide-cells.css";

interface CellsProps {
  readonly parts: readonly ShownCell[];
  readonly cells: ReadonlyMap<string, CellModel>;
  readonly clicker: Clicker;
}

/** Fragments take up their room from the start, so that nothing moves when one appears. */
export function Cells({ parts, cells, clicker }: CellsProps) {
  const [shown] = useBeats(clicker, parts.at(-1)!.beat);
  return (
    <Shrunk>
      {parts.map(({ cell: id, text, hasOutputs, beat }) => {
        const cell = cells.get(id)!;
        return (
          <div key={id} class={beat > shown ? "to-come" : undefined}>
            <Prose
              class="prose"
              text={text}
              attachments={cell.kind === "code" ? undefined : cell.attachments}
            />
            {hasOutputs && cell.kind === "code" && <Outputs state={cell.outputs} label="Output" />}
          </div>
        );
      })}
    </Shrunk>
  );
}

/** Unlike `Fit`, it scales everything, because charts, frames and an author's HTML have their sizes in pixels. */
function Shrunk({ children }: { readonly children: ComponentChildren }) {
  const sheet = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const element = sheet.current!;
    let frame = 0;
    // Pictures, fonts and charts arrive later. Resizing inside the observer's callback would be reported as a loop.
    const observer = new ResizeObserver(() => {
      cancelAnimationFrame(frame);
      frame = requestAnimationFrame(() => shrink(element));
    });
    shrink(element);
    observer.observe(element);
    return () => {
      observer.disconnect();
      cancelAnimationFrame(frame);
    };
  }, []);
  return (
    <div class="slide-cells">
      <div ref={sheet}>{children}</div>
    </div>
  );
}

/** Lays the sheet out at the width that needs the least shrinking, since text on a wider sheet has fewer lines. */
function shrink(sheet: HTMLElement): void {
  const { clientWidth: width, clientHeight: height } = sheet.parentElement!;
  let best = { stretch: 1, scale: 0 };
  for (let stretch = 1; stretch < 4 && 1 / stretch > best.scale; stretch *= 1.1) {
    sheet.style.width = `${100 * stretch}%`;
    const scale = Math.min(1, width / sheet.scrollWidth, height / sheet.scrollHeight);
    if (scale > best.scale) best = { stretch, scale };
  }
  sheet.style.width = `${100 * best.stretch}%`;
  sheet.style.scale = `${best.scale}`;
}
