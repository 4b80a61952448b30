import type { Answer, Reply } from "../../src/course/evening/moves.ts";
import type { NodeView } from "../../src/course/evening/views.ts";
import type { GameUpdate, Joined, RoomView } from "../../src/lab/host/room.ts";
import { ask, pause, type Method } from "./room-client.ts";
import type { RunningRoom } from "./running-room.ts";

/** How somebody answers a call, and when. Each of the answers is sent. */
export type Habit = (view: NodeView) => Promise<readonly Answer[]>;

/** What the page of a participant asks and sends while the room is the cluster, without the page. */
export class SimulatedPhone {
  /** From each press until the room had it on its disk, in milliseconds. Those that met a dead room do not count. */
  readonly times: number[] = [];
  /** The answers that the room has counted, as `step round ward call`. */
  readonly counted: string[] = [];
  /** The step whose evening the phone has heard of. */
  step: number | undefined;
  #wanted: number | undefined;
  #isOn = true;
  readonly #room: RunningRoom;
  readonly #key: string;
  readonly #habit: Habit;

  private constructor(room: RunningRoom, key: string, habit: Habit) {
    this.#room = room;
    this.#key = key;
    this.#habit = habit;
  }

  static async join(room: RunningRoom, name: string, habit: Habit): Promise<SimulatedPhone> {
    const { key } = await ask<Joined>(room, undefined, "POST", "join", { code: room.code, name });
    const phone = new SimulatedPhone(room, key, habit);
    void phone.#followRoom();
    return phone;
  }

  switchOff(): void {
    this.#isOn = false;
  }

  async #followRoom(): Promise<void> {
    for (let version = 0; this.#isOn;) {
      const view = await this.#ask<RoomView>("GET", `view?after=${version}`);
      version = view?.version ?? 0;
      if (view === undefined || view.clusterStep === this.#wanted) continue;
      this.#wanted = view.clusterStep;
      if (view.clusterStep !== undefined) void this.#followEvening(view.clusterStep);
    }
  }

  async #followEvening(step: number): Promise<void> {
    const begun = new Set<string>();
    for (let seen = ""; this.#isOn && this.#wanted === step;) {
      const news = await this.#ask<GameUpdate<NodeView>>("GET", `evenings/${step}/ward?seen=${seen}`);
      if (news === undefined || this.#wanted !== step) continue;
      [seen, this.step] = [news.mark, step];
      const { round, view } = news;
      const turn = `${round} ${view?.call?.number ?? view?.phase}`;
      if (view === null || begun.has(turn)) continue;
      begun.add(turn);
      void this.#answer(step, round, view);
    }
  }

  async #answer(step: number, round: number, view: NodeView): Promise<void> {
    if (view.phase === "asking") await this.#send(step, round, { kind: "believe", belief: "One plan" });
    if (view.call === null) return;
    const call = view.call.number;
    for (const answer of await this.#habit(view))
      if (await this.#send(step, round, { kind: "answer", call, answer }))
        this.counted.push(`${step} ${round} ${view.name} ${call}`);
  }

  async #send(step: number, round: number, reply: Reply): Promise<boolean> {
    for (let attempt = 1; this.#isOn; attempt++) {
      const began = performance.now();
      const taken = await this.#ask<{ counts: boolean }>("POST", `evenings/${step}/ward`, { round, reply });
      if (taken === undefined) continue;
      if (attempt === 1) this.times.push(performance.now() - began);
      return taken.counts;
    }
    return false;
  }

  /** Undefined, after a pause, if the room is dead. One that refuses what a page sends has a defect. */
  async #ask<Result>(method: Method, path: string, body?: object): Promise<Result | undefined> {
    return ask<Result>(this.#room, this.#key, method, path, body).catch(async (error: unknown) => {
      if (!(error instanceof TypeError)) throw error;
      await pause(500);
      return undefined;
    });
  }
}
