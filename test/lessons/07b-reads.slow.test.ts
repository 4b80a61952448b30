import { defaultRules } from "paxoslab/protocols/multi-paxos";
import { expect, test } from "vitest";
import { safeAnd } from "./support/goals.ts";
import { runLesson } from "./support/run-lesson.ts";
import { knobAt } from "./support/settings.ts";
import { outputsAfterEdits } from "./support/suggested-edits.ts";

const { read, rerun, textOf, correctChoice } = await runLesson("07b-reads", {
  "late-yes-turn": safeAnd("Bandra", "answers client 1"),
  "new-leader-turn": safeAnd("Bandra", "answers client 2"),
});

test("the two reads are linearizable only if the one that sees the old balance comes first", async () => {
  const [ashaFirst, farhanFirst] = await read(({ checkLinearizability, twoQuestions, accountBook }) =>
    [twoQuestions(25, 50), twoQuestions(50, 25)].map(
      (history) => checkLinearizability(history, accountBook).kind === "linearizable",
    ),
  );
  expect({ ashaFirst, farhanFirst }).toEqual({ ashaFirst: true, farhanFirst: false });
  expect(correctChoice("linearizable-question")).toBe(
    "No, because Asha misses a payment that Farhan has already seen.",
  );
});

test("without a lease, the old leader's answers go stale once the new leader has paid", async () => {
  const { stale, payments, reigns } = await read(({ withoutLease, staleIn }) => ({
    stale: staleIn(withoutLease)[0]!,
    payments: withoutLease.summary.payments,
    reigns: withoutLease.summary.reigns,
  }));
  const lastPayment = payments.findLast(({ answeredAt }) => answeredAt <= stale.askedAt)!;
  expect(lastPayment.answeredAt).toBeGreaterThan(reigns[1]!.from);
  expect(correctChoice("no-lease-question")).toBe("when the others commit a write");
  expect(textOf("no-lease-after")).toMentionInOrder(
    await read(({ withoutLease }) => withoutLease.trace.names[withoutLease.summary.reigns[1]!.node]),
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
  const [withinLimit, beyondLimit] = await read(({ staleIn, withinBound, beyondBound }) => [
    staleIn(withinBound).length,
    staleIn(beyondBound).length,
  ]);
  expect(withinLimit).toBe(0);
  expect(beyondLimit).toBeGreaterThan(0);
  expect(textOf("afternoon-after")).toMention(await read(({ slow }) => slow), beyondLimit);
  expect(textOf("drift")).toMention(await read(({ bmcStaleRead }) => 100 * bmcStaleRead.defaults.clockDrift));
});

test("the model checker refutes a lease that is counted from the reply", async () => {
  expect(await read(({ fromHeartbeat }) => fromHeartbeat.outcome.kind)).toBe("held");
  const { clocks, times } = await read(({ fromAcknowledgement }) => {
    const { clocks, story } = fromAcknowledgement.counterexample!;
    return { clocks, times: story.map(({ at }) => at / 1000) };
  });
  expect(clocks).toContain("slow: Bandra");
  expect(textOf("lease-model-after")).toMention(times.length);
  const leaseDuration = await read(({ leaseDuration }) => leaseDuration / 1000);
  expect(times.at(-1)! / 1.25, "the time on Bandra's clock").toBeCloseTo(leaseDuration, 1);
});

test("without a margin for drift, even a lease counted from the heartbeat is unsafe", async () => {
  const [output] = await outputsAfterEdits("07b-reads", {
    suggestedIn: "lease-model-after",
    shownBy: "lease-model-run",
    edits: [
      {
        cell: "lease-handlers",
        replace: "maxDrift = 0.25",
        by: "maxDrift = 0",
        describedAs: "`maxDrift` to `0`",
      },
    ],
  });
  expect(output).toContain("Counted from the heartbeat: violated");
});

test("no lease is short enough for a clock that stops", () => {
  expect(defaultRules().leaseLength(200_000, 1)).toBeLessThanOrEqual(0);
  expect(correctChoice("method-question")).toBe("ReadIndex, with a round of heartbeats");
});

test("ReadIndex takes as long as the log, and a lease saves one round trip", async () => {
  const [log, readIndex, lease, quorum] = await read(({ costs }, { meanOf }) =>
    (["log", "ReadIndex", "lease", "quorum"] as const).map((method) =>
      (["leader", "follower"] as const).map((replica) => meanOf(costs, { method, replica }, "latency")),
    ),
  );
  expect({ readIndex, lease, quorum }).toEqual({ readIndex: log, lease: [0, 20], quorum: [20, 20] });
  expect(textOf("costs-after")).toMentionInOrder(log![0], log![1], lease![0], lease![1], quorum![0]);
  expect(
    await read(({ costs }, { meanOf }) => meanOf(costs, { method: "lease", replica: "leader" }, "messages")),
  ).toBe(0);
});

test("ReadIndex writes nothing to disk, unlike a read through the log", async () => {
  const [readIndex, log] = await read(({ clusterFor, simulate, readAt }) =>
    ["ReadIndex", "log"].map((by) => {
      const request = { kind: "read", by, client: 0, sequence: 0, command: 0 };
      const schedule = [{ at: readAt, action: { kind: "request", node: 0, request } } as const];
      const { trace } = simulate({ ...clusterFor(by), seed: 1, schedule, untilTime: 2 * readAt });
      return trace.events.filter(({ kind, at }) => kind === "persist" && at >= readAt).length;
    }),
  );
  expect(readIndex).toBe(0);
  expect(log).toBeGreaterThanOrEqual(3);
});

test("the slower Bandra's clock, the more reads are stale", async () => {
  const runs = await rerun(
    ["afternoons"],
    knobAt("Bandra's clock is slow by", [10, 45, 60, 75]),
    ({ staleIn, beyondBound }) => staleIn(beyondBound).length,
  );
  const stale = runs.map(({ result }) => result);
  expect(stale).toEqual(stale.toSorted((a, b) => a - b));
  expect(stale[0]).toBeLessThan(stale.at(-1)!);
});
