import { milliseconds, nodes } from "paxoslab/core";
import { fastPaxos, fastPaxosQuorums, type FastPaxos } from "paxoslab/protocols/fast-paxos";
import { contention, nearAndFar } from "../../src/course/scenarios/index.ts";
import { uncheckedSizes } from "../../src/protocols/fast-paxos/index.ts";
import { smallestFastQuorum } from "../../src/protocols/fast-paxos/quorums.ts";
import { crash } from "paxoslab/scenarios";
import { steadyNetwork } from "paxoslab/lessons";
import { at, simulate } from "paxoslab/sim";
import { expect, test } from "vitest";
import { decides, safe } from "./support/goals.ts";
import { runLesson } from "./support/run-lesson.ts";
import { knobAt } from "./support/settings.ts";
import { expectEdits, outputsAfterEdits } from "./support/suggested-edits.ts";

const { read, rerun, textOf, correctChoice } = await runLesson("08-fast-paxos", {
  "second-value-game": safe,
  "recovery-game": decides("the Mayor"),
});

test("the challenge states its goals, and about what the lesson's class achieves", async () => {
  const scores = await read(({ attempt }) => attempt.scores);
  for (const { max } of scores) expect(textOf("challenge-goal")).toMention(max);
  expect(scores[1]!.value! / 100).toBeCloseTo(1, 1);
  expect(textOf("challenge-goal")).toContain("about 100 ms");
});

test("the Mayor's sheet leaves only the drains, and the collision's sheet has a fast round that cannot win", async () => {
  const [mayors, collision] = await read(({ mayorsSheet, collisionSheet }) => [
    mayorsSheet.text,
    collisionSheet.text,
  ]);
  expect(mayors).toMatch(/may have won, with only drains.*must propose drains/s);
  expect(collision).toMatch(/round 1 .*cannot win.*round 2 .*chosen/s);
});

test("a classic round takes three message delays, a fast one two, and a collision four", async () => {
  const [classic, fast, collided] = await read(({ classicAlone, alone, collided }) =>
    [classicAlone, alone, collided].map(({ summary }) => summary.delays),
  );
  expect([classic, fast, collided]).toEqual([3, 2, 4]);
  expect(textOf("one-hop")).toMentionInOrder(classic, fast);
  expect(textOf("bet")).toMention(collided);
  expect(await read(({ collided }) => collided.summary.votes)).toEqual({ drains: 3, pumps: 2 });
});

test("a lone client learns the decision after two delays, although the Mayor has crashed", () => {
  const [mayor, desai, start] = [5, 6, milliseconds(100)];
  const roles = { quorums: fastPaxosQuorums(nodes(5)), coordinators: [mayor], learners: [mayor, desai] };
  const { decisions } = simulate<FastPaxos<string>>({
    protocol: fastPaxos<string>(roles),
    nodes: 7,
    seed: 1,
    network: steadyNetwork,
    untilTime: milliseconds(200),
    schedule: [
      crash(mayor, milliseconds(90)),
      at<FastPaxos<string>>(start, {
        kind: "request",
        node: desai,
        request: { kind: "propose", value: "drains" },
      }),
    ],
  });
  expect(decisions).toMatchObject([{ node: desai, at: start + milliseconds(20) }]);
  expect(correctChoice("ask-after-any")).toBe("Desai learns after two delays that the drains are chosen.");
});

test("with fast quorums of three, a Mayor who follows the most votes overturns the pumps", async () => {
  const [mixed, overturned] = await read(({ mixedSheet, overturnedSheet }) => [
    mixedSheet.text,
    overturnedSheet.text,
  ]);
  expect(mixed).toMatch(/voted for drains.*chosen pumps/);
  expect(overturned).toMatch(/chosen pumps.*chosen drains/s);
});

test("the same three reports leave two candidates under majorities, and one if a value needs four votes", () => {
  const voters = Object.entries({ drains: [0, 1], pumps: [2] });
  const candidates = [3, 4].map((fast) => {
    const quorums = uncheckedSizes(nodes(5), { phase1: 3, classic: 3, fast });
    return voters.flatMap(([value, heard]) => (quorums.isFastQuorum([...heard, 3, 4]) ? value : []));
  });
  expect(candidates).toEqual([["drains", "pumps"], ["drains"]]);
  expect(correctChoice("ask-split-reports")).toBe("Neither, because each may already be chosen.");
});

test("in the Mayor's game, the silent acceptors have voted for the drains, which are chosen", async () => {
  const voters = await read(({ halfHeard }, { whoSent }) =>
    whoSent(halfHeard.trace, { kind: "2b", round: 1, value: "drains" }),
  );
  expect(voters.toSorted()).toEqual(["Bandra", "Colaba", "Dadar", "Kurla"]);
});

test("a fast quorum is three quarters of the acceptors, rounded up", () => {
  const least = (count: number) => smallestFastQuorum(count, Math.floor(count / 2) + 1);
  for (let count = 3; count <= 30; count++) expect(least(count)).toBe(Math.ceil(0.75 * count));
  expect(textOf("three-quarters")).toMentionInOrder(least(5), 5, least(7), 7);
});

test("a lone vote in a fast round fails O4, but may hide a value chosen in a classic round", async () => {
  const found = await read(({ FastPaxos }) => {
    const coordinator = new FastPaxos({ n: 5 } as never);
    const vote = { ballot: { round: 3, node: 5 }, value: "drains" };
    coordinator.reports = new Map([vote, null, null].entries());
    return coordinator.valueToPropose();
  });
  const quorums = fastPaxosQuorums(nodes(5));
  expect([quorums.isFastQuorum([0, 3, 4]), quorums.isClassicQuorum([0, 3, 4]), found]).toEqual([
    false,
    true,
    "drains",
  ]);
  expect(correctChoice("ask-lone-vote")).toBe(
    "No, because the drains may have been chosen in an earlier, classic round.",
  );
});

test("fast rounds win when proposals are far apart, and lose under contention", async () => {
  const [apart, close] = await read(({ sweep }, { meanOf }) =>
    [32, 0.25].map(
      (gap) =>
        meanOf(sweep, { rounds: "classic", gap }, "time") - meanOf(sweep, { rounds: "fast", gap }, "time"),
    ),
  );
  expect(apart! / 10, "message delays saved").toBeCloseTo(1, 0);
  expect(close).toBeLessThan(0);
});

test("the lines cross roughly where half of the rounds collide", async () => {
  const points = await read(({ sweep }, { meanOf }) =>
    [0.25, 0.5, 1, 2, 4, 8, 16, 32].map((gap) => {
      const fast = { rounds: "fast", gap } as const;
      const isSlower = meanOf(sweep, fast, "time") > meanOf(sweep, { rounds: "classic", gap }, "time");
      return { isSlower, collided: meanOf(sweep, fast, "collided") };
    }),
  );
  for (const { isSlower, collided } of points.filter(({ collided }) => Math.abs(collided - 50) > 10))
    expect(isSlower).toBe(collided > 50);
});

test("uncoordinated recovery can be added to the experiment", async () => {
  const [output] = await outputsAfterEdits("08-fast-paxos", {
    suggestedIn: "uncoordinated",
    shownBy: "contention-experiment",
    edits: [
      {
        cell: "contention-setup",
        replace: 'fast: { recovery: "coordinated" }',
        by: 'fast: { recovery: "coordinated" }, uncoordinated: { recovery: "uncoordinated" }',
        describedAs: '`uncoordinated: { recovery: "uncoordinated" }`',
      },
    ],
  });
  expect(output).toContain("time to decide (ms), uncoordinated");
});

test("uncoordinated recovery settles a collision after three delays", () => {
  const { delays } = contention.run({
    between: nearAndFar(8_000, 10_000),
    recovery: "uncoordinated",
  }).summary;
  expect(textOf("uncoordinated")).toMentionInOrder(delays, 4);
});

test("a Mayor who counts only the votes that he has seen decides two values", async () => {
  await expectEdits("08-fast-paxos", {
    suggestedIn: "seen-votes-only",
    shownBy: "listing-check",
    edits: [
      {
        cell: "listing",
        replace: "+ silent",
        by: "",
        shows: /Violated: agreement.*decided "pumps" after "drains"/,
      },
    ],
  });
});

test("fast rounds win without collisions and lose with them, until two acceptors are distant and they always lose", async () => {
  const charts = await rerun(
    ["contention-experiment"],
    knobAt("distant acceptors", [0, 1, 2]),
    ({ sweep }, { meanOf }) =>
      [0.25, 32].map((gap) =>
        meanOf(sweep, { rounds: "fast", gap }, "time") < meanOf(sweep, { rounds: "classic", gap }, "time")
          ? "fast"
          : "classic",
      ),
  );
  expect(charts.map(({ result }) => result)).toEqual([
    ["classic", "fast"],
    ["classic", "fast"],
    ["classic", "classic"],
  ]);
  expect(charts.map(({ shown }) => shown.includes("Collisions cancel"))).toEqual([true, true, false]);
});
