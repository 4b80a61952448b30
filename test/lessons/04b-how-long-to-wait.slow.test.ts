import { expect, test } from "vitest";
import { decides } from "./support/goals.ts";
import { runLesson } from "./support/run-lesson.ts";
import { editedTo, knobAt } from "./support/settings.ts";

const { read, rerun, textOf, correctChoice } = await runLesson("04b-how-long-to-wait", {
  "silence-you": decides("Bandra"),
});

test("one phase takes 20 ms", async () => {
  const phase = await read(({ phaseDuration }) => phaseDuration / 1000);
  expect(textOf("wait-title")).toMention(phase / 2, phase);
});

test("a proposer whose timeout is shorter than a phase never decides", async () => {
  const decisions = await read(
    ({ committeeRun, propose, steadyNetwork, after, seconds }) =>
      committeeRun([propose(0, "drains")], {
        wards: 3,
        network: steadyNetwork,
        untilTime: seconds(2),
        retry: { patience: () => after(15), backoff: () => after(10) },
      }).decisions,
  );
  expect(decisions).toEqual([]);
});

test("a fixed wait ends the duel if it is longer than the gap", async () => {
  const ends = await read(({ duelWith, retryAfterFixedDelay, milliseconds }) =>
    [1, 9, 10, 11, 12, 20].map(
      (wait) => duelWith(retryAfterFixedDelay(milliseconds(wait))).decidedAt !== null,
    ),
  );
  expect(ends).toEqual([false, false, false, true, true, true]);
  expect(correctChoice("ask-map")).toBe("Yes, because Kurla's *accept* leaves before Bandra retries.");
});

test("at every setting of the slider that ends the duel, the chart shows Kurla's first ballot succeeding", async () => {
  const winners = await read(({ spansOf, duelWith, retryAfterFixedDelay, milliseconds }) =>
    [11, 13, 15, 17, 19, 21].map((wait) =>
      spansOf(duelWith(retryAfterFixedDelay(milliseconds(wait))))
        .filter(({ kind }) => kind === "phase 2 succeeds")
        .map(({ row, from }) => `${row} at ${from / 1000} ms`),
    ),
  );
  for (const winner of winners) expect(winner).toEqual(["Kurla at 30.5 ms"]);
});

test("equal waits preserve the gap", async () => {
  const { gap, starts } = await read(({ duelWith, retryAfterFixedDelay, gap, milliseconds }) => ({
    gap,
    starts: duelWith(retryAfterFixedDelay(milliseconds(9))).starts,
  }));
  const [bandra, kurla] = starts;
  expect(kurla!.length).toBeGreaterThan(30);
  expect(new Set(kurla!.map((start, round) => start - bandra![round]!))).toEqual(new Set([gap]));
});

test("a fixed wait of one phase ends the duel at any gap", async () => {
  const decided = await read(({ bmcDuel, retryAfterFixedDelay, phaseDuration, milliseconds }) =>
    Array.from(
      { length: 23 },
      (_, gap) =>
        bmcDuel.run({ strategy: retryAfterFixedDelay(phaseDuration), apart: milliseconds(gap + 0.5) }).summary
          .decided,
    ),
  );
  expect(decided).not.toContain(null);
});

test("with jitter, all of a thousand duels end", async () => {
  const undecided = await read(({ bmcDuel, jitter, gap }) =>
    Array.from({ length: 1000 }, (_, seed) => seed).filter(
      (seed) => bmcDuel.run({ strategy: jitter, apart: gap, seed, trace: "off" }).summary.decided === null,
    ),
  );
  expect(undecided).toEqual([]);
  expect(correctChoice("ask-dice-run")).toBe("All, because unequal waits keep moving the gap.");
});

test("in the drawn run, Kurla gets through when Bandra's wait exceeds the gap of the fourth round", async () => {
  const { starts, decidedAt } = await read(({ duelWith, jitter }) => duelWith(jitter, 6));
  const [bandra, kurla] = starts.map((times) => times.map((time) => time / 1000));
  expect(decidedAt! / 1000).toBeCloseTo(kurla![3]! + 40);
  expect(textOf("backoff-experiment-intro")).toMentionInOrder(
    kurla![3]! - bandra![3]!,
    bandra![4]! - bandra![3]! - 20,
  );
});

test("jitter alone copes with two proposers but not with five, and with doubling every duel ends", async () => {
  const [random, doubling] = await read(({ crowds }, { meanOf }) =>
    ["random", "random and doubling"].map((policy) =>
      crowds.parameters.proposers.map((proposers) => meanOf(crowds, { proposers, policy }, "ended")),
    ),
  );
  expect([random![0], random!.at(-1)]).toEqual([100, 0]);
  expect(doubling).toEqual([100, 100, 100, 100]);
});

test("doubling without jitter ends the duel, unless its cap is too low", async () => {
  const ends = await read(({ duelWith, retryWithDoublingDelay, milliseconds }) =>
    [9, 1000].map(
      (cap) => duelWith(retryWithDoublingDelay(milliseconds(1), milliseconds(cap))).decidedAt !== null,
    ),
  );
  expect(ends).toEqual([false, true]);
});

test("the chart shows a success exactly if the wait is longer than the gap", async () => {
  const runs = await rerun(["lockstep"], knobAt("wait after a nack", [1, 9, 11, 21]));
  expect(runs.map(({ shown }) => shown.includes("phase 2 succeeds"))).toEqual([false, false, true, true]);
});

test("with jitter, the chart shows a success for every seed of the slider", async () => {
  const seeds = Array.from({ length: 20 }, (_, nth) => nth + 1);
  for (const { shown } of await rerun(["jitter-duel"], knobAt("seed", seeds)))
    expect(shown).toContain("phase 2 succeeds");
});

test("doubling ends every duel from a much shorter or longer first wait too", async () => {
  const doubling = (ms: number) => `retryWithDoublingDelay(milliseconds(${ms}))`;
  const charts = await rerun(
    ["crowd-experiment", "crowd-chart"],
    editedTo(doubling(9), [1, 50].map(doubling)),
    ({ crowds }, { meanOf }) =>
      [2, 5].map((proposers) => meanOf(crowds, { proposers, policy: "random and doubling" }, "ended")),
  );
  expect(charts.flatMap(({ result }) => result)).toEqual([100, 100, 100, 100]);
});
