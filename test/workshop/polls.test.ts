/** Votes, moves, reloads, lost replies and restarts in any order, beside a plain count of the votes that were cast in time. */
import { array, asyncProperty, constantFrom, nat, record } from "fast-check";
import Papa from "papaparse";
import { expect, test } from "vitest";
import { addRoomRoutes } from "../../src/workshop/routes.ts";
import { always } from "../support/always.ts";
import { folderOfTest } from "../support/folders.ts";
import { openRoom } from "./course.ts";

const names = ["Asha", "Ben", "Chitra"];
const choices = ["one", "two", "three"];
const questions = new Map(["a", "b"].map((id) => [`02#${id}`, { text: id, choices, right: 1 }]));

const moves = {
  "ask a": { kind: "ask", lesson: "02", question: "a" },
  "ask b": { kind: "ask", lesson: "02", question: "b" },
  "ask anonymously": { kind: "ask own", own: { text: "Clear?", choices, isAnonymous: true } },
  close: { kind: "close question" },
  reopen: { kind: "open question again" },
  reveal: { kind: "show right answer" },
  dismiss: { kind: "end question" },
} as const;

const deeds = ["vote", "vote", "vote", "vote offline", "send", "answer in the lesson", "reload"] as const;

const action = record({
  kind: constantFrom(
    ...(Object.keys(moves) as (keyof typeof moves)[]),
    ...deeds,
    ...deeds,
    "restart" as const,
  ),
  who: nat(2),
  choice: constantFrom(...choices),
  isReplyLost: constantFrom(false, false, true),
});

interface PlainPoll {
  readonly isAnonymous: boolean;
  state: "open" | "closed" | "revealed" | "dismissed";
  readonly votes: Map<string, string>;
}

function plainMove(polls: PlainPoll[], kind: keyof typeof moves): void {
  const last = polls.at(-1);
  if (kind.startsWith("ask"))
    polls.push({ isAnonymous: kind === "ask anonymously", state: "open", votes: new Map() });
  if (last === undefined || last.state === "dismissed") return;
  if (kind.startsWith("ask") || kind === "dismiss") last.state = "dismissed";
  if (kind === "reveal") last.state = "revealed";
  if (kind === "close" && last.state === "open") last.state = "closed";
  if (kind === "reopen" && last.state === "closed") last.state = "open";
}

async function serve(folder: string) {
  const { app, room } = openRoom(folder, null, questions);
  await addRoomRoutes(app, room);
  const request = async (path: string, key = room.secrets.instructorKey, payload?: object, id = "") =>
    app.inject({
      method: payload ? "POST" : "GET",
      url: `/room/${path}`,
      headers: { authorization: `Bearer ${key}`, ...(id && { "idempotency-key": id }) },
      ...(payload && { payload }),
    });
  return { app, room, request };
}

test("the tally and the CSV are always a plain count of the votes that arrived while their poll was open", async () => {
  let [counted, late] = [0, 0];
  const property = asyncProperty(array(action, { minLength: 30, maxLength: 60 }), async (actions) => {
    const folder = folderOfTest();
    let server = await serve(folder);
    const polls: PlainPoll[] = [];
    const phones = names.map((name) => ({
      name,
      key: name.padEnd(32, "-"),
      page: 0,
      count: 0,
      outbox: [] as { page: string; number: number; deed: { kind: string; poll?: number; choice: string } }[],
      /** How many reports of the outbox have reached the room. */
      arrived: 0,
    }));
    for (const { name, key } of [...phones, ...phones])
      await server.request("join", "", { code: server.room.secrets.code, name, key });
    /** The instructor's page sends it again before any other. */
    let unconfirmed: readonly [object, string] | null = null;

    for (const [index, { kind, who, choice, isReplyLost }] of actions.entries()) {
      const phone = phones[who]!;
      const queue = (deed: object) =>
        phone.outbox.push({ page: `${phone.page}`, number: ++phone.count, deed: deed as never });
      if (kind === "restart") {
        await server.app.close();
        server = await serve(folder);
      } else if (kind === "reload") [phone.page, phone.count] = [phone.page + 1, 0];
      else if (kind in moves) {
        const move = [moves[kind as keyof typeof moves], `move ${index}`] as const;
        for (const one of unconfirmed ? [unconfirmed, move] : [move])
          await server.request("instructor/moves", undefined, ...one);
        unconfirmed = isReplyLost ? move : null;
        plainMove(polls, kind as keyof typeof moves);
      } else {
        if (kind.startsWith("vote")) queue({ kind: "voted", poll: polls.length, choice });
        if (kind === "answer in the lesson") queue({ kind: "answered", lesson: "02", question: "a", choice });
        if (kind === "vote offline") continue;
        await server.request("reports", phone.key, { reports: phone.outbox });
        for (const { deed } of phone.outbox.slice(phone.arrived)) {
          const poll = polls[(deed.poll ?? 0) - 1];
          if (poll?.state === "open") poll.votes.set(phone.name, deed.choice);
          if (poll) [counted, late] = poll.state === "open" ? [counted + 1, late] : [counted, late + 1];
        }
        if (!isReplyLost) phone.outbox = [];
        phone.arrived = phone.outbox.length;
      }

      const { question, participants } = server.room.instructorView();
      const last = polls.at(-1)?.state === "dismissed" ? undefined : polls.at(-1);
      const given = [...(last?.votes.values() ?? [])];
      const tally = choices.map((one) => given.filter((vote) => vote === one).length);
      expect(participants.map(({ name }) => name)).toEqual(names);
      expect(question?.answered).toBe(last?.votes.size);
      expect(question?.choices?.map(({ count }) => count)).toEqual(
        last && last.state !== "open" ? tally : undefined,
      );
      const csv = (await server.request("instructor/results.csv")).body.slice(1).trimEnd();
      const rows = Papa.parse<Record<string, string>>(csv, { header: true }).data.filter(({ poll }) => poll);
      expect(
        rows.map(({ poll, participant, answer }) => `${poll} ${participant} ${answer}`).toSorted(),
      ).toEqual(
        polls
          .flatMap(({ votes, isAnonymous }, nth) =>
            [...votes].map(([name, vote]) => `${nth + 1} ${isAnonymous ? "" : name} ${vote}`),
          )
          .toSorted(),
      );
    }
    await server.app.close();
  });

  await always(property, 25);

  expect(Math.min(counted, late)).toBeGreaterThan(50);
});
