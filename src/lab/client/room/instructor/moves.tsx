/** Connects the instructor's page to the room: it polls for the view and sends the instructor's actions ("moves"). */
import type { InstructorView, InstructorCommand, NewKey } from "../../../host/room.ts";
import { normaliseAnswer } from "../../../shared/room-links.ts";
import { download, Button } from "../../ui/controls.tsx";
import { requestOnce, room } from "../connection.ts";
import { follow } from "../parts.tsx";
import type { ComponentChildren } from "preact";

/** A promise chain that sends moves one at a time, in the order of the clicks. */
let moves: Promise<unknown> = Promise.resolve();

export const instructor = follow<InstructorView>(
  "instructor",
  "/room/instructor/view",
  500,
  async () => moves,
);

const { key, view, problem } = instructor;
export const showProblem = ({ message }: Error): string => (problem.value = message);

export function move(body: InstructorCommand): void {
  const { value } = view;
  // Update optimistically, because the next click may depend on this move before the server has responded.
  if (body.kind === "step" && value?.plan) view.value = { ...value, plan: { ...value.plan, at: body.step } };
  if (body.kind === "show answers" && value?.question) {
    const shownAnswers = body.answers.map(normaliseAnswer);
    view.value = { ...value, question: { ...value.question, shownAnswers } };
  }
  moves = moves
    .then(async () => requestOnce("POST", "/room/instructor/moves", { key, body }))
    .catch(showProblem);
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
