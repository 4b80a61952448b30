import type { ComponentChildren } from "preact";
import { say } from "../ui/reading-language.ts";
import { useEffect, useRef } from "preact/hooks";
import type { Question } from "../../../../notebook/ipynb/browser.ts";
import { renderLine, renderProse } from "../lesson/prose.ts";
import { Button } from "../ui/controls.tsx";

interface Props {
  /** Names the question on the page. */
  readonly name: string;
  readonly question: Question;
  /** The language of the question, if it is not that of the page. */
  readonly lang?: string | undefined;
  /** The index of the learner's choice; −1 before. */
  readonly chosen: number;
  readonly choose: (choice: number) => void;
  /** The learner has committed to the choice. */
  readonly isAnswered: boolean;
  /** The learner may see which choice is right, and why. */
  readonly isSettled: boolean;
  /** Null where each choice counts at once. */
  readonly commit: (() => void) | null;
  /** What there is to do after the answer. */
  readonly children?: ComponentChildren;
}

/** Draws a question: its choices, and then why one of them is right. */
export function QuestionForm(props: Props) {
  const { name, question, lang, chosen, choose, isAnswered, isSettled, commit, children } = props;
  const next = useFocusOnNext(!isAnswered ? "asked" : isSettled ? "settled" : "answered");
  const reason = question.reasons?.[chosen];
  const explanation = reason ? `> ${reason}\n\n${question.explanation}` : question.explanation;
  const submit = (event: Event) => {
    event.preventDefault();
    if (chosen !== -1 && !isAnswered) commit?.();
  };
  return (
    <form class="lesson-question" onSubmit={submit} ref={next}>
      <fieldset lang={lang}>
        <legend dangerouslySetInnerHTML={{ __html: renderProse(question.text, []) }} />
        <div class="choices">
          {question.choices.map((choice, place) => (
            <Choice
              key={place}
              group={name}
              html={renderLine(choice)}
              isChosen={place === chosen}
              isRight={isSettled ? place === question.right : null}
              choose={isAnswered ? null : () => choose(place)}
            />
          ))}
        </div>
      </fieldset>
      {!isAnswered && commit && (
        <p class="do">
          <Button type="submit" disabled={chosen === -1}>
            {say("Commit to this answer")}
          </Button>
        </p>
      )}
      {isSettled && (
        <div
          class="explanation"
          tabIndex={-1}
          data-next
          lang={lang}
          dangerouslySetInnerHTML={{ __html: renderProse(explanation, []) }}
        />
      )}
      {children}
    </form>
  );
}

/** Each step removes the element that had the focus. The next one gets it, for people who work by keyboard. */
function useFocusOnNext(step: "asked" | "answered" | "settled") {
  const form = useRef<HTMLFormElement>(null);
  const before = useRef(step);
  const hadFocus = useRef(false);
  if (before.current !== step) hadFocus.current = form.current?.contains(document.activeElement) === true;
  useEffect(() => {
    if (before.current !== step && hadFocus.current) {
      const next = form.current?.querySelector<HTMLElement>("[data-next]");
      next?.focus({ preventScroll: true });
      // No further than it needs to be read.
      next?.scrollIntoView({ block: "nearest" });
    }
    before.current = step;
  }, [step]);
  return form;
}

interface ChoiceProps {
  /** Names the question on the page. */
  readonly group: string;
  readonly html: string;
  readonly isChosen: boolean;
  /** Null until the question is settled. */
  readonly isRight: boolean | null;
  /** Null once the learner has committed to an answer. */
  readonly choose: (() => void) | null;
}

/** One of the choices; once the question is settled, with what is to be said of it. */
function Choice({ group, html, isChosen, isRight, choose }: ChoiceProps) {
  const verdict = [isChosen && "your answer", isRight && "right"].filter(Boolean).join(", ");
  return (
    <label class="choice" data-right={isRight}>
      <input
        type="radio"
        name={`lab:question-${group}`}
        checked={isChosen}
        disabled={choose === null}
        onChange={() => choose?.()}
      />
      <span dangerouslySetInnerHTML={{ __html: html }} />
      {isRight !== null && verdict !== "" && <small>{verdict}</small>}
    </label>
  );
}
