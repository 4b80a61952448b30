import { expect, test } from "vitest";
import { runLesson } from "./support/run-lesson.ts";

const { read, textOf, correctChoice } = await runLesson("07-membership-and-reads");

test("replacing one of three members allows two disjoint majorities", async () => {
  const pairs = await read(({ apart }) => apart.map((pair) => Object.values(pair)));
  expect(pairs).toContainEqual(["Bandra, Andheri", "Kurla, Dadar"]);
  expect(correctChoice("two-lists-question")).toBe("No.");
});

test("a change takes effect one window after its slot", async () => {
  const { window, change } = await read(({ window, quietDay }) => ({
    window,
    change: quietDay.summary.changes[0]!,
  }));
  expect(change.inForceFrom).toBe(change.chosenIn + window);
  expect(textOf("calm-after")).toMention(change.chosenIn, window, change.inForceFrom);
});

test("if a change takes effect in the next slot, slot 2 is decided twice", async () => {
  expect(await read(({ evening }) => evening.run.violation?.property)).toBe("log agreement");
  expect(correctChoice("same-rule-question")).toBe("Yes.");
  const deciders = await read(({ evening }, { whoDecided }) =>
    whoDecided(evening.trace, { slot: 2, executed: [{ command: { amount: 120 } }] }),
  );
  expect(deciders).toEqual(["Bandra", "Dadar"]);
});

test("random runs need long to find that mistake, and the model checker finds it too", async () => {
  expect(textOf("storms-after")).toMention(await read(({ stormy }) => stormy[1]!["first bad night"]));
  expect(await read(({ seatSearch }) => seatSearch.outcome.kind)).toBe("violated");
});

test("a leader that waits for the new member adopts its payment", async () => {
  const decisions = await read(({ kurla }) => kurla.run.decisions);
  const log = decisions.flatMap(({ node, decision }) =>
    node === 1 && decision.kind === "applied" && decision.slot >= 3
      ? [[decision.slot, decision.executed[0]?.command]]
      : [],
  );
  expect(log).toEqual([
    [3, "pay 120"],
    [4, "pay 80"],
  ]);
});

test("moving one by one survives the fewest pairs of failures", async () => {
  const [directly, jointly, oneByOne] = await read(({ pairsThatMayFail }) =>
    (["directly", "jointly", "one by one"] as const).map((way) => pairsThatMayFail(way, 1)),
  );
  expect(jointly).toBe(directly);
  expect(oneByOne).toBeLessThan(directly!);
  expect(correctChoice("move-question")).toBe("one by one");
});

test("a change can be in force before any new member is able to serve", async () => {
  const runs = await read(({ bmcMove, milliseconds }) =>
    [30, 45, 60].map((ms) => {
      const deaths = { nodes: [0, 1, 2], after: milliseconds(ms) };
      const { time, serving } = bmcMove.run({ way: "directly", every: null, deaths }).summary;
      return { ms, isInForce: time !== null, serving: serving.length };
    }),
  );
  expect(textOf("switch-off-after")).toMention(
    runs.find(({ isInForce, serving }) => isInForce && serving === 0)?.ms,
  );
});
