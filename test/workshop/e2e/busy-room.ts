import { mkdirSync } from "node:fs";
import { join } from "node:path";
import type { ParticipantAction, InstructorCommand, CourseLocation } from "../../../src/lab/host/room.ts";
import { Room } from "../../../src/workshop/room.ts";
import { RoomStore } from "../../../src/workshop/store.ts";

const lesson = "02-single-decree";
/** The instructor's own question, because the page would mark the correct answer to one of the lesson's. */
const own = {
  text: "Which part of Paxos shall we go through again?",
  choices: [
    "how ballots are ordered",
    "what a promise commits an acceptor to",
    "which value a proposer may use",
  ],
};
const minute = 60_000;

const section = (slug: string, title: string): CourseLocation => ({
  kind: "lesson",
  slug: lesson,
  section: slug,
  title,
});
const places = [
  section("the-five-rules", "The five rules"),
  section("the-acceptor-by-hand", "The acceptor, by hand"),
  section("when-is-a-value-final", "When is a value final?"),
  { kind: "exercise", slug: "acceptor", section: "", title: "The acceptor" },
] as const satisfies readonly CourseLocation[];

/** What 28 people have done in the last minutes, written into the folder of a room. @returns their keys */
export async function fillRoom(folder: string): Promise<readonly string[]> {
  mkdirSync(folder, { recursive: true });
  const opened = Date.now();
  let now = opened - 60 * minute;
  const settings = { room: "", address: () => "", plan: null, questions: new Map(), exercises: new Map() };
  const room = new Room(new RoomStore(join(folder, "room.sqlite")), settings, () => now);
  const joined = await Promise.all(
    Array.from({ length: 28 }, async (_, nth) => room.join(`Laptop ${nth + 1}`)),
  );
  const counts = new Map<number, number>();
  const reportAction = async (nth: number, minutesAgo: number, deed: ParticipantAction): Promise<void> => {
    now = opened - minutesAgo * minute;
    const number = (counts.get(nth) ?? 0) + 1;
    counts.set(nth, number);
    await room.report(room.participantWith(joined[nth]!.key)!, [{ page: "page", number, deed }]);
  };
  const move = async (what: InstructorCommand): Promise<void> => {
    now = opened;
    await room.move(what);
  };

  await move({ kind: "step", step: 10 });
  await move({ kind: "ask own", own });
  for (const nth of joined.keys()) {
    const place = places[nth < 2 ? 1 : nth < 19 ? 0 : nth < 22 ? 2 : 3];
    await reportAction(nth, nth === 19 ? 9 : 2, { kind: "moved", place });
    if (nth !== 6) {
      const choice = own.choices[nth % 7 === 0 ? 0 : nth % 4 === 1 ? 2 : 1]!;
      await reportAction(nth, nth === 19 ? 9 : 1, { kind: "voted", poll: 1, choice });
    }
  }
  const check = { kind: "checked", exercise: "acceptor", points: 4, of: 13 } as const;
  const failing = "a ballot below the promise is refused";
  for (const nth of [22, 23, 24, 25]) {
    const idea = "It accepts without raising its promise.";
    const text =
      "if (message.ballot < state.promised) return unchanged(state);\nreturn accept(state, message);";
    await reportAction(nth, nth === 23 ? 6 : 1, { ...check, failing, idea, text });
  }
  await reportAction(23, 0, { ...check, failing, idea: "It accepts without raising its promise.", text: "" });
  await reportAction(2, 1, { kind: "hand", question: "What is a nack for?" });
  await move({ kind: "close question" });
  await move({ kind: "timer", minutes: 8 });
  room.close();
  return joined.map(({ key }) => key);
}
