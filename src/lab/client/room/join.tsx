import { useEffect, useRef, useState } from "preact/hooks";
import { locationUrl, homeUrl } from "../address.ts";
import { navigate, Button } from "../ui/controls.tsx";
import type { Member } from "./member.ts";
import { formValues } from "./widgets.tsx";

/**
 * Prompts a visitor to join, which needs only a name after scanning the QR code. They may also read without joining.
 */
export function Join({ member }: { readonly member: Member }) {
  const [isDismissed, setIsDismissed] = useState(false);
  if (isDismissed) {
    return (
      <aside class="room-bar" aria-label="Workshop">
        <Button onClick={() => setIsDismissed(false)}>Join the workshop</Button>
      </aside>
    );
  }
  return <JoinPage member={member} close={() => setIsDismissed(true)} />;
}

interface Credentials {
  readonly code: string;
  readonly name: string;
}

function JoinPage({ member, close }: { readonly member: Member; readonly close: () => void }) {
  const dialog = useRef<HTMLDialogElement>(null);
  const [code, setCode] = useState(member.code);
  const [problem, setProblem] = useState("");
  const [taken, setTaken] = useState<Credentials | null>(null);
  useEffect(() => dialog.current?.showModal(), []);
  const join = async (credentials: Credentials, onlyIfFree: boolean): Promise<void> => {
    try {
      const present = await member.join({ ...credentials, onlyIfFree });
      if (present === "taken") setTaken(credentials);
      // Go to the class's current position, unless the participant opened a specific page.
      else if (present && location.pathname === homeUrl) navigate(locationUrl(present));
    } catch (error) {
      setProblem((error as Error).message);
      setTaken(null);
      // The code in the link may be out of date, so ask for one.
      setCode(null);
    }
  };
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    void join({ code: code ?? "", ...formValues<"name">(event) }, true);
  };
  return (
    <dialog class="join-page" ref={dialog} onClose={close} aria-labelledby="lab:join">
      {member.front.value?.isEmpty && member.isOnline.value && <ReachableNotice />}
      <form onSubmit={submit} hidden={taken !== null}>
        <p>Welcome to</p>
        <h1 id="lab:join">{member.front.value?.room ?? "the workshop"}</h1>
        {code === null && (
          <label>
            Code <input name="code" required autocomplete="off" autocapitalize="characters" />
          </label>
        )}
        <label>
          Your name <input name="name" required maxLength={60} autocomplete="given-name" />
        </label>
        <p role="alert">{problem}</p>
        <Button type="submit" class="strong">
          Join
        </Button>
        <Button class="quiet" onClick={() => dialog.current?.close()}>
          Read without joining
        </Button>
      </form>
      {taken && <IsThatYou member={member} name={taken.name} join={async () => join(taken, false)} />}
    </dialog>
  );
}

interface IsThatYouProps {
  readonly member: Member;
  readonly name: string;
  readonly join: () => Promise<void>;
}

/** Handles a duplicate name. Anyone can type any name, so only the instructor can restore access to earlier work. */
function IsThatYou({ member, name, join }: IsThatYouProps) {
  const joinAgain = async (): Promise<void> => {
    await join();
    member.report({ kind: "hand", question: `I joined earlier as ${name} and would like my work back.` });
  };
  return (
    <div class="that-you" role="alertdialog" aria-labelledby="lab:that-you">
      <h1 id="lab:that-you">There is a “{name}” in the room already. Is that you?</h1>
      <Button class="strong" onClick={() => void joinAgain()}>
        Yes: ask the instructor for my work
      </Button>
      <Button onClick={() => void join()}>No, we have the same name</Button>
    </div>
  );
}

const isPhone = matchMedia("(pointer: coarse) and (max-width: 40rem)").matches;

/** Confirms that the room is reachable, for an instructor who tests the URL before anyone has joined. */
const ReachableNotice = () => (
  <div class="reached" role="status">
    <strong>This {isPhone ? "phone" : "device"} can reach the workshop.</strong>
    <p>
      Lessons, questions, cells and exercises work here
      {isSecureContext
        ? ", even offline after the first visit."
        : " while you are online. Offline, an open page keeps working but cannot be reloaded."}
    </p>
    <p>Nobody has joined yet. The room records nothing about you until you join.</p>
  </div>
);
