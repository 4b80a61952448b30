import { expect, test } from "vitest";
import { safeAnd } from "./support/goals.ts";
import { runLesson } from "./support/run-lesson.ts";

const { read, textOf, correctChoice } = await runLesson("10a-zab-and-vr", {
  "zab-turn": safeAnd("Bandra", "delivers"),
  "recovery-turn": safeAnd("Andheri", "executes"),
});

test("a state change that outlives its predecessor makes the retried payment count twice", async () => {
  const balance = await read(({ fund }) => {
    const inSlot7 = fund.apply(fund.apply(fund.initial, "pay 120").state, "pay 80").state;
    return fund.apply(inSlot7, "pay 120").state;
  });
  expect(correctChoice("state-change-question")).toBe(`${balance}`);
  expect(textOf("state-change-question")).toMention(500 - balance);
});

test("Multi-Paxos keeps slot 7, fills slot 6 with a no-op, and puts the retry after them", async () => {
  const slots = await read(({ withHole }) =>
    withHole.decisions.flatMap(({ node, decision }) =>
      node === 1 && decision.kind === "applied" ? [decision.executed.map(({ command }) => command)] : [],
    ),
  );
  expect(slots.slice(5)).toEqual([
    ["set 500"],
    [],
    ["set 300"],
    [`set ${correctChoice("state-change-question")}`],
  ]);
});

test("Kurla succeeds Andheri, and goes through discovery and synchronisation before it broadcasts", async () => {
  const { leaders, times } = await read(({ newEpoch, sentAt }, { whoSent }) => ({
    leaders: [1, 2].map((epoch) => whoSent(newEpoch.trace, { kind: "newleader", epoch })),
    times: ["cepoch", "newepoch", "ack-e", "newleader", "ack-ld", "commit-ld", "propose"].map(sentAt),
  }));
  expect(leaders).toEqual([["Andheri"], ["Kurla"]]);
  expect(times).toEqual(times.toSorted((a, b) => a - b));
});

test("in each game, the old leader has answered the client before the leader changes", async () => {
  const answered = await read(({ inherited, restarted }, { whoDecided }) => [
    whoDecided(inherited.trace, { kind: "answered" }),
    whoDecided(restarted.trace, { kind: "answered" }),
  ]);
  expect(answered).toEqual([["Andheri"], ["Bandra"]]);
});

test("Andheri starts the view change, and Kurla becomes the primary", async () => {
  const senders = await read(({ viewChange }, { whoSent }) =>
    ["start-view-change", "do-view-change", "start-view"].map((kind) => whoSent(viewChange.trace, kind)),
  );
  expect(senders).toEqual([["Andheri", "Kurla"], ["Andheri"], ["Kurla"]]);
});

test("a new Zab leader prefers the later currentEpoch, because going by the zxid erases a committed transaction", async () => {
  const [byEpoch, byZxid] = await read(({ simulate, zab, zabOptions, threeServers, crashAt, cutAt, pay }) => {
    // “pay 1” is 1.1, “pay 2” is 1.2 and “pay 3” is 2.1.
    const paymentsIn = (data: unknown) => [...new Set(JSON.stringify(data).match(/pay \d/g))];
    const payments = [
      [300, 2],
      [405, 2],
      [1005, 1],
    ].map(([ms, node], client) => {
      const { at, action } = pay(ms!, node!, client + 1);
      return { at, action: { ...action, request: { ...action.request, client } } };
    });
    const restart = (ms: number, node: number) => ({
      at: 1000 * ms,
      action: { kind: "restart" as const, node },
    });
    const heal = (ms: number) => ({
      at: 1000 * ms,
      action: { kind: "heal" as const, label: "link failure" },
    });
    const schedule = [
      ...payments,
      cutAt(400, [2], [0, 1]),
      crashAt(410, 2),
      heal(420),
      cutAt(1000, [1], [0, 2]),
      crashAt(1010, 1),
      heal(1020),
      restart(1030, 2),
      crashAt(2500, 0),
      restart(2510, 1),
    ];
    const lastOf = (history: unknown) => paymentsIn(history).at(-1) ?? "";
    const rules = {
      prefers: (one: { history: unknown }, other: { history: unknown }) =>
        lastOf(one.history) > lastOf(other.history),
    };
    return [zab(zabOptions), zab({ ...zabOptions, rules })].map((protocol) => {
      const { trace } = simulate({ ...threeServers, protocol, schedule, untilTime: 4_000_000 });
      return [2, 3, 4].map((epoch) =>
        paymentsIn(
          trace.events.filter(
            (event) =>
              event.kind === "send" && event.message.kind === "newleader" && event.message.epoch === epoch,
          ),
        ),
      );
    });
  });
  expect(byEpoch).toEqual([["pay 1"], ["pay 1"], ["pay 1"]]);
  expect(byZxid).toEqual([["pay 1"], ["pay 1", "pay 2"], ["pay 1", "pay 3"]]);
  expect(correctChoice("current-epoch-question")).toBe("[1.1], because it was stored in a later epoch");
});

test("two backups that restart together never recover, although the primary stays up", async () => {
  const { statuses, decisions } = await read(({ simulate, vrSetup, crashAt, pay }) => {
    const restarts = [1, 2].map((node) => ({ at: 200_000, action: { kind: "restart" as const, node } }));
    const schedule = [crashAt(100, 1), crashAt(100, 2), ...restarts, pay(500, 0, 120)];
    const run = simulate({ ...vrSetup, schedule, untilTime: 5_000_000 });
    return { statuses: run.states.map((state) => state!.status.kind), decisions: run.decisions };
  });
  expect(statuses).toEqual(["normal", "recovering", "recovering"]);
  expect(decisions).toEqual([]);
});
