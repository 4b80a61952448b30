import { useEffect, useRef } from "preact/hooks";
import type { JudgedCase } from "../../host/exercises.ts";
import { chosenPath } from "../home/chosen-path.ts";
import { stepAfter, stepUrl, subjectOf } from "../home/next-step.ts";
import { PathEnd } from "../home/path-end.tsx";
import type { Course, LessonSummary } from "../../host/lessons.ts";
import { type ExerciseModel, groupFailures, type ExerciseProps } from "../model/exercise.ts";
import type { JudgedSolution } from "../model/last-report.ts";
import { BonusOffer, Findings, OtherCases } from "./findings.tsx";
import { Ladder } from "./ladder.tsx";
import { ScoresAndFinale } from "./scores.tsx";
import { Hints, Sentence } from "./task.tsx";
import { lessonUrl } from "../address.ts";
import { openInLesson } from "../lesson/own-solution.ts";
import { newSearchSeed } from "../../../judge/study/search-seed.ts";
import { lessonNumber } from "../../shared/paths.ts";
import { navigate, Button } from "../ui/controls.tsx";
import { useHost } from "../ui/loading.tsx";

type Props = ExerciseProps & NextLinks;

/** The judge's report so far, with hints. */
export function ReportView(props: Props) {
  const { model } = props;
  const [check, answer] = [model.check.value, model.answer.value];
  const isRunning = check.kind === "running";
  return (
    <>
      {!model.isDebugging.value && <Ladder model={model} />}
      {isRunning && (
        <p class="tally" role="status">
          Checking … <Tally cases={check.cases} />
        </p>
      )}
      {check.kind === "failed" && (
        <p class="notice warning" role="alert">
          {check.message}
        </p>
      )}
      {answer === null ? (
        !isRunning && <BeforeFirstCheck {...props} />
      ) : (
        <div class={isRunning ? "earlier" : ""} key={answer.text} aria-hidden={isRunning}>
          <LatestReport {...props} answer={answer} />
        </div>
      )}
    </>
  );
}

/** Shown before the first check of this visit. */
function BeforeFirstCheck(props: Props) {
  const { model } = props;
  const { passedAt, recheck } = model.progress.value;
  if (recheck !== null)
    return (
      <p class="notice warning">
        <span>
          <Sentence text={recheck} />
        </span>
      </p>
    );
  if (passedAt !== null)
    return (
      <>
        <p>An earlier check of this exercise passed. Press “Check” to judge the code as it is now.</p>
        <NextLink {...props} />
      </>
    );
  return (
    <>
      <p class="soft">
        {model.exercise.stages === undefined
          ? "“Check” runs the judge on your solution. It calls your functions with test inputs, and explores the protocol’s runs with your code in place."
          : "“Check” runs the stages in order, and stops at the first one that fails. You can then step through the failing run, with the state of each server and the output of console.log."}
      </p>
      <Hints model={model} />
    </>
  );
}

function LatestReport({ answer, ...props }: Props & { readonly answer: JudgedSolution }) {
  const { model } = props;
  const { report } = answer;
  const isStale = answer.text !== model.solution.text.value;
  const staleNote = isStale && (
    <span class="soft edited">You have edited your solution since this check.</span>
  );
  if (report.kind === "not judged")
    return (
      <>
        <TypeErrorFirst model={model} />
        <p class="notice warning" role="alert">
          <span>
            <Sentence text={report.sentence} /> {staleNote}
          </span>
        </p>
        <Hints model={model} />
        <Printed text={report.printed} />
      </>
    );
  const { cases, points, of, printed } = report;
  const hasPassed = points === of;
  const isProject = model.exercise.stages !== undefined;
  const findings = <Findings model={model} findings={groupFailures(cases)} />;
  return (
    <>
      <TypeErrorFirst model={model} />
      <p class="tally" role="status">
        <strong class={hasPassed ? "good" : ""}>
          {hasPassed ? `All ${isProject ? "stages" : "checks"} passed.` : `${points} of ${of} points.`}
        </strong>{" "}
        {!isProject && <Tally cases={cases} />} {staleNote}
      </p>
      {hasPassed && isProject && (
        <p>
          <Button onClick={() => void model.judge(newSearchSeed())}>Search longer, with a new seed</Button>
        </p>
      )}
      <ScoresAndFinale report={report} />
      {hasPassed && <NextLink {...props} />}
      {isProject && findings}
      {report.bonus?.outcome === "failed" && <BonusOffer model={model} check={report.bonus} />}
      {report.remarks.map((remark) => (
        <p key={remark} class={isProject ? "remark soft" : "remark"}>
          <Sentence text={remark} />
        </p>
      ))}
      <Printed text={printed} />
      {!isProject && findings}
      {!isProject && <OtherCases cases={cases} outcome="not run" />}
      {!isProject && <OtherCases cases={cases} outcome="passed" />}
      {!hasPassed && model.progress.value.passedAt !== null && (
        <p>
          <Sentence text={model.progress.value.stricter ?? "An earlier version of your solution passed."} />{" "}
          <CompareButton model={model} />
        </p>
      )}
    </>
  );
}

function Tally({ cases }: { readonly cases: readonly JudgedCase[] }) {
  const count = (outcome: JudgedCase["outcome"]): number =>
    cases.filter((check) => check.outcome === outcome).length;
  const [passed, failed, notRun] = [count("passed"), count("failed"), count("not run")];
  return (
    <>
      {passed > 0 && <span class="good">✓ {passed} passed</span>}
      {failed > 0 && <span class="bad">✗ {failed} failed</span>}
      {notRun > 0 && <span class="soft">{notRun} not run</span>}
    </>
  );
}

function Printed({ text }: { readonly text: string }) {
  if (text === "") return null;
  return (
    <details class="printed">
      <summary>Console output</summary>
      <pre>{text}</pre>
    </details>
  );
}

/** Returns a ref whose element scrolls to the top whenever a new report arrives. */
export function useScrollToTop(model: ExerciseModel) {
  const container = useRef<HTMLElement>(null);
  const answer = model.answer.value;
  useEffect(() => container.current?.scrollTo({ top: 0 }), [answer]);
  return container;
}

/** Shows the first type error above the report, since it usually explains the failures. It disappears once it is fixed. */
function TypeErrorFirst({ model }: ExerciseProps) {
  const error = model.typeError.value;
  if (error === null) return null;
  const line = model.solution.text.value.slice(0, error.from).split("\n").length;
  return (
    <p class="notice warning type-error">
      <span>
        <strong>Fix the type error first.</strong>{" "}
        <button type="button" class="link" onClick={() => (model.requestedOffset.value = error.from)}>
          Line {line}
        </button>
        : {error.message}
      </span>
    </p>
  );
}

/** The destinations offered after an exercise. */
export interface NextLinks {
  readonly course: Course;
  /** The lesson that prepares for the exercise, if the course has one. */
  readonly lesson: LessonSummary | undefined;
  /** The unfinished lesson that the learner came from. It reopens at their reading position. */
  readonly back: LessonSummary | undefined;
}

/** The next steps, shown once the solution has passed. */
function NextLink({ model, course, lesson, back }: Props) {
  const next = stepAfter(model.exercise.slug, chosenPath(course), course);
  const isBackNext = back !== undefined && (next === undefined || subjectOf(next).slug === back.slug);
  return (
    <>
      <PathEnd course={course} here={{ slug: model.exercise.slug, isDone: true }} />
      <p class="way-on">
        {next && !isBackNext && (
          <Button class="strong" onClick={() => navigate(stepUrl(next))}>
            Next {next.kind}: {subjectOf(next).title}
          </Button>
        )}
        {back && (
          <Button class={isBackNext ? "strong" : ""} onClick={() => navigate(lessonUrl(back.slug))}>
            Back to where you were in {nameOf(back)}
          </Button>
        )}
        <CompareButton model={model} />
        {lesson && (
          <Button onClick={() => openInLesson(model.exercise.slug, lesson.slug)}>
            Use my solution in the lesson
          </Button>
        )}
      </p>
    </>
  );
}

function CompareButton({ model }: ExerciseProps) {
  if (useHost().isReferenceClosed?.(model.exercise.slug) || model.exercise.isReferenceHidden) return null;
  return <Button onClick={() => model.compare("reference")}>Compare with the reference</Button>;
}

/** Refers to a lesson by its number, or by its title if it has none. */
const nameOf = ({ slug, title }: LessonSummary): string =>
  lessonNumber(slug) === "" ? `“${title}”` : `lesson ${lessonNumber(slug)}`;
