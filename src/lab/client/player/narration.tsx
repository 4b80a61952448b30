import type { ComponentChildren } from "preact";
import { formatDuration } from "../../../protocols/core/index.ts";
import { Coloured, Outcome, RefusalText } from "./panels.tsx";
import type { Position } from "./position.ts";
import { gradeOf, ruleOfGoal, ruleText } from "./walk.ts";

type Told = Pick<
  Position,
  | "whole"
  | "playback"
  | "walk"
  | "moves"
  | "step"
  | "answers"
  | "answered"
  | "reveal"
  | "isPlaying"
  | "isReplay"
>;

/**
 * Describes the current step, or the outcome. While the run of a game plays, the outcome is already in the live region, so that a
 * screen reader announces it at once, but it stays invisible until the run has ended.
 */
export function Narration({ children, ...position }: Told & { readonly children?: ComponentChildren }) {
  const { whole, playback, walk, moves, step, answers, reveal, isPlaying, isReplay } = position;
  const { values } = playback;
  const isAtEnd = step === moves.length || isReplay;
  const ending = isAtEnd && walk.end.ending?.text !== playback.title ? walk.end.ending : undefined;
  const isAnswered = isAtEnd && answers.length > 0;
  const rule =
    isAnswered &&
    (whole.goal === undefined ? ruleText(answers, ending, whole.letters) : ruleOfGoal(answers, ending));
  const cause = reveal && <Coloured text={reveal.text} values={values} />;
  return (
    <div class={isReplay ? "narration playing" : "narration"}>
      <div class="told" aria-live={isPlaying && !isReplay ? "off" : "polite"}>
        {ending && <Outcome ending={ending} grade={gradeOf(ending, answers)} values={values} />}
        {isAtEnd && cause && <p class="cause">{cause}</p>}
        {rule && <p>{rule}</p>}
        {!(isAnswered && !playback.isFog) && <StepText {...position} />}
        {children}
      </div>
      {isReplay && (
        <div class="meanwhile" aria-hidden="true">
          <p class="soft">You answered: {answers.at(-1)!.chosen.choice}</p>
          {reveal && step > reveal.step && <p class="cause">{cause}</p>}
        </div>
      )}
    </div>
  );
}

function StepText({ playback, moves, step, answered = -1 }: Told) {
  const move = moves[step - 1];
  if (move === undefined) return <p class="soft">Step forward with ▶ or the right arrow key.</p>;
  const ago = (moves.at(-1)!.clock ?? 0) - (move.clock ?? 0);
  const isUnseen = !playback.isFog && step <= answered && move.lane !== playback.you;
  return (
    <p>
      <span class="number">{step}.</span> <Coloured text={move.text} values={playback.values} />
      {move.undone !== undefined && !playback.isCounterexample && ` It had yet to ${move.undone}.`}
      {move.refusal && <RefusalText {...move.refusal} />}
      {move.loss !== undefined && ` ${move.loss}`}
      {ago > 0 && <span class="soft"> {formatDuration(ago)} ago.</span>}
      {(isUnseen || (step <= answered && move.loss !== undefined)) && (
        <span class="unseen"> You could not see {isUnseen ? "this" : "the loss"}.</span>
      )}
      {step === playback.listing?.turn && (
        <strong class="warning"> Line {playback.listing.struck} would have changed this step.</strong>
      )}
      {playback.breach?.marks?.map(
        (mark) => mark.step === step && <strong class={mark.isFault && "warning"}> {mark.text}</strong>,
      )}
      {step === playback.breach?.step && playback.breach.marks === undefined && (
        <strong class="warning"> This step breaks the {playback.breach.rule}.</strong>
      )}
      {move.milestone !== undefined && <strong class="milestone"> ★ {move.milestone}</strong>}
      {move.isTooLate && (
        <strong class="warning">
          {" "}
          From here on it is too late: with this code, every delivery order of the remaining messages ends in
          a violation.
        </strong>
      )}
      {move.line !== undefined && <span class="soft"> Sent by line {move.line} of your code.</span>}
    </p>
  );
}
