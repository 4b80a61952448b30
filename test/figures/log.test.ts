import { describe, expect, test } from "vitest";
import { formatBallot, majority, milliseconds, nodes, type Ballot } from "../../src/protocols/core/index.ts";
import { logFigure, mimeBundle, type LogFigure, type LogOptions } from "../../src/figures/index.ts";
import { zabLogTerms } from "../support/fixtures/figures/labels.ts";
import type { Trace, TraceEvent } from "../../src/engine/sim/index.ts";
import { texts } from "./support/svg.ts";

/** A log of letters; "" is a no-op. */
interface Letters {
  readonly state: null;
  readonly message: never;
  readonly request: never;
  readonly persisted: {
    readonly start: number;
    readonly slots: Readonly<Record<number, readonly [Ballot, string]>>;
  };
  readonly timer: "none";
  readonly decision: { readonly applied: number };
}

const [first, second]: readonly Ballot[] = [
  { round: 9, node: 0 },
  { round: 10, node: 1 },
];

const writes = (
  at: number,
  node: number,
  slots: Letters["persisted"]["slots"],
  start = 0,
): TraceEvent<Letters> => ({ at, node, kind: "persist", value: { start, slots } });

const applies = (at: number, node: number, applied: number): TraceEvent<Letters> => ({
  at,
  node,
  kind: "decide",
  decision: { applied },
});

const trace = (events: readonly TraceEvent<Letters>[]): Trace<Letters> => ({
  protocol: "letters",
  seed: 1,
  names: ["Bandra", "Kurla", "Andheri"],
  events,
});

const draw = (
  events: readonly TraceEvent<Letters>[],
  options: { readonly at?: readonly number[] } & Pick<LogOptions<Letters, string>, "spans" | "speech"> = {},
): LogFigure =>
  logFigure(trace(events), {
    see: {
      disk: ({ start, slots }) => ({
        start,
        entries: Object.entries(slots).map(([slot, [ballot, letter]]) => {
          return { slot: Number(slot), ballot, commands: letter === "" ? [] : [letter] };
        }),
      }),
      event: ({ applied: slot }) => ({ kind: "applied", slot, entry: null, executed: [] }),
    },
    words: (letter) => letter,
    quorums: majority(nodes(3)),
    ...(options.speech && { speech: options.speech }),
    ...(options.spans && { spans: options.spans }),
    ...(options.at && { at: options.at.map((at) => ({ at })) }),
  });

const evening: readonly TraceEvent<Letters>[] = [
  writes(1, 0, { 0: [first!, "a"], 1: [first!, "b"], 3: [first!, "d"] }),
  writes(2, 1, { 0: [first!, "a"] }),
  applies(3, 0, 0),
  { at: 4, node: 2, kind: "crash" },
  writes(milliseconds(1), 1, { 0: [first!, "a"], 1: [second!, "b"], 2: [second!, ""] }),
];

/** What a pointer is told over the cells. */
const tips = (svg: string): readonly string[] =>
  [...svg.matchAll(/<g class="m cell[^>]*><title>([^<]*)<\/title>/g)].map(([, words]) => words ?? "");

describe("logFigure", () => {
  const figure = draw(evening, { at: [3, milliseconds(1)] });

  test("lists each slot as accepted (in brackets), applied or missing at each moment", () => {
    expect(figure.text).toBe(
      [
        "letters, seed 1: the log of each node",
        "3 µs (slots 0 to 3)",
        "  Bandra: a 9:0 | (b 9:0) | – | (d 9:0)",
        "  Kurla: (a 9:0) | – | – | –",
        "  Andheri: – | – | – | –",
        "  chosen: a | – | – | –",
        "1 ms (slots 0 to 3)",
        "  Bandra: a 9:0 | (b 9:0) | – | (d 9:0)",
        "  Kurla: (a 9:0) | (b 10:1) | (no-op 10:1) | –",
        "  Andheri (down): – | – | – | –",
        "  chosen: a | – | – | –",
      ].join("\n"),
    );
  });

  test("does not count a command accepted at two different ballots as chosen", () => {
    expect(tips(figure.svg.slice(figure.svg.indexOf("1 ms")))).toContain("chosen in slot 1: nothing yet");
  });

  test("labels ballots by number, in ascending order in the legend", () => {
    expect(texts(figure.svg).filter((words) => words.startsWith("ballot"))).toEqual([
      `ballot ${formatBallot(first!)} (Bandra)`,
      `ballot ${formatBallot(second!)} (Kurla)`,
    ]);
    expect(texts(figure.svg, "by")).toContain("10:1");
  });

  test("distinguishes states by outline and hatching, and supports dark mode", () => {
    expect(figure.svg).toMatch(/\.cell\.accepted \.box\{[^}]*stroke-dasharray/);
    expect(figure.svg).toContain('class="hatch"');
    expect(figure.svg).toContain("@media(prefers-color-scheme:dark)");
    expect(texts(figure.svg, "name")).toContain("Andheri †");
  });

  test("returns cloneable data that mimeBundle can render", () => {
    expect(structuredClone({ ...figure })).toEqual({ ...figure });
    expect(mimeBundle(figure)["text/html"]).toContain(figure.svg);
  });
});

test("logFigure marks a slot in which nodes applied different entries", () => {
  const figure = draw([
    writes(1, 0, { 0: [first!, "a"] }),
    applies(2, 0, 0),
    writes(3, 1, { 0: [second!, "b"] }),
    writes(4, 2, { 0: [second!, "b"] }),
    applies(5, 1, 0),
  ]);
  expect(figure.alt).toMatchInlineSnapshot(
    `"The logs of 3 nodes, slots 0 to 0, at 1 moment. At 5 µs: Bandra has applied 1, Kurla has applied 1, Andheri has applied 0. The logs conflict at slot 0."`,
  );
  expect(texts(figure.svg, "bad")).toEqual(["0 ✗"]);
});

test("logFigure shows both entries if two are chosen in one slot", () => {
  const figure = draw([
    ...[0, 1].map((node) => writes(1, node, { 0: [first!, "pay 80"] })),
    ...[1, 2].map((node) => writes(2, node, { 0: [second!, "pay 150"] })),
  ]);
  expect(texts(figure.svg, "what").slice(-2)).toEqual(["pay 80", "≠ pay 150"]);
});

test("logFigure colours Zab transactions by epoch", () => {
  const zxid = (epoch: number, counter: number): Ballot => ({ round: epoch, node: counter });
  const history = { 0: [zxid(1, 1), "a"], 1: [zxid(1, 2), "b"], 2: [zxid(2, 1), "c"] } as const;
  const { svg } = draw([writes(1, 0, history)], { speech: zabLogTerms });
  const colours = [...svg.matchAll(/class="m cell accepted (b\d)"/g)].map(([, colour]) => colour);
  expect(colours).toEqual(["b0", "b0", "b1"]);
  expect(texts(svg).filter((words) => words.startsWith("epoch"))).toEqual(["epoch 1", "epoch 2"]);
  expect(texts(svg, "by")).toEqual(["1:1", "1:2", "2:1"]);
});

test("logFigure marks compacted slots, and shows only the tail of a long log", () => {
  const long = Object.fromEntries(Array.from({ length: 60 }, (_, slot) => [slot, [first!, "x"] as const]));
  const figure = draw([writes(1, 0, long), writes(2, 1, { 59: [first!, "x"] }, 50)]);
  expect(figure.alt).toContain("slots 36 to 59");
  expect(texts(figure.svg, "slot")).toHaveLength(24);
  expect(tips(figure.svg)).toContain("Kurla, slot 49: compacted");
  expect(tips(figure.svg)).toContain("Kurla, slot 50: –");
});

test("logFigure fits a short log and its title on a phone screen", () => {
  const figure = draw(evening);
  expect(Number(/width="(\d+)"/.exec(figure.svg)?.[1])).toBeLessThanOrEqual(360);
  expect(texts(figure.svg, "title").join(" ")).toBe("letters, seed 1: the log of each node");
});

test("logFigure labels spans of slots, and omits a span beyond the log", () => {
  const long = Object.fromEntries(Array.from({ length: 6 }, (_, slot) => [slot, [first!, "x"] as const]));
  const spans = [
    { from: 0, words: "old members" },
    { from: 4, words: "new members" },
    { from: 9, words: "not reached" },
  ];
  const figure = draw([writes(1, 0, long)], { spans });
  expect(figure.svg).toContain("old members");
  expect(figure.svg).toContain("new members");
  expect(figure.svg).not.toContain("not reached");
  expect(figure.text).toContain("From slot 4 on: new members.");
});

test("logFigure keeps its ballots off the first two colours only if it shows the drains or the pumps", () => {
  const coloursWith = (command: string) =>
    new Set(draw([writes(1, 0, { 0: [first!, command], 1: [second!, "b"] })]).svg.match(/(?<= )b\d(?=")/g));
  expect(coloursWith("roads")).toEqual(new Set(["b0", "b1"]));
  expect(coloursWith("pumps")).toEqual(new Set(["b2", "b3"]));
});
