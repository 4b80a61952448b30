import { useEffect, useRef, useState } from "preact/hooks";
import type { Day, NextRecall, OldQuestion, RecallNote } from "../../host/lessons.ts";
import { daysBetween } from "../../shared/recall-memory.ts";
import { lessonAddress } from "../address.ts";
import { QuestionForm } from "../question/question-form.tsx";
import { Link, Button } from "../ui/controls.tsx";
import { useHost } from "../ui/loading.tsx";
import { hinglish, readingLanguage } from "../ui/reading-language.ts";
import { formatCount, formatList } from "../../../../text/index.ts";

interface Props {
  readonly day: Day;
  readonly questions: readonly OldQuestion[];
}

/** Asks the review questions one at a time. */
export function RecallPanel({ day, questions }: Props) {
  const host = useHost();
  const panel = useRef<HTMLElement>(null);
  const [nth, setNth] = useState(0);
  const [end, setEnd] = useState<string | null>(null);
  const [problem, setProblem] = useState("");
  const noted = useRef(Promise.resolve());
  useEffect(() => {
    if (nth > 0 || end !== null) goOnFrom(panel.current);
  }, [nth, end]);

  const note = (what: RecallNote) => {
    noted.current = host.noteRecall(what).catch(({ message }: Error) => {
      setProblem(`This could not be saved, so you may be asked the same questions again. ${message}`);
    });
  };
  const putAway = () => {
    note({ kind: "put away", day });
    setEnd("These questions will be asked again tomorrow.");
  };
  const isLast = nth + 1 >= questions.length;
  const goOn = async () => {
    if (!isLast) return setNth(nth + 1);
    await noted.current;
    const next = await host.recall(day).then(
      (recall) => recall.next,
      () => null,
    );
    setEnd(["That is all for today.", next && sentenceOn(next, day)].filter(Boolean).join(" "));
  };

  const old = questions[nth]!;
  return (
    <section class="recall" aria-labelledby="lab:recall" ref={panel}>
      {end === null ? (
        <>
          <header>
            <h2 id="lab:recall">Do you remember?</h2>
            <span>
              {nth + 1} of {questions.length}
            </span>
            <Button onClick={putAway}>Not today</Button>
          </header>
          <p class="from">
            {old.title} · {old.section}
          </p>
          <AskedAgain
            key={nth}
            old={old}
            isLast={isLast}
            onAnswer={(isRight) => note({ kind: "answered", day, name: old.name, isRight })}
            goOn={() => void goOn()}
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

interface AskedProps {
  readonly old: OldQuestion;
  readonly isLast: boolean;
  readonly onAnswer: (isRight: boolean) => void;
  readonly goOn: () => void;
}

function AskedAgain({ old, isLast, onAnswer, goOn }: AskedProps) {
  const [chosen, setChosen] = useState(-1);
  const [isAnswered, setIsAnswered] = useState(false);
  const question = (readingLanguage.value === "hinglish" ? old.hinglish : undefined) ?? old.question;
  return (
    <QuestionForm
      key={old.name}
      name={old.name}
      question={question}
      lang={question === old.question ? undefined : hinglish}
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
          <Button onClick={goOn}>{isLast ? "Done" : "Next question"}</Button>
          <Link to={`${lessonAddress(old.lesson)}#cell:${old.cell}`}>See it in the lesson</Link>
        </p>
      )}
    </QuestionForm>
  );
}

/** Moves the focus to the next question or the closing message, since the button that had it is gone. */
function goOnFrom(panel: HTMLElement | null): void {
  panel?.querySelector<HTMLElement>("input, .recall-end")?.focus({ preventScroll: true });
  panel?.scrollIntoView({ block: "nearest" });
}

/** For example: “In 3 days, 2 questions are due, from “Duels” and “Failures”.” */
function sentenceOn({ day, titles }: NextRecall, today: Day): string {
  const days = daysBetween(today, day);
  const when = days === 1 ? "Tomorrow" : `In ${days} days`;
  const what = `${formatCount(titles.length, "question is", "questions are")} due`;
  const lessons = [...new Set(titles)].map((title) => `“${title}”`);
  return `${when}, ${what}, from ${formatList(lessons)}.`;
}
