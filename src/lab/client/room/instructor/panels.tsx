import { openingTitle, rounds } from "../../../../course/repair/index.ts";
import type { InstructorView, InstructorCommand, PlannedStep, CommonMistake } from "../../../host/room.ts";
import { normaliseAnswer } from "../../../shared/room-links.ts";
import { Button } from "../../ui/controls.tsx";
import { groupedNeeds } from "./needs.ts";
import { MoveButton } from "./moves.tsx";
import { useState } from "preact/hooks";

export interface InstructorProps {
  readonly view: InstructorView;
}

/** The buttons that release an exercise and its solution, shown if the plan has `releases: true`. */
export function Release({
  step: { place },
  view: { released },
}: InstructorProps & { readonly step: PlannedStep }) {
  if (released === null || place?.kind !== "exercise") return null;
  const { slug } = place;
  const button = (what: "exercise" | "solution", isOpen: boolean) =>
    isOpen ? (
      <span class="soft">{what} open</span>
    ) : (
      <MoveButton does={{ kind: "release", what, slug }}>Open the {what}</MoveButton>
    );
  return (
    <span class="release">
      {button("exercise", released.exercises.includes(slug))}
      {button("solution", released.solutions.includes(slug))}
    </span>
  );
}

export function Needs({ view }: InstructorProps) {
  const { alone, groups } = groupedNeeds(view.participants);
  return (
    <section class="card">
      <h2>Who needs help</h2>
      {alone.length + groups.length === 0 && <p class="soft">Nobody appears to be stuck.</p>}
      <table class="needs">
        <tbody>
          {alone.map(({ id, name, need, words }) => (
            <tr key={id}>
              <th scope="row">{name}</th>
              <td>{words}</td>
              <td class="soft">{need.minutes} min</td>
              <td>
                <MergeSuggestion id={id} name={name} view={view} />
                {need.kind === "hand" && (
                  <MoveButton does={{ kind: "take hand", participant: id }}>Lower hand</MoveButton>
                )}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {groups.map(({ words, names }) => (
        <details key={words}>
          <summary>
            <strong>{names.length} × </strong>
            {words}
          </summary>
          {names.join(", ")}
        </details>
      ))}
    </section>
  );
}

/** Merges two entries into the one that joined first, which keeps its name. */
export const mergeParticipants = (one: number, other: number): InstructorCommand => ({
  kind: "unite",
  participant: Math.min(one, other),
  other: Math.max(one, other),
});

interface MergeSuggestionProps extends InstructorProps {
  readonly id: number;
  readonly name: string;
}

/** Offers to merge “Asha (2)” into “Asha”, since a duplicate name is often the same person in another browser. */
function MergeSuggestion({ id, name, view: { participants } }: MergeSuggestionProps) {
  const first = participants.find(
    (one) => normaliseAnswer(one.name) === normaliseAnswer(name.replace(/ \(\d+\)$/, "")),
  );
  if (first === undefined || first.id === id) return null;
  return <MoveButton does={mergeParticipants(first.id, id)}>Merge with {first.name}</MoveButton>;
}

export interface PlanProps extends InstructorProps {
  readonly plan: NonNullable<InstructorView["plan"]>;
}

/** Lists the steps of the plan. Clicking one jumps to it. */
export function PlanSteps({ view, plan }: PlanProps) {
  return (
    <section class="card">
      <h2>{plan.title}</h2>
      <ol class="steps">
        {plan.steps.map((step, index) => (
          <li key={index} aria-current={index === plan.at ? "step" : undefined}>
            <MoveButton class="quiet" does={{ kind: "step", step: index }}>
              {step.title}
            </MoveButton>
            <span class="soft">
              {step.minutes} min{step.isOptional && ", optional"}
            </span>
            <Release step={step} view={view} />
          </li>
        ))}
      </ol>
    </section>
  );
}

/**
 * Shows a dot for each participant at their location. Empty locations are listed only for the current and the next
 * step.
 */
export function Locations({ view: { places, plan } }: InstructorProps) {
  const near = new Set(plan?.steps.slice(plan.at, plan.at + 2).map(({ place }) => place?.title));
  const shown = places.filter(({ title, names }) => names.length > 0 || near.has(title));
  return (
    <section class="card">
      <h2>Where participants are</h2>
      <ul class="places">
        {shown.map(({ title, names }) => (
          <li key={title}>
            <span class="dots" aria-hidden="true">
              {names.map((name, index) => (
                <i key={index} title={name} />
              ))}
            </span>
            {names.length === 0 ? (
              <span>{title}</span>
            ) : (
              <details>
                <summary>
                  {title} <span class="soft">({names.length})</span>
                </summary>
                {names.join(", ")}
              </details>
            )}
          </li>
        ))}
      </ul>
    </section>
  );
}

/** How far the room has come in the opening game, while the plan is in the lesson that has it. */
export function Rounds({ view: { participants, plan } }: InstructorProps) {
  const isElsewhere = plan && plan.steps[plan.at]?.place?.slug.startsWith("01-") !== true;
  if (isElsewhere || participants.every(({ round }) => round === undefined)) return null;
  const labels = ["not started", ...rounds.map((_, index) => `in round ${index + 1}`), "finished"];
  return (
    <section class="card">
      <h2>{openingTitle}</h2>
      <div class="solvers">
        {labels.map((label, index) => {
          const names = participants
            .filter(({ round = 0 }) => Math.min(round, labels.length - 1) === index)
            .map(({ name }) => name);
          return (
            <details
              key={label}
              data-progress={
                names.length > 0 && index > 0 ? (label === "finished" ? "solved" : "trying") : undefined
              }
              style={{ flexGrow: names.length }}
            >
              <summary>
                {names.length} {label}
              </summary>
              {names.join(", ")}
            </details>
          );
        })}
      </div>
    </section>
  );
}

/** Lists groups of solutions that fail in the same way, and lets the instructor project an anonymous example. */
export function CommonMistakes({ view: { ideas, shown } }: InstructorProps) {
  if (ideas.length === 0 && shown === null) return null;
  return (
    <section class="card">
      <h2>Common mistakes</h2>
      {shown && (
        <p>
          On the projector: {shown.idea}{" "}
          {!shown.isExplained && (
            <MoveButton does={{ kind: "show solution", shown: { ...shown, isExplained: true } }}>
              Reveal the mistake
            </MoveButton>
          )}{" "}
          <MoveButton does={{ kind: "show solution", shown: null }}>Remove from the projector</MoveButton>
        </p>
      )}
      <ul class="ideas">
        {ideas.map((idea) => (
          <Mistake key={`${idea.exercise} ${idea.idea}`} {...idea} />
        ))}
      </ul>
    </section>
  );
}

function Mistake({ exercise, idea, count, example }: CommonMistake) {
  // Keep a copy, so that the example does not change under the instructor when its author resubmits.
  const [shown, setShown] = useState<string | null>(null);
  return (
    <li>
      <strong>{count} people</strong> in <code>{exercise}</code>: {idea}{" "}
      <Button aria-expanded={shown !== null} onClick={() => setShown(shown === null ? example : null)}>
        {shown === null ? "View an example" : "Hide the example"}
      </Button>{" "}
      {shown !== null && (
        <MoveButton does={{ kind: "show solution", shown: { exercise, idea, text: shown } }}>
          Show it anonymously on the projector
        </MoveButton>
      )}
      {shown !== null && <pre>{shown}</pre>}
    </li>
  );
}
