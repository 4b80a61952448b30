/** The steps of a plan in which the room is the cluster: their moves on the disk, and their routes. */
import { createHash, randomInt } from "node:crypto";
import { EventEmitter } from "node:events";
import type { FastifyInstance, FastifyRequest } from "fastify";
import * as v from "valibot";
import {
  Evening,
  eveningFormat,
  pressSchema,
  replySchema,
  type EveningMove,
  type EveningSetup,
  EveningError,
  requireFormat,
  boardView,
  wardView,
} from "../../course/evening/index.ts";
import { version } from "../../notebook/runtime/index.ts";
import { createRandom } from "../../protocols/core/index.ts";
import type { EveningNews, PlannedCluster } from "../lab/host/room.ts";
import { HttpError } from "../lab/server/http.ts";
import type { Plan } from "./plan.ts";
import type { Room } from "./room.ts";
import { keyOf, readBody, participantOf, requireInstructor } from "./routes.ts";
import { WriteBatches, type RoomStore } from "./store.ts";

/** A line of the log. Who has which seat stays here: a saved run does not tell. */
type LogEntry = { readonly step: number } & (
  | {
      readonly setup: EveningSetup;
      readonly participants: readonly number[];
      /** The rules of the evening, and the release that began it. Both are missing up to 0.2.0. */
      readonly format?: string;
      readonly paxoslab?: string;
    }
  | { readonly move: EveningMove; readonly participant?: number }
);

interface PlayedEvening {
  /** A step can be played again. Answers to its earlier rounds do not count. */
  readonly round: number;
  readonly evening: Evening;
  /** By participant. */
  readonly seats: Map<number, number>;
  /** Whether it was played up to 0.2.0, without a limit on its length. */
  readonly wasUnlimited: boolean;
}

/** The latest evening of each step. It follows from the log alone, so a room that was killed goes on where it was. */
class Evenings {
  readonly byStep = new Map<number, PlayedEvening>();
  /** By step: why its stored evening could not be replayed. The log keeps it, and the step can be played again. */
  readonly rejected = new Map<number, string>();
  readonly changes = new EventEmitter().setMaxListeners(0);
  readonly #store: RoomStore;
  readonly #batches: WriteBatches;
  #length = 0;

  constructor(store: RoomStore) {
    this.#store = store;
    this.#read();
    this.#batches = new WriteBatches((write) => {
      try {
        store.transaction(write);
      } catch (error) {
        this.#read();
        throw error;
      }
      this.changes.emit("change");
    });
  }

  /** @returns whether it counts. If so, it is on the disk. */
  async add(entry: LogEntry): Promise<boolean> {
    return this.#batches.write(() => {
      const counts = this.#take(entry);
      if (counts) this.#store.remember(`evening ${this.#length++}`, JSON.stringify(entry));
      return counts;
    });
  }

  #read(): void {
    this.byStep.clear();
    for (this.#length = 0; ; this.#length++) {
      const text = this.#store.remembered(`evening ${this.#length}`);
      if (text === undefined) return;
      this.#replay(JSON.parse(text) as LogEntry);
    }
  }

  /** The log has only entries that counted, so one that does not count now would give another evening. */
  #replay(entry: LogEntry): void {
    if ("setup" in entry) this.rejected.delete(entry.step);
    else if (this.rejected.has(entry.step)) return;
    try {
      if ("setup" in entry) requireFormat(entry.format ?? "paxoslab evening 1", entry.paxoslab);
      const counts = this.#take(entry);
      const played = this.byStep.get(entry.step);
      if (played?.evening.isFull && (played.wasUnlimited || !counts))
        throw new EveningError("it is longer than the limit");
      if (!counts) throw new EveningError("one of its moves does not fit");
    } catch (error) {
      if (!(error instanceof EveningError)) throw error;
      this.byStep.delete(entry.step);
      this.rejected.set(entry.step, error.message);
    }
  }

  #take(entry: LogEntry): boolean {
    const played = this.byStep.get(entry.step);
    if ("setup" in entry) {
      const seats = new Map(entry.participants.map((participant, seat) => [participant, seat]));
      this.byStep.set(entry.step, {
        round: (played?.round ?? 0) + 1,
        evening: new Evening(entry.setup),
        seats,
        wasUnlimited: entry.format === undefined,
      });
      return true;
    }
    if (played === undefined) return false;
    if (entry.participant !== undefined) {
      if (played.seats.has(entry.participant)) return false;
      played.seats.set(entry.participant, played.evening.people);
    }
    return played.evening.take(entry.move);
  }
}

/** How long a page waits for news, in milliseconds. Who has not asked for longer than `present` gets no seat at the beginning. */
const timeouts = { news: 20_000, present: 25_000 } as const;

type StepRequest = FastifyRequest<{ Params: { step: string }; Querystring: { seen?: string } }>;

interface ClusterStep {
  readonly step: number;
  readonly cluster: PlannedCluster;
}

const replyRequest = v.object({ round: v.number(), reply: replySchema });
const pressRequest = v.variant("kind", [pressSchema, v.object({ kind: v.literal("begin") })]);

/** @returns a warning for each stored evening that cannot be replayed. */
export function addEveningRoutes(
  app: FastifyInstance,
  room: Room,
  store: RoomStore,
  plan: Plan | null,
): readonly string[] {
  const evenings = new Evenings(store);
  const lastAsked = new Map<number, number>();
  const stepOf = ({ params }: StepRequest): ClusterStep => {
    const cluster = plan?.steps[Number(params.step)]?.cluster;
    if (cluster === undefined) throw new HttpError(404, "This step of the plan has no “cluster”.");
    return { step: Number(params.step), cluster };
  };

  app.get("/room/evenings/:step/ward", async (request: StepRequest) => {
    const [participant, { step, cluster }] = [participantOf(room, request).id, stepOf(request)];
    lastAsked.set(participant, Date.now());
    return waitForNews(evenings, request, { step, cluster, participant }, async ({ evening, seats }) => {
      // Who comes late takes a ward from a machine, or shares one.
      if (!seats.has(participant)) await evenings.add({ step, participant, move: { kind: "sit" } });
      return wardView(evening, seats.get(participant)!);
    });
  });

  app.post("/room/evenings/:step/ward", async (request: StepRequest) => {
    const [participant, { step }] = [participantOf(room, request).id, stepOf(request)];
    const { round, reply } = readBody(replyRequest, request.body);
    const played = evenings.byStep.get(step);
    const seat = played?.round === round ? played.seats.get(participant) : undefined;
    return {
      counts: seat !== undefined && (await evenings.add({ step, move: { kind: "reply", seat, reply } })),
    };
  });

  app.get("/room/evenings/:step/board", async (request: StepRequest) => {
    const key = keyOf(request);
    if (!room.secrets.isProjector(key)) requireInstructor(room, request);
    const viewer = room.secrets.isInstructor(key) ? "instructor" : "projector";
    return waitForNews(evenings, request, stepOf(request), async ({ evening }) => boardView(evening, viewer));
  });

  app.post("/room/evenings/:step/board", async (request: StepRequest) => {
    requireInstructor(room, request);
    const { step, cluster } = stepOf(request);
    const { kind } = readBody(pressRequest, request.body);
    if (kind !== "begin") return { counts: await evenings.add({ step, move: { kind } }) };
    const present = [...room.state.participants.keys()].filter(
      (id) => Date.now() - (lastAsked.get(id) ?? 0) < timeouts.present,
    );
    // Not from the seed: a saved run shall not tell who had which ward.
    const participants = createRandom(randomInt(2 ** 32)).shuffle(present);
    const setup = setupFor(cluster, present.length);
    return {
      counts: await evenings.add({ step, setup, participants, format: eveningFormat, paxoslab: version }),
    };
  });

  return Array.from(
    evenings.rejected,
    ([step, why]) => `The evening of step ${step + 1} cannot be opened: ${why}. You can play it again.`,
  );
}

/** By default, everybody has a ward of their own, and the number of wards is odd. */
function setupFor({ evening: kind, wards }: PlannedCluster, people: number): EveningSetup {
  const odd = people + 1 - (people % 2);
  return { kind, wards: wards ?? Math.min(Math.max(odd, 3), 227), people, seed: randomInt(2 ** 32) };
}

/**
 * Waits until a page has something else to show. The mark of what it has seen is a digest: a number that grows with each
 * move would tell a ward what the others do.
 */
async function waitForNews<View>(
  { byStep, changes }: Evenings,
  { query }: StepRequest,
  { step, cluster, participant }: ClusterStep & { readonly participant?: number },
  viewOf: (played: PlayedEvening) => Promise<View>,
): Promise<EveningNews<View>> {
  let isOver = false;
  let wake = (): void => {};
  const onChange = (): void => wake();
  const timer = setTimeout(() => {
    isOver = true;
    wake();
  }, timeouts.news).unref();
  changes.on("change", onChange);
  try {
    for (let built: string | null = null; ;) {
      const changed = new Promise<void>((resolve) => (wake = resolve));
      const played = byStep.get(step);
      const revision = revisionOf(played, participant);
      // Most moves are those of other wards.
      if (revision === null || revision !== built || isOver) {
        built = revision;
        const shown = { round: played?.round ?? 0, view: played ? await viewOf(played) : null };
        const mark = createHash("sha256").update(JSON.stringify(shown)).digest("base64url");
        if (mark !== query.seen || isOver) return { kind: cluster.evening, ...shown, mark };
      }
      await changed;
    }
  } finally {
    clearTimeout(timer);
    changes.off("change", onChange);
  }
}

/** Null for a board, and for somebody without a seat: any move may concern them. */
function revisionOf(played: PlayedEvening | undefined, participant = -1): string | null {
  const seat = played?.seats.get(participant);
  return played && seat !== undefined
    ? `${played.round} ${played.evening.revisions[played.evening.wardAt(seat)]}`
    : null;
}
