import rateLimit from "@fastify/rate-limit";
import type { FastifyInstance, FastifyRequest } from "fastify";
import * as v from "valibot";
import { catalogued, loadExercise, maximumOf } from "../judge/core/index.ts";
import { type NameTaken, type NewKey, roomHeader, type SequencedAction } from "../lab/host/room.ts";
import { HttpError } from "../lab/server/http.ts";
import { digestOfFile, digestOfWork } from "../lab/shared/storage/sync.ts";
import { resultsCsv } from "./results.ts";
import type { Room } from "./room.ts";
import type { Participant } from "./room/state.ts";
import {
  joinRequest,
  linkRequest,
  moveId,
  moveRequest,
  reportsRequest,
  workRequest,
} from "../lab/host/room-requests.ts";

/** The room's HTTP routes. */

/** Validates a request body. @throws HttpError 400 with the first validation error. */
export function readBody<Schema extends v.GenericSchema>(
  schema: Schema,
  body: unknown,
): v.InferOutput<Schema> {
  const result = v.safeParse(schema, body);
  if (result.success) return result.output;
  const [issue] = result.issues;
  const path = v.getDotPath(issue);
  throw new HttpError(
    400,
    path === null || /[.]$/.test(issue.message) ? issue.message : `${path}: ${issue.message}`,
  );
}

/** The long-poll timeout in milliseconds, well below the minute after which proxies tend to close a request. */
const longPollMs = 20_000;
/**
 * The limit on wrong join codes per minute and IP address. Correct codes are not counted, since a whole class may share one
 * address.
 */
const maxWrongCodes = 60;
/** Quotas that stop anyone from filling the disk. */
export interface Limits {
  readonly people: number;
  /** The maximum size of one participant's work, in bytes. */
  readonly work: number;
  /** The maximum total size of one participant's reports, in bytes. */
  readonly reports: number;
}

const defaultLimits: Limits = { people: 500, work: 32 * 1024 * 1024, reports: 32 * 1024 * 1024 };
const maxReportsBodyBytes = 16 * 1024 * 1024;

interface VersionQuery {
  readonly Querystring: { readonly after?: string };
}

const versionIn = ({ query }: FastifyRequest<VersionQuery>): number => Number(query.after ?? 0);

/**
 * Registers the room's routes. Apart from joining and the public view, each request is authenticated by a bearer key.
 */
export async function addRoomRoutes(
  app: FastifyInstance,
  room: Room,
  limits: Limits = defaultLimits,
): Promise<void> {
  app.addHook("onRequest", async (_, reply) => void reply.header(roomHeader, "1"));
  await addEntryRoutes(app, room, limits);
  addParticipantRoutes(app, room, limits);
  addInstructorRoutes(app, room);
}

async function addEntryRoutes(app: FastifyInstance, room: Room, limits: Limits): Promise<void> {
  await app.register(rateLimit, { global: false });
  const wrongCodes = app.createRateLimit({ max: maxWrongCodes, timeWindow: "1 minute" });
  const replacements = app.createRateLimit({ max: limits.people, timeWindow: "1 minute" });
  /** The number of joins that have been admitted but not yet committed. */
  let joining = 0;

  app.get("/room/front", () => room.front);

  app.post("/room/join", async (request) => {
    const { code, name, onlyIfFree, key } = readBody(joinRequest, request.body);
    if (!room.secrets.isLongCode(code)) {
      const isRight = room.secrets.isCode(code);
      const limit = await wrongCodes(request, { increment: !isRight });
      // Refuse the correct code too, or the rate limit would not stop a brute-force search.
      if (!limit.isAllowed && limit.isExceeded) {
        room.secrets.offerLongCode();
        const advice = `Wait for ${limit.ttlInSeconds} seconds, scan the QR code, or type the longer code that the projector shows.`;
        throw new HttpError(429, `Too many wrong codes came from your network. ${advice}`);
      }
      if (!isRight) throw new HttpError(403, "That code is not correct.");
    }
    if (room.participantWith(key) !== undefined) return room.join(name, key);
    if (!room.state.isDoorOpen)
      throw new HttpError(403, "The instructor has locked the room. Ask them to unlock it.");
    if (onlyIfFree && room.hasName(name)) return { isTaken: true } satisfies NameTaken;
    if (room.state.participants.size + joining >= limits.people) {
      // Evicted entries remain in the event log, so evictions are rate-limited as well.
      const limit = await replacements(request);
      if ((!limit.isAllowed && limit.isExceeded) || !(await room.evictIdleEntry()))
        throw new HttpError(403, `This room is full: it has ${limits.people} people. Tell the instructor.`);
    }
    joining++;
    return room.join(name, key).finally(() => joining--);
  });
}

/**
 * Explains why a reported score is impossible, or returns null. Solutions are judged in the participant's browser, so the
 * server can check only that a score is plausible.
 */
async function whyImpossible({ deed }: SequencedAction, room: Room): Promise<string | null> {
  if (deed.kind !== "checked") return null;
  const { exercise, points, of } = deed;
  if (!room.hasExercise(exercise)) return `This room has no exercise “${exercise}”.`;
  const maxPoints = catalogued(exercise).scale?.of ?? maximumOf(await loadExercise(exercise));
  return points <= of && of <= maxPoints
    ? null
    : `${exercise} is worth ${maxPoints} points, so a score of ${points} of ${of} is impossible.`;
}

function addParticipantRoutes(app: FastifyInstance, room: Room, limits: Limits): void {
  app.get<VersionQuery>("/room/view", async (request) => {
    const participant = participantOf(room, request);
    // Record the participant as present before the long poll begins.
    room.view(participant);
    await room.changed("participants", versionIn(request), longPollMs);
    return room.view(participant);
  });

  app.post("/room/reports", { bodyLimit: maxReportsBodyBytes }, async (request) => {
    const participant = participantOf(room, request);
    const all = readBody(reportsRequest, request.body).reports;
    const problems = await Promise.all(all.map(async (report) => whyImpossible(report, room)));
    // Drop impossible reports instead of failing the request, which the page would retry forever, blocking its outbox.
    const sent = all.filter((_, index) => problems[index] === null);
    if (room.sizeWith(participant, sent) > limits.reports)
      throw new HttpError(
        413,
        "You have exceeded the room’s quota. Your work is still saved in this browser.",
      );
    if (!room.hasSpaceFor(sent))
      throw new HttpError(
        413,
        "The room’s storage is full, so it cannot record more answers. Your work is still saved in this browser.",
      );
    await room.report(participant, sent);
    return { ok: true, leftOut: problems.filter((problem) => problem !== null) };
  });

  app.get<{ Querystring: { readonly unless?: unknown } }>("/room/work", async (request) => {
    const work = room.work(participantOf(room, request));
    const digests = Object.fromEntries([...work].map(([path, text]) => [path, digestOfFile(text)]));
    // A device asks whenever it wakes, and usually has everything already.
    return { files: request.query.unless === digestOfWork(digests) ? null : Object.fromEntries(work) };
  });

  // JSON escaping can double the size of a file.
  app.put("/room/work", { bodyLimit: 2 * limits.work + 1_000 }, async (request) => {
    const participant = participantOf(room, request);
    const { files, bases } = readBody(workRequest, request.body);
    const changed = Object.entries(files).map(
      ([path, text]) => [path, Buffer.byteLength(text ?? "")] as const,
    );
    const sizes = new Map([...room.workSizes(participant), ...changed]);
    const size = [...sizes.values()].reduce((sum, entry) => sum + entry, 0);
    if (size > limits.work)
      throw new HttpError(
        413,
        "Your work exceeds the room’s size limit, so it is saved only in this browser.",
      );
    if (!(await room.changeWork(participant, files, bases)))
      throw new HttpError(409, "Another device has changed your work in the meantime.");
    return { ok: true };
  });
}

function addInstructorRoutes(app: FastifyInstance, room: Room): void {
  app.get<VersionQuery>("/room/instructor/view", async (request) => {
    requireInstructor(room, request);
    await room.changed("instructor", versionIn(request), 5_000);
    return room.instructorView();
  });

  app.get<VersionQuery>("/room/projector", async (request) => {
    if (!room.secrets.isProjector(keyOf(request)))
      throw new HttpError(401, "Open this page with “Projector” on the instructor’s page.");
    await room.changed("instructor", versionIn(request), 5_000);
    return room.projectorView();
  });

  app.post("/room/instructor/moves", async (request) => {
    requireInstructor(room, request);
    const id = readBody(moveId, request.headers["idempotency-key"]);
    if (!(await room.move(readBody(moveRequest, request.body), id)))
      throw new HttpError(
        409,
        "A poll cannot be reopened once its answer is revealed. Ask the question again.",
      );
    return { ok: true, view: room.instructorView() };
  });

  app.post("/room/instructor/link", async (request) => {
    requireInstructor(room, request);
    const key = await room.newKeyFor(readBody(linkRequest, request.body).participant);
    if (key === undefined) throw new HttpError(404, "This participant is not in the room any more.");
    return { key } satisfies NewKey;
  });

  app.get("/room/instructor/results.csv", async (request, reply) => {
    requireInstructor(room, request);
    return reply.type("text/csv; charset=utf-8").send(resultsCsv(room.state, room.questions));
  });
}

/** The written decks are not among the site's files, because their cues give the answers away. */
export function addSlideRoutes(
  app: FastifyInstance,
  room: Room,
  lessons: readonly { readonly slug: string; readonly slides: string | null }[],
): void {
  app.get<{ Params: { readonly slug: string } }>("/room/slides/:slug", (request) => {
    if (!room.secrets.isProjector(keyOf(request))) requireInstructor(room, request);
    return { markdown: lessons.find(({ slug }) => slug === request.params.slug)?.slides ?? null };
  });
}

export const keyOf = ({ headers }: FastifyRequest): string | undefined =>
  /^bearer +(\S+)$/i.exec(headers.authorization ?? "")?.[1];

/** @throws HttpError 401 */
export function participantOf(room: Room, request: FastifyRequest): Participant {
  const found = room.participantWith(keyOf(request));
  if (found === undefined) throw new HttpError(401, "You have not joined this room. Join it with its code.");
  return found;
}

/** @throws HttpError 401 */
export function requireInstructor(room: Room, request: FastifyRequest): void {
  if (room.secrets.isInstructor(keyOf(request))) return;
  throw new HttpError(
    401,
    "Only the instructor may do this. Open the instructor’s link that is printed in the terminal.",
  );
}
