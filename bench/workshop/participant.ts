import type { ParticipantAction, Joined, SequencedAction, RoomView } from "../../src/lab/host/room.ts";
import { digestOfFile } from "../../src/lab/shared/storage/sync.ts";
import { ask, pause, type Method } from "./room-client.ts";
import type { RunningRoom } from "./running-room.ts";

/** Milliseconds between two things that a participant does. */
const rest = { least: 1_000, most: 5_000 } as const;
const solution = "x".repeat(3_000);
const path = "exercises/acceptor/acceptor.ts";

/** What the room has confirmed to somebody: the numbers of the last report, and of the last copy of their work. */
export interface Confirmed {
  readonly reports: number;
  readonly work: number;
}

/** What the page of one participant sends, without the page. */
export class SimulatedParticipant {
  /** How long the room took to confirm each report, in milliseconds. Those that met a dead room do not count. */
  readonly times: number[] = [];
  readonly name: string;
  confirmed: Confirmed = { reports: 0, work: 0 };
  readonly #room: RunningRoom;
  readonly #key: string;

  private constructor(room: RunningRoom, { key, name }: Joined) {
    this.#room = room;
    this.#key = key;
    this.name = name;
  }

  static async join(room: RunningRoom, name: string): Promise<SimulatedParticipant> {
    const body = { code: room.code, name };
    return new SimulatedParticipant(room, await ask<Joined>(room, undefined, "POST", "join", body));
  }

  async work(end: number): Promise<void> {
    const following = this.#follow(end);
    while (Date.now() < end) {
      await pause(rest.least + Math.random() * (rest.most - rest.least));
      const number = this.confirmed.reports + 1;
      await this.#report({ page: "page", number, deed: deedOf(number) });
      if (number % 10 === 0) await this.#saveWork(number);
    }
    await following;
  }

  /** The work that the room gives them. */
  async workInRoom(): Promise<string> {
    const { files } = await ask<{ readonly files: Readonly<Record<string, string>> }>(
      this.#room,
      this.#key,
      "GET",
      "work",
    );
    return files[path] ?? "";
  }

  async #report(report: SequencedAction): Promise<void> {
    const began = performance.now();
    const attempts = await this.#untilConfirmed("POST", "reports", { reports: [report] });
    if (attempts === 1) this.times.push(performance.now() - began);
    this.confirmed = { ...this.confirmed, reports: report.number };
  }

  async #saveWork(number: number): Promise<void> {
    const textOf = (nth: number): string => `${this.name}\n${nth}\n${solution}`;
    const bases = this.confirmed.work === 0 ? {} : { [path]: digestOfFile(textOf(this.confirmed.work)) };
    await this.#untilConfirmed("PUT", "work", { files: { [path]: textOf(number) }, bases });
    this.confirmed = { ...this.confirmed, work: number };
  }

  /** @returns how many attempts it took: while the room is down, there is nobody to answer. */
  async #untilConfirmed(method: Method, what: string, body: object): Promise<number> {
    for (let attempt = 1; ; attempt++) {
      try {
        await ask(this.#room, this.#key, method, what, body);
        return attempt;
      } catch (error) {
        requireDead(error);
        await pause(500 + Math.random() * 1_000);
      }
    }
  }

  /** As the page does, it always waits for news. */
  async #follow(end: number): Promise<void> {
    let version = 0;
    while (Date.now() < end) {
      try {
        ({ version } = await ask<RoomView>(this.#room, this.#key, "GET", `view?after=${version}`));
      } catch (error) {
        requireDead(error);
        await pause(1_000);
      }
    }
  }
}

/** A room that was killed does not answer; one that refuses what a page sends has a defect. */
function requireDead(error: unknown): void {
  if (!(error instanceof TypeError)) throw error;
}

/** How many of the first `reports` reports answer a question. */
export const answersIn = (reports: number): number => Math.ceil(reports / 4);

/** An answer, and then three other things. */
function deedOf(number: number): ParticipantAction {
  const lesson = "02-single-decree";
  switch (number % 4) {
    case 1:
      return { kind: "answered", lesson, question: `question ${number}`, choice: "two" };
    case 2:
      return {
        kind: "moved",
        place: { kind: "lesson", slug: lesson, section: `${number}`, title: `${number % 7}` },
      };
    case 3: {
      const result = { points: 3, of: 13, failing: "a case", idea: null };
      return { kind: "checked", exercise: "acceptor", ...result, text: solution };
    }
    default:
      return { kind: "hand", question: number % 8 === 0 ? "Why?" : null };
  }
}
