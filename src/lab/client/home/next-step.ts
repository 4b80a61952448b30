import type { Course, ExerciseSummary, LessonSummary } from "../../host/lessons.ts";
import {
  formatStudyTime,
  inReadingOrder,
  lessonsOnPath,
  partsOf,
  wholeCourse,
  type CoursePart,
  type CoursePath,
} from "../../shared/paths.ts";
import type { Start } from "../../front/text.ts";
import { wholeMinutes } from "../../shared/study-time.ts";
import { exerciseUrl, isSite, lessonUrl } from "../address.ts";

/** A lesson or an exercise on a learning path. */
export type Step =
  | { readonly kind: "lesson"; readonly lesson: LessonSummary }
  /** `lesson` is null for a custom exercise. */
  | { readonly kind: "exercise"; readonly exercise: ExerciseSummary; readonly lesson: LessonSummary | null };

/** The lessons of a path that can be opened, each followed by its exercises. */
export function stepsOn(path: CoursePath, { lessons, exercises }: Pick<Course, "lessons" | "exercises">) {
  const usable = lessonsOnPath(path, lessons).filter(({ problem }) => problem === undefined);
  const steps = usable.flatMap((lesson): readonly Step[] => [
    { kind: "lesson", lesson },
    ...lesson.exercises.map((exercise) => ({ kind: "exercise", exercise, lesson }) as const),
  ]);
  const own = exercises.map((exercise) => ({ kind: "exercise", exercise, lesson: null }) as const);
  return path.steps === null ? [...steps, ...own] : steps;
}

/** A lesson with at most this many actions counts as only looked at, not as started. */
const maxGlanceActions = 2;

type State = "untouched" | "looked at" | "begun" | "done";

function stateOf(step: Step): State {
  if (step.kind === "exercise")
    return ({ untouched: "untouched", tried: "begun", passed: "done" } as const)[step.exercise.state];
  const { progress } = step.lesson;
  if (progress === null) return "untouched";
  if (isDone(step.lesson)) return "done";
  return progress.actions <= maxGlanceActions ? "looked at" : "begun";
}

/**
 * Picks the step to continue with: the one most recently worked on if it is unfinished, or else the next unfinished one.
 * Merely looking at a lesson does not count as work. Returns undefined if everything is done.
 */
function nextStep(steps: readonly Step[]): Step | undefined {
  const latest = latestWork(steps);
  if (latest === undefined) return mostLookedAt(steps) ?? steps.find(isOpen);
  if (isOpen(latest)) return latest;
  const lesson = steps.find((step) => step.kind === "lesson" && step.lesson === latest.lesson);
  if (lesson && stateOf(lesson) === "begun") return lesson;
  // After an exercise, the learner returns to what they were reading, or reads the lesson that they have jumped past.
  const reading = latestWork(steps.filter((step) => step.kind === "lesson" && isOpen(step)));
  if (latest.kind === "exercise" && reading) return reading;
  if (lesson && isOpen(lesson)) return lesson;
  const position = steps.indexOf(latest);
  const open = [...steps.slice(position + 1), ...steps.slice(0, position)].filter(isOpen);
  const nextLesson = open.find(({ kind }) => kind === "lesson");
  // If the learner has already looked at the next lesson, skip the exercises before it.
  return nextLesson && stateOf(nextLesson) === "looked at" ? nextLesson : open[0];
}

export interface NextStep {
  readonly step: Step;
  /** Whether the chosen path is complete, so that this step is outside it. */
  readonly isBeyond: boolean;
}

type Steps = Pick<Course, "lessons" | "exercises">;

/**
 * The next step on a path or, once that is complete, in the whole course. A learner who is working off the path first
 * finishes what they have begun, and the optional part that it belongs to. Every page's "next" comes from here.
 */
export function nextOn(path: CoursePath, course: Steps): NextStep | null {
  const all = stepsOn(wholeCourse, course);
  const latest = latestWork(all);
  if (latest && isOpen(latest)) return { step: latest, isBeyond: false };
  const step = (latest && nextInOptionalPart(latest, all, course)) ?? nextStep(stepsOn(path, course));
  if (step) return { step, isBeyond: false };
  const beyond = nextStep(all);
  return beyond ? { step: beyond, isBeyond: true } : null;
}

function nextInOptionalPart(latest: Step, all: readonly Step[], { lessons }: Steps): Step | undefined {
  const has = (part: CoursePart<LessonSummary>, step: Step): boolean =>
    part.lessons.some(({ slug }) => slug === step.lesson?.slug);
  const part = partsOf(lessons)
    .slice(1)
    .find((one) => has(one, latest));
  if (part === undefined) return undefined;
  const rest = all.filter(
    (step, index) => has(part, step) && (index > all.indexOf(latest) || step.lesson === latest.lesson),
  );
  return nextStep(rest);
}

/** The course as it will be once the learner has finished this lesson or exercise. */
export function afterFinishing(slug: string, course: Steps): Steps {
  const workedAt = "9999";
  const progress = { sections: 1, sectionsDone: 1, section: 1, minutesLeft: 0, actions: 1, workedAt };
  const passing = (exercises: Steps["exercises"]): Steps["exercises"] =>
    exercises.map((one) => (one.slug === slug ? { ...one, state: "passed", workedAt } : one));
  return {
    lessons: course.lessons.map((lesson) => ({
      ...lesson,
      ...(lesson.slug === slug && { progress }),
      exercises: passing(lesson.exercises),
    })),
    exercises: passing(course.exercises),
  };
}

/** What the end of a lesson or an exercise offers: the start page's choice, unless that would lead off the path. */
export function stepAfter(slug: string, path: CoursePath, course: Steps): Step | undefined {
  const next = nextOn(path, afterFinishing(slug, course));
  const isOnPath = stepsOn(path, course).some((step) => subjectOf(step).slug === slug);
  return next?.isBeyond && isOnPath ? undefined : next?.step;
}

export const isOpen = (step: Step): boolean => stateOf(step) !== "done";

/** The most recently worked-on step. Work without a timestamp counts as oldest, and ties go to the later step. */
function latestWork(steps: readonly Step[]): Step | undefined {
  const worked = steps.filter((step) => ["begun", "done"].includes(stateOf(step)));
  return worked.reduce<Step | undefined>(
    (latest, step) => (latest && timeOf(latest) > timeOf(step) ? latest : step),
    undefined,
  );
}

const timeOf = (step: Step): string =>
  (step.kind === "lesson" ? step.lesson.progress?.workedAt : step.exercise.workedAt) ?? "";

const actionsIn = (step: Step): number => (step.kind === "lesson" ? (step.lesson.progress?.actions ?? 0) : 0);

const mostLookedAt = (steps: readonly Step[]): Step | undefined =>
  steps
    .filter((step) => stateOf(step) === "looked at")
    .toSorted((a, b) => actionsIn(b) - actionsIn(a))
    .at(0);

/** Whether all of the lesson's sections are done. */
export function isDone({ progress }: Pick<LessonSummary, "progress">): boolean {
  return progress !== null && progress.sections > 0 && progress.sectionsDone === progress.sections;
}

/** The label and target of the start page's main button, or null if everything is done. */
export function startOn(path: CoursePath, course: Pick<Course, "lessons" | "exercises">): Start | null {
  const next = nextOn(path, course);
  if (next === null) return null;
  const { step, isBeyond } = next;
  const { slug, title } = subjectOf(step);
  const hasBegun = course.lessons.some(({ progress }) => progress !== null) || isAnyBegun(course);
  const isFirst = step.kind === "lesson" && slug === inReadingOrder(course.lessons)[0]?.slug;
  const begin = isFirst ? "Start the first lesson" : `Start with “${title}”`;
  const position = isBeyond ? `“${path.time}” is complete, and this comes next` : describePosition(step);
  return {
    address: stepUrl(step),
    words: hasBegun ? `Continue with “${title}”` : begin,
    note: `${position}${isSite && !hasBegun ? ", nothing to install" : ""}`,
    hasBegun,
  };
}

export const subjectOf = (step: Step): LessonSummary | ExerciseSummary =>
  step.kind === "lesson" ? step.lesson : step.exercise;

/** A lesson that has been begun opens at the section to continue with. */
export function stepUrl(step: Step): string {
  if (step.kind === "exercise") return exerciseUrl(step.exercise.slug);
  const cell = stateOf(step) === "begun" ? step.lesson.progress?.cell : undefined;
  return lessonUrl(step.lesson.slug) + (cell ? `#cell:${cell}` : "");
}

const isAnyBegun = ({ lessons, exercises }: Pick<Course, "lessons" | "exercises">): boolean =>
  [...lessons.flatMap((lesson) => lesson.exercises), ...exercises].some(({ state }) => state !== "untouched");

/** Describes the learner's position in the step and the time that it takes. */
function describePosition(step: Step): string {
  if (step.kind === "exercise") {
    const { minutes, isProject } = step.exercise;
    if (stateOf(step) === "begun") return `${isProject ? "a project" : "an exercise"} in progress`;
    return isProject ? `a project, about ${formatStudyTime(minutes)}` : `an exercise, ${minutes} minutes`;
  }
  const { progress, minutes } = step.lesson;
  if (progress === null || stateOf(step) === "untouched") return `${minutes ?? 0} minutes`;
  const { sectionsDone, sections, minutesLeft } = progress;
  return `${sectionsDone} of ${sections} sections done, ${wholeMinutes(minutesLeft)} min left`;
}
