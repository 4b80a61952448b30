/** Lets the instructor's page drive the projector, and shows the notes of its slide. */
import { effect, signal } from "@preact/signals";
import type { Course } from "../../../host/lessons.ts";
import type { InstructorView } from "../../../host/room.ts";
import { lessonNumber } from "../../../shared/paths.ts";
import { openChannel, type Cue, type Message } from "../../deck/channel.ts";
import { commandOf, type Command, type Direction, type KeyAction } from "../../deck/keys.ts";
import { Notes } from "../../deck/notes.tsx";
import { gameKey } from "../../evening/screens.tsx";
import { useLoaded } from "../../ui/loading.tsx";
import { boundsOf, moveOnOverlay, moveOnPlan, moveOnSlide } from "./conduct.ts";
import { instructor, isEnding, move, waiting } from "./moves.tsx";
import type { InstructorProps } from "./panels.tsx";

const hasScreen = signal(false);
const lastCue = signal<Cue | null>(null);
const isBlank = signal(false);

/** Whether the projector shows slides, or is about to. */
const hasSlides = ({ plan, isOver }: InstructorView): boolean =>
  !isOver && (plan ? plan.steps[plan.at]?.place?.kind === "lesson" : lastCue.value !== null);

/** The projector's slide, or null while it has yet to reach the current step. */
function cueIn(view: InstructorView): Cue | null {
  const cue = hasSlides(view) ? lastCue.value : null;
  const place = view.plan?.steps[view.plan.at]?.place;
  const isThere = !place || (cue?.lesson === place.slug && ["", ...cue.headings].includes(place.section));
  return isThere ? cue : null;
}

const isShowingSlides = (view: InstructorView): boolean =>
  cueIn(view) !== null && moveOnOverlay(view, 1) === null;

function actionFor(view: InstructorView, command: Extract<Command, { by: Direction }>): KeyAction | null {
  const { by, kind } = command;
  // What the key should do depends on what the room has done.
  if (waiting.value.length > 0) return { words: "wait for the room", act: () => undefined };
  if (isEnding.value)
    return by > 0
      ? { words: "do nothing until you choose “Really end it” or “Keep going”", act: () => undefined }
      : { words: "keep going", act: () => (isEnding.value = false) };
  const cue = cueIn(view);
  const planned =
    moveOnOverlay(view, by) ?? (cue && kind === "press" && by > 0 ? moveOnSlide(view, cue) : null);
  if (planned) return { words: planned.words, act: () => move(planned.move) };
  if (hasSlides(view)) {
    const bounds = boundsOf(view, cue);
    if (cue === null)
      return {
        words: "open the slides",
        act: () =>
          lastCue.value?.lesson === view.plan?.steps[view.plan.at]?.place?.slug &&
          post({ kind: "open", anchor: bounds.section }),
      };
    return { words: "go on with the slides", act: () => post({ kind: "turn", command, bounds }) };
  }
  const isGame = !view.isOver && view.plan?.steps[view.plan.at]?.cluster !== undefined;
  return (isGame && kind === "press" ? gameKey.value(by) : null) ?? planAction(view, by);
}

function planAction(view: InstructorView, by: Direction): KeyAction | null {
  const planned = moveOnPlan(view, by);
  return planned && { words: planned.words, act: () => move(planned.move) };
}

function carryOut(command: Command): void {
  const view = instructor.view.value;
  if (isBlank.value) post({ kind: "turn", command: { kind: "blank" } });
  else if (command.kind === "jump") {
    if (view && isShowingSlides(view)) post({ kind: "turn", command, bounds: boundsOf(view, cueIn(view)) });
  } else if (!("by" in command)) post({ kind: "turn", command });
  else if (view) actionFor(view, command)?.act();
}

/** Whether the deck has been told to pass over a poll, which must not move the plan on. */
let isSkipping = false;

function receive(message: Message): void {
  const view = instructor.view.value;
  if (message.kind === "key") carryOut(message.command);
  if (message.kind === "blank") isBlank.value = message.isBlank;
  if (message.kind === "cue") lastCue.value = message.cue;
  if (message.kind === "edge" && view && !isSkipping && cueIn(view)) planAction(view, message.by)?.act();
  if (message.kind === "edge" || message.kind === "cue") isSkipping = false;
  if (message.kind !== "screen") return;
  hasScreen.value = message.isOpen;
  if (!message.isOpen) [lastCue.value, isBlank.value] = [null, false];
  else if (message.isNew) post({ kind: "instructor", isOpen: true });
}

const post = openChannel(receive);

export function startLecture(): void {
  post({ kind: "instructor", isOpen: true });
  addEventListener("pagehide", () => post({ kind: "instructor", isOpen: false }));
  addEventListener("keydown", (event) => {
    const command = hasScreen.value && !document.querySelector("dialog[open]") ? commandOf(event) : null;
    if (command === null) return;
    event.preventDefault();
    carryOut(command);
  });
  let before: InstructorView | null = null;
  effect(() => {
    const view = instructor.view.value;
    const ended = before?.question;
    // The room has just had the poll that the slide would ask again.
    if (
      view &&
      !view.question &&
      ended &&
      ended.question === lastCue.peek()?.poll &&
      view.plan?.at === before?.plan?.at
    ) {
      isSkipping = true;
      post({ kind: "turn", command: { kind: "slide", by: 1 }, bounds: boundsOf(view, lastCue.peek()) });
    }
    before = view;
  });
}

interface CourseProps {
  readonly loadCourse: () => Promise<Course>;
}

export function Lecture({ view, loadCourse }: InstructorProps & CourseProps) {
  const cue = cueIn(view);
  const action = hasScreen.value ? actionFor(view, { kind: "press", by: 1 }) : null;
  return (
    <section class="card lecture">
      {!view.plan && <LessonMenu loadCourse={loadCourse} />}
      <p class="soft" role="status">
        {!hasScreen.value &&
          "Open the projector in this browser to see the notes of its slides, and to run the workshop with a clicker."}
        {action && `PageDown will ${isBlank.value ? "bring the picture back" : action.words}.`}
      </p>
      {cue && <Notes cue={cue} />}
    </section>
  );
}

/** Puts a lesson on the projector, and invites the participants to it. */
function LessonMenu({ loadCourse }: CourseProps) {
  const { state } = useLoaded(loadCourse, "course");
  if (state.kind !== "ready") return state.kind === "failed" ? <p role="alert">{state.message}</p> : null;
  const { lessons } = state.value;
  const open = ({ currentTarget: menu }: { readonly currentTarget: HTMLSelectElement }): void => {
    const { slug, title } = lessons[menu.selectedIndex - 1]!;
    move({ kind: "call", place: { kind: "lesson", slug, section: "", title } });
  };
  return (
    <label>
      On the projector{" "}
      <select onChange={open}>
        <option disabled selected>
          Choose a lesson
        </option>
        {lessons.map(({ slug, title }) => (
          <option key={slug} value={slug}>
            {lessonNumber(slug)} · {title}
          </option>
        ))}
      </select>
    </label>
  );
}
