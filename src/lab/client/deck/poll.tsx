import { signal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { letterOf } from "../../shared/deck/slide.ts";
import { tallyText } from "../../shared/room-links.ts";
import { Fit } from "./canvas.tsx";
import type { RoomPoll } from "./channel.ts";

/** Null unless the room is being asked the question of the slide on the projector. */
export const roomPoll = signal<RoomPoll | null>(null);

interface PollChoice {
  readonly label: ComponentChildren;
  /** Absent until the room's votes are shown. */
  readonly count?: number | undefined;
  readonly before?: number | undefined;
  readonly isRight: boolean;
}

interface PollProps {
  readonly question: ComponentChildren;
  readonly choices: readonly PollChoice[];
  readonly children?: ComponentChildren;
}

/** A question with its choices, as a slide shows it and as the projector shows the room's votes. */
export function Poll({ question, choices, children }: PollProps) {
  const total = Math.max(
    1,
    choices.reduce((sum, { count = 0 }) => sum + count, 0),
  );
  return (
    <Fit max={22} class="poll">
      <h1>{question}</h1>
      <ol>
        {choices.map(({ label, count, before, isRight }, index) => (
          <li key={index} data-right={isRight} style={{ "--share": `${(100 * (count ?? 0)) / total}%` }}>
            <b>{letterOf(index)}</b>
            <span>{label}</span>
            <strong>
              {isRight && "✓ correct"} {count !== undefined && tallyText(count, before)}
            </strong>
          </li>
        ))}
      </ol>
      {children}
    </Fit>
  );
}
