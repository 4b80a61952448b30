import { useState } from "preact/hooks";
import type { QuestionSummary } from "../../../host/room.ts";
import { normaliseAnswer } from "../../../shared/room-links.ts";
import { Chart, Marked, formValues } from "../widgets.tsx";
import type { InstructorProps } from "./panels.tsx";
import { Button } from "../../ui/controls.tsx";
import { askMove } from "./conduct.ts";
import { MoveButton, move, waiting } from "./moves.tsx";

/**
 * Controls the current poll. The results of a multiple-choice question appear only once it is closed, so that everybody
 * answers before seeing how others voted.
 */
export function QuestionPanel({ view }: InstructorProps) {
  const { question, plan, present } = view;
  if (question === null) {
    const step = plan?.steps[plan.at];
    const ask = step && askMove(step);
    return (
      <section class="card">
        <h2>Question</h2>
        {step && ask && (
          <MoveButton class="strong" does={ask}>
            Ask the question of “{step.title}”
          </MoveButton>
        )}
        {step && !ask && <p class="soft">This step of the plan has no question.</p>}
        <CustomQuestionForm />
      </section>
    );
  }
  return (
    <section class="card asked">
      <p class="soft">
        Question · {question.isOpen ? "open" : "closed"}, {question.answered} of{" "}
        {Math.max(present, question.answered)} answered
        {question.hadSeenAnswer > 0 && `, ${question.hadSeenAnswer} after seeing the answer`}
      </p>
      <h2>{question.own ? question.text : <Marked text={question.text} />}</h2>
      {question.own?.choices === null ? (
        <FreeAnswers key={question.question} question={question} />
      ) : (
        <Choices question={question} />
      )}
    </section>
  );
}

interface AnswersProps {
  readonly question: QuestionSummary;
}

function Choices({ question }: AnswersProps) {
  if (question.isOpen) {
    return (
      <MoveButton class="strong" does={{ kind: "close question" }}>
        Close the question and show the answers
      </MoveButton>
    );
  }
  const canReveal = !question.isRightShown && question.choices?.some(({ isRight }) => isRight);
  return (
    <>
      <Chart question={question} />
      <CloseOrReopen question={question} />
      {canReveal && <MoveButton does={{ kind: "show right answer" }}>Reveal the correct answer</MoveButton>}
    </>
  );
}

const CloseOrReopen = ({ question: { isRightShown, own, lesson, question } }: AnswersProps) => (
  <>
    <MoveButton class="strong" does={{ kind: "end question" }}>
      Dismiss the results
    </MoveButton>
    {!isRightShown && <MoveButton does={{ kind: "open question again" }}>Reopen the question</MoveButton>}
    <MoveButton does={own ? { kind: "ask own", own } : { kind: "ask", lesson, question }}>
      Ask again
    </MoveButton>
  </>
);

/**
 * Lets the instructor choose which free-text answers the participants see. Once some answers have been shown, any that
 * arrive later stay hidden until the instructor ticks them.
 */
function FreeAnswers({ question }: AnswersProps) {
  const { isOpen, choices, shownAnswers } = question;
  const [ticks, setTicks] = useState<ReadonlyMap<string, boolean>>(new Map());
  const isTicked = (choice: string, among = ticks): boolean =>
    among.get(normaliseAnswer(choice)) ?? shownAnswers?.includes(normaliseAnswer(choice)) ?? true;
  const show = (among = ticks): void => {
    const answers = (choices ?? []).map(({ choice }) => choice).filter((choice) => isTicked(choice, among));
    move({ kind: "show answers", answers });
  };
  const toggle = (choice: string): void => {
    const toggled = new Map(ticks).set(normaliseAnswer(choice), !isTicked(choice));
    setTicks(toggled);
    if (shownAnswers || waiting.value.some(({ body }) => body.kind === "show answers")) show(toggled);
  };
  const tick = (choice: string) => (
    <input
      type="checkbox"
      aria-label={`Show “${choice}”`}
      checked={isTicked(choice)}
      onChange={() => toggle(choice)}
    />
  );
  return (
    <>
      <p class="soft">
        {shownAnswers && !isOpen
          ? "Participants see the ticked answers."
          : "Only you can see these. Untick any that participants should not see."}
      </p>
      <Chart question={question} beside={tick} />
      {isOpen && (
        <MoveButton class="strong" does={{ kind: "close question" }}>
          Close the question
        </MoveButton>
      )}
      {!isOpen && !shownAnswers && (
        <Button class="strong" onClick={() => show()}>
          Show the ticked answers
        </Button>
      )}
      {!isOpen && <CloseOrReopen question={question} />}
    </>
  );
}

/** A form for asking an ad hoc question. */
function CustomQuestionForm() {
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    const given = formValues<"text" | "choices">(event);
    const isAnonymous = "anonymous" in given;
    const choices = given.choices
      .split("\n")
      .map((line) => line.trim())
      .filter((line) => line !== "");
    const own = {
      text: given.text,
      choices: choices.length === 0 ? null : [...new Set(choices)],
      isAnonymous,
    };
    move({ kind: "ask own", own });
  };
  return (
    <details>
      <summary>Ask something else</summary>
      <form class="ask-own" onSubmit={submit}>
        <label>
          Question <input name="text" required maxLength={200} />
        </label>
        <label>
          Choices, one per line (leave empty for free text)
          <textarea name="choices" rows={3} maxLength={2_000} />
        </label>
        <label class="tick">
          <input type="checkbox" name="anonymous" /> No names in the results
        </label>
        <Button type="submit">Ask</Button>
      </form>
    </details>
  );
}
