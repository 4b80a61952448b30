import type * as MultiPaxos from "paxoslab/protocols/multi-paxos";
import { executedBy, forgetsSessions, openFund, pay } from "../../src/course/scenarios/index.ts";
import { trustsOwnEntries } from "../../src/course/scenes/05-multi-paxos/games.ts";
import { paydayRun } from "../../src/course/scenes/05-multi-paxos/payday.ts";
import { keepBook } from "../support/fixtures/scenarios/multi-paxos/ward-log.ts";
import { expect, test } from "vitest";
import type { Goal } from "./support/goals.ts";
import { runLesson } from "./support/run-lesson.ts";
import { knobAt } from "./support/settings.ts";

const applies =
  (who: string, entry: RegExp): Goal =>
  ({ isSafe, steps }) =>
    isSafe && steps.some(({ node, text }) => node === who && entry.test(text));

const { read, rerun, textOf, correctChoice } = await runLesson("05-multi-paxos", {
  "take-over-game": applies("Dadar", /applies slot 4: pay 150/),
  "stale-entry-game": applies("Bandra", /applies slot 3: no-op/),
});

test("the challenge states its goals, and about what the lesson's class achieves", async () => {
  const scores = await read(({ attempt }) => attempt.scores);
  for (const { max } of scores) expect(textOf("challenge-goal")).toMention(max);
  expect(scores[0]!.value! / 300).toBeCloseTo(1, 1);
  expect(textOf("challenge-goal")).toContain("about 300 ms");
});

test("the same payments in two orders leave different balances", () => {
  expect(textOf("slots")).toMentionInOrder(
    keepBook(openFund(500), pay(300), pay(250)).left,
    keepBook(openFund(500), pay(250), pay(300)).left,
  );
});

test("Bandra prepares once, long before the first payment, and never again", async () => {
  const { prepares, ballots } = await read(({ payday }) => ({
    prepares: payday.trace.events.flatMap((event) =>
      event.kind === "send" && event.node === 0 && event.to === 1 && event.message.kind === "prepare"
        ? event.at < 490_000
        : [],
    ),
    ballots: payday.trace.events.flatMap((event) =>
      event.kind === "send" && event.node === 0 && event.message.kind === "accept"
        ? `${event.message.ballot.round}:${event.message.ballot.node}`
        : [],
    ),
  }));
  expect([prepares, new Set(ballots)]).toEqual([[true], new Set(["1:0"])]);
  expect(correctChoice("ask-prepare-ahead")).toBe(
    "Nothing, because the acceptors will refuse if it has been overtaken.",
  );
});

test("Dadar's promises are those of the game, and Bandra still takes itself for the leader", async () => {
  const { promises, beats } = await read(({ payday: { trace }, electedAt, healedAt }) => ({
    promises: trace.events.flatMap((event) =>
      event.kind === "deliver" && event.node === 3 && event.message.kind === "promise"
        ? [[trace.names[event.from], event.message.accepted.map(({ slot }) => slot)]]
        : [],
    ),
    beats: trace.events.filter(
      (event) =>
        event.kind === "send" &&
        event.node === 0 &&
        event.message.kind === "heartbeat" &&
        event.at > electedAt &&
        event.at < healedAt,
    ).length,
  }));
  expect(promises).toEqual([
    ["Kurla", [2, 4]],
    ["Colaba", [2]],
  ]);
  expect(beats).toBeGreaterThan(0);
});

test("just before the election, slots 2 and 4 are chosen, and only Bandra knows it of slot 2", async () => {
  const text = await read(({ beforeElection }) => beforeElection.text);
  expect(text).toMatch(/^Slot 2: chosen \(pay 80\).*\. Bandra applied pay 80\.$/m);
  expect(text).toMatch(
    /^Slot 4: chosen \(pay 150\).* Bandra, Kurla and Andheri: voted for pay 150; [^.]*\.$/m,
  );
  expect(text).toMatch(/^Slot 3: .* Bandra: voted for pay 60;/m);
  expect(text).toMatch(/^Slot 5: .* Bandra: voted for pay 200;/m);
});

test("a later leader that hears only Bandra's votes must propose them", async () => {
  const adopted = await read(async ({ payday, electedAt }, { load }) => {
    const disk = payday.trace.events.findLast(
      (event) => event.kind === "persist" && event.node === 0 && event.at < electedAt,
    );
    const { defaultRules } = await load<typeof MultiPaxos>("paxoslab/protocols/multi-paxos");
    return (
      disk?.kind === "persist" &&
      [3, 5].map((slot) => JSON.stringify(defaultRules().adopts(disk.value.log, slot)))
    );
  });
  expect(adopted).toEqual([expect.stringContaining('"amount":60'), expect.stringContaining('"amount":200')]);
  expect(correctChoice("ask-skip-slot")).toBe(
    "No, because a later leader may still get a payment chosen there.",
  );
  expect(correctChoice("ask-leader-filters")).toBe(
    "Yes, because a copy that was not reported can be chosen later.",
  );
});

test("Dadar's first heartbeat to Bandra announces slot 7, and all five logs end alike", async () => {
  const { announced, decisions } = await read(({ payday }) => ({
    announced: payday.trace.events.flatMap((event) =>
      event.kind === "deliver" && event.node === 0 && event.message.kind === "heartbeat"
        ? event.message.chosenBelow
        : [],
    )[0],
    decisions: payday.decisions,
  }));
  const logs = [0, 1, 2, 3, 4].map((node) =>
    executedBy(node, { decisions })
      .map(({ holds }) => holds)
      .join(", "),
  );
  expect(announced).toBe(7);
  expect(new Set(logs)).toEqual(
    new Set(["open 500, pay 120, pay 80, no-op, pay 150, pay 150, pay 90, pay 60, pay 200"]),
  );
});

test("the wrong choice of the second game and the switch of the table break log agreement and at-most-once execution", () => {
  const broken = [{}, trustsOwnEntries, forgetsSessions].map((rules) => paydayRun(rules).violation?.property);
  expect(broken).toEqual([undefined, "log agreement", "commands are executed at most once"]);
});

test("the retried payment fills slots 4 and 5, and is paid once", async () => {
  const copies = await read(({ applied }) => applied.filter((row) => row["of client"] === "4"));
  expect(copies.map((row) => [row.slot, row["the ward"]])).toEqual([
    [4, "executes it: paid"],
    [5, "executes nothing"],
  ]);
});

test("without a leader, three payments take six attempts, and each office wins one slot", async () => {
  const attempts = await read(({ attempts }) => attempts);
  const winners = attempts
    .filter(({ kind }) => kind === "its payment is chosen")
    .map(({ row }) => row.split(": "));
  expect(attempts).toHaveLength(6);
  expect(winners.map(([slot]) => slot)).toEqual(["slot 0", "slot 1", "slot 2"]);
  expect(new Set(winners.map(([, office]) => office)).size).toBe(3);
});

test("Bandra forwards the payments that lost their slots to Dadar", async () => {
  const forwarded = await read(({ payday, healedAt }) =>
    payday.trace.events.flatMap((event) =>
      event.kind === "deliver" && event.from === 0 && event.node === 3 && event.at > healedAt
        ? [
            ...JSON.stringify(event.message.kind === "forward" && event.message).matchAll(/"amount":(\d+)/g),
          ].map(([, amount]) => amount)
        : [],
    ),
  );
  expect(forwarded).toEqual(expect.arrayContaining(["60", "200"]));
});

test("the promises leave a gap in slot 3, which the takeover fills with a no-op", async () => {
  const [concluded, afterwards] = await read(({ afterPromises, gapSheet }) => [
    afterPromises.text,
    gapSheet.text,
  ]);
  expect(concluded.match(/(?<=^Slots? [2-5][^:]*: )[a-z ]+(?: \(.*?\))?(?=\. \d)/gm)).toEqual([
    "chosen (must propose pay 80)",
    "gap (fill it with a no-op)",
    "may have won (must propose pay 150)",
    "free (any value is safe)",
  ]);
  expect(afterwards).toMatch(
    /Slot 3: chosen \(no-op\)\. 1:0 of Bandra proposes pay 60\. Bandra: voted for pay 60;/,
  );
});

test("however many commands there have been, one promise guards them and the free slots", async () => {
  const runs = await rerun(["prepared-figure"], knobAt("commands so far", [0, 1, 2, 3]));
  for (const [count, { shown }] of runs.entries()) {
    expect(shown).toContain("Bandra, Kurla, Andheri, Dadar and Colaba promised 1:0 for all slots.");
    expect(shown.match(/→ Kurla: prepare/g)).toHaveLength(1);
    expect(shown).toContain(`Slots ${count}, ${count + 1}, …: free`);
  }
});

test("the switch “sessions” changes what its cell shows", async () => {
  const [off, on] = await rerun(["session-table"], knobAt("sessions", [false, true]));
  expect(off!.shown).not.toBe(on!.shown);
});
