/** The panels around the board's stage. */
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { metersOf, narrate, type BoardRun, type Choices } from "../../../tools/board/index.ts";
import { describeGlyph, drawGlyph, type Legend } from "../../../figures/stage/index.ts";
import type { ProtocolTypes, Script } from "../../../protocols/core/index.ts";
import { formatCount } from "../../../text/index.ts";
import type { ShownHistory } from "./props.ts";
import { Diagram } from "../player/diagram.tsx";
import { Coloured } from "../player/panels.tsx";
import { Story } from "../player/story.tsx";
import { Svg } from "../stage/stage.tsx";

export function Meters({ run, legend }: { readonly run: BoardRun<ProtocolTypes>; readonly legend: Legend }) {
  const meters = useMemo(() => metersOf(run), [run]);
  return (
    <div class="meters">
      {meters.map(({ subject, status, glyphs, isFull }, index) => (
        <div
          key={index}
          class={isFull ? "meter full" : "meter"}
          role="img"
          aria-label={`${describeGlyph(subject)}, ${status}: ${glyphs.map(describeGlyph).join("; ")}`}
        >
          {typeof subject === "string" ? <span>{subject}</span> : <Svg {...drawGlyph(subject, legend)} />}
          <span class="reading">
            {status}
            {glyphs.map((glyph, at) => (
              <Svg key={at} {...drawGlyph(glyph, legend)} />
            ))}
          </span>
        </div>
      ))}
    </div>
  );
}

/** The diagram and the narration of the whole run. A click on a step of the diagram scrolls to its sentence. */
export function History({ playback, moves, hasChanges = false }: ShownHistory) {
  const [clicked, setClicked] = useState<{ readonly of: unknown; readonly step: number } | null>(null);
  const step = clicked?.of === moves ? clicked.step : moves.length;
  const list = useRef<HTMLOListElement>(null);
  useLayoutEffect(() => {
    const item = list.current!.children[step - 1] as HTMLElement | undefined;
    list.current!.scrollTop = item ? item.offsetTop + item.offsetHeight - list.current!.clientHeight : 0;
  }, [moves, step]);
  const walk = { moves, end: playback.situations.at(-1)! };
  return (
    <>
      <Diagram
        playback={playback}
        walk={walk}
        time={step}
        go={(to) => setClicked({ of: moves, step: to })}
        isCompact
      />
      <Story
        playback={playback}
        moves={moves}
        step={step}
        label="The steps so far"
        hasChanges={hasChanges}
        listRef={list}
      />
    </>
  );
}

interface OtherEventsProps {
  readonly run: BoardRun<ProtocolTypes>;
  readonly choices: Choices<ProtocolTypes>;
  readonly values: readonly string[];
  readonly play: (tap: Script<ProtocolTypes>) => void;
}

/** The steps for which the stage has no item. */
export function OtherEvents({ run: { model }, choices: { others }, values, play }: OtherEventsProps) {
  if (others.length === 0) return null;
  const isTimed = model.time !== undefined;
  return (
    <details class="events" open={isTimed ? true : undefined}>
      <summary>{formatCount(others.length, isTimed ? "event" : "other event")} can happen next</summary>
      <ul>
        {others.map((step, index) => (
          <li key={index}>
            <button type="button" onClick={() => play([step.action])}>
              <Coloured text={narrate(model, step)} values={values} />
            </button>
          </li>
        ))}
      </ul>
    </details>
  );
}
