import { render } from "preact";
import { preserveClicks, Button } from "../ui/controls.tsx";
import { useEffect, useState } from "preact/hooks";
import { homeUrl } from "../address.ts";
import { GamePanel } from "../evening/screens.tsx";
import { HowToJoin } from "./parts.tsx";
import { TimeLeft } from "./widgets.tsx";
import {
  Needs,
  type InstructorProps,
  Release,
  Rounds,
  PlanSteps,
  type PlanProps,
  CommonMistakes,
  Locations,
} from "./instructor/panels.tsx";
import { Lecture, startLecture } from "./instructor/lecture.tsx";
import { People } from "./instructor/people.tsx";
import { QuestionPanel } from "./instructor/question.tsx";
import { MoveButton, Pending, downloadResults, instructor } from "./instructor/moves.tsx";
import type { CourseLocation } from "../../host/room-requests.ts";
import "@fontsource-variable/source-serif-4/opsz.css";
import "@fontsource-variable/source-sans-3/wght.css";
import "@fontsource-variable/jetbrains-mono/wght.css";
import "katex/dist/katex.min.css";
import "../style/base.css";
import "../style/code.css";
import "../style/room.css";
import "../style/instructor.css";
import "../style/deck.css";

const loadCourse = async () => (await import("../site/site-host.ts")).siteHost.course();

/** The instructor's dashboard. */
function InstructorPage() {
  const [view, problem] = [instructor.view.value, instructor.problem.value];
  return (
    <div class="instructor">
      {problem !== null && (
        <p role="alert" class="trouble">
          {problem}
        </p>
      )}
      <Pending />
      {view && <Bar view={view} />}
      {view && (
        <main>
          {view.isCodeShown && <HowToJoin {...view} />}
          {view.isOver && <End />}
          {view.plan && !view.isOver && <CurrentStep view={view} plan={view.plan} />}
          {!view.plan && <Progress view={view} />}
          <Rounds view={view} />
          <Lecture view={view} loadCourse={loadCourse} />
          {!view.isOver && view.plan?.steps[view.plan.at]?.cluster && (
            <GamePanel key={view.plan.at} step={view.plan.at} roomKey={instructor.key} />
          )}
          <div class="row">
            <QuestionPanel view={view} />
            <Needs view={view} />
          </div>
          <Locations view={view} />
          <CommonMistakes view={view} />
          {view.plan && <PlanSteps view={view} plan={view.plan} />}
          <People view={view} />
          <p>
            <Button onClick={downloadResults}>Save the results as CSV</Button>{" "}
            {!view.isOver && <MoveButton does={{ kind: "end workshop" }}>End the workshop</MoveButton>}
          </p>
        </main>
      )}
    </div>
  );
}

function Bar({ view }: InstructorProps) {
  const place = view.plan?.steps[view.plan.at]?.place;
  return (
    <header class="top">
      <h1>{view.room}</h1>
      <span>
        {view.present} here · {view.isDoorOpen ? `join at ${view.address}` : "closed to newcomers"}
      </span>
      <span class="code" aria-label="Room code">
        {view.code}
      </span>
      <MoveButton does={{ kind: "show code", isShown: !view.isCodeShown }}>
        {view.isCodeShown ? "Hide how to join" : "Show how to join"}
      </MoveButton>
      <span class="tools">
        <TimeLeft left={view.left} />
        <Timer view={view} />
        {place && <InviteButton place={place} calls={view.calls} />}
        <a class="button strong" href={`${homeUrl}projector/#${view.projectorKey}`} target="projector">
          Projector
        </a>
      </span>
    </header>
  );
}

/** How long the button shows its confirmation, in milliseconds. */
const confirmationMs = 4_000;

/** Invites all participants to a section or exercise. */
function InviteButton({ place, calls }: { readonly place: CourseLocation; readonly calls: number }) {
  /** The room's count of invitations when the last confirmation ended. */
  const [known, setKnown] = useState(calls);
  useEffect(() => {
    const timer = setTimeout(() => setKnown(calls), confirmationMs);
    return () => clearTimeout(timer);
  }, [calls]);
  useEffect(() => setKnown(calls), [place.title]);
  const isSent = calls > known;
  return (
    <>
      <MoveButton does={{ kind: "call", place }}>
        {isSent ? "Invitation sent ✓" : "Bring everyone here"}
      </MoveButton>
      <span class="visually-hidden" role="status">
        {isSent && "Invitation sent."}
      </span>
    </>
  );
}

function End() {
  return (
    <section class="card">
      <h2>The workshop is over</h2>
      <p>
        Participants are being prompted to save their work to a file. Keep the server running until they have.
      </p>
      <Button class="strong" onClick={downloadResults}>
        Save the results
      </Button>
    </section>
  );
}

const progressLabels = { solved: "solved", trying: "in progress", "not begun": "not started" } as const;

/** Shows the class's progress on the current exercise. Clicking a count lists the names. */
function Progress({ view: { participants } }: InstructorProps) {
  if (participants.every(({ progress }) => progress === null)) return null;
  return (
    <div class="solvers">
      {(["solved", "trying", "not begun"] as const).map((kind) => {
        const names = participants.filter(({ progress }) => progress === kind).map(({ name }) => name);
        return (
          <details key={kind} data-progress={kind} style={{ flexGrow: names.length }}>
            <summary>
              {names.length} {progressLabels[kind]}
            </summary>
            {names.join(", ")}
          </details>
        );
      })}
    </div>
  );
}

/** Shows the current step of the plan, with the instructor's notes and a button for the next step. */
function CurrentStep({ view, plan }: PlanProps) {
  const { steps, at } = plan;
  const step = steps[at];
  const next = steps[at + 1];
  if (step === undefined) return null;
  const isClosed =
    step.place?.kind === "exercise" && view.released?.exercises.includes(step.place.slug) === false;
  return (
    <section class="card present-step">
      <div>
        <p class="soft">
          Step {at + 1} of {steps.length} · {step.minutes} min
        </p>
        <ScheduleWarning plan={plan} />
        <h2>{step.title}</h2>
        {step.notes !== null && <p class="notes">{step.notes}</p>}
        {isClosed && <p class="late">The exercise is still closed. Its timer starts when you open it.</p>}
        <Release step={step} view={view} />
      </div>
      <Progress view={view} />
      <MoveButton does={next ? { kind: "step", step: at + 1 } : { kind: "end workshop" }}>
        Next: {next?.title ?? "end the workshop"}
      </MoveButton>
    </section>
  );
}

/** How many minutes the workshop may run behind schedule before the instructor is warned. */
const toleratedDelayMinutes = 4;

function ScheduleWarning({ plan: { steps, at, late } }: Pick<PlanProps, "plan">) {
  if (late <= toleratedDelayMinutes) return null;
  const optional = steps.slice(at + 1).filter(({ isOptional }) => isOptional);
  return (
    <p class="late">
      About {late} minutes behind schedule.{" "}
      {optional.length > 0 &&
        `You could skip ${optional.map(({ title, minutes }) => `“${title}” (${minutes} min)`).join(", ")}.`}
    </p>
  );
}

/** Controls the shared countdown, which defaults to the length of the current step. */
function Timer({ view }: InstructorProps) {
  const minutes = view.plan?.steps[view.plan.at]?.minutes ?? 5;
  return (
    <>
      {/* In this order, the Start button stays under the pointer when the other one appears. */}
      {view.left !== null && <MoveButton does={{ kind: "more time", minutes: 2 }}>+2 min</MoveButton>}
      <MoveButton does={{ kind: "timer", minutes }}>Start {minutes} min</MoveButton>
    </>
  );
}

document.getElementById("lab:text")?.remove();
preserveClicks();
startLecture();
render(<InstructorPage />, document.getElementById("lab:page")!);
