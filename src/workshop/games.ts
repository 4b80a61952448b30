/** Persistence and HTTP routes for the steps of a plan in which the participants play the Paxos game. */
import { createHash, randomInt } from "node:crypto";
import { EventEmitter } from "node:events";
import type { FastifyInstance, FastifyRequest } from "fastify";
import * as v from "valibot";
import {
  Game,
  gameFormat,
  pressSchema,
  replySchema,
  type GameMove,
  type GameSetup,
  GameError,
  requireFormat,
  boardView,
  nodeView,
} from "../course/evening/index.ts";
import { version } from "../platform/runtime/index.ts";
import { createRandom } from "../protocols/core/index.ts";
import type { GameUpdate, PlannedCluster } from "../lab/host/room.ts";
import { HttpError } from "../lab/server/http.ts";
import type { Plan } from "./plan.ts";
import type { Room } from "./room.ts";
import { keyOf, readBody, participantOf, requireInstructor } from "./routes.ts";
import { WriteBatches, type RoomStore } from "./store.ts";

/** An entry in the game log. Only this log maps participants to seats, so saved games are anonymous. */
type LogEntry = { readonly step: number } & (
  | {
      readonly setup: GameSetup;
      readonly participants: readonly number[];
      /** The game's format, and the release that started it. Both are missing up to 0.2.0. */
      readonly format?: string;
      readonly paxoslab?: string;
    }
  | { readonly move: GameMove; readonly participant?: number }
);

interface PlayedGame {
  /** Counts how often the step has been played, so that answers to an earlier game are ignored. */
  readonly round: number;
  /** The state of the game. */
  readonly evening: Game;
  /** The seat of each participant. */
  readonly seats: Map<number, number>;
  /** Whether it was started by a release up to 0.2.0, which had no length limit. */
  readonly wasUnlimited: boolean;
  /** The scene of the replay that the projector shows. It is not logged, so a restart returns to the result. */
  scene: number | null;
}

/**
 * The latest game of each step. Invariant: it equals the result of replaying the log, so it survives a server crash.
 */
class GameLog {
  readonly byStep = new Map<number, PlayedGame>();
  /** For each step whose stored game could not be replayed, the reason. The step can still be played again. */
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

  /** Applies an entry and resolves to whether it was accepted. An accepted entry is durable by then. */
  async add(entry: LogEntry): Promise<boolean> {
    return this.#batches.write(() => {
      const isAccepted = this.#apply(entry);
      if (isAccepted) this.#store.setSetting(`evening ${this.#length++}`, JSON.stringify(entry));
      return isAccepted;
    });
  }

  /** Shows a scene of a finished game's replay, or its result if `scene` is null. Returns whether that scene exists. */
  showScene(step: number, scene: number | null): boolean {
    const played = this.byStep.get(step);
    const scenes = played && boardView(played.evening, "projector").result?.scenes;
    if (!played || !scenes || (scene !== null && scenes[scene] === undefined)) return false;
    played.scene = scene;
    this.changes.emit("change");
    return true;
  }

  #read(): void {
    this.byStep.clear();
    for (this.#length = 0; ; this.#length++) {
      const text = this.#store.getSetting(`evening ${this.#length}`);
      if (text === undefined) return;
      this.#replay(JSON.parse(text) as LogEntry);
    }
  }

  /**
   * Replays a stored entry. Only accepted entries are logged, so a rejection now means that the replay has diverged.
   */
  #replay(entry: LogEntry): void {
    if ("setup" in entry) this.rejected.delete(entry.step);
    else if (this.rejected.has(entry.step)) return;
    try {
      const isAccepted = this.#apply(entry);
      const played = this.byStep.get(entry.step);
      if (played?.evening.isFull && (played.wasUnlimited || !isAccepted))
        throw new GameError("it exceeds the length limit");
      if (!isAccepted) throw new GameError("one of its moves is not valid");
    } catch (error) {
      if (!(error instanceof GameError)) throw error;
      this.byStep.delete(entry.step);
      this.rejected.set(entry.step, error.message);
    }
  }

  #apply(entry: LogEntry): boolean {
    const played = this.byStep.get(entry.step);
    if ("setup" in entry) {
      const format = requireFormat(entry.format ?? "paxoslab evening 1", entry.paxoslab);
      const seats = new Map(entry.participants.map((participant, seat) => [participant, seat]));
      this.byStep.set(entry.step, {
        round: (played?.round ?? 0) + 1,
        evening: new Game(entry.setup, format),
        scene: null,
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

/**
 * In milliseconds. `longPoll` is the long-poll timeout. A participant gets a seat when a game starts only if they have polled
 * within the last `present` milliseconds.
 */
const timeouts = { longPoll: 20_000, present: 25_000 } as const;

type StepRequest = FastifyRequest<{ Params: { step: string }; Querystring: { seen?: string } }>;

interface ClusterStep {
  readonly step: number;
  readonly cluster: PlannedCluster;
}

const replyRequest = v.object({ round: v.number(), reply: replySchema });
const pressRequest = v.variant("kind", [
  pressSchema,
  v.object({ kind: v.literal("begin") }),
  v.object({ kind: v.literal("show"), scene: v.nullable(v.number()) }),
]);

/** Registers the game's routes, and returns a warning for each stored game that cannot be replayed. */
export function addGameRoutes(
  app: FastifyInstance,
  room: Room,
  store: RoomStore,
  plan: Plan | null,
): readonly string[] {
  const games = new GameLog(store);
  const lastPolled = new Map<number, number>();
  const stepOf = ({ params }: StepRequest): ClusterStep => {
    const cluster = plan?.steps[Number(params.step)]?.cluster;
    if (cluster === undefined) throw new HttpError(404, "This step of the plan has no “cluster”.");
    return { step: Number(params.step), cluster };
  };

  app.get("/room/evenings/:step/ward", async (request: StepRequest) => {
    const [participant, { step, cluster }] = [participantOf(room, request).id, stepOf(request)];
    lastPolled.set(participant, Date.now());
    return longPoll(games, request, { step, cluster, participant }, async ({ evening: game, seats }) => {
      // A latecomer takes over a bot's node, or shares a node if there is no bot left.
      if (!seats.has(participant)) await games.add({ step, participant, move: { kind: "sit" } });
      return nodeView(game, seats.get(participant)!);
    });
  });

  app.post("/room/evenings/:step/ward", async (request: StepRequest) => {
    const [participant, { step }] = [participantOf(room, request).id, stepOf(request)];
    const { round, reply } = readBody(replyRequest, request.body);
    const played = games.byStep.get(step);
    const seat = played?.round === round ? played.seats.get(participant) : undefined;
    return {
      counts: seat !== undefined && (await games.add({ step, move: { kind: "reply", seat, reply } })),
    };
  });

  app.get("/room/evenings/:step/board", async (request: StepRequest) => {
    const key = keyOf(request);
    if (!room.secrets.isProjector(key)) requireInstructor(room, request);
    const viewer = room.secrets.isInstructor(key) ? "instructor" : "projector";
    return longPoll(games, request, stepOf(request), async ({ evening, scene }) =>
      boardView(evening, viewer, scene),
    );
  });

  app.post("/room/evenings/:step/board", async (request: StepRequest) => {
    requireInstructor(room, request);
    const { step, cluster } = stepOf(request);
    const press = readBody(pressRequest, request.body);
    if (press.kind === "show") return { counts: games.showScene(step, press.scene) };
    if (press.kind !== "begin") return { counts: await games.add({ step, move: press }) };
    await room.uncover();
    const present = [...room.state.participants.keys()].filter(
      (id) => Date.now() - (lastPolled.get(id) ?? 0) < timeouts.present,
    );
    // Shuffle independently of the game's seed, so that a saved game does not reveal who played which node.
    const participants = createRandom(randomInt(2 ** 32)).shuffle(present);
    const setup = setupFor(cluster, present.length);
    return {
      counts: await games.add({ step, setup, participants, format: gameFormat, paxoslab: version }),
    };
  });

  return Array.from(
    games.rejected,
    ([step, why]) => `The game of step ${step + 1} cannot be opened: ${why}. You can play it again.`,
  );
}

/** By default every player gets their own node, and the number of nodes is rounded up to be odd. */
function setupFor({ evening: kind, wards }: PlannedCluster, people: number): GameSetup {
  const odd = people + 1 - (people % 2);
  return { kind, wards: wards ?? Math.min(Math.max(odd, 3), 227), people, seed: randomInt(2 ** 32) };
}

/**
 * Long-polls until the client's view changes. Views are identified by a hash rather than a version number, which would
 * reveal to a player how many moves the others have made.
 */
async function longPoll<View>(
  { byStep, changes }: GameLog,
  { query }: StepRequest,
  { step, cluster, participant }: ClusterStep & { readonly participant?: number },
  viewOf: (played: PlayedGame) => Promise<View>,
): Promise<GameUpdate<View>> {
  let isOver = false;
  let wake = (): void => {};
  const onChange = (): void => wake();
  const timer = setTimeout(() => {
    isOver = true;
    wake();
  }, timeouts.longPoll).unref();
  changes.on("change", onChange);
  try {
    for (let built: string | null = null; ;) {
      const changed = new Promise<void>((resolve) => (wake = resolve));
      const played = byStep.get(step);
      const revision = revisionOf(played, participant);
      // Skip rebuilding the view if only other nodes changed, which is the common case.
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

/**
 * A value that changes whenever the participant's node does. It is null for the board and for participants without a seat,
 * because any move may change their view.
 */
function revisionOf(played: PlayedGame | undefined, participant = -1): string | null {
  const seat = played?.seats.get(participant);
  return played && seat !== undefined
    ? `${played.round} ${played.evening.revisions[played.evening.wardAt(seat)]}`
    : null;
}
