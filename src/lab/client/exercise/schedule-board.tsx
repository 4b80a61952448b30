import { useMemo, useState } from "preact/hooks";
import {
  readSchedule,
  suspects,
  writeSchedule,
  type SuspectName,
} from "../../../course/systems/find-the-bug/index.ts";
import { Board } from "../board/board.tsx";
import type { BoardProps, Moves } from "../board/props.ts";
import { Shadow } from "../board/shadow.tsx";
import type { ExerciseProps } from "../model/exercise.ts";

/** The board of the exercise `find-the-bug`. The solution's text is its only state, and it gives no hints, because it is graded. */
export function ScheduleBoard({ model: { solution, message } }: ExerciseProps) {
  const [name, setName] = useState<SuspectName>("acceptor");
  const text = solution.text.value;
  const schedule = useMemo(() => readSchedule(text, name), [text, name]);
  const header = (
    <div class="choices after" role="group" aria-label="Implementation">
      <p class="stake">Get two values chosen in:</p>
      {Object.values(suspects).map((suspect) => (
        <button
          key={suspect.name}
          type="button"
          aria-pressed={suspect.name === name}
          onClick={() => setName(suspect.name)}
        >
          {suspect.name}
        </button>
      ))}
    </div>
  );
  if (schedule === null)
    return (
      <Shadow>
        {header}
        <p>
          The board needs the function {name} to return its schedule as one string in backticks, as the stub
          does.
        </p>
      </Shadow>
    );
  const change = (moves: Moves): void => {
    const changed = writeSchedule(text, name, moves as typeof schedule.moves);
    // A schedule that was typed by hand, or is about to be cleared, is first saved as an earlier attempt.
    if (moves.length > 0 && writeSchedule(text, name, schedule.moves) === text) solution.edit(changed);
    else solution.replace(changed).catch((error: Error) => (message.value = error.message));
  };
  return (
    <Shadow>
      <Board
        title={`The schedule for ${name}`}
        model={suspects[name].model as unknown as BoardProps["model"]}
        moves={schedule.moves}
        columns={7}
        onChange={change}
        header={header}
        onViolation={<p class="ending met">✓ You broke it. Press Check to have the schedule graded.</p>}
        advice={schedule.impossible ? { text: schedule.impossible, isWarning: true } : undefined}
      />
    </Shadow>
  );
}
