import type { FastifyInstance } from "fastify";
import { afterEach, beforeEach, expect, it } from "vitest";
import type { Answer } from "../../src/course/evening/moves.ts";
import type { BoardView, NodeView } from "../../src/course/evening/views.ts";
import type { GameUpdate } from "../../src/lab/host/room.ts";
import { addGameRoutes } from "../../src/workshop/games.ts";
import { readPlan } from "../../src/workshop/plan.ts";
import type { Room } from "../../src/workshop/room.ts";
import { answerByProtocol } from "../course/evening/by-the-card.ts";
import { folderOfTest } from "../support/folders.ts";
import { openRoom } from "./course.ts";
import type { RoomStore } from "../../src/workshop/store.ts";

const planWith = (step: string) =>
  readPlan(`title: Mine\nsteps:\n  - { minutes: 5, ${step} }`, "mine.yaml", { lessons: [], exercises: [] });

let app: FastifyInstance;
let room: Room;
let folder: string;
let keys: readonly string[];

let store: RoomStore;

function open(): readonly string[] {
  const plan = planWith("cluster: liar");
  const opened = openRoom(folder, plan);
  ({ app, room, store } = opened);
  return addGameRoutes(app, room, opened.store, plan);
}

async function ask(path: string, key: string, payload?: object) {
  const headers = { authorization: `Bearer ${key}` };
  const url = `/room/evenings/${path}`;
  return app.inject(payload ? { method: "POST", url, headers, payload } : { url, headers });
}
const phone = async (key: string) => (await ask("0/ward", key)).json<GameUpdate<NodeView>>();
const phones = async () => Promise.all(keys.map(phone));
const board = async (key: string) => (await ask("0/board", key)).json<GameUpdate<BoardView>>().view!;
const press = async (kind: string) => ask("0/board", room.secrets.instructorKey, { kind });
const answer = async (key: string, call: number, given: Answer, round = 1) =>
  (await ask("0/ward", key, { round, reply: { kind: "answer", call, answer: given } })).json<unknown>();

beforeEach(async () => {
  folder = folderOfTest();
  open();
  keys = await Promise.all(
    ["Asha", "Ben", "Cleo", "Dev", "Esha"].map(async (name) => (await room.join(name)).key),
  );
  await phones();
  await press("begin");
});
afterEach(async () => app.close());

it("a player's view of a game is unaffected by events that do not reach their node", async () => {
  const called = (await phones()).flatMap(({ view }, nth) => (view!.call ? [keys[nth]!] : []));
  const [mine, other, third] = called as [string, string, string];
  const before = await ask("0/ward", mine);
  let isAnswered = false;
  const waiting = ask(`0/ward?seen=${(await phone(mine)).mark}`, mine).finally(() => (isAnswered = true));
  await answer(other, 1, "yes");
  await answer(third, 1, "no");
  for (const kind of ["flood", "lose", "mend"]) await press(kind);
  const after = await ask("0/ward", mine);
  expect([after.body, isAnswered]).toEqual([before.body, false]);
  await answer(mine, 1, "yes");
  expect((await waiting).body).not.toBe(before.body);
});

it("until a game ends, only the liar knows who lies and only the instructor sees the votes", async () => {
  const liars = new Set<string>();
  for (let isQuiet = false; !isQuiet;) {
    isQuiet = true;
    for (const key of keys) {
      const { view } = await phone(key);
      expect(JSON.stringify(view)).not.toMatch(/seed|moves|tallies|decided/);
      if (view!.isLiar) liars.add(key);
      if (view!.call === null) continue;
      isQuiet = false;
      await answer(key, view!.call.number, answerByProtocol(view!));
    }
  }
  await press("ask");
  await ask("0/ward", keys[0]!, { round: 1, reply: { kind: "believe", belief: "One plan" } });
  const { projectorKey } = room.instructorView();
  expect(liars.size).toBe(1);
  expect(JSON.stringify(await board(projectorKey))).not.toMatch(/drains|pumps|One plan|seed/);
  expect((await board(room.secrets.instructorKey)).tallies).toHaveLength(2);
  await press("tell");
  const told = await board(projectorKey);
  expect(told.result!.ending.text).toMatch(/^Two values/);
  expect(JSON.stringify(told)).not.toMatch(/Asha|participant/);
});

it("every player's view of a game survives a restart, and a latecomer shares a node", async () => {
  for (const key of keys) await answer(key, 1, "yes");
  keys = [...keys, (await room.join("Late")).key];
  const before = await phones();
  expect(new Set(before.map(({ view }) => view!.name)).size).toBe(5);
  await app.close();
  open();
  expect(await phones()).toEqual(before);
});

it("only the instructor can step the projector through a finished game's replay", async () => {
  const { instructorKey } = room.secrets;
  const { projectorKey } = room.instructorView();
  const show = async (scene: number | null, key = instructorKey) =>
    ask("0/board", key, { kind: "show", scene });
  expect((await show(0)).json()).toEqual({ counts: false });
  for (const kind of ["hurry", "hurry", "ask", "tell"]) await press(kind);
  const { mark } = (await ask("0/board", projectorKey)).json<GameUpdate<BoardView>>();
  const waiting = ask(`0/board?seen=${mark}`, projectorKey);
  await show(1);
  expect((await waiting).json<GameUpdate<BoardView>>().view!.scene).toBe(1);
  expect((await show(99)).json()).toEqual({ counts: false });
  expect((await show(0, keys[0])).statusCode).toBe(401);
  await show(null);
  expect((await board(projectorKey)).scene).toBeNull();
});

it("a game ignores an answer to an earlier round", async () => {
  await press("begin");
  const key = keys[(await phones()).findIndex(({ view }) => view!.call)]!;
  expect([await answer(key, 1, "yes", 1), await answer(key, 1, "yes", 2)]).toEqual([
    { counts: false },
    { counts: true },
  ]);
});

it("the game routes deny participants the board and reject malformed requests", async () => {
  const [key] = keys as [string];
  const answers = await Promise.all([
    ask("0/board", key),
    ask("0/board", key, { kind: "flood" }),
    ask("0/board", room.instructorView().projectorKey, { kind: "flood" }),
    ask("0/ward", "stranger"),
    ask("0/ward", key, { round: 1, reply: { kind: "flood" } }),
    ask("1/ward", key),
  ]);
  expect(answers.map(({ statusCode }) => statusCode)).toEqual([401, 401, 401, 401, 400, 404]);
});

it.each([
  ["cluster: lair", /step 1: cluster must be free, rules or liar/],
  ["cluster: { evening: rules, wards: 228 }", /from 3 to 227/],
  ["cluster: free, question: Why not?", /“cluster” cannot be combined with/],
])("a workshop plan with the game step %s is rejected", (step, sentence) => {
  expect(() => planWith(step)).toThrow(sentence);
});

it.each([
  ["has a move that does not fit", { step: 0, move: { kind: "tell" } }, /step 1 .* is not valid/],
  [
    "has the rules of a later release",
    { step: 0, setup: {}, format: "paxoslab evening 3", paxoslab: "9.0.0" },
    /paxoslab 9\.0\.0/,
  ],
])("a stored game that %s is reported and can be restarted", async (_, entry, warning) => {
  store.setSetting("evening 1", JSON.stringify(entry));
  await app.close();
  expect(open()).toEqual([expect.stringMatching(warning)]);
  expect(await board(room.secrets.instructorKey)).toBeNull();
  await press("begin");
  await app.close();
  expect(open()).toEqual([]);
  expect((await board(room.secrets.instructorKey)).phase).toBe("playing");
});
