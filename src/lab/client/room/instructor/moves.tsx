/** Connects the instructor's page to the room: it polls for the view and sends the instructor's actions ("moves"). */
import { effect, signal } from "@preact/signals";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { InstructorView, InstructorCommand, NewKey } from "../../../host/room.ts";
import { RefusedError } from "../../server.ts";
import { download, Button } from "../../ui/controls.tsx";
import { pause, randomKey, requestOnce, room } from "../connection.ts";
import { follow } from "../parts.tsx";
import type { ComponentChildren } from "preact";

export const instructor = follow<InstructorView>("instructor", "/room/instructor/view", 500);

const { key, view, problem } = instructor;
export const showProblem = ({ message }: Error): string => (problem.value = message);

interface WaitingMove {
  readonly id: string;
  readonly body: InstructorCommand;
}

const waitingName = "paxoslab:room:moves";

/** The moves that the room has not confirmed, in the order of the clicks. They outlast a reload. */
export const waiting = signal(
  JSON.parse(sessionStorage.getItem(waitingName) ?? "[]") as readonly WaitingMove[],
);
effect(() => sessionStorage.setItem(waitingName, JSON.stringify(waiting.value)));

/** Whether the page is asking if the workshop should really end. */
export const isEnding = signal(false);

/** Ending the workshop only opens the question, however often it is asked for. */
export function move(body: InstructorCommand): void {
  isEnding.value = body.kind === "end workshop";
  if (!isEnding.value) enqueue(body);
}

function enqueue(body: InstructorCommand): void {
  // The page has not changed since the last click, so this one is impatience.
  const isRepeat = JSON.stringify(waiting.value.at(-1)?.body) === JSON.stringify(body);
  if (isRepeat) return;
  waiting.value = [...waiting.value, { id: randomKey(), body }];
  void sendMoves();
}

let isSending = false;

/** Sends each move until the room confirms or refuses it, or the instructor withdraws it. */
async function sendMoves(): Promise<void> {
  if (isSending) return;
  isSending = true;
  for (let next; (next = waiting.value[0]);) {
    const { id, body } = next;
    const options = { key, body, headers: { "idempotency-key": id }, timeoutMs: 5_000 };
    try {
      view.value = (
        await requestOnce<{ readonly view: InstructorView }>("POST", "/room/instructor/moves", options)
      ).view;
    } catch (error) {
      if (!(error instanceof RefusedError)) {
        await pause(1_000);
        continue;
      }
      showProblem(error);
    }
    waiting.value = waiting.value.filter((one) => one.id !== id);
  }
  isSending = false;
}

void sendMoves();

const moveNames: Partial<Record<InstructorCommand["kind"], string>> = {
  ask: "ask the question",
  "ask own": "ask the question",
  call: "bring everyone here",
  door: "lock or unlock the room",
  "end question": "dismiss the question",
  "take hand": "lower a hand",
  unite: "merge two entries",
};

const nameOf = ({ body }: WaitingMove): string =>
  body.kind === "step" ? `go to step ${body.step + 1}` : (moveNames[body.kind] ?? body.kind);

/** Takes the focus itself, so that its buttons are a Tab away but a repeated Enter presses neither. */
function EndQuestion() {
  const dialog = useRef<HTMLParagraphElement>(null);
  const opener = useRef(document.activeElement);
  useLayoutEffect(() => dialog.current!.focus(), []);
  const end = ({ detail: clicks }: MouseEvent): void => {
    // The question may have appeared under the pointer, between the two clicks of a double click.
    if (clicks > 1) return;
    isEnding.value = false;
    enqueue({ kind: "end workshop" });
  };
  const keepGoing = (): void => {
    isEnding.value = false;
    if (opener.current instanceof HTMLElement) opener.current.focus();
  };
  return (
    <p class="pending" role="alertdialog" aria-label="End the workshop?" tabIndex={-1} ref={dialog}>
      End the workshop? Everybody will be asked to save their work.{" "}
      <Button class="danger" onClick={end}>
        Really end it
      </Button>{" "}
      <Button onClick={keepGoing}>Keep going</Button>
    </p>
  );
}

/** What the instructor has asked for, and has not happened yet. */
export function Pending() {
  if (isEnding.value) return <EndQuestion />;
  if (waiting.value.length === 0) return null;
  return (
    <p class="pending waiting" role="status">
      Waiting for the room to confirm: {waiting.value.map(nameOf).join(", ")}.{" "}
      <Button onClick={() => (waiting.value = [])}>Withdraw</Button>
    </p>
  );
}

/** Issues an additional access key for a participant's work. */
export const newKey = async (participant: number): Promise<NewKey> =>
  requestOnce("POST", "/room/instructor/link", { key, body: { participant } });

export const downloadResults = (): void =>
  void room
    .send("GET", "/room/instructor/results.csv", { key })
    .then(async (response) =>
      response.ok ? download(await response.blob(), "workshop.csv") : room.read(response),
    )
    .catch(showProblem);

interface MoveButtonProps {
  readonly does: InstructorCommand;
  readonly class?: string;
  readonly children: ComponentChildren;
}

export const MoveButton = ({ does, ...rest }: MoveButtonProps) => (
  <Button onClick={() => move(does)} {...rest} />
);
