import { useState } from "preact/hooks";
import type { AskedQuestion, CustomQuestion, RoomView } from "../../host/room.ts";
import { letterOf } from "../../shared/deck/slide.ts";
import { tallyText } from "../../shared/room-links.ts";
import { lessonUrl } from "../address.ts";
import { roomVote } from "../question/settling.ts";
import { navigate, Button } from "../ui/controls.tsx";
import { Choice, formValues, Marked } from "./widgets.tsx";
import type { Member } from "./member.ts";

interface Props {
  readonly view: RoomView;
  readonly member: Member;
}

export function vote(
  member: Member,
  { number: poll, lesson, question }: AskedQuestion,
  choice: string,
): void {
  roomVote.value = { poll, lesson, cell: question, choice };
  member.report({ kind: "voted", poll, choice });
}

/** This page's latest vote in a poll, which may not have reached the room. */
export const castIn = ({ number }: AskedQuestion): string | undefined =>
  roomVote.value?.poll === number ? roomVote.value.choice : undefined;

/** Shows the current poll. */
export function RoomQuestion({
  view: { question: asked, inLesson, retired, answers, answer },
  member,
}: Props) {
  const [read, setRead] = useState("");
  if (asked === null) return null;
  const { lesson, question, isOpen, own } = asked;
  // Results that were put away come back with the answer.
  const key = `${asked.number} ${asked.isRightShown}`;
  if (!isOpen && read === key) return null;
  const ofCourse = inLesson ?? retired;
  const here = own ?? ofCourse;
  const cast = castIn(asked) ?? answer;
  const closing = cast === answer ? "" : " Your last click did not reach the room in time.";
  return (
    <div class="room-question" data-open={isOpen}>
      <span role="status">{isOpen ? invitation(here) : `The question is closed.${closing}`}</span>{" "}
      {own && <strong>{own.text}</strong>}
      {ofCourse && isOpen && <Marked text={ofCourse.text} />}
      {here && isOpen && (
        <AnswerHere
          key={key}
          question={here}
          own={own}
          answer={cast}
          choose={(choice) => vote(member, asked, choice)}
        />
      )}
      {own && isOpen && (
        <small>The instructor sees your answer {own.isAnonymous ? "without" : "with"} your name.</small>
      )}
      {answers && (
        <span class="room-answers">
          {answers.map(({ choice, count, before }, index) => (
            <span key={choice} class="room-answer">
              <b>{letterOf(index)}</b> <Choice own={own} choice={choice} />{" "}
              <strong>{tallyText(count, before)}</strong>
              {choice === ofCourse?.right && " ✓ correct"}
            </span>
          ))}
        </span>
      )}
      {inLesson && (
        <Button onClick={() => navigate(`${lessonUrl(lesson)}#lab:text-${question}`)}>
          Show it in the lesson
        </Button>
      )}{" "}
      {!isOpen && (
        <Button class="quiet" onClick={() => setRead(key)}>
          Close
        </Button>
      )}
    </div>
  );
}

type Offered = Pick<CustomQuestion, "text" | "choices">;

function invitation(question: Offered | undefined): string {
  return question?.choices === null ? "Answer in your own words:" : "Click a choice to submit it:";
}

interface AnswerHereProps {
  readonly question: Offered;
  /** Null for a question of the course, whose choices are Markdown. */
  readonly own: CustomQuestion | null;
  readonly answer: string | null;
  readonly choose: (choice: string) => void;
}

function AnswerHere({ question: { text, choices }, own, answer, choose }: AnswerHereProps) {
  if (choices !== null) {
    return (
      <fieldset class="room-choices">
        <legend class="visually-hidden">{text}</legend>
        {choices.map((choice, index) => (
          <label key={choice}>
            <input
              type="radio"
              name="lab:room-question"
              checked={choice === answer}
              onChange={() => choose(choice)}
            />
            <b>{letterOf(index)}</b> <Choice own={own} choice={choice} />
          </label>
        ))}
      </fieldset>
    );
  }
  const send = (event: SubmitEvent) => {
    event.preventDefault();
    choose(formValues<"words">(event).words.trim());
  };
  return (
    <form class="hand" onSubmit={send}>
      <input name="words" aria-label={text} required maxLength={200} defaultValue={answer ?? ""} />
      <Button type="submit" class="strong">
        {answer === null ? "Send" : "Update"}
      </Button>
      {answer !== null && <span role="status">Sent: “{answer}”</span>}
    </form>
  );
}
