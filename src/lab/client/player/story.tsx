import type { Ref } from "preact";
import { useMemo } from "preact/hooks";
import { changesIn, type Move, type Playback } from "../../../figures/index.ts";
import { Coloured, RefusalText } from "./panels.tsx";

interface StoryProps {
  readonly playback: Playback;
  readonly moves: readonly Move[];
  readonly step: number;
  readonly label: string;
  /** Whether to list each step's changes under it. */
  readonly hasChanges: boolean;
  readonly listRef?: Ref<HTMLOListElement>;
}

/** The numbered steps of a run, in which the current one stands out. */
export function Story({ playback, moves, step, label, hasChanges, listRef = null }: StoryProps) {
  const { values, cycleStart = Infinity } = playback;
  const changes = useMemo(() => (hasChanges ? changesIn(playback, moves) : []), [playback, moves]);
  return (
    <ol class="story" ref={listRef} tabIndex={0} aria-label={label}>
      {moves.map(({ text, loss, refusal, milestone }, index) => (
        <li
          key={index}
          class={index >= cycleStart ? "in-cycle" : undefined}
          aria-current={index === step - 1 ? "step" : undefined}
        >
          <Coloured text={loss === undefined ? text : `${text} ${loss}`} values={values} />
          {refusal && <RefusalText {...refusal} />}
          {milestone && <strong class="milestone"> ★ {milestone}</strong>}
          {changes[index] && <div class="changed-fields">↳ {changes[index]}</div>}
        </li>
      ))}
    </ol>
  );
}
