import type { InstructorView, InstructorCommand } from "../../src/lab/host/room.ts";
import { ask, pause } from "./room-client.ts";
import type { RunningRoom } from "./running-room.ts";

/** The instructor's page looks again this soon, in milliseconds. */
const lookAgain = 500;
/** Each move goes to all pages at once. In milliseconds. */
const betweenMoves = 10_000;

const moves: readonly InstructorCommand[] = [
  { kind: "timer", minutes: 5 },
  { kind: "ask", lesson: "02-single-decree", question: "ask-scattered-votes" },
  { kind: "close question" },
  { kind: "end question" },
];

/** What the page of the instructor asks while people work. A room that was killed is asked again. */
export async function instruct(room: RunningRoom, end: number): Promise<void> {
  await Promise.all([follow(room, end), lead(room, end)]);
}

async function follow(room: RunningRoom, end: number): Promise<void> {
  let version = 0;
  while (Date.now() < end) {
    const view = await unlessDead(
      ask<InstructorView>(room, room.instructorKey, "GET", `instructor/view?after=${version}`),
    );
    version = view?.version ?? version;
    await pause(lookAgain);
  }
}

async function lead(room: RunningRoom, end: number): Promise<void> {
  for (let nth = 0; Date.now() < end; nth++) {
    await unlessDead(ask(room, room.instructorKey, "POST", "instructor/moves", moves[nth % moves.length]));
    await pause(betweenMoves);
  }
}

async function unlessDead<Answer>(answer: Promise<Answer>): Promise<Answer | undefined> {
  return answer.catch((error: unknown) => {
    if (error instanceof TypeError) return undefined;
    throw error;
  });
}
