import type * as MultiPaxos from "paxoslab/protocols/multi-paxos";
import { keepBook, openFund, pay } from "paxoslab/scenarios";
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

test("the same payments in two orders leave different balances", () => {
  expect(textOf("slots")).toMentionInOrder(
    keepBook(openFund(500), pay(300), pay(250)).left,
    keepBook(openFund(500), pay(250), pay(300)).left,
  );
});

test("Bandra prepares once, long before the first payment, and never again", async () => {
  const { prepares, ballots } = await read(({ payday, sent }) => ({
    prepares: [sent(490, "prepare"), sent(600, "prepare")],
    ballots: payday.trace.events.flatMap((event) =>
      event.kind === "send" && event.node === 0 && event.message.kind === "accept"
        ? `${event.message.ballot.round}:${event.message.ballot.node}`
        : [],
    ),
  }));
  expect([prepares, new Set(ballots)]).toEqual([[1, 1], new Set(["1:0"])]);
  expect(correctChoice("ask-prepare-ahead")).toBe(
    "Nothing, because the acceptors will refuse if it has been overtaken.",
  );
});

test("Dadar's promises are those of the table, and Bandra still takes itself for the leader", async () => {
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
  const text = await read(
    ({ logFigure, payday, wardLogView, quorums, electedAt }) =>
      logFigure(payday.trace, { ...wardLogView, quorums, from: 2, at: [{ at: electedAt - 1 }] }).text,
  );
  expect(text.split("\n").slice(2)).toEqual([
    "  Bandra: pay 80 1:0 | (pay 60 1:0) | (pay 150 1:0) | (pay 200 1:0)",
    "  Kurla: (pay 80 1:0) | – | (pay 150 1:0) | –",
    "  Andheri: (pay 80 1:0) | – | (pay 150 1:0) | –",
    "  Dadar: (pay 80 1:0) | – | – | –",
    "  Colaba: (pay 80 1:0) | – | – | –",
    "  chosen: pay 80 | – | pay 150 | –",
  ]);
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

test("at every timeout, a payment waits 20 ms, except during the failover, most of which is the timeout", async () => {
  const charts = await read(({ waitsWith }) =>
    [100, 150, 200, 400, 550, 700, 950, 1000].map((timeout) => ({
      timeout,
      waits: waitsWith(timeout).summary.map(({ measures }) => measures.wait.mean?.value ?? null),
    })),
  );
  for (const { timeout, waits } of charts) {
    expect(waits, `timeout ${timeout}`).not.toContain(null);
    expect([waits[0], waits.at(-1)], `timeout ${timeout}`).toEqual([20, 20]);
    expect(Math.abs(Math.max(...(waits as number[])) - timeout), `timeout ${timeout}`).toBeLessThan(90);
  }
  expect(textOf("failover-cost-after")).toMention(20);
});

test("Dadar's first heartbeat to Bandra announces slot 7, and all five logs end alike", async () => {
  const { announced, logs } = await read(({ payday, executedBy, nodes }) => ({
    announced: payday.trace.events.flatMap((event) =>
      event.kind === "deliver" && event.node === 0 && event.message.kind === "heartbeat"
        ? event.message.chosenBelow
        : [],
    )[0],
    logs: nodes(5).map((node) =>
      executedBy(node, payday)
        .map(({ holds }) => holds)
        .join(", "),
    ),
  }));
  expect(announced).toBe(7);
  expect(new Set(logs)).toEqual(
    new Set(["open 500, pay 120, pay 80, no-op, pay 150, pay 150, pay 90, pay 60, pay 200"]),
  );
});

test("the switches of the figures break log agreement and at-most-once execution", async () => {
  const broken = await read(({ runWith, trustsOwnEntries, forgetsSessions }) =>
    [{}, trustsOwnEntries, forgetsSessions].map((rules) => runWith(rules).violation?.property),
  );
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

test("however many commands there have been, Bandra has sent one prepare, and one accept for each", async () => {
  const runs = await rerun(["prepared-figure"], knobAt("commands so far", [0, 1, 2, 3]));
  expect(runs.map(({ shown }) => /(\d) prepare and (\d) accept/.exec(shown)?.slice(1).join())).toEqual([
    "1,0",
    "1,1",
    "1,2",
    "1,3",
  ]);
});

test.each([
  ["after your takeover", "hidden-rows"],
  ["followers compare ballots", "healed-log"],
  ["sessions", "session-table"],
])("the switch “%s” changes what its cell shows", async (label, cell) => {
  const [off, on] = await rerun([cell], knobAt(label, [false, true]));
  expect(off!.shown).not.toBe(on!.shown);
});

test("the chart has a result for every run at both ends of the slider", async () => {
  for (const { shown } of await rerun(["failover-experiment"], knobAt("election timeout", [100, 1000])))
    expect(shown).not.toMatch(/no result|NaN/);
});
