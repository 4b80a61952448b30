import { expect, test } from "vitest";
import { safeAnd } from "./support/goals.ts";
import { runLesson } from "./support/run-lesson.ts";
import { knobAt } from "./support/settings.ts";

const { read, rerun, textOf, correctChoice } = await runLesson("00b-before-you-start", {
  "leader-turn": safeAnd("Kurla", "answers its client"),
});

test("two friends who each follow the other end up apart", async () => {
  expect(await read(({ evening }) => evening.summary.goesTo)).toEqual(["cinema", "dinner"]);
});

test("the friends meet if Asha decides, until her phone fails and Farhan waits forever", async () => {
  const outcomes = await read(({ twoFriends }) =>
    [false, true].map((isAshaAway) => twoFriends.run({ rule: "Asha decides", isAshaAway }).summary.goesTo),
  );
  expect(outcomes).toEqual([
    ["dinner", "dinner"],
    [null, null],
  ]);
});

test("independent replicas overdraw the account, whereas a leader refuses the second payment", async () => {
  const paid = await read(({ threeCopies, paidIn }) =>
    paidIn(threeCopies.run({ copying: "as it arrives", story: "two payments at once" }).summary),
  );
  const withLeader = await read(
    ({ threeCopies }) =>
      threeCopies.run({ copying: "one leader", story: "two payments at once" }).summary.history,
  );
  expect(textOf("leader-rule")).toMentionInOrder(paid, 500 - paid);
  expect(withLeader).toContainEqual(expect.objectContaining({ result: "refused" }));
});

test("nobody gets an answer while the leader is down", async () => {
  const history = await read(
    ({ threeCopies }) =>
      threeCopies.run({ copying: "one leader", story: "two payments at once", isBandraDown: true }).summary
        .history,
  );
  expect(new Set(history.map(({ returnedAt }) => returnedAt))).toEqual(new Set([null]));
});

test("Andheri reads a different balance under each consistency model", async () => {
  const reads = await read(({ histories }) =>
    histories.map(({ history }) =>
      history.filter((call) => call.returnedAt !== null).find(({ client }) => client === 2)!,
    ),
  );
  const [eventual, causal, strong] = reads.map(({ result }) => Number(result));
  expect(textOf("consistency-after")).toMentionInOrder(
    eventual,
    "eventual",
    causal,
    "causal",
    strong,
    "linearizability",
  );
  expect(textOf("consistency-after")).toMention(reads[2]!.returnedAt - reads[2]!.invokedAt);
});

test("in each drawn run, both updates return before Andheri's first read begins", async () => {
  for (const { history } of await read(({ histories }) => histories)) {
    const first = history.findIndex(({ client }) => client === 2);
    const updates = history.filter(({ operation }) => operation.kind !== "balance");
    expect(updates).toHaveLength(2);
    for (const { returnedAt } of updates) expect(returnedAt).toBeLessThan(history[first]!.invokedAt);
  }
});

test("CAP rules out reads on the minority side while the majority writes", () => {
  expect(correctChoice("ask-cap-claims")).toContain("every replica serves reads.");
});

test("with R + W > N, a later read can still return the older value", async () => {
  const { history, isLinearizable } = await read(({ reading }) => reading.summary);
  const [, asha, farhan] = history
    .filter((call) => call.returnedAt !== null)
    .map(({ result }) => Number(result));
  expect([asha, farhan]).toEqual([380, 500]);
  expect(correctChoice("quorums-question")).toBe("Yes, because his quorum may miss the new value.");
  expect(isLinearizable).toBe(false);
});

test("writing back makes reads linearizable, and R + W = N misses a completed write", async () => {
  const writingBack = await read(
    ({ readWriteQuorums }) => readWriteQuorums.run({ reads: 2, writes: 2, writesBack: true }).summary,
  );
  const oneCopy = await read(
    ({ readWriteQuorums }) => readWriteQuorums.run({ reads: 2, writes: 1, writesBack: false }).summary,
  );
  expect(writingBack.isLinearizable).toBe(true);
  expect(oneCopy.missesFinishedWrite).toBe(true);
});

test("during a partition, one design returns the old balance after the payment, and the other does not answer", async () => {
  const [available, consistent] = await read(({ partitioned }) => partitioned.map(({ history }) => history));
  const paid = { client: 0, result: "paid" };
  expect(available).toMatchObject([paid, { client: 1, result: 500 }]);
  expect(available![0]!.returnedAt).toBeLessThan(available![1]!.invokedAt);
  expect(consistent).toMatchObject([paid, { client: 1, returnedAt: null }]);
});

test("only Bandra's crash leaves the clients of the single leader without a response", async () => {
  const runs = await rerun(["leader-run"], knobAt("Bandra has crashed", [false, true]));
  expect(runs.map(({ shown }) => /Single-leader.*paid/s.test(shown))).toEqual([true, false]);
});

test("at every R and W, overlap protects a completed write, and with writing back the run is linearizable", async () => {
  const settings = [1, 2, 3].flatMap((R) =>
    [1, 2, 3].flatMap((W) => [false, true].map((back) => ({ knobs: { R, W, "readers write back": back } }))),
  );
  const runs = await rerun(["quorums-run"], settings, ({ reading }) => reading.summary);
  for (const [nth, { knobs }] of settings.entries()) {
    const { missesFinishedWrite, isLinearizable } = runs[nth]!.result;
    const overlaps = knobs.R + knobs.W > 3;
    if (overlaps) expect(missesFinishedWrite, JSON.stringify(knobs)).toBe(false);
    if (overlaps && knobs["readers write back"]) expect(isLinearizable, JSON.stringify(knobs)).toBe(true);
    if (missesFinishedWrite) expect(isLinearizable, JSON.stringify(knobs)).toBe(false);
  }
});

test("no rule brings the friends together both with and without Asha's phone", async () => {
  const rules = ["each follows the other", "each insists", "Asha decides", "first in the alphabet"];
  const settings = rules.flatMap((rule) =>
    [false, true].map((fails) => ({ knobs: { rule, "Asha's phone fails": fails } })),
  );
  const runs = await rerun(["friends-run"], settings, ({ evening }) => evening.summary.goesTo);
  const meet = runs.map(({ result: [asha, farhan] }) => asha !== null && asha === farhan);
  expect(meet).toEqual([false, false, false, false, true, false, true, false]);
});
