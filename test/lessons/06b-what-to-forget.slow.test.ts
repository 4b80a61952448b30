import { expect, test } from "vitest";
import { safeAnd } from "./support/goals.ts";
import { runLesson } from "./support/run-lesson.ts";

const { read, textOf, correctChoice } = await runLesson("06b-what-to-forget", {
  "late-ward": safeAnd("Andheri", "answers client 7"),
  "unheard-votes": safeAnd("Kurla", "answers client 5"),
});

test("a follower catches up by state transfer after a long outage", async () => {
  expect(
    await read(({ outage, replicatedBank }) => outage(replicatedBank(40), 100, 1).states[2]?.replica.next),
  ).toBe(100);
});

test("a node compacts its log only up to the snapshot before the latest one", async () => {
  const kept = await read(({ outage, replicatedBank }) =>
    [119, 120].map((slots) => slots - outage(replicatedBank(40), slots, 1).states[0]!.logStart),
  );
  expect(kept).toEqual([79, 40]);
});

test("a snapshot without sessions makes only the new leader pay twice", async () => {
  expect(await read(({ afterRetry }) => afterRetry.map(Object.values))).toEqual([
    ["with sessions", 50, 50],
    ["without sessions", 50, 100],
  ]);
  expect(correctChoice("ask-snapshot-sessions")).toBe(
    "The leader alone, because each replica checks for itself.",
  );
});

test("the failover of the exercise keeps all five payments if nothing is deleted", async () => {
  const { paid, left } = await read(({ bmcUnheardPayments }) => bmcUnheardPayments.run().summary);
  expect(new Set(left).size).toBe(1);
  expect(textOf("compressed-after")).toMentionInOrder(paid, left[0]);
});

test("a promise without its snapshot makes the new leader propose no-ops in chosen slots", async () => {
  const [complete, stripped] = await read(({ takeover, reportFrom, omitsSnapshot, andheri }) =>
    [reportFrom, omitsSnapshot].map((report) =>
      takeover(report).trace.events.flatMap((event) =>
        event.kind === "send" &&
        event.node === andheri &&
        event.message.kind === "accept" &&
        event.message.value.kind !== "commands"
          ? event.message.slot
          : [],
      ),
    ),
  );
  expect(await read(({ afterTakeover }) => afterTakeover.map(Object.values))).toEqual([
    ["with the snapshot", 450, 450],
    ["without the snapshot", 450, 150],
  ]);
  expect(complete).toEqual([]);
  expect(new Set(stripped)).toEqual(new Set([0, 1, 2, 3, 4, 5]));
  expect(correctChoice("ask-compacted-promise")).toBe(
    "The log can fork, because the leader takes slots 0 to 5 for gaps.",
  );
});

test("Kurla has compacted slots 0 to 5, and acknowledges the no-ops in them", async () => {
  const { logStart, acknowledged } = await read(({ takeover, omitsSnapshot, andheri }) => {
    const { states, trace } = takeover(omitsSnapshot);
    return {
      logStart: states[1]!.logStart,
      acknowledged: trace.events.flatMap((event) =>
        event.kind === "send" && event.node === 1 && event.to === andheri && event.message.kind === "accepted"
          ? event.message.slot
          : [],
      ),
    };
  });
  expect(logStart).toBe(6);
  expect(acknowledged).toEqual(expect.arrayContaining([0, 1, 2, 3, 4, 5]));
});
