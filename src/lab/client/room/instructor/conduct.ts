/** What the clicker's key does in a workshop: it runs the poll, turns the slides, and then moves the plan on. */
import type { InstructorCommand, InstructorView, PlannedStep, QuestionSummary } from "../../../host/room.ts";
import type { Bounds, Cue } from "../../deck/channel.ts";
import type { Direction } from "../../deck/keys.ts";

export interface PlannedMove {
  /** Completes “PageDown will …”. */
  readonly words: string;
  readonly move: InstructorCommand;
}

/** The ids of the cells of a lesson whose questions the room has had. */
const askedIn = ({ asked }: InstructorView, lesson: string | undefined): readonly string[] =>
  asked.filter((one) => one.lesson === lesson).map(({ question }) => question);

const isAsked = (view: InstructorView, { place, question, own }: PlannedStep): boolean =>
  own ? view.asked.some((one) => one.own?.text === own.text) : askedIn(view, place?.slug).includes(question!);

export const askMove = ({ place, question, own }: PlannedStep) =>
  question !== null && place !== null
    ? ({ kind: "ask", lesson: place.slug, question } as const)
    : own && ({ kind: "ask own", own } as const);

/** The move for whatever covers the slides, or null if nothing does. */
export function moveOnOverlay(
  { isCodeShown, shown, question }: InstructorView,
  by: Direction,
): PlannedMove | null {
  if (isCodeShown) return { words: "hide how to join", move: { kind: "show code", isShown: false } };
  if (shown && by > 0 && !shown.isExplained)
    return {
      words: "reveal the mistake",
      move: { kind: "show solution", shown: { ...shown, isExplained: true } },
    };
  if (shown) return { words: "remove the solution", move: { kind: "show solution", shown: null } };
  return question && moveOnPoll(question, by);
}

/** Free text is never shown by the key, because the instructor has to read it first. */
function moveOnPoll({ isOpen, isRightShown, choices }: QuestionSummary, by: Direction): PlannedMove {
  // Going back leaves an open question open, because dismissing it would let the lesson and the next slide show its answer.
  if (by < 0) return { words: "reopen the question", move: { kind: "open question again" } };
  if (isOpen) return { words: "close the question", move: { kind: "close question" } };
  if (!isRightShown && choices?.some(({ isRight }) => isRight))
    return { words: "reveal the correct answer", move: { kind: "show right answer" } };
  return { words: "dismiss the question", move: { kind: "end question" } };
}

export const moveOnSlide = (view: InstructorView, { lesson, poll }: Cue): PlannedMove | null =>
  poll === null || askedIn(view, lesson).includes(poll)
    ? null
    : { words: "ask the question", move: { kind: "ask", lesson, question: poll } };

/** The move once the current step has nothing left to show. */
export function moveOnPlan(view: InstructorView, by: Direction): PlannedMove | null {
  const { plan, released, isOver } = view;
  const step = plan?.steps[plan.at];
  if (!plan || !step) return null;
  const at = isOver ? plan.at + 1 : plan.at;
  const other = plan.steps[at + by];
  const onward =
    other && ({ words: `go to “${other.title}”`, move: { kind: "step", step: at + by } } as const);
  if (by < 0 || isOver) return by < 0 && onward ? onward : null;
  const ask = askMove(step);
  if (ask && !isAsked(view, step)) return { words: "ask the question", move: ask };
  const { place } = step;
  if (place?.kind === "exercise" && released?.exercises.includes(place.slug) === false)
    return { words: "open the exercise", move: { kind: "release", what: "exercise", slug: place.slug } };
  return onward ?? { words: "end the workshop", move: { kind: "end workshop" } };
}

/** A step has the slides of its section, up to the section of the next step. */
export function boundsOf(view: InstructorView, cue: Cue | null): Bounds {
  const { plan } = view;
  const [place, next] = plan?.steps.slice(plan.at, plan.at + 2).map((step) => step.place) ?? [];
  return {
    section: place?.section ?? "",
    until: next?.slug === place?.slug ? (next?.section ?? "") : "",
    asked: askedIn(view, cue?.lesson),
  };
}
