import { expect, test } from "vitest";
import { runLesson } from "./support/run-lesson.ts";

const { read, textOf, correctChoice } = await runLesson("07b-reads");

test("the two reads are linearizable only if the one that sees the old balance comes first", async () => {
  const [ashaFirst, farhanFirst] = await read(({ checkLinearizability, twoQuestions, accountBook }) =>
    [twoQuestions(25, 50), twoQuestions(50, 25)].map(
      (history) => checkLinearizability(history, accountBook).kind === "linearizable",
    ),
  );
  expect({ ashaFirst, farhanFirst }).toEqual({ ashaFirst: true, farhanFirst: false });
  expect(correctChoice("linearizable-question")).toBe("No.");
});

test("without a lease, the old leader's answers go stale once the new leader has paid", async () => {
  const { stale, payments, reigns } = await read(({ sure, staleIn }) => ({
    stale: staleIn(sure)[0]!,
    payments: sure.summary.payments,
    reigns: sure.summary.reigns,
  }));
  const lastPayment = payments.findLast(({ answeredAt }) => answeredAt <= stale.askedAt)!;
  expect(lastPayment.answeredAt).toBeGreaterThan(reigns[1]!.from);
  expect(correctChoice("no-lease-question")).toBe("as soon as the others have a new leader and have paid");
  expect(textOf("no-lease-after")).toMentionInOrder(
    await read(({ sure }) => sure.trace.names[sure.summary.reigns[1]!.node]),
    stale.amount,
    lastPayment.left,
  );
});

test("a lease counts from the sending of the heartbeat", async () => {
  const until = await read(({ spans }) => spans.find(({ row }) => row.includes("sending"))!.until / 1000);
  expect(correctChoice("lease-question")).toBe(`until ${until.toLocaleString("en")} ms`);
  expect(textOf("lease-question")).toMention(until);
});

test("a slow clock causes stale reads only beyond the assumed drift", async () => {
  const [withinLimit, beyondLimit] = await read(({ staleIn, believed, worse }) => [
    staleIn(believed).length,
    staleIn(worse).length,
  ]);
  expect(withinLimit).toBe(0);
  expect(beyondLimit).toBeGreaterThan(0);
  expect(correctChoice("drift-question")).toBe("Yes. A slow clock ends the lease later.");
  expect(textOf("afternoon-after")).toMention(await read(({ slow }) => slow), beyondLimit);
  expect(textOf("drift-after")).toMention(
    await read(({ bmcStaleRead }) => 100 * bmcStaleRead.defaults.clockDrift),
  );
});

test("random runs find each lease bug, and nothing in the correct lease", async () => {
  const [correct, ...bugs] = await read(({ badNights }) => badNights.map((row) => row["bad nights of 60"]));
  expect(correct).toBe(0);
  expect(Math.min(...bugs)).toBeGreaterThan(0);
  expect(bugs[0], "runs that expose counting from the answer").toBe(1);
});

test("the model checker refutes a lease that is counted from the answer", async () => {
  expect(await read(({ fromHeartbeat }) => fromHeartbeat.outcome.kind)).toBe("held");
  const { clocks, story } = await read(async ({ verify, leaseModel, leaseBugs }) => {
    const { clocks, story } = (await verify(leaseModel(leaseBugs["counted from the answer"])))
      .counterexample!;
    return { clocks, story: story.map(({ at }) => at / 1000) };
  });
  expect(clocks).toContain("slow: Bandra");
  expect(textOf("lease-model-after")).toMentionInOrder(story.at(-2), story.at(-1)! / 1.25);
});

test("a lease read at the leader is free, and the other reads take two or four message delays", async () => {
  const costs = await read(({ costs }) =>
    costs.map(({ summary }) => ({ messages: summary.messagesPerRead, latency: summary.latency.p50 })),
  );
  const [logAtLeader, logElsewhere, , quorum, leaseAtLeader, leaseElsewhere] = costs.map(({ latency }) =>
    Math.round((2 * latency) / costs[0]!.latency),
  );
  expect(costs[4]!.messages).toBe(0);
  expect(textOf("costs-after")).toMentionInOrder(
    logAtLeader,
    logElsewhere,
    leaseAtLeader,
    leaseElsewhere,
    quorum,
  );
});
