import { useEffect, useState } from "preact/hooks";
import type { CustomQuestion, RoomView } from "../../host/room.ts";
import { lessonUrl } from "../address.ts";
import { navigate, Button } from "../ui/controls.tsx";
import { Choice, formValues, Marked } from "./widgets.tsx";
import type { Member } from "./member.ts";

interface Props {
  readonly view: RoomView;
  readonly member: Member;
}

/** Shows the current poll. A lesson's question is answered in the lesson, and any other question here. */
export function RoomQuestion({ view: { question: asked, retired, answers, answer }, member }: Props) {
  const [read, setRead] = useState("");
  if (asked === null) return null;
  const { lesson, question, isOpen, own } = asked;
  const key = `${lesson} ${question}`;
  if (!isOpen && read === key) return null;
  const here = own ?? retired ?? null;
  return (
    <div class="room-question" data-open={isOpen}>
      <span role="status">{isOpen ? invitation(here) : "The question is closed."}</span>{" "}
      {own && <strong>{own.text}</strong>}
      {retired && <Marked text={retired.text} />}
      {here && isOpen && (
        <AnswerHere
          key={key}
          question={here}
          own={own}
          answer={answer}
          choose={(choice) => member.report({ kind: "chose", lesson, question, choice })}
        />
      )}
      {own && isOpen && (
        <small>The instructor sees your answer {own.isAnonymous ? "without" : "with"} your name.</small>
      )}
      {answers && (
        <span class="room-answers">
          {answers.map(({ choice, count }) => (
            <span key={choice} class="room-answer">
              <Choice own={own} choice={choice} /> <strong>{count}</strong>
              {choice === retired?.right && " ✓ correct"}
            </span>
          ))}
        </span>
      )}
      {!here && (
        <Button onClick={() => navigate(`${lessonUrl(lesson)}#lab:text-${question}`)}>
          Show the question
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

function invitation(question: Offered | null): string {
  if (question === null) return "Please answer the question in the blue frame. Clicking a choice submits it.";
  return question.choices === null ? "Answer in your own words:" : "Click a choice to submit it:";
}

interface AnswerHereProps {
  readonly question: Offered;
  /** Null for a retired question, whose choices are Markdown. */
  readonly own: CustomQuestion | null;
  /** The answer that the server has recorded. */
  readonly answer: string | null;
  readonly choose: (choice: string) => void;
}

function AnswerHere({ question: { text, choices }, own, answer, choose }: AnswerHereProps) {
  const [chosen, setChosen] = useState(answer);
  useEffect(() => setChosen((before) => before ?? answer), [answer]);
  const submit = (choice: string) => {
    setChosen(choice);
    choose(choice);
  };
  if (choices !== null) {
    return (
      <fieldset class="room-choices">
        <legend class="visually-hidden">{text}</legend>
        {choices.map((choice) => (
          <label key={choice}>
            <input
              type="radio"
              name="lab:room-question"
              checked={choice === chosen}
              onChange={() => submit(choice)}
            />
            <Choice own={own} choice={choice} />
          </label>
        ))}
      </fieldset>
    );
  }
  const send = (event: SubmitEvent) => {
    event.preventDefault();
    submit(formValues<"words">(event).words.trim());
  };
  return (
    <form class="hand" onSubmit={send}>
      <input name="words" aria-label={text} required maxLength={200} defaultValue={answer ?? ""} />
      <Button type="submit" class="strong">
        {chosen === null ? "Send" : "Update"}
      </Button>
      {chosen !== null && <span role="status">Sent: “{chosen}”</span>}
    </form>
  );
}
