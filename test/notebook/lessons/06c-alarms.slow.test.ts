import { expect, test } from "vitest";
import { runLesson } from "./support/run-lesson.ts";

const { read, textOf, correctChoice } = await runLesson("06c-alarms");

test("a few slow answers pull the mean latency above the 90th percentile", async () => {
  const { p50, p90, mean } = await read(({ timeToDecide }) => timeToDecide);
  expect(mean).toBeGreaterThan(p90);
  expect(correctChoice("average-question")).toBe(`at about ${Math.round(mean / 1000)} ms`);
  expect(textOf("average-question")).toMention(p50 / 1000, mean / 1000, mean / 1000, (mean - p50) / 1000);
});

test("most of the gap after the crash is the election timeout", async () => {
  const { gap, timeout } = await read(({ crash, leaderCrash }) => ({
    gap: crash.summary.gap,
    timeout: leaderCrash.defaults.patience,
  }));
  expect(textOf("gap-after")).toMentionInOrder(gap / 1000, timeout / 1000);
});

test("a 60 % alarm is silent too long with five nodes and fires too early with 227", async () => {
  const [five, many] = await read(({ compareRules, majority, nodes }) =>
    [5, 227].map((size) => compareRules(majority(nodes(size)))),
  );
  expect(five!.find(({ responsive }) => responsive === 3)?.share).toBe("sleeps");
  expect(correctChoice("alarms-question")).toBe("It is silent, and the next failure stops the system.");
  const early = Math.max(
    ...many!.filter(({ share }) => share === "cries wolf").map(({ responsive }) => responsive),
  );
  expect(textOf("alarms-question")).toMention(early, early - 114);
});

test("the leader loses its quorum for one second", async () => {
  const { name, findings } = await read(({ committee, dangers, leader }) => ({
    name: committee[leader!],
    findings: dangers[leader!]!.findings,
  }));
  expect(findings.map(({ severity }) => severity)).toEqual(["warn", "error", "warn"]);
  expect(textOf("shrinking-why")).toMentionInOrder(name, findings[1]!.at / 1e6, findings[2]!.at / 1e6);
});

test("the alarm by distance fires a second earlier, and both clear when the leader steps down", async () => {
  const [byShare, byDistance] = await read(({ judgements }) =>
    judgements.map(({ detections }) => detections[0]!.delay!),
  );
  expect((byShare! - byDistance!) / 1e6).toBeCloseTo(1, 0);
  const reasons = await read(({ alarms, leader }) =>
    alarms.alarms.filter(({ observer }) => observer === leader).map(({ why }) => why),
  );
  expect(new Set(reasons)).toEqual(new Set(["it no longer asks"]));
});
