import { useEffect, useRef, useState } from "preact/hooks";
import type { Day, NextRecall, ReviewQuestion, RecallNote } from "../../host/lessons.ts";
import { daysBetween } from "../../shared/review-history.ts";
import { lessonUrl } from "../address.ts";
import { QuestionForm } from "../question/question-form.tsx";
import { Link, Button } from "../ui/controls.tsx";
import { useHost } from "../ui/loading.tsx";
import { hinglish, readingLanguage } from "../ui/reading-language.ts";
import { formatCount, formatList } from "../../../text/index.ts";

interface Props {
  readonly day: Day;
  readonly questions: readonly ReviewQuestion[];
}

/** Asks the review questions one at a time. */
export function RecallPanel({ day, questions }: Props) {
  const host = useHost();
  const panel = useRef<HTMLElement>(null);
  const [index, setIndex] = useState(0);
  const [end, setEnd] = useState<string | null>(null);
  const [problem, setProblem] = useState("");
  const pendingSave = useRef(Promise.resolve());
  useEffect(() => {
    if (index > 0 || end !== null) focusNext(panel.current);
  }, [index, end]);

  const note = (event: RecallNote) => {
    const save = async () => host.noteRecall(event);
    pendingSave.current = pendingSave.current.then(save).catch(({ message }: Error) => {
      setProblem(`This could not be saved, so you may be asked the same questions again. ${message}`);
    });
  };
  const dismiss = async () => {
    note({ kind: "put away", day });
    await pendingSave.current;
    setEnd("These questions will be asked again tomorrow.");
  };
  const isLast = index + 1 >= questions.length;
  const advance = async () => {
    if (!isLast) return setIndex(index + 1);
    await pendingSave.current;
    const next = await host.recall(day).then(
      (recall) => recall.next,
      () => null,
    );
    setEnd(["That is all for today.", next && describeNextReview(next, day)].filter(Boolean).join(" "));
  };

  const review = questions[index]!;
  return (
    <section class="recall" aria-labelledby="lab:recall" ref={panel}>
      {end === null ? (
        <>
          <header>
            <h2 id="lab:recall">Do you remember?</h2>
            <span>
              {index + 1} of {questions.length}
            </span>
            <Button onClick={() => void dismiss()}>Not today</Button>
          </header>
          <p class="from">
            {review.title} · {review.section}
          </p>
          <ReviewForm
            key={index}
            old={review}
            isLast={isLast}
            onAnswer={(isRight) => note({ kind: "answered", day, name: review.name, isRight })}
            goOn={() => void advance()}
          />
        </>
      ) : (
        <p class="recall-end" id="lab:recall" tabIndex={-1}>
          {end}
        </p>
      )}
      {problem !== "" && <p role="alert">{problem}</p>}
    </section>
  );
}

interface ReviewFormProps {
  readonly old: ReviewQuestion;
  readonly isLast: boolean;
  readonly onAnswer: (isRight: boolean) => void;
  readonly goOn: () => void;
}

function ReviewForm({ old: review, isLast, onAnswer, goOn: advance }: ReviewFormProps) {
  const [chosen, setChosen] = useState(-1);
  const [isAnswered, setIsAnswered] = useState(false);
  const question = (readingLanguage.value === "hinglish" ? review.hinglish : undefined) ?? review.question;
  return (
    <QuestionForm
      key={review.name}
      name={review.name}
      question={question}
      lang={question === review.question ? undefined : hinglish}
      chosen={chosen}
      choose={setChosen}
      isAnswered={isAnswered}
      isSettled={isAnswered}
      commit={() => {
        setIsAnswered(true);
        onAnswer(chosen === question.right);
      }}
    >
      {isAnswered && (
        <p class="do">
          <Button onClick={advance}>{isLast ? "Done" : "Next question"}</Button>
          <Link to={`${lessonUrl(review.lesson)}#cell:${review.cell}`}>See it in the lesson</Link>
        </p>
      )}
    </QuestionForm>
  );
}

/** Moves the focus to the next question or the closing message, since the button that had it is gone. */
function focusNext(panel: HTMLElement | null): void {
  panel?.querySelector<HTMLElement>("input, .recall-end")?.focus({ preventScroll: true });
  panel?.scrollIntoView({ block: "nearest" });
}

/** For example: “In 3 days, 2 questions are due, from “Duels” and “Failures”.” */
function describeNextReview({ day, titles }: NextRecall, today: Day): string {
  const days = daysBetween(today, day);
  const when = days === 1 ? "Tomorrow" : `In ${days} days`;
  const due = `${formatCount(titles.length, "question is", "questions are")} due`;
  const lessons = [...new Set(titles)].map((title) => `“${title}”`);
  return `${when}, ${due}, from ${formatList(lessons)}.`;
}
