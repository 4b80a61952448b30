import { describe, expect, it } from "vitest";
import { messagesByKind, timeToDecide, type PlotlyFigure } from "../../../src/figures/index.ts";
import {
  ballotTimeline,
  decisionsByWard,
  decisionsOverTime,
  votesByWard,
} from "../../../src/api/deprecated/figures/plotly/ballots-and-votes.ts";
import { messagesPerCommand } from "../../../src/api/deprecated/figures/plotly/messages-per-command.ts";
import { quorumIntersection } from "../../../src/api/deprecated/figures/plotly/maps.ts";
import { messagesOverTime, statesExplored } from "../../../src/api/figures.ts";
import { seconds } from "../../../src/protocols/core/index.ts";
import {
  corporatorsOf,
  drains as drainsPlan,
  naiveMajority,
  pumps,
} from "../../../src/course/scenarios/index.ts";
import { naiveFirstCome } from "../../../src/api/scenarios.ts";
import { calm, corporation, drains, fiveNames, propose, story, troubled, wardOf } from "../support/runs.ts";
import { traceOf, type Sent } from "../support/trace-builder.ts";
import { describeGallery, seriesOf } from "../support/charts.ts";
import { sum } from "../../course/scenarios/support.ts";

const many = Array.from(
  { length: 60 },
  (_, seed) => story({ names: fiveNames, seed, schedule: [propose(0, drains)] }).trace,
);
const bmc = corporation().trace;

describeGallery({
  messagesByKind: messagesByKind(troubled().trace),
  messagesOverTime: messagesOverTime(bmc),
  timeToDecide: timeToDecide(many),
  "timeToDecide of several sets": timeToDecide({ "five nodes": many, "three nodes": [calm().trace] }),
  decisionsOverTime: decisionsOverTime(bmc),
  votesByWard: votesByWard(bmc, { groupBy: (node) => wardOf(node) }),
  quorumIntersection: quorumIntersection(5),
  statesExplored: statesExplored([{ group: "1 ballot", series: "no crash", states: 6, isAll: true }]),
  ballotTimeline: ballotTimeline(troubled().trace),
});

it("messagesByKind and messagesOverTime add up to the number of messages sent", () => {
  const { trace } = troubled();
  const sent = trace.events.filter(({ kind }) => kind === "send").length;
  expect(sum(seriesOf(messagesByKind(trace)).flatMap(({ x }) => x))).toBe(sent);
  expect(sum(seriesOf(messagesOverTime(trace)).flatMap(({ y }) => y))).toBe(sent);
});

it("timeToDecide counts every decided run in its histogram and marks the percentiles", () => {
  const durations = Array.from({ length: 100 }, (_, index) => (index + 1) * 1_000);
  const figure = timeToDecide([...durations, null]);
  expect(sum(seriesOf(figure)[0]?.y ?? [])).toBe(100);
  expect(figure.layout.annotations?.map(({ text }) => text)).toEqual(["p50 50 ms", "p90 90 ms", "p99 99 ms"]);
  expect(figure.title).toMatchInlineSnapshot(
    `"Time to the first decision in 100 runs (1 more were still undecided)"`,
  );
});

it("timeToDecide ends a curve at the fraction of runs that decided", () => {
  const [curve] = seriesOf(timeToDecide({ "a duel": [1_000, 2_000, null, null] }));
  expect(curve?.y).toEqual([0, 0.25, 0.5]);
});

it("timeToDecide throws if no run decided", () => {
  expect(() => timeToDecide([null, null])).toThrow("none of the runs (2) reached a decision");
});

it("decisionsOverTime ends at the number of nodes that decided, and marks the quorum", () => {
  const deciders = new Set(bmc.events.flatMap((event) => (event.kind === "decide" ? [event.node] : [])));
  expect(seriesOf(decisionsOverTime(bmc))[0]?.y.at(-1)).toBe(deciders.size);
  expect(decisionsOverTime(bmc).layout.annotations?.[0]?.text).toBe("quorum: 114 of 227");
  expect(decisionsOverTime(bmc, { quorum: null }).layout.shapes).toEqual([]);
});

it("votesByWard counts every node once", () => {
  const figure = votesByWard(bmc, { groupBy: (node) => wardOf(node) });
  expect(sum(seriesOf(figure).flatMap(({ y }) => y))).toBe(227);
  expect(seriesOf(figure).map(({ name }) => name)).toEqual([drains, "nothing"]);
});

it("ballotTimeline draws both phases of a ballot in the same row", () => {
  const [first, second] = seriesOf(ballotTimeline(calm().trace));
  expect(first?.y).toEqual(["1:0 Bandra"]);
  expect(second?.y).toEqual(["1:0 Bandra"]);
});

const times = [seconds(1), seconds(2)];
const styles = (figure: PlotlyFigure) =>
  Object.fromEntries(seriesOf(figure).map(({ name, line: { color, dash } }) => [name, { color, dash }]));

it("timeToDecide keeps each series' colour across charts with sameColoursAs", () => {
  const all = { "at once": times, doubling: times, "a leader": times };
  const some = { "a leader": times, "your rule": times, doubling: times };
  const first = styles(timeToDecide(all));
  const second = styles(timeToDecide(some, { sameColoursAs: Object.keys(all) }));
  expect(second["doubling"]).toEqual(first["doubling"]);
  expect(second["a leader"]).toEqual(first["a leader"]);
  expect(Object.values(first)).not.toContainEqual(second["your rule"]);
});

const arrives = { kind: "delivered", after: [1_000] } as const;
const sent = (from: number, to: number, kind: string): Sent => ({ at: 0, from, to, kind, fate: arrives });

const names = ["Bandra", "Kurla"];
const whole = traceOf(names, [
  sent(0, 1, "prepare"),
  sent(1, 0, "promise"),
  sent(0, 1, "accept"),
  sent(0, 0, "accept"),
]);
const half = traceOf(names, [sent(0, 1, "accept"), sent(1, 0, "accepted"), sent(0, 1, "heartbeat")]);

it("messagesPerCommand averages network messages per command, by kind", () => {
  const figure = messagesPerCommand([
    { name: "from scratch", commands: 2, traces: [whole, whole] },
    { name: "led", commands: 4, traces: [half] },
  ]);
  expect(figure.alt).toMatchInlineSnapshot(
    `"from scratch: 3 messages per command (1 prepare, 1 promise, 1 accept). led: 0.75 messages per command (0.25 accept, 0.25 accepted, 0.25 heartbeat)."`,
  );
  const kinds = figure.data.map(({ name }) => name);
  expect(kinds).toEqual(["prepare", "promise", "accept", "accepted", "heartbeat"]);
  expect(structuredClone({ ...figure })).toEqual({ ...figure });
});

const searches = [
  { group: "1 ballot", series: "no crash", states: 6, isAll: true },
  { group: "1 ballot", series: "one crash", states: 64, isAll: true },
  { group: "2 ballots", series: "no crash", states: 1, isAll: true },
  { group: "2 ballots", series: "one crash", states: 300_018, isAll: false },
];

it("statesExplored draws a bar per search, grouped by series, on a logarithmic axis", () => {
  const { data, layout } = statesExplored(searches);
  expect(data).toMatchObject([
    { name: "no crash", x: ["1 ballot", "2 ballots"], y: [6, 1] },
    { name: "one crash", x: ["1 ballot", "2 ballots"], y: [64, 300_000] },
  ]);
  expect(layout.yaxis).toMatchObject({ type: "log" });
});

it("statesExplored marks the count of an unfinished search as a lower bound", () => {
  const { alt, data } = statesExplored(searches);
  expect(data[1]).toMatchObject({ text: ["64", "> 300,000"], marker: { pattern: { shape: ["", "/"] } } });
  expect(alt).toContain("2 ballots, one crash: more than 300,000 states");
  expect(alt).toContain("2 ballots, no crash: 1 state;");
});

describe("timeToDecide on a logarithmic axis", () => {
  const figure = timeToDecide(
    { "at once": [null, null], doubling: [1_000, null, 4_000, 50_000], dice: [2_000, 3_000] },
    { timeAxis: "log" },
  );

  it("shows each series' share of undecided runs in the legend, even if no run decided", () => {
    expect(figure.data.map(({ name }) => name)).toEqual([
      "at once: 100 % undecided",
      "doubling: 25 % undecided",
      "dice",
    ]);
    expect(figure.layout.xaxis).toMatchObject({ type: "log", ticktext: ["1", "2", "5", "10", "20", "50"] });
    expect(figure.alt).toContain("at once: none of 2 decided.");
  });

  it("draws each curve from the shortest time to the longest, never from 0", () => {
    for (const { x } of seriesOf(figure)) {
      expect(x[0]).toBe(1);
      expect(x.at(-1)).toBe(50);
    }
  });

  it("does not round 499 undecided runs of 500 up to 100 %", () => {
    const nearly = timeToDecide(
      { duel: [1, ...Array.from({ length: 499 }, () => null)] },
      { timeAxis: "log" },
    );
    expect(nearly.data[0]?.name).toBe("duel: > 99 % undecided");
  });
});

/** How many nodes of each ward stand for the value named, in the order of the wards. */
const bars = (figure: PlotlyFigure, value: string) =>
  seriesOf(figure).find(({ name }) => name === value)?.y ?? [];

describe("decisionsByWard", () => {
  it("stacks each group's decisions by value, so that a disagreement shows as two series", () => {
    const { trace, summary, groupOf } = naiveFirstCome.run();
    const figure = decisionsByWard(trace, { groupBy: groupOf, title: "Two results" });
    expect(figure.title).toBe("Two results");
    expect(sum(bars(figure, drainsPlan))).toBe(summary.decided[drainsPlan]);
    expect(sum(bars(figure, pumps))).toBe(summary.decided[pumps]);
    expect(bars(figure, drainsPlan)).toHaveLength(24);
    expect(figure.alt).toContain(`${summary.decided[drainsPlan]} decided ${drainsPlan}`);
  });

  it("counts undecided nodes under “nothing”", () => {
    const { trace, groupOf } = naiveMajority.run();
    const figure = decisionsByWard(trace, { groupBy: groupOf });
    expect(figure.data).toHaveLength(1);
    expect(sum(bars(figure, "nothing"))).toBe(227);
    expect(bars(figure, "nothing")[0]).toBe(corporatorsOf("Colaba").length);
  });
});
