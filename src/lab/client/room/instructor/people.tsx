import { useRef, useState } from "preact/hooks";
import type { ParticipantSummary } from "../../../host/room.ts";
import { personalLink, normaliseAnswer } from "../../../shared/room-links.ts";
import { QrCode } from "../parts.tsx";
import { formValues } from "../widgets.tsx";
import { mergeParticipants, type InstructorProps } from "./panels.tsx";
import { Button } from "../../ui/controls.tsx";
import { MoveButton, move, newKey, showProblem } from "./moves.tsx";

/** Filters that help to find bogus entries created in bulk. */
const filters: Readonly<Record<string, (participant: ParticipantSummary) => boolean>> = {
  everybody: () => true,
  "no activity yet": ({ isIdle }) => isIdle,
  "joined in the last 2 minutes": ({ joinedMinutesAgo }) => joinedMinutesAgo < 2,
  "joined in the last 10 minutes": ({ joinedMinutesAgo }) => joinedMinutesAgo < 10,
};

/** The participant list, where the instructor can restore someone's access, and rename, merge or remove entries. */
export function People({ view }: InstructorProps) {
  const { participants, address } = view;
  const [shown, setShown] = useState<{ readonly name: string; readonly link: string } | null>(null);
  const dialog = useRef<HTMLDialogElement>(null);
  const [query, setQuery] = useState("");
  const [filter, setFilter] = useState("everybody");
  const listed = participants
    .filter(
      (participant) =>
        filters[filter]!(participant) && normaliseAnswer(participant.name).includes(normaliseAnswer(query)),
    )
    .toSorted((a, b) => a.name.localeCompare(b.name));
  const showLink = async ({ id, name }: ParticipantSummary): Promise<void> => {
    const { key } = await newKey(id);
    setShown({ name, link: personalLink(address, key) });
    dialog.current?.showModal();
  };
  return (
    <details class="card people">
      <summary>
        <h2>People ({participants.length})</h2>
      </summary>
      <p class="release">
        <input
          type="search"
          aria-label="Search by name"
          placeholder="Search by name"
          onInput={({ currentTarget }) => setQuery(currentTarget.value)}
        />
        <select
          aria-label="Filter participants"
          onChange={({ currentTarget }) => setFilter(currentTarget.value)}
        >
          {Object.keys(filters).map((name) => (
            <option key={name}>{name}</option>
          ))}
        </select>
        {listed.length > 1 && <Remove key={`${filter} ${query}`} people={listed} />}
        <MoveButton does={{ kind: "new code" }}>Change the code</MoveButton>
        <MoveButton does={{ kind: "door", isOpen: !view.isDoorOpen }}>
          {view.isDoorOpen ? "Lock the room" : "Unlock the room"}
        </MoveButton>
      </p>
      <ul>
        {listed.map((participant) => (
          <Person
            key={participant.id}
            participant={participant}
            view={view}
            showLink={() => void showLink(participant).catch(showProblem)}
          />
        ))}
      </ul>
      <dialog class="personal-code" ref={dialog} aria-label="Personal link">
        {shown && (
          <>
            <p>
              This opens the work of <em>{shown.name}</em> on another device. Do not show it to anyone else.
            </p>
            <QrCode link={shown.link} label="The link as a QR code" />
            <input class="link" readOnly aria-label="The link" value={shown.link} />
          </>
        )}
        <form method="dialog">
          <Button type="submit">Close</Button>
        </form>
      </dialog>
    </details>
  );
}

/** Removes participants after a confirming click. Anyone who joins between the two clicks is unaffected. */
function Remove({ people }: { readonly people: readonly ParticipantSummary[] }) {
  const [chosen, setChosen] = useState<readonly ParticipantSummary[] | null>(null);
  if (chosen === null)
    return (
      <Button onClick={() => setChosen(people)}>
        Remove{people.length > 1 && ` these ${people.length}`}
      </Button>
    );
  const remove = () => {
    move({ kind: "remove all", participants: chosen.map(({ id }) => id) });
    setChosen(null);
  };
  return (
    <Button class="danger" onClick={remove}>
      Really remove {chosen.length > 1 ? `${chosen.length} people` : chosen[0]?.name}
    </Button>
  );
}

interface PersonProps extends InstructorProps {
  readonly participant: ParticipantSummary;
  readonly showLink: () => void;
}

function Person(props: PersonProps) {
  // Render the actions lazily: each lists all other participants, which would be 250,000 options for 500 people.
  const [isOpen, setIsOpen] = useState(false);
  const { name, place } = props.participant;
  return (
    <li>
      <details onToggle={({ currentTarget }) => setIsOpen(currentTarget.open)}>
        <summary>
          <strong>{name}</strong> {place !== null && <span class="soft">{place}</span>}
        </summary>
        {isOpen && <PersonActions {...props} />}
      </details>
    </li>
  );
}

function PersonActions({ participant, view: { participants }, showLink }: PersonProps) {
  const { id, name } = participant;
  const rename = (event: SubmitEvent) => {
    event.preventDefault();
    move({ kind: "rename", participant: id, name: formValues<"wanted">(event).wanted });
  };
  return (
    <div class="release">
      <Button onClick={showLink}>Show their personal link</Button>
      <form onSubmit={rename}>
        <input
          name="wanted"
          aria-label={`New name for ${name}`}
          defaultValue={name}
          maxLength={60}
          required
        />
        <Button type="submit">Rename</Button>
      </form>
      <select
        aria-label={`Merge ${name} with`}
        value=""
        onChange={({ currentTarget: { value } }) => move(mergeParticipants(id, Number(value)))}
      >
        <option value="">Merge with…</option>
        {participants
          .filter((other) => other.id !== id)
          .map((other) => (
            <option key={other.id} value={other.id}>
              {other.name}
            </option>
          ))}
      </select>
      <Remove people={[participant]} />
    </div>
  );
}
