import { useComputed } from "@preact/signals";
import { useLayoutEffect, useRef } from "preact/hooks";
import { valueOf } from "../../../figures/index.ts";
import type { CodeCellModel } from "../model/cell.ts";
import type { KnobRuns } from "../model/knob-runs.ts";
import { shownOutputs } from "../model/stored.ts";
import { knobsIn } from "../outputs/declared-knobs.ts";
import { Button } from "../ui/controls.tsx";
import { KnobView } from "./knob-view.tsx";

/** The cell's knobs: sliders, switches and menus that rerun it with other values. */
export function Knobs({ cell, knobRuns }: { readonly cell: CodeCellModel; readonly knobRuns: KnobRuns }) {
  const knobs = useComputed(() => knobsIn(cell.overrides.value?.outputs ?? shownOutputs(cell))).value;
  const overrides = cell.overrides.value;
  const problem = overrides?.problem ?? null;
  const isShown = knobs.length > 0 || overrides !== null;
  const bar = useRef<HTMLDivElement>(null);
  // Expose the bar's height to CSS, so that the figure's sticky caption can sit above it.
  useLayoutEffect(() => {
    const { current } = bar;
    if (!current) return;
    const publishHeight = () =>
      current.parentElement?.style.setProperty("--knobs", `${current.offsetHeight}px`);
    const observer = new ResizeObserver(publishHeight);
    observer.observe(current);
    return () => observer.disconnect();
  }, [isShown]);
  if (!isShown) return null;
  const prepare = () => void knobRuns.prepare(cell);
  return (
    <div
      class="knobs"
      ref={bar}
      role="group"
      aria-label="Try other values"
      aria-busy={knobRuns.pending.value === cell}
      onPointerEnter={prepare}
      onFocusIn={prepare}
    >
      {knobs.map((knob) => (
        <KnobView
          key={knob.label}
          knob={knob}
          value={valueOf(knob, overrides?.knobs ?? {})}
          turn={(value) => void knobRuns.turn(cell, knob.label, value)}
        />
      ))}
      {overrides !== null && (
        <Button class="quiet" onClick={() => knobRuns.reset(cell)}>
          Reset values
        </Button>
      )}
      {problem !== null && (
        <p class="problem" role="alert">
          The figure could not be updated: {problem}
        </p>
      )}
    </div>
  );
}
