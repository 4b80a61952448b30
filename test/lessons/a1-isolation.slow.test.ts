import { expect, test } from "vitest";
import { runLesson } from "./support/run-lesson.ts";
import { knobAt } from "./support/settings.ts";

const { read, rerun, textOf, correctChoice } = await runLesson("a1-isolation");

test("read committed loses one of two deposits", async () => {
  expect(textOf("lost-update-after")).toMention(
    await read(({ deposits }) => deposits.summary.accounts["drains"]),
  );
});

test("under snapshot isolation both withdrawals commit, and the sum goes below zero", async () => {
  const { results, accounts } = await read(({ chosen }) => chosen.summary);
  expect(results).toEqual(["committed", "committed"]);
  expect(correctChoice("isolation-question")).toBe("Both commit, because they write different accounts.");
  expect(textOf("isolation-question")).toMention(accounts["drains"]! + accounts["pumps"]!);
});

test("the checker finds write skew in the lesson's database", async () => {
  expect(await read(({ payments }) => payments.outcome)).toEqual({
    kind: "violated",
    property: "the total is never negative",
  });
});

test("the table shows which anomalies each level allows", async () => {
  const rows = await read(({ twoTransactions }) =>
    (["read committed", "snapshot", "serializable"] as const).flatMap((isolation) =>
      [twoTransactions.run({ story: "deposits", isolation }), twoTransactions.run({ isolation })].map(
        ({ summary }) => (summary.isSerializable ? "no" : "possible"),
      ),
    ),
  );
  expect(textOf("isolation-after")).toMentionInOrder("write skew", ...rows);
});

test("a log that interleaves two transactions has write skew, and one that keeps each together has none", async () => {
  const totals = await read(({ bank, total }) =>
    [["drains", "pumps", "drains", "pumps"] as const, ["drains", "drains", "pumps", "pumps"] as const].map(
      (log) => {
        // Each account appears twice in the log: first for its `begin`, and then for its `commit`.
        const context = { self: 0, now: 0 };
        let state = bank.initial(0);
        const snapshots = new Map<string, typeof state>();
        for (const account of log) {
          const snapshot = snapshots.get(account);
          if (snapshot === undefined) {
            snapshots.set(account, state);
            continue;
          }
          const message = { kind: "snapshot", account, snapshot } as const;
          const [effect] = bank.step(state, { kind: "message", from: 0, message }, context).effects;
          if (effect?.kind === "send")
            ({ state } = bank.step(state, { kind: "message", from: 1, message: effect.message }, context));
        }
        return total(state);
      },
    ),
  );
  expect(totals).toEqual([-100, 50]);
});

test("only the serializable level keeps the sum from going below zero", async () => {
  const runs = await rerun(
    ["isolation-run"],
    knobAt("isolation", ["read committed", "snapshot", "serializable"]),
    ({ chosen }) => chosen.summary.accounts,
  );
  expect(runs.map(({ result }) => result["drains"]! + result["pumps"]! < 0)).toEqual([true, true, false]);
});
