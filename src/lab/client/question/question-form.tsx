import type { ComponentChildren } from "preact";
import { translate } from "../ui/reading-language.ts";
import { useEffect, useRef } from "preact/hooks";
import type { Question } from "../../../kernel/ipynb/browser.ts";
import { renderLine, renderProse } from "../lesson/prose.ts";
import { Button } from "../ui/controls.tsx";

interface Props {
  /** Identifies the question within the page. */
  readonly name: string;
  readonly question: Question;
  /** The language of the question, if it is not that of the page. */
  readonly lang?: string | undefined;
  /** The index of the selected choice, or −1 if there is none. */
  readonly chosen: number;
  readonly choose: (choice: number) => void;
  /** Whether the learner has committed to the choice. */
  readonly isAnswered: boolean;
  /** Whether to reveal the correct choice and the explanation. */
  readonly isSettled: boolean;
  /** Null if selecting a choice submits it immediately. */
  readonly commit: (() => void) | null;
  /** Absent if the question cannot be skipped. */
  readonly skip?: () => void;
  readonly isSkipped?: boolean;
  /** The actions to show below the question. */
  readonly children?: ComponentChildren;
}

/** A multiple-choice question, followed by its explanation once that is revealed. */
export function QuestionForm(props: Props) {
  const { name, question, lang, chosen, choose, isAnswered, isSettled, commit, skip, isSkipped, children } =
    props;
  const open = isSkipped ? "skipped" : "asked";
  const next = useFocusOnNext(!isAnswered ? open : isSettled ? "settled" : "answered");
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
          {question.choices.map((choice, index) => (
            <Choice
              key={index}
              group={name}
              html={renderLine(choice)}
              isChosen={index === chosen}
              isRight={isSettled ? index === question.right : null}
              choose={isAnswered ? null : () => choose(index)}
            />
          ))}
        </div>
      </fieldset>
      {!isAnswered && commit && (
        <p class="do">
          <Button type="submit" disabled={chosen === -1}>
            {translate("Commit to this answer")}
          </Button>
          {skip && !isSkipped && (
            <Button class="quiet" onClick={skip}>
              {translate("Skip")}
            </Button>
          )}
          {isSkipped && (
            <span tabIndex={-1} data-next>
              {translate("Skipped. You can still answer.")}
            </span>
          )}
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

/** Each step removes the focused element, so this moves the focus to its successor for keyboard users. */
function useFocusOnNext(step: "asked" | "skipped" | "answered" | "settled") {
  const form = useRef<HTMLFormElement>(null);
  const before = useRef(step);
  const hadFocus = useRef(false);
  if (before.current !== step) hadFocus.current = form.current?.contains(document.activeElement) === true;
  useEffect(() => {
    if (before.current !== step && hadFocus.current) {
      const next = form.current?.querySelector<HTMLElement>("[data-next]");
      next?.focus({ preventScroll: true });
      // Scroll no further than necessary.
      next?.scrollIntoView({ block: "nearest" });
    }
    before.current = step;
  }, [step]);
  return form;
}

interface ChoiceProps {
  /** The name of the radio group. */
  readonly group: string;
  readonly html: string;
  readonly isChosen: boolean;
  /** Null until the answer is revealed. */
  readonly isRight: boolean | null;
  /** Null once the learner has committed to an answer. */
  readonly choose: (() => void) | null;
}

/** One choice. Once the answer is revealed, it is labelled if it is the learner's or the correct one. */
function Choice({ group, html, isChosen, isRight, choose }: ChoiceProps) {
  const verdict = [isChosen && "your answer", isRight && "correct"].filter(Boolean).join(", ");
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
