import { useMemo, useRef } from "preact/hooks";
import { votesAt } from "../../../figures/index.ts";
import { itemsAt, layOutCards, layOutStage, planRows, rowsAt } from "../../../figures/stage/index.ts";
import { formatCount } from "../../../text/index.ts";
import { Stage } from "../stage/stage.tsx";
import { useWidth } from "../ui/use-width.ts";
import { FittedSheet } from "./fitted-sheet.tsx";
import type { Position } from "./position.ts";

/** On a phone, this leaves room for the narration and the controls. */
const preferredHeight = 480;

/** The picture on which the run is played. */
export function SheetOrStage(position: Position) {
  const { playback, moves, step } = position;
  const votes = useMemo(() => votesAt(playback, moves, step), [playback, moves, step]);
  return votes ? <FittedSheet {...votes} /> : <RunStage {...position} hasOnlyCards={false} />;
}

/** The stage at the player's current step. Below the diagram, which shows the messages, it has only the cards. */
export function RunStage({
  playback,
  moves,
  step,
  reveal,
  hasOnlyCards,
}: Position & { readonly hasOnlyCards: boolean }) {
  const host = useRef<HTMLDivElement>(null);
  const width = useWidth(host);
  const layout = useMemo(() => {
    if (width === 0) return null;
    const plans = planRows(playback, moves);
    return hasOnlyCards
      ? layOutCards(plans, width, playback)
      : layOutStage(plans, { width, height: preferredHeight }, playback);
  }, [playback, moves, width, hasOnlyCards]);
  const frame = useMemo(() => {
    const rows = rowsAt(playback, moves, step).map((row) =>
      "picture" in row &&
      row.lane === reveal?.lane &&
      step > reveal.step &&
      (step === reveal.step + 1 || !row.note)
        ? { ...row, note: { tone: "insight" as const, text: `step ${reveal.step + 1}: ${reveal.label}` } }
        : row,
    );
    return { ...playback, rows, items: hasOnlyCards ? [] : itemsAt(playback, moves, step) };
  }, [playback, moves, step, hasOnlyCards]);
  return (
    <div class="nodes" ref={host}>
      {layout && <Stage frame={frame} layout={layout} step={step} />}
      {playback.others > 0 && (hasOnlyCards || !playback.isFog) && (
        <p class="soft">and {formatCount(playback.others, "more node")}</p>
      )}
    </div>
  );
}
