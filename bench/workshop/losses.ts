import Papa from "papaparse";
import { answersIn, type Confirmed, type SimulatedParticipant } from "./participant.ts";
import { ask } from "./room-client.ts";
import type { RunningRoom } from "./running-room.ts";

/** What the room had confirmed and does not have, and what it gives to the wrong people, in sentences. */
export async function losses(
  room: RunningRoom,
  confirmed: ReadonlyMap<SimulatedParticipant, Confirmed>,
): Promise<readonly string[]> {
  const csv = await ask<string>(room, room.instructorKey, "GET", "instructor/results.csv");
  const { data } = Papa.parse<Record<string, string>>(csv.replace(/^\uFEFF/, ""), { header: true });
  const answers = new Map(data.map((row) => [row["participant"], Number(row["questions answered"])]));
  const found = await Promise.all(
    [...confirmed].map(async ([participant, { reports, work }]) => {
      const { name } = participant;
      const [author = "", number = "0"] = (await participant.workInRoom()).split("\n");
      const answered = answers.get(name) ?? 0;
      return [
        author !== "" && author !== name && `${name} got the work of ${author}.`,
        Number(number) < work && `${name} lost work: ${work} was confirmed, ${number} is there.`,
        answered < answersIn(reports) &&
          `${name} lost answers: ${answersIn(reports)} were confirmed, ${answered} are there.`,
      ];
    }),
  );
  return found.flat().filter((sentence) => sentence !== false);
}
