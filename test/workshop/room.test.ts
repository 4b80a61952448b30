import { copyFileSync } from "node:fs";
import { DatabaseSync } from "node:sqlite";
import { afterEach, beforeEach, describe, expect, it, test } from "vitest";
import type {
  ParticipantAction,
  InstructorCommand,
  ParticipantSummary,
  SequencedAction,
} from "../../src/lab/host/room.ts";
import { Room } from "../../src/workshop/room.ts";
import type { RoomSettings } from "../../src/workshop/room/views.ts";
import type { Participant } from "../../src/workshop/room/state.ts";
import { RoomStore, databasePath } from "../../src/workshop/store.ts";
import { folderOfTest } from "../support/folders.ts";

const question = {
  text: "How many may be down?",
  choices: ["one", "two", "three"],
  right: 1,
  formerChoices: { "two wards": "two" },
};
const settings: RoomSettings = {
  room: "Monsoon",
  address: () => "http://lab.local/",
  plan: null,
  exercises: new Map(["acceptor", "proposer", "quorum"].map((slug) => [slug, `// The stub of ${slug}\n`])),
  questions: new Map([["02-single-decree#ask-five", question]]),
};

let now = 0;
let file: string;
let store: RoomStore;
let room: Room;

const open = (): void => {
  store = new RoomStore(file);
  room = new Room(store, settings, () => now);
};
/** As after `kill -9`: the room is opened from a copy of the files as they were before anything was closed. */
const openAgain = (): void => {
  const copy = databasePath(folderOfTest());
  for (const suffix of ["", "-wal"]) copyFileSync(file + suffix, copy + suffix);
  store.close();
  file = copy;
  open();
};

beforeEach(() => {
  now = 1_000_000;
  file = databasePath(folderOfTest());
  open();
});
afterEach(() => store.close());

const join = async (name: string): Promise<Participant> => room.participantWith((await room.join(name)).key)!;

const counts = new Map<number, number>();
async function sendActions(who: Participant, ...deeds: ParticipantAction[]): Promise<void> {
  const reports = deeds.map((deed): SequencedAction => {
    counts.set(who.id, (counts.get(who.id) ?? 0) + 1);
    return { page: "a page", number: counts.get(who.id)!, deed };
  });
  await room.report(who, reports);
}
const askFive = { kind: "ask", lesson: "02-single-decree", question: "ask-five" } as const;
const answer = (choice: string): ParticipantAction => ({ ...askFive, kind: "answered", choice });
const vote = (choice: string, poll = 1): ParticipantAction => ({ kind: "voted", poll, choice });
const fails = (failing: string, text = "// mine", idea: string | null = null): ParticipantAction => ({
  kind: "checked",
  exercise: "acceptor",
  points: 3,
  of: 13,
  failing,
  idea,
  text,
});
const later = (minutes: number): void => void (now += minutes * 60_000);

beforeEach(() => counts.clear());

test("a room accepts its code in lower case with a space, and numbers duplicate names", async () => {
  expect(room.secrets.isCode("MONSOON-0000")).toBe(false);
  expect(room.secrets.isCode(room.secrets.code.toLowerCase().replace("-", " "))).toBe(true);
  const joined = await Promise.all([room.join("Asha"), room.join("asha")]);
  expect(joined.map(({ name }) => name)).toEqual(["Asha", "asha (2)"]);
});

test("a participant's key identifies that participant and gives no instructor access", async () => {
  const { key } = await room.join("Asha");
  expect(room.participantWith(key)?.name).toBe("Asha");
  expect(room.participantWith(`${key}x`)).toBeUndefined();
  expect(room.participantWith(undefined)).toBeUndefined();
  expect(room.secrets.isInstructor(key)).toBe(false);
  expect(room.secrets.isInstructor(room.secrets.instructorKey)).toBe(true);
});

describe("a question in a room", () => {
  it("shows how many have answered, and what they answered only when it is closed", async () => {
    const [asha, ben, chitra] = [await join("Asha"), await join("Ben"), await join("Chitra")];
    await room.move(askFive);
    await sendActions(asha, vote("two"));
    await sendActions(ben, vote("two"));
    await sendActions(chitra, vote("three"));
    expect(room.instructorView().question).toMatchObject({ isOpen: true, answered: 3, choices: null });
    expect(room.view(asha).answers).toBeNull();
    await room.move({ kind: "close question" });
    // Participants see what the others think, and not yet who is right.
    expect(room.view(asha).answers).toEqual([
      { choice: "one", count: 0 },
      { choice: "two", count: 2 },
      { choice: "three", count: 1 },
    ]);
    expect(room.instructorView().question?.choices).toEqual([
      { choice: "one", count: 0, isRight: false },
      { choice: "two", count: 2, isRight: true },
      { choice: "three", count: 1, isRight: false },
    ]);
    const marked = () => room.projectorView().question?.choices?.map(({ isRight }) => isRight);
    expect(marked()).toEqual([false, false, false]);
    await room.move({ kind: "show right answer" });
    expect(marked()).toEqual([false, true, false]);
  });

  it("counts a participant's latest click until it is closed", async () => {
    const asha = await join("Asha");
    const counts = () => room.instructorView().question?.choices?.map(({ count }) => count);
    await room.move(askFive);
    await sendActions(asha, vote("one"), vote("three"), vote("two"));
    expect(room.instructorView().question?.answered).toBe(1);
    await room.move({ kind: "close question" });
    expect(counts()).toEqual([0, 1, 0]);
    await sendActions(asha, vote("three"));
    expect(counts()).toEqual([0, 1, 0]);
  });

  it("counts an answer that was stored before its choice was reworded", async () => {
    await room.move(askFive);
    await sendActions(await join("Asha"), vote("two wards"));
    await room.move({ kind: "close question" });
    expect(room.instructorView().question?.choices?.map(({ count }) => count)).toEqual([0, 1, 0]);
  });

  it("marks the vote of somebody who has seen the answer, and counts no answer in the lesson", async () => {
    const [asha, ben, chitra, dev] = [
      await join("Asha"),
      await join("Ben"),
      await join("Chitra"),
      await join("Dev"),
    ];
    for (const who of [asha, dev]) await sendActions(who, answer("one"));
    await sendActions(ben, { kind: "skipped", lesson: askFive.lesson, question: askFive.question });
    await room.move(askFive);
    expect(room.instructorView().question?.answered).toBe(0);
    // A page also reports a vote as the answer in its lesson.
    for (const who of [asha, ben, chitra]) await sendActions(who, vote("one"), answer("one"), vote("two"));
    expect(room.instructorView().question).toMatchObject({ answered: 3, hadSeenAnswer: 2 });
  });

  it("is asked again in a second poll, whose result is shown beside the first", async () => {
    const asha = await join("Asha");
    await room.move(askFive);
    await sendActions(asha, vote("one"), answer("one"));
    await room.move(askFive);
    expect(room.view(asha)).toMatchObject({ answer: null, held: [{ question: "ask-five" }] });
    await sendActions(asha, vote("two", 2), vote("three", 1));
    await room.move({ kind: "close question" });
    expect(room.view(asha).answers?.map(({ before, count }) => `${before} ${count}`)).toEqual([
      "1 0",
      "0 1",
      "0 0",
    ]);
    expect(room.instructorView().question?.hadSeenAnswer).toBe(0);
  });

  it("cannot be reopened once its answer is revealed, and a second poll marks those who were there", async () => {
    const asha = await join("Asha");
    await room.move(askFive);
    await room.move({ kind: "show right answer" });
    expect(await room.move({ kind: "open question again" })).toBe(false);
    await room.move(askFive);
    for (const who of [asha, await join("Latecomer")]) await sendActions(who, vote("two", 2));
    expect(room.instructorView().question).toMatchObject({ answered: 2, hadSeenAnswer: 1 });
  });

  it("shows nothing of who has answered anonymously, even if a participant is removed", async () => {
    const [asha] = [await join("Asha"), await join("Ben")];
    await room.move({ kind: "ask own", own: { text: "Clear?", choices: ["no"], isAnonymous: true } });
    later(9);
    room.view(asha);
    const { participants } = room.instructorView();
    await sendActions(asha, vote("no"));
    expect(room.instructorView().participants).toEqual(participants);
    await room.move({ kind: "remove", participant: asha.id });
    expect(room.instructorView().question?.answered).toBe(1);
  });
});

describe("a plan's question", () => {
  const place = { kind: "lesson", slug: askFive.lesson, section: "", title: "Paxos" } as const;
  const step = { title: "", minutes: 5, place, question: null, own: null, notes: null, isOptional: false };
  const steps = [
    step,
    { ...step, question: askFive.question },
    { ...step, place: null, cluster: { evening: "rules" } as const },
  ];
  beforeEach(() => {
    room = new Room(
      store,
      { ...settings, plan: { title: "", releases: false, steps, warnings: [] } },
      () => now,
    );
  });
  const heldAfter = async (move: InstructorCommand) => room.move(move).then(() => room.front.held.length);

  it("keeps its answer back from the start until it is revealed", async () => {
    expect(room.front.held).toEqual([{ lesson: askFive.lesson, question: askFive.question }]);
    expect(await heldAfter(askFive)).toBe(1);
    expect(await heldAfter({ kind: "close question" })).toBe(1);
    expect(await heldAfter({ kind: "show right answer" })).toBe(0);
  });

  it("is released if its step is skipped, and planned again when the plan starts over", async () => {
    expect(await heldAfter({ kind: "step", step: 2 })).toBe(0);
    await room.move(askFive);
    await room.move({ kind: "end question" });
    expect(await heldAfter({ kind: "step", step: 0 })).toBe(1);
    expect(room.instructorView().asked).toEqual([]);
  });

  it("does not cover the game that follows", async () => {
    await room.move(askFive);
    await room.move({ kind: "step", step: 2 });
    expect(room.projectorView()).toMatchObject({ question: null, clusterStep: 2 });
  });
});

describe("a plan that opens exercises one by one", () => {
  const place = { kind: "exercise", slug: "acceptor", section: "", title: "The acceptor" } as const;
  const step = {
    title: "The acceptor",
    minutes: 40,
    place,
    question: null,
    own: null,
    notes: null,
    isOptional: false,
  };
  const steps = [step, { ...step, title: "Lunch", minutes: 60, place: null }];
  const solves = { ...fails(""), failing: null } as ParticipantAction;
  const each = <Key extends keyof ParticipantSummary>(key: Key) =>
    room.instructorView().participants.map((one) => one[key]);
  beforeEach(() => {
    room = new Room(
      store,
      { ...settings, plan: { title: "", releases: true, steps, warnings: [] } },
      () => now,
    );
  });

  it("starts the clock with each step, and that of a closed exercise when it is opened", async () => {
    const minutesAfter = async (move: InstructorCommand) =>
      room.move(move).then(() => (room.projectorView().left ?? NaN) / 60_000);
    expect(await minutesAfter({ kind: "step", step: 1 })).toBe(60);
    later(10);
    expect(await minutesAfter({ kind: "step", step: 1 })).toBe(50);
    expect(await minutesAfter({ kind: "step", step: 0 })).toBeNaN();
    expect(await minutesAfter({ kind: "release", what: "exercise", slug: "acceptor" })).toBe(40);
  });

  it("shows each participant's progress, and does not flag those who have finished", async () => {
    const people = [await join("Asha"), await join("Ben"), await join("Chitra")] as const;
    await sendActions(people[0], solves);
    await sendActions(people[1], { kind: "moved", place });
    later(9);
    for (const one of people) room.view(one);
    expect(each("progress")).toEqual(["solved", "trying", "not begun"]);
    expect(each("need").map((need) => need?.kind)).toEqual([undefined, "no progress", "no progress"]);
  });

  it("marks nobody as offline during a break, and counts idle time from its end", async () => {
    const [asha, ben] = [await join("Asha"), await join("Ben")];
    await sendActions(asha, fails("some case"));
    await room.move({ kind: "step", step: 1 });
    await sendActions(ben, { kind: "hand", question: "Where is lunch?" });
    later(60);
    const hand = { kind: "hand", question: "Where is lunch?", minutes: 60 };
    expect(each("need")).toEqual([null, hand]);
    await room.move({ kind: "step", step: 0 });
    expect(each("need")).toEqual([null, hand]);
    later(2);
    expect(each("need")[0]).toEqual({ kind: "offline", minutes: 2 });
    await room.move({ kind: "end workshop" });
    expect([each("need")[0], room.view(asha).isOver]).toEqual([null, true]);
  });

  it("releases an exercise when the instructor sends the room to it", async () => {
    const asha = await join("Asha");
    expect(room.view(asha).released?.exercises).toEqual([]);
    await room.move({ kind: "call", place });
    expect(room.view(asha).released?.exercises).toEqual(["acceptor"]);
  });

  it("offers the unplanned exercises as soon as a participant has solved one", async () => {
    const [asha, ben] = [await join("Asha"), await join("Ben")];
    const news = room.changed("participants", room.view(asha).version, 60_000);
    await sendActions(asha, solves);
    await news;
    expect(room.view(asha).further).toEqual(["proposer", "quorum"]);
    expect(room.view(ben).further).toEqual([]);
  });
});

describe("the instructor's view flags a participant", () => {
  const needs = (): readonly unknown[] =>
    room.instructorView().participants.map(({ need }) => need?.kind ?? null);

  it("with a raised hand, until the instructor takes it", async () => {
    const asha = await join("Asha");
    room.view(asha);
    expect(needs()).toEqual([null]);
    await sendActions(asha, { kind: "hand", question: "What is a nack for?" });
    expect(needs()).toEqual(["hand"]);
    await room.move({ kind: "take hand", participant: asha.id });
    expect(needs()).toEqual([null]);
  });

  it("who fails the same check for minutes, until they get further", async () => {
    const asha = await join("Asha");
    await sendActions(asha, fails("refuses a ballot below its promise"));
    later(5);
    await sendActions(asha, fails("refuses a ballot below its promise"));
    room.view(asha);
    expect(needs()).toEqual(["same check"]);
    await sendActions(asha, fails("writes to disk before it answers"));
    expect(needs()).toEqual([null]);
  });

  it("who makes no progress or is offline", async () => {
    const [asha, ben] = [await join("Asha"), await join("Ben")];
    later(9);
    room.view(asha);
    expect(needs()).toEqual(["no progress", "offline"]);
    room.view(ben);
    expect(needs()).toEqual(["no progress", "no progress"]);
  });
});

test("after a restart, a room counts a participant's offline time from the restart", async () => {
  await join("Asha");
  openAgain();
  later(2);
  expect(room.instructorView().participants[0]?.need).toEqual({ kind: "offline", minutes: 2 });
});

test("a room groups participants with the same misconception and shows an anonymous example", async () => {
  const idea = "accepts without raising its promise";
  for (const name of ["Asha", "Ben"])
    await sendActions(await join(name), fails("some case", `// by nobody ${name.length > 3}`, idea));
  await sendActions(await join("Chitra"), fails("another case"));
  expect(room.instructorView().ideas).toEqual([
    { exercise: "acceptor", idea, count: 2, example: "// by nobody true" },
  ]);
});

test("a room does not list an untouched stub as a misconception", async () => {
  for (const name of ["Asha", "Ben"])
    await sendActions(await join(name), fails("some case", "// The stub of acceptor"));
  expect(room.instructorView().ideas).toEqual([]);
});

test("the front page knows whether anybody has joined", async () => {
  expect(room.front.isEmpty).toBe(true);
  const asha = await join("Asha");
  expect(room.front.isEmpty).toBe(false);
  await room.move({ kind: "remove", participant: asha.id });
  expect(room.front.isEmpty).toBe(true);
});

describe("participant identities", () => {
  const path = "exercises/acceptor/acceptor.ts";

  it("newKeyFor issues another key for the same participant, which survives a restart", async () => {
    const asha = await join("Asha");
    const key = await room.newKeyFor(asha.id);
    expect(room.participantWith(key)?.name).toBe("Asha");
    openAgain();
    expect(room.participantWith(key)?.name).toBe("Asha");
  });

  it("merging two entries of one participant keeps both versions of their work", async () => {
    const [{ key: before }, { key: now_ }] = [await room.join("Asha"), await room.join("Asha")];
    const [first, second] = [room.participantWith(before)!, room.participantWith(now_)!];
    await room.changeWork(first, { [path]: "// before" });
    await room.changeWork(second, { [path]: "// after" });
    await sendActions(first, answer("two"));
    await room.move({ kind: "unite", participant: first.id, other: second.id });
    for (const state of ["at once", "after a restart"]) {
      expect(room.participantWith(now_)?.name, state).toBe("Asha");
      expect(room.participantWith(now_)?.answers.size).toBe(1);
      expect([...room.work(first).values()].toSorted()).toEqual(["// after", "// before"]);
      expect(room.work(first).get(path)).toBe("// before");
      openAgain();
    }
  });

  it("a new participant does not inherit a removed participant's work", async () => {
    const [asha, ben] = [await join("Asha"), await join("Ben")];
    await room.changeWork(ben, { [path]: "// Ben's" });
    await room.move({ kind: "remove", participant: ben.id });
    const chitra = await join("Chitra");
    expect(room.work(chitra).size).toBe(0);
    expect(room.instructorView().participants.map(({ name }) => name)).toEqual([asha.name, "Chitra"]);
    expect(room.instructorView().present).toBe(2);
  });
});

describe("a custom question", () => {
  const own = { text: "What was hard?", choices: null };
  const joinAndAnswer = async (name: string, choice: string): Promise<Participant> => {
    const who = await join(name);
    await sendActions(who, vote(choice));
    return who;
  };

  it("accepts free-text answers and clears them when it is asked again", async () => {
    await room.move({ kind: "ask own", own });
    const asha = await joinAndAnswer("Asha", "ballots");
    expect(room.view(asha)).toMatchObject({ answer: "ballots", answers: null });
    await room.move({ kind: "ask own", own });
    expect(room.view(asha).answer).toBeNull();
  });

  it("shows the room only the free-text answers that the instructor selects", async () => {
    await room.move({ kind: "ask own", own });
    await joinAndAnswer("Ben", "rude");
    const asha = await joinAndAnswer("Asha", "Ballots");
    await joinAndAnswer("Chitra", "ballots ");
    const ballots = { choice: "Ballots", count: 2, isRight: false };
    expect(room.instructorView().question?.choices).toEqual([
      ballots,
      { choice: "rude", count: 1, isRight: false },
    ]);
    await room.move({ kind: "close question" });
    expect([room.projectorView().question?.choices, room.view(asha).answers]).toEqual([null, null]);
    await room.move({ kind: "show answers", answers: ["Ballots"] });
    await joinAndAnswer("Dev", "rude and late");
    openAgain();
    expect(room.projectorView().question?.choices).toEqual([ballots]);
    expect(JSON.stringify([room.projectorView(), room.view(asha)])).not.toContain("rude");
  });

  it("has an average if it is a scale", async () => {
    await room.move({ kind: "ask own", own: { ...own, choices: ["1", "2", "3"], ends: ["least", "most"] } });
    for (const choice of ["1", "3", "3", "3"]) await joinAndAnswer("Asha", choice);
    expect(room.projectorView().question?.average).toBeNull();
    await room.move({ kind: "close question" });
    expect(room.projectorView().question?.average).toBe(2.5);
  });
});

test("the projector shows what the instructor selects, and its key gives no instructor access", async () => {
  const { projectorKey } = room.instructorView();
  expect([room.secrets.isProjector(projectorKey), room.secrets.isInstructor(projectorKey)]).toEqual([
    true,
    false,
  ]);
  const shown = { exercise: "acceptor", idea: "forgets its promise", text: "// nobody's" };
  await room.move({ kind: "show solution", shown });
  expect(room.projectorView().shown).toEqual({ ...shown, idea: "" });
  await room.move({ kind: "show solution", shown: { ...shown, isExplained: true } });
  expect(room.projectorView().shown).toMatchObject(shown);
  await sendActions(await join("Asha"), { kind: "hand", question: "Help" });
  expect(JSON.stringify(room.projectorView())).not.toContain("Asha");
});

test("a room recovers its state, secrets and work after a restart", async () => {
  const asha = await join("Asha");
  await room.move(askFive);
  await room.move({ kind: "timer", minutes: 5 });
  await sendActions(asha, answer("two"), fails("some case"));
  await room.changeWork(asha, { "exercises/acceptor/acceptor.ts": "// mine" });
  const { version: _, ...before } = room.instructorView();
  const { code, instructorKey } = room.secrets;
  openAgain();
  const { version: __, ...afterwards } = room.instructorView();
  // Whose page is there shows only when it asks for news.
  expect({ ...afterwards, participants: [], present: 1 }).toEqual({
    ...before,
    participants: [],
    present: 1,
  });
  expect([room.secrets.code, room.secrets.instructorKey]).toEqual([code, instructorKey]);
  expect([...room.work(asha)]).toEqual([["exercises/acceptor/acceptor.ts", "// mine"]]);
});

test("a room applies a retransmitted report only once", async () => {
  const asha = await join("Asha");
  const report: SequencedAction = { page: "a page", number: 1, deed: { kind: "hand", question: "Why?" } };
  await room.report(asha, [report]);
  await room.move({ kind: "take hand", participant: asha.id });
  await room.report(asha, [report]);
  expect(room.view(asha).hasHandUp).toBe(false);
});

test("a participant's long poll returns on a change, but not on one that only the instructor sees", async () => {
  const asha = await join("Asha");
  const { version } = room.view(asha);
  const news = room.changed("participants", version, 60_000);
  await room.move({
    kind: "call",
    place: { kind: "lesson", slug: "00-welcome", section: "", title: "Welcome" },
  });
  await news;
  expect(room.view(asha).call?.place.title).toBe("Welcome");
  // What only the instructor sees wakes nobody else.
  const next = room.view(asha).version;
  await sendActions(asha, answer("two"));
  expect(room.view(asha).version).toBe(next);
});

test("the instructor's call to a lesson expires with its step, and the next call has a new number", async () => {
  const asha = await join("Asha");
  const place = { kind: "lesson", slug: "00-welcome", section: "", title: "Welcome" } as const;
  await room.move({ kind: "call", place });
  await room.move({ kind: "step", step: 1 });
  expect(room.view(asha).call).toBeNull();
  await room.move({ kind: "call", place });
  expect(room.view(asha).call?.number).toBe(2);
});

test("a room gives concurrent joins distinct IDs, and does not apply a report that it cannot store", async () => {
  const people = await Promise.all(Array.from({ length: 50 }, async (_, nth) => join(`Participant ${nth}`)));
  expect(new Set(people.map(({ id }) => id)).size).toBe(50);
  const asha = people[0]!;
  store.close();
  await expect(sendActions(asha, answer("two"))).rejects.toThrow(/database is not open/);
  expect(room.state.participants.get(asha.id)?.answers.size).toBe(0);
  open();
});

test("a room stored by version 0.1.0 opens with its full state", () => {
  const events = [
    ["joined", 1, '"Asha"'],
    ["joined", 2, '"asha"'],
    ["moved", null, '{"kind":"ask own","own":{"text":"Why?","choices":null}}'],
    [
      "reported",
      1,
      '{"page":"p","number":1,"deed":{"kind":"chose","lesson":"","question":"1","choice":"So"}}',
    ],
    ["moved", null, '{"kind":"close question"}'],
    ["moved", null, '{"kind":"show solution","shown":{"exercise":"acceptor","idea":"forgets","text":"//"}}'],
    ["moved", null, '{"kind":"timer","minutes":5}'],
  ] as const;
  const database = new DatabaseSync(file);
  database.exec("DELETE FROM events");
  const insert = database.prepare("INSERT INTO events (kind, at, participant, data) VALUES (?, ?, ?, ?)");
  for (const [kind, participant, data] of events) insert.run(kind, now, participant, data);
  database.close();
  openAgain();
  expect(room.instructorView()).toMatchObject({
    participants: [{ name: "Asha" }, { name: "asha" }],
    question: { text: "Why?", isOpen: false, choices: [{ choice: "So", count: 1 }] },
    shown: { idea: "forgets" },
    left: 300_000,
    isDoorOpen: true,
  });
});
