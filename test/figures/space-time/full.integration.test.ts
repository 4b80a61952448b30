import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { milliseconds } from "../../../src/protocols/core/index.ts";
import { fastPaxosLabels, flightsOf, spaceTime } from "../../../src/figures/index.ts";
import { carriedValue } from "../../../src/figures/words.ts";
import { contention, nearAndFar } from "../../../src/course/scenarios/index.ts";
import { calm, drains, lateAndheri, troubled } from "../support/runs.ts";
import { countOf, texts, tips } from "../support/svg.ts";
import { traceOf, traces } from "../support/trace-builder.ts";
import { always } from "../../support/always.ts";

describe("spaceTime arrows", () => {
  test("every transmission has an arrow, and every loss a cross", async () => {
    await always(
      fc.property(traces, ({ trace }) => {
        const { svg } = spaceTime(trace);
        const flights = flightsOf(trace);
        const lost = flights.filter(({ end }) => end.kind === "dropped").length;
        expect(countOf(svg, "m")).toBe(flights.length);
        expect(countOf(svg, "lost")).toBe(lost);
        expect(countOf(svg, "cross")).toBe(2 * lost);
      }),
      40,
    );
  });

  test("a tooltip shows the message, its sender and receiver, and its times", () => {
    const [first] = tips(spaceTime(calm().trace, { filter: ({ from, to }) => from !== to }).svg);
    expect(first).toMatch(
      /^prepare 1:0\nBandra → (Andheri|Kurla)\nballot 1:0: round 1 of Bandra\nsent at 0 µs\ndelivered at .* ms, after .* ms$/,
    );
  });

  test("the tooltip of a lost message gives the reason", () => {
    const fate = { kind: "dropped", after: 0, why: "partition" } as const;
    const { svg } = spaceTime(traceOf(["a", "b"], [{ at: 0, from: 0, to: 1, kind: "accept", fate }]));
    expect(tips(svg)[0]).toContain("dropped by a partition at 0 µs");
  });

  test("replies are dashed, so that they differ from requests by more than colour", () => {
    const { svg } = spaceTime(calm().trace);
    expect(svg).toContain(".m.answer .line{stroke-dasharray");
    const promises = flightsOf(calm().trace).filter(({ kind }) => kind === "promise" || kind === "accepted");
    expect(countOf(svg, "answer")).toBe(promises.length);
  });
});

describe("spaceTime coloured by value", () => {
  const { trace } = calm();
  const { svg } = spaceTime(trace, {
    colourBy: "value",
    milestones: [{ at: milliseconds(5), words: "drains chosen" }],
  });

  test("a message has the colour of the value that it carries", () => {
    const carriers = flightsOf(trace).filter(({ kind }) => kind === "accept" || kind === "accepted");
    expect(countOf(svg, "value0")).toBeGreaterThanOrEqual(carriers.length);
    expect(countOf(svg, "phase1")).toBe(0);
  });

  test("is the default if several values are proposed", () => {
    const between = nearAndFar(milliseconds(8), milliseconds(10));
    const collision = contention.run({ between, recovery: "coordinated" }).trace;
    const drawn = spaceTime(collision, fastPaxosLabels).svg;
    const carriers = flightsOf(collision).filter(({ message }) => carriedValue(message) !== undefined);
    expect(new Set(carriers.map(({ kind }) => kind))).toEqual(new Set(["proposal", "2a", "2b"]));
    expect(countOf(drawn, "value0") + countOf(drawn, "value1")).toBeGreaterThanOrEqual(carriers.length);
    expect(countOf(drawn, "phase2")).toBe(0);
  });

  test("labels the moment at which a value is chosen", () => {
    expect(texts(svg, "label")).toContain("drains chosen");
  });
});

describe("spaceTime node events", () => {
  const { trace } = troubled();
  const { svg, alt } = spaceTime(trace);

  test("crash, restart and pause are labelled on the lane", () => {
    expect(texts(svg, "label")).toEqual(expect.arrayContaining(["crash", "restart", "pause"]));
    expect(countOf(svg, "down")).toBe(1);
    expect(countOf(svg, "paused")).toBe(1);
  });

  test("a partition is a labelled band whose tooltip lists the groups", () => {
    expect(texts(svg, "label")).toContain("Bandra cut off");
    expect(countOf(svg, "band")).toBe(1);
    expect(countOf(svg, "island")).toBe(5);
    expect(tips(svg)).toContain(
      "Bandra cut off\nBandra | Andheri, Kurla, Dadar, Worli\nfrom 30 ms to 160 ms",
    );
  });

  test("a partition shades only an isolated node's lane, but all lanes for an even split", () => {
    const heightsWith = (groups: readonly (readonly number[])[]): readonly number[] => {
      const begins = { at: 0, kind: "partition", label: "flood", groups } as const;
      const drawn = spaceTime(
        traceOf(["a", "b", "c", "d"], [], [begins, { at: 9, kind: "heal", label: "flood" }]),
      );
      return [...drawn.svg.matchAll(/class="band"[^>]* height="([\d.]+)"/g)].map(([, height]) =>
        Number(height),
      );
    };
    const [lane, ...others] = heightsWith([[1], [0, 2, 3]]);
    const [whole] = heightsWith([
      [0, 1],
      [2, 3],
    ]);
    expect(others).toEqual([]);
    expect(lane).toBeLessThan(whole! / 4);
  });

  test("each node's decision is a mark", () => {
    const deciders = trace.events.filter(({ kind }) => kind === "decide").length;
    expect(tips(svg).filter((tip) => tip.startsWith("decides "))).toHaveLength(deciders);
  });

  test("the alt text summarises messages, faults and decisions", () => {
    expect(alt).toMatchInlineSnapshot(
      `"Space-time diagram of 5 nodes from 0 µs to 449.4 ms: 83 messages (15 prepare, 13 promise, 16 accept, 20 accepted, 19 chosen), 18 lost. Crashes: Dadar. Partitions: Bandra cut off. 5 nodes decide ₹350 crore, Kurla first, at 79.2 ms."`,
    );
    expect(alt).toContain("Crashes: Dadar. Partitions: Bandra cut off.");
    expect(alt).toMatch(/decides? ₹\d+ crore/);
  });
});

describe("spaceTime options", () => {
  test("`words` replaces the verb “decide” in labels and alt text", () => {
    const words = { decision: () => "heard the news", decided: "heard" };
    const { svg, alt } = spaceTime(calm().trace, { words });
    expect(texts(svg)).toContain("heard the news");
    expect(texts(svg).filter((text) => /deci/.test(text))).toEqual([]);
    expect(alt).toContain("3 nodes heard the news, ");
  });

  test("title, subtitle and caption appear in the SVG, even with < and &", () => {
    const { svg } = spaceTime(calm().trace, {
      title: "a < b & c",
      subtitle: "below",
      caption: "at the foot",
    });
    expect(texts(svg, "title")).toEqual(["a < b & c"]);
    expect(texts(svg, "subtitle")).toEqual(["below"]);
    expect(texts(svg, "caption")).toEqual(["at the foot"]);
  });

  test("`nodes`, `filter` and `to` restrict what is drawn", () => {
    const { trace } = calm();
    expect(countOf(spaceTime(trace, { filter: ({ kind }) => kind === "prepare" }).svg, "m")).toBe(3);
    expect(texts(spaceTime(trace, { nodes: [2, 0] }).svg, "name")).toEqual(["Kurla", "Bandra"]);
    const early = flightsOf(trace).filter(({ sentAt }) => sentAt <= milliseconds(5)).length;
    expect(countOf(spaceTime(trace, { to: milliseconds(5) }).svg, "m")).toBe(early);
  });

  test("`words` and `roles` adapt the labels and styles to another protocol", () => {
    const { svg } = spaceTime(calm().trace, {
      words: { decision: () => "settled" },
      roles: { prepare: { phase: "decision", part: "answer" } },
    });
    expect(texts(svg, "decision")).toContain("settled");
    expect(svg).toContain('class="m decision answer"');
  });

  test("an unknown node or a reversed time range is rejected", () => {
    const { trace } = calm();
    expect(() => spaceTime(trace, { nodes: [9] })).toThrowErrorMatchingInlineSnapshot(
      `[RangeError: spaceTime: options.nodes refers to node 9, but the trace has nodes 0 to 2.]`,
    );
    expect(() => spaceTime(trace, { from: 10, to: 5 })).toThrowErrorMatchingInlineSnapshot(
      `[RangeError: spaceTime: the range ends (5 µs) before it begins (10 µs).]`,
    );
  });
});

test("spaceTime skips long idle periods on a compressed scale", () => {
  const { svg } = spaceTime(lateAndheri().trace, { scale: "compressed" });
  const [breaks, lanes] = [2, 5];
  expect(countOf(svg, "slashes")).toBe(2 * breaks * lanes);
  expect(texts(svg)).toEqual(expect.arrayContaining(["0", "30 min", "60 min", "30 min idle"]));
});

test("spaceTime draws an empty diagram for an empty trace", () => {
  const { svg, alt } = spaceTime({ protocol: "none", seed: 1, names: ["a"], events: [] });
  expect(countOf(svg, "m")).toBe(0);
  expect(alt).toContain("No node decides.");
});

test("spaceTime's text form lists the events from request to decision", () => {
  const lines = spaceTime(calm().trace).text.split("\n");
  expect(lines[1]).toMatch(/0 µs {2}Bandra wants ₹500 crore$/);
  expect(lines[2]).toMatch(/Bandra → Bandra, Andheri, Kurla: prepare 1:0$/);
  expect(lines.some((line) => line.endsWith(`decides ${drains}`))).toBe(true);
});

test("spaceTime gives the same SVG for the same trace", () => {
  expect(spaceTime(troubled().trace).svg).toBe(spaceTime(troubled().trace).svg);
});
