import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { sized } from "../size.ts";
import { instruct } from "./instructor.ts";
import { losses } from "./losses.ts";
import { SimulatedParticipant } from "./participant.ts";
import { pause } from "./room-client.ts";
import { startRoom } from "./running-room.ts";

const people = sized(200, 10);
const minutes = Number(process.env["WORKSHOP_MINUTES"] ?? sized(5, 0.3));

/**
 * Two hundred participants work for some minutes, in the words that the page uses. In the middle the server is killed and
 * starts again. Then the room must have everything that it has confirmed, and nobody may have anything of others.
 */
export async function workshop(): Promise<void> {
  const data = await mkdtemp(join(tmpdir(), "workshop-"));
  let room = await startRoom(data, 0);
  try {
    const began = Date.now();
    const names = Array.from({ length: people }, (_, nth) => `Participant ${nth}`);
    const participants = await Promise.all(names.map(async (name) => SimulatedParticipant.join(room, name)));
    console.log(`${people} people joined from one address in ${seconds(began)}`);

    const [since, spent] = [Date.now(), room.processorTime()];
    const end = since + minutes * 60_000;
    const working = Promise.all([instruct(room, end), ...participants.map(async (one) => one.work(end))]);
    await Promise.race([working, pause((end - Date.now()) / 2)]);
    const killedAt = Date.now();
    const share = (1_000 * (room.processorTime() - spent)) / (killedAt - since);
    console.log(`the room needs ${(100 * share).toFixed(0)} % of one core`);
    room.kill();
    const confirmed = confirmedTo(participants);
    room = await startRoom(data, room.port);
    console.log(`killed, and back after ${seconds(killedAt)}`);
    await reportLosses("after the restart", room, confirmed);
    await working;
    reportTimes(participants.flatMap(({ times }) => times));
    await reportLosses("at the end", room, confirmedTo(participants));
  } finally {
    room.kill();
    await rm(data, { recursive: true, maxRetries: 5 });
  }
}

const seconds = (since: number): string => `${((Date.now() - since) / 1_000).toFixed(1)} s`;

const confirmedTo = (participants: readonly SimulatedParticipant[]) =>
  new Map(participants.map((one) => [one, one.confirmed]));

function reportTimes(times: readonly number[]): void {
  const sorted = times.toSorted((a, b) => a - b);
  const at = (share: number): string => `${sorted[Math.floor(share * (sorted.length - 1))]!.toFixed(0)} ms`;
  console.log(`${people} participants, ${minutes} minutes, ${times.length} reports confirmed`);
  console.log(
    `answer to a report: half within ${at(0.5)}, 95 % within ${at(0.95)} (goal 100), 99 % within ${at(0.99)}`,
  );
}

async function reportLosses(when: string, ...asked: Parameters<typeof losses>): Promise<void> {
  const found = await losses(...asked);
  console.log(`${when}, confirmed and lost, or given to somebody else: ${found.length}`);
  for (const sentence of found.slice(0, 5)) console.error(sentence);
  if (found.length > 0) process.exitCode = 1;
}
