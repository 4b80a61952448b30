/** What the slides of the levels and of the opening game share: a run on the board, with words beside it. */
import type { ComponentChildren } from "preact";
import { useMemo } from "preact/hooks";
import type { Sheet } from "../../../figures/sheet/index.ts";
import type { ProtocolTypes } from "../../../protocols/core/index.ts";
import {
  ballotsIn,
  boardSheet,
  lensOf,
  runOf,
  type BoardRun,
  type SheetSetting,
} from "../../../tools/board/index.ts";
import { FittedSheet } from "../player/fitted-sheet.tsx";
import { Coloured } from "../player/panels.tsx";
import { useFrame, type Shown } from "../repair/use-frame.ts";
import { Fit } from "./canvas.tsx";
import { FreeSpace, RunPicture } from "./pictures.tsx";

interface BoardSlideProps extends Shown {
  readonly heading: string;
  readonly count: number;
  readonly sheet?: SheetSetting;
  /** Changes the sheet before it is drawn. */
  readonly redraw?: (sheet: Sheet, run: BoardRun<ProtocolTypes>) => Sheet;
  /** Replaces the description of the latest move. */
  readonly caption?: ComponentChildren;
  readonly children?: ComponentChildren;
}

export function BoardSlide({
  heading,
  model,
  taps,
  count,
  sheet,
  redraw,
  caption,
  children,
}: BoardSlideProps) {
  const { run, view, tapLength, caption: told } = useFrame({ model, taps }, count);
  const ballots = useMemo(
    () => sheet?.ballots ?? (lensOf(model) && ballotsIn(runOf(model, taps.flat()))),
    [model, taps],
  );
  const steps = useMemo(() => [view.items], [view]);
  const words = caption ?? (
    <p>
      <Coloured text={told} values={view.values} />
    </p>
  );
  if (ballots === undefined)
    return (
      <section class="run" aria-label={heading}>
        <p class="stake">{heading}</p>
        <FreeSpace>
          {(size) => (
            <RunPicture {...view} size={size} step={view.moves.length} stage={{ frame: view, steps }} />
          )}
        </FreeSpace>
        <Fit max={16} class="words">
          {words}
        </Fit>
      </section>
    );
  const { sheet: plain } = boardSheet(run, view.items, tapLength, {
    ballots,
    hasVerdicts: count === taps.length,
    ...sheet,
  });
  const drawn = redraw?.(plain, run) ?? plain;
  return (
    <section class="run" aria-label={heading}>
      <p class="stake">{heading}</p>
      <div class="halves">
        <FittedSheet sheet={drawn} last={drawn} values={view.values} />
        <Fit max={18}>
          {children}
          {words}
        </Fit>
      </div>
    </section>
  );
}
