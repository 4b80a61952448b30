import { describe, expect, test } from "vitest";
import { flightsOf, spaceTime } from "../../../src/figures/index.ts";
import { bmcSplit } from "../../support/fixtures/scenarios/paxos/meeting.ts";
import { corporation, wardOf } from "../support/runs.ts";
import { countOf, texts, tips } from "../support/svg.ts";

describe("spaceTime with 227 nodes and groupBy", () => {
  const { trace } = corporation();
  const { svg, alt } = spaceTime(trace, { groupBy: (node) => wardOf(node) });

  test("the main groups get a lane each, and the others share one", () => {
    const lanes = texts(svg, "name");
    expect(lanes).toHaveLength(10);
    expect(lanes).toEqual(expect.arrayContaining(["Kurla", "Dadar", "Bandra"]));
    expect(lanes.at(-1)).toBe("7 others");
    expect(alt).toContain("227 nodes in 16 groups");
  });

  test("every group gets a lane if `lanes` is large enough", () => {
    const whole = spaceTime(trace, { groupBy: (node) => wardOf(node), lanes: 16 });
    expect(texts(whole.svg, "name")).toHaveLength(16);
  });

  test("every message is in exactly one band", () => {
    const counts = tips(svg).flatMap((tip) => /^[\w ]+ → [\w ,]+: (\d+) /.exec(tip)?.[1] ?? []);
    const bundled = counts.reduce((sum, count) => sum + Number(count), 0);
    expect(bundled).toBe(flightsOf(trace).length);
    expect(countOf(svg, "m")).toBe(counts.length);
  });

  test("a band's tooltip shows its endpoints, message count, kind and latency", () => {
    expect(tips(svg)).toContainEqual(
      expect.stringMatching(
        /^Dadar → Kurla: \d+ promise at ballot 1:2\nsent at .* to .*\ndelivered after .* to .*$/,
      ),
    );
  });

  test("messages that are lost at the same moment are counted at one cross", () => {
    expect(tips(svg)).toContainEqual(
      expect.stringMatching(/^Kurla → Bandra: 15 accept .*\ndropped by a partition/),
    );
    expect(texts(svg, "tally")).toContain("16");
  });

  test("crosses of lost messages and their counts do not overlap", () => {
    const losses = /<g class="losses">.*?<\/g>/s.exec(svg)?.[0] ?? "";
    const crosses = [...losses.matchAll(/class="cross" d="M([\d.]+) ([\d.]+)/g)].map(([, x, y]) => ({
      x: Number(x),
      y: Number(y),
    }));
    expect(crosses.length).toBeGreaterThan(10);
    const near = crosses.filter((one) =>
      crosses.some((other) => other !== one && other.y === one.y && Math.abs(other.x - one.x) < 18),
    );
    expect(near).toEqual([]);
  });

  test("each lane shows how many of its nodes accepted", () => {
    expect(texts(svg, "note")).toEqual(expect.arrayContaining(["15 nodes", "0 of 15", "15 of 15"]));
  });

  test("the drawing is small enough for a notebook", () => {
    expect(svg.length).toBeLessThan(200_000);
  });
});

test("a grouped spaceTime keeps a proposal's label clear of the counts of lost messages", () => {
  const sideOf = (corporator: number): string => (corporator < 114 ? "the 114" : "the 113");
  const { svg } = spaceTime(bmcSplit.run().trace, { groupBy: sideOf, scale: "compressed" });
  const baselines = (pattern: RegExp): readonly number[] =>
    [...svg.matchAll(pattern)].map(([, y]) => Number(y));
  const [proposal] = baselines(/y="([\d.]+)">wants ₹300 crore/g);
  const counts = baselines(/class="tally halo"[^>]* y="([\d.]+)"/g);
  expect(counts.length).toBeGreaterThan(3);
  expect(counts.filter((y) => Math.abs(y - proposal!) < 11)).toEqual([]);
});
