/** One beat of the opening game, which the player plays on the sheet. */
import type { ComponentChildren } from "preact";
import { useMemo, useState } from "preact/hooks";
import {
  finalSheet,
  momentIn,
  sheetInPlay,
  solutionOf,
  undone,
  type Beat,
  type Moment,
  type Position,
  type Tap,
} from "../../../course/repair/play/index.ts";
import { describeItem } from "../../../figures/stage/index.ts";
import { captionOf, runOf } from "../../../tools/board/index.ts";
import { City, Voice, type CityProps } from "./city.tsx";

/** What the beat's place in the game adds to its screen. */
export interface Dressing extends Partial<Pick<CityProps, "headline" | "sandbags" | "class">> {
  /** Takes the place of the checker. */
  readonly narration?: ComponentChildren;
  /** Follows what the checker says. */
  readonly remark?: ComponentChildren;
  readonly rules?: ComponentChildren;
}

interface PlayProps {
  readonly beat: Beat;
  readonly savedTaps?: readonly Tap[];
  readonly onTaps?: (taps: readonly Tap[]) => void;
  /** A hint is offered unless this is "none", and the first tap is pointed out if it is "at once". */
  readonly hints?: "at once" | "none" | undefined;
  /** @param count how many taps the player has made, including those that they have taken back. */
  readonly dress: (moment: Moment, count: number) => Dressing;
  readonly onDone: (end: Position) => void;
}

export function Play({ beat, savedTaps = [], onTaps, hints, dress, onDone }: PlayProps) {
  const [{ taps, count }, setGame] = useState({ taps: savedTaps, count: savedTaps.length });
  const [hinted, setHinted] = useState(hints === "at once" && taps.length === 0 ? taps : null);
  const position = useMemo(() => runOf(beat.model, taps.flat()), [taps]);
  const moment = useMemo(() => momentIn(beat, position), [position]);
  const { state } = moment;
  const tapLength = taps.at(-1)?.length ?? 0;
  const change = (changed: readonly Tap[]): void => {
    setGame({ taps: changed, count: count + Number(changed.length > taps.length) });
    onTaps?.(changed);
  };
  const { sheet, targets } = useMemo(
    () =>
      state === "playing"
        ? sheetInPlay(beat, position, tapLength, hinted === taps ? solutionOf(beat, position)[0] : undefined)
        : { sheet: finalSheet(position, tapLength, state === "over"), targets: [] },
    [position, hinted],
  );
  const { narration, remark, rules, sandbags = [], class: kind = "", ...words } = dress(moment, count);
  const tone = state === "over" ? { attack: "", test: "won", defeat: "lost" }[beat.kind] : "";
  return (
    <City
      {...{ sheet, sandbags }}
      headline={words.headline ?? moment.headline}
      class={`${tone} ${kind}`}
      isDone={state !== "playing"}
      isFinal={state === "over"}
      speech={
        <>
          {narration ?? <Voice {...moment} />}
          {remark}
        </>
      }
      targets={targets.map(({ item, ...place }) => ({
        ...place,
        key: item.key,
        label: describeItem(item),
        onTap: () => change([...taps, item.tap]),
      }))}
      caption={captionOf(position, tapLength)}
    >
      <div class="bar">
        <button
          type="button"
          class={state === "lost" ? "primary" : undefined}
          aria-disabled={taps.length === 0}
          onClick={() => change(undone(beat, taps))}
        >
          Undo
        </button>
        {state === "playing" && hints !== "none" && (
          <button key="hint" type="button" class="onward" onClick={() => setHinted(taps)}>
            Hint
          </button>
        )}
        {state === "over" && (
          <button key="onward" type="button" class="onward primary" onClick={() => onDone(position)}>
            {beat.onward}
          </button>
        )}
      </div>
      {rules}
    </City>
  );
}
