import { scripts } from "../course/evening/index.ts";
import { slugger, titlesIn, type Question } from "../kernel/ipynb/index.ts";
import { studyMinutes } from "../lab/shared/study-time.ts";
import { lessonCells, parseQuestionCell, formerChoicesOf, type FormerChoices } from "../lab/shared/cells.ts";
import { originsOf } from "../lab/shared/moved.ts";
import type { LessonCell } from "../lab/host/lessons.ts";
import type { CustomQuestion, PlannedStep } from "../lab/host/room.ts";
import { readPlanFile, type ReadPlanFile, type StepInFile } from "./plan-file.ts";
import {
  heirsOf,
  resolveReference,
  requireSlug,
  retiredQuestions,
  type LessonText,
} from "./plan-references.ts";
import { questionKey } from "./room/state.ts";

/** The agenda of a workshop. */
export interface Plan {
  readonly title: string;
  /** Exercises and solutions open only when the instructor releases them. */
  readonly releases: boolean;
  readonly steps: readonly PlannedStep[];
  /** Warnings about references to sections and questions that have moved or no longer exist. */
  readonly warnings: readonly string[];
}

/** The lessons and exercises that a plan can refer to. */
export interface PlannedCourse {
  readonly lessons: readonly LessonText[];
  readonly exercises: readonly {
    readonly slug: string;
    readonly title: string;
    /** The estimated time for one person. */
    readonly minutes: number;
  }[];
}

/** Parses a plan in YAML or JSON. @throws RangeError that lists every error with its location. */
export function readPlan(text: string, name: string, course: PlannedCourse): Plan {
  const { title, releases, steps, faults } = parsePlanFile(text, name);
  const errors = [...faults];
  const warnings: string[] = [];
  const read = steps.flatMap((step, index): readonly PlannedStep[] => {
    const place = `step ${index + 1}: `;
    try {
      return step ? [plannedStep(step, course, (warning) => warnings.push(`${place}${warning}`))] : [];
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
      errors.push(`${place}${error.message}`);
      return [];
    }
  });
  const named = (message: string): string => `${name}: ${message}`;
  const inOrder = (messages: readonly string[]): readonly string[] =>
    messages.toSorted((a, b) => a.localeCompare(b, "en", { numeric: true }));
  if (errors.length > 0)
    throw new RangeError(
      inOrder([...errors, ...warnings])
        .map(named)
        .join("\n"),
    );
  return { title, releases, steps: read, warnings: warnings.map(named) };
}

function parsePlanFile(text: string, name: string): ReadPlanFile {
  try {
    return readPlanFile(text);
  } catch (error) {
    throw error instanceof RangeError ? new RangeError(`${name}: ${error.message}`, { cause: error }) : error;
  }
}

type Warn = (message: string) => void;

function plannedStep(step: StepInFile, course: PlannedCourse, warn: Warn): PlannedStep {
  const { minutes, notes = null, optional: isOptional } = step;
  const { place, question } = resolveStep(step, course, warn);
  const isOfLesson = step.lesson !== undefined && questionCellOf(step.question) !== null;
  const own = isOfLesson ? null : ownQuestionOf(step.question);
  const { cluster } = step;
  if (cluster && (place || own))
    throw new RangeError("“cluster” cannot be combined with a lesson, an exercise or a question.");
  const title = step.title ?? place?.title ?? own?.text ?? (cluster && scripts[cluster.evening].title);
  if (title === undefined) throw new RangeError("a step needs a title, a lesson or an exercise.");
  return { title, minutes, place, question, own, notes, isOptional, ...(cluster && { cluster }) };
}

/** Resolves a step's lesson section or exercise, and its lesson question. A break has neither. */
function resolveStep(
  step: StepInFile,
  { lessons, exercises }: PlannedCourse,
  warn: Warn,
): Pick<PlannedStep, "place" | "question"> {
  if (step.exercise !== undefined) {
    if (step.lesson !== undefined)
      throw new RangeError("a step can have a lesson or an exercise, but not both.");
    const { slug, title } = requireSlug(step.exercise, exercises, "exercise");
    return { place: { kind: "exercise", slug, section: "", title }, question: null };
  }
  if (step.lesson === undefined) {
    if (step.section !== undefined)
      throw new RangeError(`add the lesson that contains the section “${step.section}”.`);
    return { place: null, question: null };
  }
  const wanted = { lesson: step.lesson, section: step.section, question: questionCellOf(step.question) };
  const { lesson, section, question } = resolveReference(wanted, lessons, warn);
  return {
    place: { kind: "lesson", slug: lesson.slug, section: section.slug, title: section.title },
    question,
  };
}

/**
 * The cell id that a `question` refers to, if any. A string with whitespace is the text of a custom question instead.
 */
const questionCellOf = (question: StepInFile["question"]): string | null =>
  typeof question === "string" && !/\s/.test(question) ? question : null;

function ownQuestionOf(question: StepInFile["question"]): CustomQuestion | null {
  if (question === undefined) return null;
  if (typeof question === "string") return { text: question, choices: null };
  const { ask: text, choices = null, scale, ends, anonymous: isAnonymous } = question;
  if (scale === undefined && ends !== undefined)
    throw new RangeError("“ends” requires a scale, such as “scale: 5”.");
  if (scale === undefined) return { text, choices, isAnonymous };
  if (choices !== null) throw new RangeError("a question can have choices or a scale, but not both.");
  const numbers = Array.from({ length: scale }, (_, index) => String(index + 1));
  return { text, choices: numbers, ends: ends ?? ["least", "most"], isAnonymous };
}

export type CourseQuestion = Pick<Question, "text" | "choices" | "right"> & {
  readonly formerChoices?: FormerChoices;
  /** No lesson has the question any longer. */
  readonly isRetired?: true;
};

/** The questions of all lessons, including the retired ones, by {@link questionKey}. */
export type CourseQuestions = ReadonlyMap<string, CourseQuestion>;

export function questionsIn(lessons: readonly LessonText[]): CourseQuestions {
  const found = new Map<string, CourseQuestion>();
  for (const { slug, notebook } of lessons) {
    for (const cell of notebook.cells) {
      const question = parseQuestionCell(cell);
      if (question)
        found.set(questionKey(slug, cell.id ?? ""), { ...question, formerChoices: formerChoicesOf(cell) });
    }
  }
  // Rooms stored by earlier versions refer to a question by the lesson that used to contain it.
  for (const { slug, notebook } of lessons) {
    for (const { id = "" } of notebook.cells) {
      const question = found.get(questionKey(slug, id));
      for (const key of originsOf(slug, notebook).map((origin) => questionKey(origin, id)))
        if (question && !found.has(key)) found.set(key, question);
    }
  }
  const retire = (slugsOf: (lesson: string) => readonly string[]): void => {
    for (const { lesson, id, ...question } of retiredQuestions)
      for (const key of slugsOf(lesson).map((slug) => questionKey(slug, id)))
        if (!found.has(key)) found.set(key, { ...question, isRetired: true });
  };
  // Ids are unique only within a lesson, so a lesson's own come before those that it has inherited.
  retire((lesson) => [lesson]);
  retire((lesson) => heirsOf(lesson, lessons).map(({ slug }) => slug));
  return found;
}

/** The time to poll the room, look at the results and discuss them. */
const minutesPerQuestion = 3;
/** How much longer an exercise takes a class than one person, since the class waits for its slower members. */
const roomFactor = 1.5;

/**
 * Estimates the minutes that a class needs for a step, using the same method as the lessons' own time estimates.
 *
 * @param next the following step. If its section lies within this one's, this step ends there.
 */
export function minutesNeeded(
  { place, question, own }: PlannedStep,
  course: PlannedCourse,
  next?: PlannedStep,
): number {
  const forQuestion = question === null && own === null ? 0 : minutesPerQuestion;
  if (place === null) return forQuestion;
  if (place.kind === "exercise") {
    return roomFactor * course.exercises.find(({ slug }) => slug === place.slug)!.minutes;
  }
  const lesson = course.lessons.find(({ slug }) => slug === place.slug)!;
  const cells = cellsOf(lesson, place.section);
  const [later] = next?.place?.slug === place.slug ? cellsOf(lesson, next.place.section) : [];
  const end = cells.findIndex(({ id }) => id === later?.id);
  return studyMinutes(end > 0 ? cells.slice(0, end) : cells) + forQuestion;
}

/** The cells of a section including its subsections, or of the whole lesson if `section` is empty. */
export function cellsOf({ notebook }: LessonText, section: string): readonly LessonCell[] {
  const cells = lessonCells(notebook);
  if (section === "") return cells;
  const slugFor = slugger();
  let level = 0;
  return cells.filter((cell) => {
    for (const heading of cell.kind === "markdown" ? titlesIn(cell.source) : []) {
      if (slugFor(heading.title) === section) level = heading.level;
      else if (heading.level <= level) level = 0;
    }
    return level > 0;
  });
}
