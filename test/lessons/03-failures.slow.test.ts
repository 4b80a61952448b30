import { whoSent } from "paxoslab/sim";
import { expect, test } from "vitest";
import { powerCut, restartedProposer, strangeEvening } from "../../src/course/scenarios/index.ts";
import { decides, safe } from "./support/goals.ts";
import { runLesson } from "./support/run-lesson.ts";
import { editedTo } from "./support/settings.ts";
import { expectEdits } from "./support/suggested-edits.ts";

const { read, rerun, textOf, correctChoice } = await runLesson("03-failures", {
  "proposer-restart-you": decides("Bandra"),
  "speak-you": safe,
});

test("the sheet marks the vote that Kurla casts after forgetting its promise", async () => {
  expect(await read(({ forgottenSheet }) => forgottenSheet.text)).toMatch(
    /Kurla: [^;]*restarted after promising 1:2/,
  );
});

test("a forgotten vote and a reused ballot each let two values be chosen", async () => {
  const chosen = await read(({ amnesia, reused }, { chosenIn }) =>
    [amnesia, reused].map(({ trace }) => chosenIn(trace).map(({ value }) => value)),
  );
  expect(chosen).toEqual([
    ["drains", "pumps"],
    ["drains", "pumps"],
  ]);
});

test("Kurla has not voted when it crashes, and its forgotten promise lets two values be chosen", async () => {
  const { events, chosen, voters } = await read(({ forgotten }, { chosenIn, whoSent }) => ({
    events: forgotten.trace.events,
    chosen: chosenIn(forgotten.trace).map(({ value }) => value),
    voters: ["drains", "pumps"].map((value) =>
      whoSent(forgotten.trace, { kind: "accepted", value }).toSorted(),
    ),
  }));
  const beforeCrash = events.slice(
    0,
    events.findIndex(({ kind }) => kind === "crash"),
  );
  const sent = beforeCrash.flatMap((event) =>
    event.kind === "send" && event.node === 1 ? [event.message.kind] : [],
  );
  expect(sent).toEqual(["promise", "promise"]);
  expect(chosen).toEqual(["drains", "pumps"]);
  expect(voters).toEqual([
    ["Bandra", "Kurla"],
    ["Andheri", "Bandra"],
  ]);
  expect(correctChoice("ask-votes-enough")).toBe("Yes, because it may now vote against its old promise.");
});

test("a proposer may send accept and then crash before its own vote is written", () => {
  const { trace, violation } = restartedProposer();
  const ballot = { round: 1, node: 0 };
  expect(whoSent(trace, { kind: "accept", ballot })).toEqual(["Bandra"]);
  expect(whoSent(trace, { kind: "accepted", ballot })).not.toContain("Bandra");
  expect(violation).toBeNull();
});

test("a power cut is harmless unless the disk goes back to a time before the promise", () => {
  const isSafe = (["kept", "lost"] as const).map((disk) => powerCut({ disk }).violation === null);
  expect(isSafe).toEqual([true, false]);
  expect(correctChoice("ask-which-incident")).toBe(
    "One node's disk is restored from a backup that is a minute old.",
  );
});

test("in the riddle, Kurla is the only acceptor that votes for both values", () => {
  const [drains, pumps] = ["drains", "pumps"].map((value) =>
    whoSent(strangeEvening().trace, { kind: "accepted", value }),
  );
  const both = drains!.filter((node) => pumps!.includes(node));
  expect(both).toHaveLength(1);
  expect(textOf("riddle-after")).toMention(both[0]);
});

test("a promise that is sent before it is saved lets two values be chosen", async () => {
  const [save, send] = [
    " Q: this.save();",
    '    this.send(from, "promise", { ballot, accepted: this.accepted });',
  ];
  const edit = { cell: "listing", replace: `${save}\n${send}`, by: `${send}\n${save}` };
  await expectEdits("03-failures", {
    suggestedIn: "reply-first",
    shownBy: "listing-check",
    edits: [
      {
        ...edit,
        describedAs: "move line Q below the `send`",
        shows: /Violated: at most one value is chosen/,
      },
    ],
  });
});

test("the challenge states its goals, and about what the lesson's class achieves", async () => {
  const scores = await read(({ attempt }) => attempt.scores);
  for (const { max } of scores) expect(textOf("challenge")).toMention(max);
  expect(scores[0]!.value! / 150).toBeCloseTo(1, 1);
  expect(textOf("challenge")).toContain("about 150 ms");
});

test("the forgetful acceptor seldom fails after a short outage, and never after a long one", async () => {
  const [correct, forgetful] = await read(({ outages }, { meanOf }) =>
    (["writes promises and votes", "writes only votes"] as const).map((acceptor) =>
      [1, 10, 100].map((downtime) => meanOf(outages, { acceptor, downtime }, "unsafe")),
    ),
  );
  expect(correct).toEqual([0, 0, 0]);
  expect(forgetful![0]).toBeGreaterThan(forgetful![1]!);
  expect(forgetful![0]).toBeLessThan(5);
  expect(forgetful![2]).toBe(0);
});

test("on a faster and a slower network too, only the forgetful acceptor fails, and least after the longest outage", async () => {
  const settings = editedTo("mean: milliseconds(9)", ["mean: milliseconds(4)", "mean: milliseconds(20)"]);
  const charts = await rerun(["downtime-setup", "downtime-experiment"], settings, ({ outages }, { meanOf }) =>
    outages.parameters.acceptor.map((acceptor) =>
      [1, 100].map((downtime) => meanOf(outages, { acceptor, downtime }, "unsafe")),
    ),
  );
  for (const {
    result: [correct, forgetful],
  } of charts) {
    expect(correct).toEqual([0, 0]);
    expect(forgetful![0]).toBeGreaterThan(forgetful![1]!);
  }
});
