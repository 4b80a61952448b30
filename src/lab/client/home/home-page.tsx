import type { ComponentChildren } from "preact";
import { useEffect, useRef } from "preact/hooks";
import type { Course, LessonSummary } from "../../host/lessons.ts";
import {
  inReadingOrder,
  lessonsOnPath,
  partsOf,
  availablePaths,
  wholeCourse,
  lessonNumber,
  totalMinutes,
  formatStudyTime,
  type CoursePath,
} from "../../shared/paths.ts";
import { useReadingPosition } from "../ui/reading-position.ts";
import { workVersion } from "../model/tabs.ts";
import { Exercises, Header } from "../ui/header.tsx";
import { LoadError, LoadingIndicator, useLoaded, useHost, ResetCopy } from "../ui/loading.tsx";
import { startOn, isDone } from "./next-step.ts";
import { WorkFile } from "../ui/work-file.tsx";
import { homeUrl, lessonUrl } from "../address.ts";
import { Link } from "../ui/controls.tsx";
import { signal } from "@preact/signals";
import { formatCount } from "../../../text/index.ts";
import { adoptLevels } from "../board/results.ts";
import { choosePath, chosenPath } from "./chosen-path.ts";
import type * as FrontParts from "../front/parts.tsx";
import type { PageHost } from "../../host/host.ts";
import { licenceLinks } from "../../host/licence-files.ts";
import { dayOf } from "../../shared/review-history.ts";
import { LeftDrafts } from "./left-drafts.tsx";
import { OwnNotebooks } from "./own-notebooks.tsx";

/** The start page: where to begin or continue, a level to play, and the lessons with the learner's progress. */
export function HomePage() {
  const host = useHost();
  const { state, retry } = useLoaded(async () => {
    // Imported lazily, so that lesson pages do not have to load the search and the list of levels.
    const [course, front, recall] = await Promise.all([
      host.course(),
      import("../front/parts.tsx"),
      loadReviewPanel(host),
    ]);
    void adoptLevels(host, course);
    return { course, front, recall };
  }, `course ${workVersion.value} ${today.value}`);
  const title = state.kind === "ready" ? state.value.course.plan?.title : null;
  useEffect(() => {
    document.title = title ?? "Paxos Lab";
  }, [title]);
  return (
    <div class="home">
      <Header>{state.kind === "ready" && <state.value.front.PartLinks />}</Header>
      {state.kind === "failed" && (
        <LoadError message={state.message} retry={retry}>
          <LeftDrafts />
          <WorkFile />
        </LoadError>
      )}
      {state.kind === "loading" && <LoadingIndicator />}
      {state.kind === "ready" && <CourseView {...state.value} />}
    </div>
  );
}

interface CourseProps {
  readonly course: Course;
  readonly front: typeof FrontParts;
  readonly recall: ComponentChildren;
}

function CourseView({ course, front, recall }: CourseProps) {
  const page = useRef<HTMLElement>(null);
  useReadingPosition(page, null);
  const paths = availablePaths(course.lessons);
  const path = chosenPath(course);
  return (
    <main ref={page}>
      {course.plan && <div dangerouslySetInnerHTML={{ __html: course.plan.html }} />}
      <LeftDrafts />
      <CourseUpdate lessons={course.lessons} />
      {/* An import may change which level is next, and its game. */}
      <front.FrontStory
        key={JSON.stringify(course.levels)}
        course={course}
        start={startOn(path, course)}
        recall={recall}
      />
      <section aria-labelledby="lab:lessons">
        <h2 id="lab:lessons">Lessons</h2>
        {course.progressProblem !== undefined && (
          <p role="alert" class="notice warning">
            {course.progressProblem}
          </p>
        )}
        {paths.length > 0 && <PathChoice paths={paths} lessons={course.lessons} />}
        <front.Find />
        <Lessons lessons={course.lessons} path={path} />
      </section>
      {path === wholeCourse && <ExtraPractice lessons={course.lessons} />}
      {course.exercises.length > 0 && (
        <section class="own-exercises" aria-labelledby="lab:exercises">
          <h2 id="lab:exercises">Exercises for your course</h2>
          <Exercises exercises={course.exercises} />
        </section>
      )}
      <OwnNotebooks />
      <front.Afterword />
      <footer class="colophon">
        Your copies of the lessons are saved in <code>{course.workFolder}</code>.
        <WorkFile />
        <p dangerouslySetInnerHTML={{ __html: licenceLinks(homeUrl) }} />
      </footer>
    </main>
  );
}

/** Says once that the course has changed. Each lesson gives its own details when it is opened. */
function CourseUpdate({ lessons }: Pick<Course, "lessons">) {
  const changed = inReadingOrder(lessons).filter(({ newSections }) => newSections !== undefined);
  if (changed.length === 0) return null;
  return (
    <div class="notice update">
      <details>
        <summary>The course has been updated: your work is kept, and some sections are new to you.</summary>
        <ul>
          {changed.map(({ slug, title }) => (
            <li key={slug}>
              <Link to={lessonUrl(slug)}>{title}</Link>
            </li>
          ))}
        </ul>
      </details>
    </div>
  );
}

/** The lessons on the path, and below them the others. Those stay folded until the learner has begun one. */
function Lessons({ lessons, path }: Pick<Course, "lessons"> & { readonly path: CoursePath }) {
  if (lessons.length === 0) return <p>No lessons found: the folder contains no notebooks (*.ipynb).</p>;
  const onPath = new Map(lessonsOnPath(path, lessons).map((lesson) => [lesson.slug, lesson]));
  /** Adds the exercises that the learner has begun, even if they are not on the path. */
  const withBegun = (lesson: LessonSummary): LessonSummary => {
    const all = lessons.find(({ slug }) => slug === lesson.slug)!.exercises;
    return {
      ...lesson,
      exercises: all.filter((one) => one.state !== "untouched" || lesson.exercises.includes(one)),
    };
  };
  const isBegun = ({ progress, problem, exercises }: LessonSummary): boolean =>
    progress !== null || problem !== undefined || exercises.some(({ state }) => state !== "untouched");
  return partsOf(lessonsOnPath(wholeCourse, lessons)).map(({ title, lessons: part }) => {
    const listed = part.flatMap(({ slug }) => onPath.get(slug) ?? []).map(withBegun);
    const others = part.filter(({ slug }) => !onPath.has(slug)).map(withBegun);
    return (
      <div key={title} class="part">
        {title !== null && listed.length > 0 && <h3>{title}</h3>}
        {listed.length > 0 && <LessonList lessons={listed} />}
        {others.length > 0 && (
          <details open={others.some(isBegun)}>
            <summary>
              {listed.length > 0 ? "The rest of the course" : title}{" "}
              <small>{formatCount(others.length, "lesson")}</small>
            </summary>
            <LessonList lessons={others} />
          </details>
        )}
      </div>
    );
  });
}

const LessonList = ({ lessons }: Pick<Course, "lessons">) => (
  <ol class="lessons">
    {lessons.map((lesson) => (
      <LessonRow key={lesson.slug} lesson={lesson} />
    ))}
  </ol>
);

function ExtraPractice({ lessons }: Pick<Course, "lessons">) {
  const extra = lessons.flatMap(({ exercises }) => exercises.filter(({ isExtra }) => isExtra));
  if (extra.length === 0) return null;
  return (
    <section class="extra-practice" aria-labelledby="lab:extra-practice">
      <h2 id="lab:extra-practice">Extra practice</h2>
      <p>These exercises are optional. Each is also listed at the end of the lesson that prepares for it.</p>
      <Exercises exercises={extra} />
    </section>
  );
}

/** A lesson's row on the start page, with the learner's progress. */
function LessonRow({ lesson }: { readonly lesson: LessonSummary }) {
  const { slug, title, summary, minutes, problem } = lesson;
  if (problem !== undefined) return <BrokenRow lesson={lesson} />;
  return (
    <li>
      <Link to={lessonUrl(slug)}>
        <span class="number" aria-hidden="true">
          {lessonNumber(slug)}
        </span>
        <span class="about">
          <span class="title">{title}</span>
          {summary !== null && <span class="summary">{summary}</span>}
        </span>
        <span class="facts">
          {minutes !== null && <span>{minutes} min</span>}
          <ProgressMark lesson={lesson} />
          {lesson.progress?.newTasks && (
            <span class="news">{formatCount(lesson.progress.newTasks, "new task")}</span>
          )}
          {isDone(lesson) && lesson.newSections && !lesson.progress?.newTasks && (
            <span class="news">new material</span>
          )}
          {lesson.isCorrected && <span class="news">a correction</span>}
        </span>
      </Link>
      <Exercises exercises={lesson.exercises} />
    </li>
  );
}

/** The row of a lesson that cannot be opened, with the error, and a reset button if the working copy is at fault. */
function BrokenRow({ lesson }: { readonly lesson: LessonSummary }) {
  const { slug, title, problem, isCopyBroken = false } = lesson;
  return (
    <li class="broken">
      <span class="number" aria-hidden="true">
        {lessonNumber(slug)}
      </span>
      <span class="about">
        <span class="title">{title}</span>
        <span class="summary">
          {isCopyBroken ? "Your copy cannot" : "Cannot"} be opened: {problem}
        </span>
        {isCopyBroken && <ResetCopy slug={slug} done={() => (workVersion.value += 1)} />}
        <Exercises exercises={lesson.exercises} />
      </span>
    </li>
  );
}

function ProgressMark({ lesson }: { readonly lesson: LessonSummary }) {
  const { progress } = lesson;
  if (progress === null) return <span class="visually-hidden">not started</span>;
  if (isDone(lesson)) return <span class="progress done">✓ done</span>;
  return (
    <span class="progress">
      <meter min={0} max={progress.sections} value={progress.sectionsDone} aria-hidden="true" />
      {progress.sectionsDone} of {progress.sections} sections
    </span>
  );
}

interface Props {
  readonly paths: readonly CoursePath[];
  readonly lessons: readonly LessonSummary[];
}

/** Filters the lessons by how much time the learner has. */
function PathChoice({ paths, lessons }: Props) {
  return (
    <fieldset class="paths">
      <legend>How much time do you have?</legend>
      {paths.map((path) => (
        <label key={path.name}>
          <input
            type="radio"
            name="path"
            checked={path === chosenPath({ lessons })}
            onChange={() => choosePath(path)}
          />
          <span class="time">{path.time}</span>{" "}
          <span class="goal">
            {path.goal}, {formatStudyTime(totalMinutes(lessonsOnPath(path, lessons)))}
          </span>
        </label>
      ))}
    </fieldset>
  );
}

/** The current study day. It is refreshed when the tab becomes visible, in case the page was left open overnight. */
const today = signal(dayOf(new Date()));

globalThis.document?.addEventListener("visibilitychange", () => {
  if (document.visibilityState === "visible") today.value = dayOf(new Date());
});

/** Today's review panel, or null if nothing is due. A failure is shown inline and does not block the page. */
async function loadReviewPanel(host: PageHost): Promise<ComponentChildren> {
  const day = today.value;
  try {
    const { questions } = await host.recall(day);
    if (questions.length === 0) return null;
    // Imported lazily, because rendering questions needs a large chunk and many visitors have none due.
    const { RecallPanel } = await import("./recall-panel.tsx");
    const names = questions.map(({ name }) => name);
    // The key resets the panel when imported work changes which questions are due.
    return <RecallPanel key={`${day} ${names.join()}`} day={day} questions={questions} />;
  } catch (error) {
    return <p class="recall-end">Your review questions could not be loaded. {(error as Error).message}</p>;
  }
}
