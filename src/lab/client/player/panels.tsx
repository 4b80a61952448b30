/** The panels around the player's stage: the learner's choices and the outcome. */
import { useState } from "preact/hooks";
import { colourIndex, hueAmong, type Ending, type Move, type Playback } from "../../../figures/index.ts";
import { formatCount } from "../../../text/index.ts";
import type { Grade } from "./walk.ts";

const gradeIcons = { met: "✓", missed: "○", harmful: "✗" } as const;
const gradeWords = { met: "Goal met.", missed: "Goal missed.", harmful: "That did harm." } as const;

interface OutcomeProps {
  readonly ending: Ending;
  readonly grade: Grade;
  readonly values: readonly string[];
}

/** Shows the outcome of a run. In a game with a goal, it begins with the grade in words. */
export function Outcome({ ending, grade, values }: OutcomeProps) {
  return (
    <p class={`ending ${grade}`}>
      <strong>
        {gradeIcons[grade]} {ending.grade && `${gradeWords[grade]} `}
      </strong>
      <span class={ending.grade && "reason"}>
        <Coloured text={ending.text} values={values} />
      </span>
    </p>
  );
}

interface QuestionProps {
  readonly playback: Playback;
  readonly question: string;
  readonly moves: readonly Move[];
  readonly tried: ReadonlyMap<Move, Grade>;
  readonly choose: (choice: number) => void;
}

/** Asks the learner what the node does. Choices that were tried before are marked with their outcome. */
export function Question({ playback, question, moves, tried, choose }: QuestionProps) {
  return (
    <fieldset>
      <legend>
        <Coloured text={question} values={playback.values} />
      </legend>
      <div class="choices">
        {moves.map((move, index) => (
          <button key={move.choice} type="button" onClick={() => choose(index)}>
            {move.choice}
            {tried.has(move) && <small> {gradeIcons[tried.get(move)!]} tried</small>}
          </button>
        ))}
      </div>
    </fieldset>
  );
}

interface EventsProps {
  readonly playback: Playback;
  readonly moves: readonly Move[];
  /** Whether the successors of this state are unexplored. */
  readonly isOpen: boolean;
  readonly next: Move | undefined;
  readonly choose: (choice: number) => void;
}

/** Lists the enabled events, so that the reader can leave the run and explore the state space. */
export function Events({ playback, moves, isOpen, next, choose }: EventsProps) {
  if (isOpen)
    return <p class="soft">The search did not go beyond this state. Step back and choose another event.</p>;
  if (moves.length === 0) return <p class="soft">Nothing more can happen.</p>;
  return (
    <details class="events" open={next === undefined}>
      <summary>{formatCount(moves.length, "event")} can happen next</summary>
      <ul>
        {moves.map((move, index) => (
          <li key={index}>
            <button type="button" class={move === next ? "chosen" : ""} onClick={() => choose(index)}>
              <Coloured text={move.text} values={playback.values} />
            </button>
          </li>
        ))}
      </ul>
    </details>
  );
}

/** Lets the learner accuse the current step of violating the protocol, and says whether it does. */
export function SpotTheBug({ move, name }: { readonly move: Move; readonly name: string }) {
  const [isAsked, setIsAsked] = useState(false);
  if (!isAsked)
    return (
      <p>
        <button type="button" onClick={() => setIsAsked(true)}>
          {name} breaks a rule here
        </button>
      </p>
    );
  return move.mistake === undefined ? (
    <p role="status">No: {name} follows the protocol in this step. Keep looking.</p>
  ) : (
    <p role="status" class="found">
      <strong>Yes.</strong> {move.mistake}
    </p>
  );
}

/** Follows the sentence of a step, which already says so if the node has sent a refusal. */
export const RefusalText = ({ kind, reason }: NonNullable<Move["refusal"]>) => (
  <>
    {kind === "ignores" && ` It ignores the message${reason === undefined ? "." : ":"}`}
    {reason !== undefined && ` ‘${reason}’`}
  </>
);

/** Renders a string with each of the run's values in its colour, except for numbers, which could as well be rounds or ids. */
export function Coloured({ text, values }: { readonly text: string; readonly values: readonly string[] }) {
  const value = values.find((one) => !/^\d*$/.test(one) && text.includes(one));
  if (value === undefined) return <>{text}</>;
  const at = text.indexOf(value);
  return (
    <>
      <Coloured text={text.slice(0, at)} values={values} />
      <b class={`value-${colourIndex(hueAmong(values, value))}`}>{value}</b>
      <Coloured text={text.slice(at + value.length)} values={values} />
    </>
  );
}
