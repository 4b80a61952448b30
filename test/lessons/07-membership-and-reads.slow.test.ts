import { multiPaxosPhrases } from "../../src/protocols/multi-paxos/phrases.ts";
import { resultText, shortLogModel, verify } from "paxoslab/verify";
import { expect, test } from "vitest";
import { safe, safeAnd } from "./support/goals.ts";
import { runLesson } from "./support/run-lesson.ts";
import { knobAt } from "./support/settings.ts";
import { outputsAfterEdits } from "./support/suggested-edits.ts";

const { read, rerun, textOf, correctChoice } = await runLesson("07-membership-and-reads", {
  "next-slot-turn": safe,
  "phase-one-turn": safeAnd("Kurla", "answers client 2"),
  "two-changes-turn": safe,
  "first-change-turn": safe,
});

test("replacing one of three members allows two disjoint majorities", async () => {
  const pairs = await read(({ apart }) => apart.map((pair) => Object.values(pair)));
  expect(pairs).toContainEqual(["Bandra, Andheri", "Kurla, Dadar"]);
  const afterOneChange = await read(({ majoritiesApart, before }) => [
    ...majoritiesApart(before, [0, 1, 2, 3]),
    ...majoritiesApart(before, [0, 1]),
  ]);
  expect(afterOneChange, "after adding or removing one member").toEqual([]);
  expect(correctChoice("two-lists-question")).toBe("replacing Andheri with Dadar");
});

test("a change takes effect one window after its slot", async () => {
  const { window, change } = await read(({ window, failureFreeRun }) => ({
    window,
    change: failureFreeRun.summary.changes[0]!,
  }));
  expect(change.inForceFrom).toBe(change.chosenIn + window);
  expect(textOf("calm-after")).toMention(change.chosenIn, window, change.inForceFrom);
});

test("if a change takes effect in the next slot, Kurla proposes there before it knows the members", async () => {
  const rules = { inForceFrom: (slot: number) => slot + 1 };
  const model = shortLogModel({ isDadarJoining: true, slots: 3, window: 2, rules });
  const report = resultText(await verify(model, { phrases: multiPaxosPhrases }));
  expect(report).toContain("Violated: log agreement");
  const step = Number(/(\d+)\. .*Kurla .*proposes “pumps”.* in slot 1/.exec(report)?.[1]);
  expect(report).toMatch(new RegExp(`${step + 1}\\. Kurla .*learns that the members are`));
  expect(report).toMatch(/Dadar receives the request to accept “drains”/);
  expect(report).toMatch(/Bandra receives the request to accept “pumps”.* accepts slot 1/);
});

test("the rules on the page are safe, but not without promises from the new members", async () => {
  expect(await read(({ searchOutcomes }) => searchOutcomes)).toEqual(["held", "violated"]);
  expect(await read(({ replacementRun }) => replacementRun.run.violation)).toBeNull();
});

test("changing inForceFrom to the next slot breaks a window of 4, but not a window of 1", async () => {
  const [output] = await outputsAfterEdits("07-membership-and-reads", {
    suggestedIn: "break-it",
    shownBy: "phase-one-search",
    edits: [{ cell: "membership-rules", replace: "chosenIn + window", by: "chosenIn + 1" }],
  });
  expect(output).toContain("as written: held");
  expect(output).toMatch(/window 4: .* in slot \d+, where .* had already been applied/);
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

test("removing the dead member first keeps a majority alive", async () => {
  const { crashed, violation, members } = await read(({ order }, { whoCrashed }) => ({
    crashed: whoCrashed(order.run.trace),
    violation: order.run.violation,
    members: order.run.states[0]!.replica.members.map((node) => order.run.trace.names[node]),
  }));
  expect(violation).toBeNull();
  expect(crashed).toEqual(["Worli", "Colaba", "Andheri"]);
  expect(members).toEqual(["Bandra", "Kurla", "Andheri", "Dadar", "Worli"]);
});

test("an unreachable new server uses up the tolerance for one crash, unless it is a learner", async () => {
  expect(await read(({ expansions }) => expansions.map(Object.values))).toEqual([
    ["a voter", "no"],
    ["a learner", "yes"],
  ]);
});

test("two single changes give two disjoint majorities", async () => {
  const [second, third] = await read(({ twoChanges }, { whoSent }) =>
    [2, 3].map((term) => whoSent(twoChanges.run.trace, { term })),
  );
  expect(second).toEqual(["Kurla", "Andheri"]);
  expect(third).toEqual(["Bandra", "Dadar", "Colaba"]);
});

test("in the first game, Kurla proposes in slot 2 while slot 1 is still open", async () => {
  const steps = await read(({ bandra }) =>
    bandra.run.trace.events.flatMap((event) => {
      if (event.kind === "send" && event.node === 1 && event.message.kind === "accept")
        return [`proposes ${event.message.slot}`];
      const isApplied = event.kind === "decide" && event.node === 1 && event.decision.kind === "applied";
      return isApplied ? [`applies ${event.decision.slot}`] : [];
    }),
  );
  expect(steps).toContain("proposes 2");
  expect(steps.indexOf("proposes 2")).toBeLessThan(steps.indexOf("applies 1"));
});

test("only Bandra and Colaba have the entry that adds Colaba", async () => {
  const text = await read(({ twoChangesLogs }) => twoChangesLogs.text);
  expect(text.match(/\w+(?=: .*\+ )/g)).toEqual(["Bandra", "Colaba"]);
});

test("a joint quorum intersects every old and every new majority, which need not intersect each other", async () => {
  const counts = await read(({ inUse, disjointQuorums }) =>
    inUse.map(([first, second]) => [first, second, disjointQuorums(first, second).length]),
  );
  expect(counts).toEqual([
    ["old", "new", 2],
    ["old", "joint", 0],
    ["joint", "new", 0],
  ]);
});

test("with any window, both changes take effect one window after their slots", async () => {
  const windows = [1, 3, 6];
  const runs = await rerun(["calm-figure"], knobAt("window", windows), ({ failureFreeRun }) =>
    failureFreeRun.summary.changes.map(({ inForceFrom, chosenIn }) => inForceFrom - chosenIn),
  );
  expect(runs.map(({ result }) => result)).toEqual(windows.map((window) => [window, window]));
});
