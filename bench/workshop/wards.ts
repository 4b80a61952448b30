import { mkdtemp, rm } from "node:fs/promises";
import { loadavg, tmpdir } from "node:os";
import { join } from "node:path";
import { openGame } from "../../src/course/evening/saved.ts";
import type { BoardView } from "../../src/course/evening/views.ts";
import type { GameUpdate } from "../../src/lab/host/room.ts";
import { answerByProtocol } from "../../test/course/evening/by-the-card.ts";
import { sized } from "../size.ts";
import { SimulatedPhone, type Habit } from "./phone.ts";
import { ask, pause } from "./room-client.ts";
import { startRoom, type RunningRoom } from "./running-room.ts";

const people = sized(200, 10);
const minutes = Number(process.env["WORKSHOP_MINUTES"] ?? sized(5, 0.3));
/** The evening with the three rules, in the plan `20-minutes`. */
const step = 2;

/** People read a call for one to five seconds. */
const reading: Habit = async (view) =>
  pause(1_000 + 4_000 * Math.random()).then(() => [answerByProtocol(view)]);

/** Two hundred people are wards, and play one evening after another. In the middle the server is killed. */
export async function wards(): Promise<void> {
  const data = await mkdtemp(join(tmpdir(), "workshop-"));
  let room = await startRoom(data, 0, "--plan", "20-minutes");
  const phones = await Promise.all(
    Array.from({ length: people }, async (_, nth) => SimulatedPhone.join(room, `Person ${nth}`, reading)),
  );
  try {
    await ask(room, room.instructorKey, "POST", "instructor/moves", { kind: "step", step });
    while (phones.some((phone) => phone.step !== step)) await pause(100);
    const [began, spent] = [Date.now(), room.processorTime()];
    const isPast = (share: number): boolean => Date.now() - began > share * minutes * 60_000;
    let [rounds, lost, wasKilled] = [0, 0, false];
    while (!isPast(1) || !wasKilled) {
      await press(room, "begin");
      if (isPast(0.5) && !wasKilled) {
        await pause(3_000);
        const each = (1_000 * (room.processorTime() - spent)) / phones.flatMap(({ times }) => times).length;
        console.log(`the room needs ${each.toFixed(1)} ms of the processor for a press`);
        room.kill();
        room = await startRoom(data, room.port);
        wasKilled = true;
      }
      lost += await lossesOfRound(room, ++rounds, phones);
    }
    const times = phones.flatMap((phone) => phone.times).toSorted((a, b) => a - b);
    const at = (share: number): string => `${times[Math.floor(share * (times.length - 1))]!.toFixed(0)} ms`;
    console.log(
      `${people} people, ${minutes} minutes, ${rounds} evenings, ${times.length} presses, one kill`,
    );
    console.log(`a press is taken: half within ${at(0.5)}, 95 % within ${at(0.95)}, 99 % within ${at(0.99)}`);
    console.log(`calls or counted answers that were lost: ${lost}`);
    console.log(`load of the machine in the last five minutes: ${loadavg()[1]!.toFixed(1)}`);
    if (lost > 0) process.exitCode = 1;
  } finally {
    for (const phone of phones) phone.switchOff();
    room.kill();
    await rm(data, { recursive: true, maxRetries: 5 });
  }
}

const press = async (room: RunningRoom, kind: string): Promise<unknown> =>
  ask(room, room.instructorKey, "POST", `evenings/${step}/board`, { kind });

/** Follows the board as the instructor's page does. */
async function boardWhen(room: RunningRoom, isReached: (view: BoardView) => boolean): Promise<BoardView> {
  for (const end = Date.now() + 120_000; Date.now() < end; await pause(250)) {
    const { view } = await ask<GameUpdate<BoardView>>(
      room,
      room.instructorKey,
      "GET",
      `evenings/${step}/board`,
    );
    if (isReached(view!)) return view!;
  }
  throw new Error("The evening stands still for two minutes: a phone has missed a call.");
}

/** Waits for the end of an evening, and plays its saved run again: each call has an answer, and each counted answer is there. */
async function lossesOfRound(
  room: RunningRoom,
  round: number,
  phones: readonly SimulatedPhone[],
): Promise<number> {
  await boardWhen(room, (view) => view.wards.every(({ isCalled }) => !isCalled));
  await press(room, "ask");
  await boardWhen(room, ({ believers }) => believers === people);
  await press(room, "tell");
  const { run } = (await boardWhen(room, ({ result }) => result !== null)).result!;
  const evening = openGame(run);
  const { names, cluster } = evening.wards;
  const kept = new Set(
    run.moves.map((move) =>
      move.kind === "reply" && move.reply.kind === "answer"
        ? `${step} ${round} ${names[evening.wardAt(move.seat)]} ${move.reply.call}`
        : null,
    ),
  );
  const counted = phones
    .flatMap((phone) => phone.counted)
    .filter((one) => one.startsWith(`${step} ${round} `));
  const calls = (kind: "send" | "deliver" | "drop"): number =>
    cluster.events.filter(
      (event) => event.kind === kind && ["prepare", "accept"].includes(event.message.kind),
    ).length;
  return counted.filter((one) => !kept.has(one)).length + calls("send") - calls("deliver") - calls("drop");
}
