import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import type { FastifyInstance } from "fastify";
import { afterEach, beforeEach, describe, expect, it, test } from "vitest";
import type { InstructorView, Joined, InstructorCommand } from "../../src/lab/host/room.ts";
import { digestOfFile, digestOfWork } from "../../src/lab/shared/storage/sync.ts";
import { codeIn } from "../../src/lab/shared/room-links.ts";
import { addRoomRoutes, type Limits } from "../../src/workshop/routes.ts";
import type { Room } from "../../src/workshop/room.ts";
import { folderOfTest } from "../support/folders.ts";
import { needsPosix } from "../support/needs.ts";
import { openRoom } from "./course.ts";

let app: FastifyInstance;
let room: Room;
let folder: string;
beforeEach(async () => open());
async function open(limits?: Limits): Promise<void> {
  folder = folderOfTest();
  ({ app, room } = openRoom(folder));
  await addRoomRoutes(app, room, limits);
}
afterEach(async () => app.close());

async function ask(method: "GET" | "POST" | "PUT", path: string, key?: string, payload?: object) {
  const headers = key === undefined ? {} : { authorization: `Bearer ${key}` };
  const response = await app.inject({ method, url: `/room/${path}`, headers, ...(payload && { payload }) });
  return { status: response.statusCode, text: response.body, json: () => response.json<unknown>() };
}
const askToJoin = async (name: string, code = room.secrets.code) =>
  ask("POST", "join", undefined, { code, name });
const keyFor = async (name: string): Promise<string> => ((await askToJoin(name)).json() as Joined).key;
const enter = async (code: string): Promise<number> => (await askToJoin("Dev", code)).status;

const hand = (question: string, number = 1): object => ({
  reports: [{ page: "a page", number, deed: { kind: "hand", question } }],
});

/** Each line of the threat model in docs/workshop.md. */
describe("the workshop API", () => {
  it("lets nobody in without the code", async () => {
    expect((await askToJoin("Asha", "MONSOON-1")).status).toBe(403);
    for (const path of ["view", "work"]) expect((await ask("GET", path)).status).toBe(401);
  });

  it("accepts the code as a Japanese input method types it", async () => {
    room.secrets.code = "TIDE-4827";
    expect(await enter("ｔｉｄｅー４８２７")).toBe(200);
    expect(await enter("ｔｉｄｅー４８２８")).toBe(403);
  });

  it("denies participants the instructor and projector routes", async () => {
    const key = await keyFor("Asha");
    expect((await ask("GET", "instructor/view", key)).status).toBe(401);
    expect((await ask("GET", "instructor/results.csv", key)).status).toBe(401);
    expect((await ask("POST", "instructor/link", key, { participant: 1 })).status).toBe(401);
    expect((await ask("GET", "projector", key)).status).toBe(401);
    expect((await ask("POST", "instructor/moves", key, { kind: "timer", minutes: 1 })).status).toBe(401);
  });

  it("refuses to replace a version of a file that the sender has not seen", async () => {
    const [key, path] = [await keyFor("Asha"), "exercises/acceptor/acceptor.ts"];
    const put = async (text: string, seen?: string) =>
      (await ask("PUT", "work", key, { files: { [path]: text }, bases: { [path]: digestOfFile(seen) } }))
        .status;
    expect([await put("first"), await put("first"), await put("laptop", "first")]).toEqual([200, 200, 200]);
    expect([await put("phone", "first"), await put("phone")]).toEqual([409, 409]);
    const unless = async (text: string) =>
      (await ask("GET", `work?unless=${digestOfWork({ [path]: digestOfFile(text) })}`, key)).json();
    expect([await unless("first"), await unless("laptop")]).toEqual([
      { files: { [path]: "laptop" } },
      { files: null },
    ]);
  });

  it("keeps the work of each participant apart", async () => {
    const [asha, ben] = [await keyFor("Asha"), await keyFor("Ben")];
    await ask("PUT", "work", asha, { files: { "exercises/acceptor/acceptor.ts": "// Asha's" } });
    expect((await ask("GET", "work", ben)).json()).toEqual({ files: {} });
    await ask("PUT", "work", ben, { files: { "exercises/acceptor/acceptor.ts": null } });
    expect((await ask("GET", "work", asha)).text).toContain("Asha's");
  });

  it("rate-limits an address that guesses codes, even for the correct code", async () => {
    const guess = async () => enter("MONSOON-1");
    const statuses = await Promise.all(Array.from({ length: 61 }, guess));
    expect(statuses).toEqual([...Array.from({ length: 60 }, () => 403), 429]);
    const { status, text } = await askToJoin("Asha");
    expect(status).toBe(429);
    expect(text).toMatch(/Wait for \d+ seconds/);
  });

  it("admits a rate-limited address with the QR code or the projector's longer code", async () => {
    const { link, code: usual } = room.projectorView();
    await Promise.all(Array.from({ length: 62 }, async () => enter("MONSOON-1")));
    const { code } = room.projectorView();
    expect([usual, code]).toEqual([room.secrets.code, expect.stringMatching(/^[A-Z]+(-\d{4}){3}$/)]);
    const tried = [codeIn(link)!, code, usual, `${code.slice(0, -1)}x`];
    expect(await Promise.all(tried.map(enter))).toEqual([200, 200, 429, 429]);
  });

  it("admits people to a room that a script has filled, and lets the instructor lock the script out", async () => {
    await app.close();
    await open({ people: 20, work: 1_000, reports: 1_000 });
    const asha = await keyFor("Asha");
    await ask("GET", "view", asha);
    await Promise.all(Array.from({ length: 30 }, async (_, nth) => keyFor(`Troll ${nth}`)));
    const ben = await keyFor("Ben");
    expect(room.state.participants.size).toBe(20);
    const { code, link, participants } = room.instructorView();
    const move = async (what: InstructorCommand) =>
      ask("POST", "instructor/moves", room.secrets.instructorKey, what);

    const trolls = participants.filter(({ name }) => name.startsWith("Troll")).map(({ id }) => id);
    await move({ kind: "remove all", participants: trolls });
    await move({ kind: "new code" });
    expect([asha, ben].map((key) => room.participantWith(key)?.name)).toEqual(["Asha", "Ben"]);
    expect([await enter(code), await enter(codeIn(link)!), await enter(room.secrets.code)]).toEqual([
      403, 403, 200,
    ]);
    await move({ kind: "door", isOpen: false });
    expect([await enter(room.secrets.code), room.state.participants.size]).toEqual([403, 3]);
  });

  it("drops reports with impossible scores and accepts the others", async () => {
    const check = {
      kind: "checked",
      exercise: "quorum",
      points: 1,
      of: 2,
      failing: "a case",
      idea: null,
      text: "",
    };
    const changes = [{ points: 1.5 }, { points: 999 }, { points: 999, of: 999 }, { exercise: "=cmd|x" }];
    const reports = changes.map((change, nth) => ({
      page: "a page",
      number: nth + 1,
      deed: { ...check, ...change },
    }));
    const key = await keyFor("Asha");
    expect((await ask("POST", "reports", key, { reports })).json()).toMatchObject({
      leftOut: [/a score of 999 of 2/, /a score of 999 of 999/, /no exercise “=cmd\|x”/].map(
        (sentence): unknown => expect.stringMatching(sentence),
      ),
    });
    expect([...room.participantWith(key)!.checks]).toMatchObject([["quorum", { points: 1.5 }]]);
  });

  it("lets in two hundred people behind one router, though some mistype the code", async () => {
    const people = Array.from({ length: 200 }, async (_, nth) => {
      if (nth % 5 === 0) await ask("POST", "join", undefined, { code: "MONSOON-1", name: `${nth}` });
      return keyFor(`${nth}`);
    });
    expect(new Set(await Promise.all(people)).size).toBe(200);
    expect(room.state.participants.size).toBe(200);
  });

  it("limits the length of names and questions", async () => {
    const key = await keyFor("Asha");
    expect((await ask("POST", "reports", key, hand("?".repeat(301)))).status).toBe(400);
    const name = "a".repeat(61);
    expect((await askToJoin(name)).status).toBe(400);
  });

  it("limits each participant's storage and the number of participants", async () => {
    await app.close();
    await open({ people: 1, work: 1_000, reports: 1_000 });
    const key = await keyFor("Asha");
    const save = async (path: string, length: number, bases = {}): Promise<number> =>
      (await ask("PUT", "work", key, { files: { [path]: "x".repeat(length) }, bases })).status;
    expect([await save("a.ts", 600), await save("b.ts", 600)]).toEqual([200, 413]);
    // What takes the place of something else counts alone.
    expect(await save("a.ts", 900, { "a.ts": digestOfFile("x".repeat(600)) })).toBe(200);
    const question = "?".repeat(300);
    const sent = [1, 2, 3].map(async (number) => ask("POST", "reports", key, hand(question, number)));
    expect((await Promise.all(sent)).map(({ status }) => status)).toEqual([200, 200, 413]);
    const { status, text } = await askToJoin("Ben");
    expect([status, text]).toEqual([403, expect.stringContaining("This room is full")]);
  });

  it("makes the room's files accessible only to their owner", needsPosix, () => {
    for (const file of readdirSync(folder)) expect(statSync(join(folder, file)).mode & 0o077, file).toBe(0);
  });

  it("does not store participants' keys in plain text", async () => {
    const key = await keyFor("Asha");
    for (const file of readdirSync(folder)) {
      expect(readFileSync(join(folder, file)).includes(key), file).toBe(false);
    }
  });
});

test("participant names keep zero-width joiners, but cannot consist of one", async () => {
  for (const name of ["ශ්‍රී", "علی‌رضا", "👩‍👩‍👧"]) {
    const joined = (await askToJoin(name)).json() as Joined;
    expect(joined.name).toBe(name);
  }
  const nobody = await askToJoin("\u200D");
  expect(nobody.status).toBe(400);
});

test("joining with onlyIfFree reports a name that is taken", async () => {
  const request = { code: room.secrets.code, name: "Asha", onlyIfFree: true };
  await ask("POST", "join", undefined, request);
  expect((await ask("POST", "join", undefined, { ...request, name: "asha" })).json()).toEqual({
    isTaken: true,
  });
  expect(room.state.participants.size).toBe(1);
});

test("participant names lose control characters and are escaped in the results CSV", async () => {
  const key = await keyFor("=1+1\u202E\n");
  await ask("POST", "reports", key, hand("<b>?</b>"));
  const view = (await ask("GET", "instructor/view", room.secrets.instructorKey)).json() as InstructorView;
  expect(view.participants[0]).toMatchObject({ name: "=1+1", need: { question: "<b>?</b>" } });
  const { text } = await ask("GET", "instructor/results.csv", room.secrets.instructorKey);
  expect(text).toBe(
    "\uFEFFparticipant,exercise,points,of,passed,questions answered,question,answer,lesson,correct,poll,had seen the answer\n'=1+1,,,,,0,,,,,,\n",
  );
});
