import { useEffect, useState, useRef } from "preact/hooks";
import { number } from "valibot";
import type { PageHost } from "../../host/host.ts";
import type { RoomView, CourseLocation } from "../../host/room.ts";
import { locationUrl } from "../address.ts";
import { storeJson, loadJson } from "../model/browser-store.ts";
import { Button, navigate, Link } from "../ui/controls.tsx";
import { useLoaded } from "../ui/loading.tsx";
import { currentLocation } from "../ui/reading-position.ts";
import { saveToFile } from "../ui/work-file.tsx";
import { Join } from "./join.tsx";
import type { Member } from "./member.ts";
import { RoomQuestion } from "./question.tsx";
import type { SharedWork } from "./shared-work.ts";
import { TimeLeft, ResumeTime } from "./widgets.tsx";
import { formatCount } from "../../../text/index.ts";

interface Props {
  readonly member: Member;
  readonly work: SharedWork;
  readonly host: PageHost;
}

/** The participant's workshop toolbar, at the bottom of every page. */
export function RoomBar({ member, work, host }: Props) {
  const view = member.view.value;
  if (!member.hasJoined.value) return <Join member={member} />;
  return (
    <aside class="room-bar" aria-label="Workshop">
      {view?.isOver && <SaveWorkPrompt host={host} />}
      {view && <Invitation view={view} />}
      {view && <RoomQuestion view={view} member={member} />}
      <p class="room-line">
        <strong>{view?.name}</strong>
        {view && <TimeLeft left={view.left} />}
        {view && <RoomLocation view={view} />}
        {!member.isOnline.value && (
          <span role="status">
            The room cannot be reached. Keep going: your work is saved in this browser
            {member.unsent.value > 0 && `, and ${describeUnsent(member.unsent.value)}`}.
          </span>
        )}
        {work.isTooLarge.value && (
          <span role="status">
            Your work exceeds the room’s size limit, so it is saved only in this browser.
          </span>
        )}
        {work.hasArrived.value && (
          <span role="status">
            Your work from another device has been loaded.{" "}
            <Button class="quiet" onClick={() => (work.hasArrived.value = false)}>
              Close
            </Button>
          </span>
        )}
        <Hand member={member} isUp={view?.hasHandUp === true} />
        {view && <OpenedSolution view={view} host={host} />}
        <details class="personal-link">
          <summary>Another device</summary>
          Open this link on the other device. Anyone who has it can read and change your work:{" "}
          <code>{member.personalLink}</code>
        </details>
      </p>
    </aside>
  );
}

/** Prompts participants to save their work, because the site disappears when the instructor stops the server. */
function SaveWorkPrompt({ host }: Pick<Props, "host">) {
  const [status, setStatus] = useState("The workshop is over. Take your work home:");
  const save = async () =>
    saveToFile(host).then(
      ({ sentence, problems }) =>
        setStatus(
          [sentence, ...problems, "You can open the file in the lab or on any site of this course."].join(
            " ",
          ),
        ),
      ({ message }: Error) => setStatus(message),
    );
  return (
    <p class="room-call">
      <span role="status">{status}</span>{" "}
      <Button class="strong" onClick={() => void save()}>
        Save all work to a file
      </Button>
    </p>
  );
}

const describeUnsent = (count: number): string => `${formatCount(count, "update")} will be sent later`;

function Hand({ member, isUp }: { readonly member: Member; readonly isUp: boolean }) {
  const [isAsking, setIsAsking] = useState(false);
  const [text, setText] = useState("");
  const [isSent, setIsSent] = useState(isUp);
  useEffect(() => setIsSent(isUp), [isUp]);
  const raise = (event: Event) => {
    event.preventDefault();
    member.report({ kind: "hand", question: text });
    setIsAsking(false);
    setIsSent(true);
  };
  const lower = () => {
    member.report({ kind: "hand", question: null });
    setIsSent(false);
  };
  if (isSent) {
    return <Button onClick={lower}>Lower your hand</Button>;
  }
  if (!isAsking) {
    return <Button onClick={() => setIsAsking(true)}>Raise your hand</Button>;
  }
  return (
    <form class="hand" onSubmit={raise}>
      <input
        aria-label="Your question (optional)"
        placeholder="Your question (optional)"
        maxLength={300}
        value={text}
        onInput={({ currentTarget }) => setText(currentTarget.value)}
        // Focus the field, since the participant opened the form in order to type.
        ref={(input) => input?.focus()}
      />
      <Button type="submit" class="strong">
        Raise
      </Button>
    </form>
  );
}

/** Shows the instructor's invitation to go to a section or exercise, which the participant may decline. */
function Invitation({ view: { call, id } }: { readonly view: RoomView }) {
  // Stored in the browser, so that an invitation dismissed on one page does not reappear on the next.
  const name = `paxoslab:room:answered-call:${id}`;
  const [answered, setAnswered] = useState(() => loadJson(name, number()) ?? 0);
  const done = () => {
    storeJson(name, call?.number);
    setAnswered(call?.number ?? 0);
  };
  const isNew = call !== null && call.number > answered;
  const hasArrived = isNew && isAt(call.place);
  useEffect(() => {
    if (hasArrived) done();
  }, [hasArrived]);
  if (!isNew || hasArrived) return null;
  return (
    <p class="room-call" role="status">
      The instructor is at <strong>{call.place.title}</strong>.{" "}
      <Button
        class="strong"
        onClick={() => {
          done();
          navigate(locationUrl(call.place));
        }}
      >
        Go there
      </Button>{" "}
      <Button onClick={done}>Stay here</Button>
    </p>
  );
}

const isAt = (place: CourseLocation | null): boolean => {
  const here = currentLocation.value;
  return place !== null && here?.slug === place.slug && here.section === place.section;
};

/** Shows the current break, or links to the class's current position if the participant is elsewhere. */
function RoomLocation({
  view: { present, pause, left, isOver, question, clusterStep },
}: {
  readonly view: RoomView;
}) {
  if (isOver) return null;
  if (pause !== null) {
    return (
      <span>
        <strong>{pause}</strong>
        {question === null && clusterStep === undefined && <ResumeTime left={left} />}
      </span>
    );
  }
  if (present === null || isAt(present)) return null;
  return (
    <span class="room-place">
      The class is at <Link to={locationUrl(present)}>{present.title}</Link>
    </span>
  );
}

interface OpenedSolutionProps {
  readonly view: RoomView;
  readonly host: PageHost;
}

/**
 * Offers the solution of the current exercise once the instructor has released it, even if the participant has not
 * passed.
 */
function OpenedSolution({ view: { released, present, pause, isOver }, host }: OpenedSolutionProps) {
  const [isShown, setIsShown] = useState(false);
  const [seen, setSeen] = useState<string | null>(null);
  const here = currentLocation.value;
  if (here?.kind !== "exercise" || released?.solutions.includes(here.slug) !== true) return null;
  // Announce the solution only while the class is on this exercise.
  const isNew = seen !== here.slug && present?.slug === here.slug && pause === null && !isOver;
  const show = () => {
    setSeen(here.slug);
    setIsShown(true);
  };
  return (
    <span>
      {isNew && (
        <span role="status" class="on-wide">
          The instructor has released the solution.{" "}
        </span>
      )}
      <button type="button" class={isNew ? "button strong" : "button"} onClick={show}>
        Show the solution
      </button>
      {isShown && <Solution slug={here.slug} host={host} close={() => setIsShown(false)} />}
    </span>
  );
}

interface SolutionProps {
  readonly slug: string;
  readonly host: PageHost;
  readonly close: () => void;
}

function Solution({ slug, host, close }: SolutionProps) {
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => dialog.current?.showModal(), []);
  const load = async () => {
    const [text, { ReadOnlyCode }] = await Promise.all([
      host.reference(slug),
      import("../editor/read-only-code.tsx"),
    ]);
    return <ReadOnlyCode text={text} label="The solution" />;
  };
  const { state } = useLoaded(load, slug);
  return (
    <dialog class="opened-solution" ref={dialog} onClose={close} aria-label="The solution">
      <form method="dialog">
        Your own code is not affected.
        <Button type="submit">Close</Button>
      </form>
      {state.kind === "ready" && state.value}
      {state.kind === "failed" && <p role="alert">{state.message}</p>}
    </dialog>
  );
}
