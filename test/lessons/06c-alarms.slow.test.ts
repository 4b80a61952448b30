import { seconds } from "paxoslab/core";
import { expect, test } from "vitest";
import { safe } from "./support/goals.ts";
import { runLesson } from "./support/run-lesson.ts";

const { read, textOf, correctChoice } = await runLesson("06c-alarms", {
  "roll-call": safe,
});

test("a new leader is elected when the quorum returns, and its alarm on the distance is then active", async () => {
  const { from, isActive } = await read(({ shrinkingCluster }) => {
    const { metrics, alarms } = shrinkingCluster.run().summary;
    const { node, from } = metrics.leaders.reigns[1]!;
    const isActive = alarms.alarms.some(
      ({ observer, rule, raisedAt, clearedAt }) =>
        observer === node && rule === "distance from quorum" && raisedAt < 5.5e6 && clearedAt! > 6e6,
    );
    return { from, isActive };
  });
  expect(from / 1e6).toBeCloseTo(5, 1);
  expect(isActive).toBe(true);
});

test("the leader loses its quorum for one second", async () => {
  const { name, findings } = await read(({ committee, dangers, leader }) => ({
    name: committee[leader!],
    findings: dangers[leader!]!.findings,
  }));
  expect(findings.map(({ severity }) => severity)).toEqual(["warn", "error", "warn"]);
  expect(textOf("shrinking-why")).toMentionInOrder(name, findings[1]!.at / 1e6, findings[2]!.at / 1e6);
});

test("repeated elections and a lost majority need an engineer", async () => {
  const nights = await read(({ nights }) => nights);
  const urgent = nights
    .filter(({ changes, silence }) => changes > 1 || silence > 1_000_000)
    .map(({ night }) => night);
  expect(correctChoice("ask-nights")).toBe(urgent.join(" and "));
});

test("Thursday's silence lasts from the crashes, two seconds before the end of the data, to that end", async () => {
  const { night, silence } = await read(({ nights }) => nights[3]!);
  expect(night).toBe("Thursday");
  expect(silence).toBeGreaterThanOrEqual(seconds(2));
});

test("with pre-vote, Tuesday's loose cable causes no election", async () => {
  expect(await read(({ tuesdays }) => tuesdays[1])).toMatchObject({
    night: "Tuesday",
    changes: 0,
  });
});

test("the leader's alarm fires after the second loss, and clears when the leader steps down", async () => {
  const alarms = await read(({ spareAlarms, leader }) =>
    spareAlarms.alarms.filter(({ observer }) => observer === leader),
  );
  expect(alarms.map(({ why }) => why)).toEqual(["it no longer asks"]);
  expect(alarms[0]!.raisedAt).toBeLessThan(seconds(3.2));
  expect(alarms[0]!.clearedAt).toBeLessThan(seconds(4.7));
  expect(correctChoice("ask-leader-observer")).toBe(
    "It clears, because there are no more heartbeats to answer.",
  );
});

test("the debug log shows too few promises during the outage, and refusals only after it", async () => {
  const elections = await read(({ elections }) => elections);
  const replies = elections.filter(({ time, from }) => time < 5000 && from !== undefined);
  expect(replies).toMatchObject([{ name: "Dadar", got: 2, needs: 3 }]);
  expect(textOf("debug-log-after")).toContain(replies[0]!.msg);
  expect(elections.filter(({ event }) => event === "refused")).not.toEqual([]);
  expect(elections.at(-1)).toMatchObject({ name: "Andheri", event: "quorum" });
});

test("the metrics are the same with two distant followers down as with none", async () => {
  const dashboard = await read(({ dashboard }) => dashboard);
  const [healthy, nearDown, , farDown, noQuorum] = dashboard;
  expect(farDown).toEqual({ ...healthy, crashed: "Colaba, Dadar" });
  expect(healthy!.succeeded).toBe(healthy!.commands);
  expect(noQuorum!.succeeded).toBe(0);
  expect(correctChoice("ask-quorum-latency")).toBe(
    `${healthy!["mean latency (ms)"]} ms, and then ${nearDown!["mean latency (ms)"]} ms`,
  );
});

test("the median reflects the normal case, and p99 the election", async () => {
  const { mean, p50, p99 } = await read(({ timeToDecide }) => timeToDecide);
  expect(textOf("crash-average-after")).toMentionInOrder(mean / 1000, p50 / 1000, p99 / 1000);
});
