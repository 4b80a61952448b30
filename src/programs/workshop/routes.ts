import rateLimit from "@fastify/rate-limit";
import type { FastifyInstance, FastifyRequest } from "fastify";
import * as v from "valibot";
import { loadExercise } from "../../course/judge/catalogue.ts";
import type { NameTaken, NewKey, SentDeed } from "../lab/host/room.ts";
import { HttpError } from "../lab/server/http.ts";
import type { Room } from "./room.ts";
import { type Participant, questionKey, type RoomState } from "./room/state.ts";
import { csvOf } from "../../notebook/files/index.ts";
import {
  joinRequest,
  linkRequest,
  moveRequest,
  reportsRequest,
  workRequest,
} from "../lab/host/room-requests.ts";

/** What pages may send. Whatever is longer or has another shape is refused with a sentence. */

/** @throws HttpError 400 in a sentence */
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

/** How long a page waits for news before it asks again, in milliseconds. Proxies end what lasts a minute. */
const longestWait = 20_000;
/** Wrong codes in a minute from one address. Right ones are free: a whole class may sit behind one router. */
const mostWrongCodes = 60;
/** What a room takes, so that nobody can fill the disk. */
export interface Limits {
  readonly people: number;
  /** All that one participant may keep in the room, in bytes. */
  readonly work: number;
  /** All that one participant may report, in bytes. */
  readonly reports: number;
}

const usualLimits: Limits = { people: 500, work: 32 * 1024 * 1024, reports: 32 * 1024 * 1024 };
const largestChange = 16 * 1024 * 1024;

interface VersionQuery {
  readonly Querystring: { readonly after?: string };
}

const versionIn = ({ query }: FastifyRequest<VersionQuery>): number => Number(query.after ?? 0);

/** What the pages of a workshop ask of their room. Each request proves by its key who sends it. */
export async function addRoomRoutes(
  app: FastifyInstance,
  room: Room,
  limits: Limits = usualLimits,
): Promise<void> {
  await addEntryRoutes(app, room, limits);
  addParticipantRoutes(app, room, limits);
  addInstructorRoutes(app, room);
}

async function addEntryRoutes(app: FastifyInstance, room: Room, limits: Limits): Promise<void> {
  await app.register(rateLimit, { global: false });
  const wrongCodes = app.createRateLimit({ max: mostWrongCodes, timeWindow: "1 minute" });
  const replacements = app.createRateLimit({ max: limits.people, timeWindow: "1 minute" });
  /** How many are let in, and not on the disk yet. */
  let joining = 0;

  app.get("/room/front", () => room.front);

  app.post("/room/join", async (request) => {
    const { code, name, onlyIfFree } = readBody(joinRequest, request.body);
    if (!room.secrets.isLongCode(code)) {
      const isRight = room.secrets.isCode(code);
      const limit = await wrongCodes(request, { increment: !isRight });
      // The right code is refused as well then. Otherwise somebody who tries all codes would find it.
      if (!limit.isAllowed && limit.isExceeded) {
        room.secrets.offerLongCode();
        const advice = `Wait for ${limit.ttlInSeconds} seconds, scan the QR code, or type the longer code that the projector shows.`;
        throw new HttpError(429, `Too many wrong codes came from your network. ${advice}`);
      }
      if (!isRight) throw new HttpError(403, "This is not the code of this room.");
    }
    if (!room.state.isDoorOpen)
      throw new HttpError(403, "The instructor has closed the room to newcomers: ask them to open it.");
    if (onlyIfFree && room.hasName(name)) return { isTaken: true } satisfies NameTaken;
    if (room.state.participants.size + joining >= limits.people) {
      // Each entry that gives way stays on the disk, so one address cannot replace them without end.
      const limit = await replacements(request);
      if ((!limit.isAllowed && limit.isExceeded) || !(await room.evictIdleEntry()))
        throw new HttpError(403, `This room is full: it has ${limits.people} people. Tell the instructor.`);
    }
    joining++;
    return room.join(name).finally(() => joining--);
  });
}

/** Why the room does not believe a report; null if it does. Browsers judge, so only the impossible can be told. */
async function whyImpossible({ deed }: SentDeed, room: Room): Promise<string | null> {
  if (deed.kind !== "checked") return null;
  const { exercise, points, of } = deed;
  if (!room.hasExercise(exercise)) return `This room has no exercise “${exercise}”.`;
  const most = (await loadExercise(exercise)).cases.reduce((sum, one) => sum + one.points, 0);
  return points <= of && of <= most
    ? null
    : `${exercise} has ${most} points, so nobody has ${points} of ${of}.`;
}

function addParticipantRoutes(app: FastifyInstance, room: Room, limits: Limits): void {
  app.get<VersionQuery>("/room/view", async (request) => {
    const who = participantOf(room, request);
    // A participant who waits for news is present.
    room.view(who);
    await room.changed("participants", versionIn(request), longestWait);
    return room.view(who);
  });

  app.post("/room/reports", { bodyLimit: largestChange }, async (request) => {
    const who = participantOf(room, request);
    const all = readBody(reportsRequest, request.body).reports;
    const doubts = await Promise.all(all.map(async (report) => whyImpossible(report, room)));
    // A page sends what is refused again and again, and its other reports would wait behind it.
    const sent = all.filter((_, nth) => doubts[nth] === null);
    if (room.sizeWith(who, sent) > limits.reports)
      throw new HttpError(413, "You have sent more than a room can keep. Your work stays in this browser.");
    if (!room.hasSpaceFor(sent))
      throw new HttpError(
        413,
        "This room is full, and takes no more answers. Your work stays in this browser.",
      );
    await room.report(who, sent);
    return { ok: true, leftOut: doubts.filter((doubt) => doubt !== null) };
  });

  app.get("/room/work", async (request) => ({
    files: Object.fromEntries(room.work(participantOf(room, request))),
  }));

  // In JSON, a text may need twice its length.
  app.put("/room/work", { bodyLimit: 2 * limits.work + 1_000 }, async (request) => {
    const who = participantOf(room, request);
    const { files } = readBody(workRequest, request.body);
    const changed = Object.entries(files).map(
      ([path, text]) => [path, Buffer.byteLength(text ?? "")] as const,
    );
    const sizes = new Map([...room.workSizes(who), ...changed]);
    const size = [...sizes.values()].reduce((sum, one) => sum + one, 0);
    if (size > limits.work)
      throw new HttpError(413, "Your work is larger than a room can keep. It stays in this browser.");
    await room.changeWork(who, files);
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
    await room.move(readBody(moveRequest, request.body));
    return { ok: true };
  });

  app.post("/room/instructor/link", async (request) => {
    requireInstructor(room, request);
    const key = await room.newKeyFor(readBody(linkRequest, request.body).participant);
    if (key === undefined) throw new HttpError(404, "This participant is not in the room any more.");
    return { key } satisfies NewKey;
  });

  app.get("/room/instructor/results.csv", async (request, reply) => {
    requireInstructor(room, request);
    return reply.type("text/csv; charset=utf-8").send(resultsCsv(room.state));
  });
}

export const keyOf = ({ headers }: FastifyRequest): string | undefined =>
  /^bearer +(\S+)$/i.exec(headers.authorization ?? "")?.[1];

/** @throws HttpError 401 */
export function participantOf(room: Room, request: FastifyRequest): Participant {
  const found = room.participantWith(keyOf(request));
  if (found === undefined) throw new HttpError(401, "This room does not know you: join it with its code.");
  return found;
}

/** @throws HttpError 401 */
export function requireInstructor(room: Room, request: FastifyRequest): void {
  if (room.secrets.isInstructor(keyOf(request))) return;
  throw new HttpError(401, "Only the instructor may do this: open the address that the terminal shows.");
}

const csvColumns = [
  "participant",
  "exercise",
  "points",
  "of",
  "passed",
  "questions answered",
  "question",
  "answer",
];

/**
 * What people have done, for a spreadsheet: one row for each participant and exercise, and one for those who checked
 * nothing. Then each answer to a question of the instructor's own has a row.
 */
export function resultsCsv({ participants, ownQuestions }: RoomState): string {
  const everybody = [...participants.values()];
  const answers = ownQuestions.flatMap(({ text, isAnonymous }, nth) => {
    const earlier = ownQuestions.slice(0, nth).filter((one) => one.text === text).length;
    // The same words asked again are another question.
    const question = earlier === 0 ? text : `${text} (${earlier + 1})`;
    const key = questionKey("", `${nth + 1}`);
    const rows = everybody
      .filter((one) => one.answers.has(key))
      .map(({ name, answers: given }) => ({ participant: name, question, answer: given.get(key)! }));
    if (isAnonymous !== true) return rows;
    // In the order of the people, the rows would tell whose they are.
    return rows
      .map((row) => ({ ...row, participant: "" }))
      .toSorted((a, b) => a.answer.localeCompare(b.answer));
  });
  // Excel needs the byte order mark.
  return `\uFEFF${csvOf([...everybody.flatMap(exerciseRows), ...answers], csvColumns)}`;
}

function exerciseRows({ name, answers, checks }: Participant): readonly CsvRow[] {
  const row = { participant: name, "questions answered": answers.size };
  if (checks.size === 0) return [row];
  return [...checks].map(([exercise, { points, of, failing }]) => ({
    ...row,
    exercise,
    points,
    of,
    passed: failing === null ? "yes" : "no",
  }));
}

type CsvRow = Readonly<Record<string, string | number>>;
