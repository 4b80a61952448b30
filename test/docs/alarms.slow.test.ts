import { readFile } from "node:fs/promises";
import { describe, expect, it } from "vitest";
import { catalogue, runSweep } from "../../src/experiments/sweeps/index.ts";
import { bmcStaleRead } from "../../src/course/scenarios/index.ts";

const page = await readFile(new URL("../../docs/alarms.md", import.meta.url), "utf8");

/** The numbers in the row of this alarm: what a healthy cluster shows, and the threshold. */
function rowOf(alarm: string): readonly number[] {
  const row = page.split("\n").find((line) => line.startsWith(`| [${alarm}]`))!;
  const cells = row.split("|").slice(2, 4);
  return cells.map((cell) => Number(/[\d,]+/.exec(cell)![0].replaceAll(",", "")));
}

const sweeps = new Map<string, ReturnType<typeof runSweep>>();

/** What all runs of the experiment measured. A sweep takes seconds and has every measure, so each runs once. */
function measured(
  name: string,
  measure: string,
  set: Readonly<Record<string, readonly (string | number)[]>>,
) {
  const experiment = catalogue.find((one) => one.name === name)!;
  const key = JSON.stringify([name, set]);
  if (!sweeps.has(key)) sweeps.set(key, runSweep(experiment, { set }));
  return sweeps.get(key)!.runs.map((run) => ("measures" in run ? Math.round(run.measures[measure]!) : NaN));
}

const healthy = ["nothing fails", "a follower fails", "the leader fails"];

describe("the thresholds in docs/alarms.md", () => {
  it.each([
    ["Silence", "silence", "a majority fails"],
    ["Leader changes", "changes", "a bad cable"],
  ])("the threshold of “%s” separates healthy runs from failures", (alarm, measure, failure) => {
    const [most, threshold] = rowOf(alarm);
    expect(Math.max(...measured("alarm-signals", measure, { situation: healthy }))).toBe(most);
    expect(threshold).toBeGreaterThan(most!);
    const least = Math.min(...measured("alarm-signals", measure, { situation: [failure] }));
    expect(threshold).toBeLessThanOrEqual(least);
  });

  it("a flaky link stays below the threshold for silence", () => {
    const [, threshold] = rowOf("Silence");
    const most = Math.max(...measured("alarm-signals", "silence", { situation: ["a bad cable"] }));
    expect(most).toBeLessThan(threshold!);
  });

  it("the alarm on spare members fires within the stated delay, in runs that the 60% rule misses", () => {
    const five = (rule: string) => ({ nodes: [5], rule: [rule] });
    const slowest = Math.max(...measured("alarms", "delay", five("distance from quorum")));
    expect(page).toContain(` ${slowest} ms`);
    expect(new Set(measured("alarms", "missed", five("distance from quorum")))).toEqual(new Set([0]));
    expect(measured("alarms", "missed", five("fewer than 60 % answer"))).toEqual(Array(20).fill(100));
  });

  it("the allowed clock error and the first stale read match the lease scenario", () => {
    const [allowed] = rowOf("Clock error");
    expect(allowed).toBe(100 * bmcStaleRead.defaults.clockDrift);
    const slow = [5, 10, 20, 30, 40, 50, 60];
    const first = slow.find((percent) =>
      bmcStaleRead.run({ bandraClock: 1 - percent / 100 }).summary.answers.some(({ isStale }) => isStale),
    );
    expect(page).toContain(` ${first}%`);
  });
});
