import { expect, test } from "vitest";
import { runLesson } from "./support/run-lesson.ts";

const { read, textOf, correctChoice } = await runLesson("10-relatives");

test("only Multi-Paxos has holes, leaders that lack a command, and commands that overtake", async () => {
  const rows = await read(({ logs }) => logs);
  expect(rows).toHaveLength(3);
  for (const row of rows)
    expect(row).toMatchObject({ "Multi-Paxos": expect.stringMatching(/^[1-9]/), Raft: "0", Zab: "0" });
  expect(correctChoice("innards-question")).toBe("Multi-Paxos");
});

test("in figure 7, servers (c) and (d) refuse their votes", async () => {
  expect(await read(({ figure7 }) => figure7.summary.voters)).toEqual(["(a)", "(b)", "(e)", "(f)"]);
  expect(textOf("figure-7-after")).toMention("(c)", "(d)");
});

test("a duplicated reply does not advance matchIndex", async () => {
  expect(correctChoice("twice-question")).toBe(`${await read(({ progress }) => progress.matchIndex)}`);
});

test("only the current leader restarts a follower's election timer", async () => {
  expect(await read(({ deeds }) => deeds(2))).not.toContain("set-timer");
  expect(await read(({ deeds }) => deeds(3))).toContain("set-timer");
  expect(correctChoice("timer-question")).toBe("No.");
});

test("an entry of an earlier term is overwritten although a majority had it", async () => {
  const log = await read(({ bandra }) => JSON.stringify(bandra.run.states[1]!.log));
  expect(log).toContain("pay 80");
  expect(log).not.toContain("pay 120");
  expect(textOf("old-entry-after")).toMention(
    await read(({ bandra }, { whoDecided }) => whoDecided(bandra.run.trace, { term: 2 })[0]),
  );
});

test("committing old entries by counting copies breaks leader completeness in ending (d) only", async () => {
  const broken = await read(({ raftFigure8, bothRules }) =>
    (["d", "e"] as const).map(
      (ending) => raftFigure8({ ending, rules: bothRules["of any term"] }).run.violation?.property,
    ),
  );
  expect(broken).toEqual(["leader completeness", undefined]);
});

test("a deposed Zab leader discards the transaction that only it had", async () => {
  const { deposed, discardedAt, proposal } = await read(({ deposed }) => deposed.summary);
  expect(discardedAt).not.toBeNull();
  expect(correctChoice("zab-question")).toBe(`${deposed} removes it.`);
  const [epoch, counter] = proposal!.split(/\D/).map(Number);
  expect(textOf("zab-after")).toMentionInOrder(deposed, epoch, counter);
});

test("only Viewstamped Replication, which keeps no log on disk, stops after a total power cut", async () => {
  const stopped = await read(({ onePayment, powerCut }) =>
    Object.entries(onePayment)
      .filter(([, run]) => !run(powerCut).summary.isSecondAnswered)
      .map(([protocol]) => protocol),
  );
  expect(correctChoice("power-question")).toBe(stopped.join());
});

test("all four protocols take two message delays, lose nothing, and fail over in a quarter of a second or more", async () => {
  const rows = await read(({ whole }) => whole);
  const row = (title: string) => Object.values(rows.find((one) => one["in 10 nights"] === title)!).slice(1);
  expect(row("message delays")).toEqual([2, 2, 2, 2]);
  expect(correctChoice("calm-question")).toBe("both two");
  expect([...row("lost"), ...row("executed twice")]).toEqual([0, 0, 0, 0, 0, 0, 0, 0]);
  for (const gap of row("leader crashes: gap (ms)")) expect(gap).toBeGreaterThanOrEqual(250);
});

test("Zab has the slowest failover", async () => {
  const slowest = await read(({ outages }, { meanOf }) =>
    [1, 2].map((f) => {
      const gap = (protocol: string) => meanOf(outages, { protocol, f }, "gap");
      return ["Multi-Paxos", "Raft", "Zab", "Viewstamped Replication"].toSorted((a, b) => gap(b) - gap(a))[0];
    }),
  );
  expect(slowest).toEqual(["Zab", "Zab"]);
});
