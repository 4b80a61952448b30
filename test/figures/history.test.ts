import { describe, expect, test } from "vitest";
import { historyTimeline, mimeBundle } from "../../src/figures/index.ts";
import {
  checkLinearizability,
  register,
  type Call,
  type RegisterOperation,
  type RegisterResult,
} from "../../src/protocols/properties/index.ts";
import { countOf, texts, tips } from "./support/svg.ts";

type RegisterCall = Call<RegisterOperation<string>, RegisterResult<string>>;

const specification = register("nothing");
const call = (
  client: number,
  operation: RegisterOperation<string>,
  [invokedAt, returnedAt]: readonly [number, number],
  result: string,
): RegisterCall => ({ client, operation, invokedAt, returnedAt, result });

const stale: readonly RegisterCall[] = [
  call(0, { kind: "write", value: "drains" }, [0, 4], "ok"),
  call(1, { kind: "write", value: "roads" }, [6, 11], "ok"),
  call(2, { kind: "read" }, [9, 14], "roads"),
  call(0, { kind: "read" }, [16, 20], "drains"),
  { client: 2, operation: { kind: "write", value: "lights" }, invokedAt: 18, returnedAt: null },
  call(2, { kind: "read" }, [19, 21], "roads"),
];
const fresh = stale.with(3, call(0, { kind: "read" }, [16, 20], "roads"));
const figureOf = (history: readonly RegisterCall[]) =>
  historyTimeline(history, { verdict: checkLinearizability(history, specification), specification });

describe("historyTimeline of a non-linearizable history", () => {
  const { svg, alt, text } = figureOf(stale);

  test("has a bar per call, a row per client, and an extra row for a client's overlapping calls", () => {
    expect(countOf(svg, "call")).toBe(stale.length);
    expect(texts(svg, "name")).toEqual(["client 0", "client 1", "client 2"]);
    expect(
      new Set([...svg.matchAll(/class="words halo" x="[^"]*" y="([^"]*)"/g)].map(([, y]) => y)).size,
    ).toBe(4);
  });

  test("marks the conflicting calls, the blamed call and its source, not by colour alone", () => {
    expect(tips(svg)).toContain(
      'read → "drains"\nclient 0, call 3 of the history\nfrom 16 to 20\nresult cannot be linearized',
    );
    expect([countOf(svg, "part"), countOf(svg, "blamed"), countOf(svg, "source")]).toEqual([1, 1, 1]);
    expect(countOf(svg, "cross")).toBe(1);
    expect(svg).toMatch(/\.call\.source \.bar\{[^}]*stroke-dasharray/);
  });

  test("has one sentence as its caption", () => {
    const drawn = texts(svg, "subtitle").join(" ").replaceAll("&quot;", '"');
    expect(drawn).toMatchInlineSnapshot(
      `"The response to client 0 was "drains", but a single server would have returned "roads" or "lights"."`,
    );
  });

  test("explains the violation in its alt text", () => {
    expect(alt).toMatchInlineSnapshot(
      `"Timeline of 6 calls by 3 clients. No order of the calls explains client 0's result: read → "drains". Completed before it was invoked: client 2, read → "roads". Its result could come from client 0, write "drains", but that call must have taken effect before client 2, read → "roads". It could have returned "roads" or "lights". The contradiction remains whether or not the other calls (4) took effect."`,
    );
    expect(text).toContain('X client 0, 16 to 20: read → "drains"');
    expect(text).toContain('  client 2, 18 to …: write "lights"');
  });
});

test("historyTimeline draws each linearization point within its call's bar", () => {
  const { svg, text } = figureOf(fresh);
  expect(texts(svg, "rank")).toHaveLength(5);
  expect(text).toContain('client 0, 0 to 4: write "drains" (effect 1)');
  const bars = [
    ...svg.matchAll(/class="bar" d="M([\d.]+) [\d.]+H([\d.]+)V[^"]*Z"\/><path class="point" d="M([\d.]+)/g),
  ];
  expect(bars).not.toEqual([]);
  for (const [, left, right, point] of bars) {
    expect(Number(point)).toBeGreaterThan(Number(left));
    expect(Number(point)).toBeLessThan(Number(right));
  }
});

test("historyTimeline draws only the conflicting calls and their sources for a long history", () => {
  const padding = Array.from({ length: 100 }, (_, index) =>
    call(3, { kind: "read" }, [100 + 2 * index, 101 + 2 * index], "roads"),
  );
  const figure = figureOf([...stale, ...padding]);
  expect(countOf(figure.svg, "call")).toBe(3);
  expect(figure.alt).toMatch(/^Timeline of 3 calls of 106 by 2 clients\./);
});

test("historyTimeline draws the selected calls without a verdict or a specification", () => {
  const { title, svg, text } = historyTimeline(stale, {
    calls: [0, 3],
    nameOf: (client) => `ward ${client}`,
  });
  expect(title).toMatchInlineSnapshot(`"Each client’s calls and their results"`);
  expect(texts(svg, "name")).toEqual(["ward 0"]);
  expect(text).toContain("ward 0, 16 to 20: read → drains");
  expect(() => historyTimeline(stale, { calls: [9] })).toThrowErrorMatchingInlineSnapshot(
    `[RangeError: historyTimeline: options.calls refers to call 9, but the history has calls 0 to 5.]`,
  );
});

test("historyTimeline returns cloneable data that mimeBundle can render", () => {
  const figure = figureOf(stale);
  expect(structuredClone({ ...figure })).toEqual({ ...figure });
  expect(mimeBundle(figure)["text/html"]).toContain(figure.svg);
});

test("historyTimeline uses the theme's colours and supports dark mode", () => {
  const { svg } = figureOf(stale);
  expect(svg).toContain("@media(prefers-color-scheme:dark)");
  expect(svg).toContain(".call.blamed{color:var(--fault)}");
});

test("historyTimeline keeps the linearization point of an instantaneous call within its bar", () => {
  const history = [
    call(0, { kind: "write", value: "drains" }, [5, 5], "ok"),
    call(1, { kind: "read" }, [9, 14], "drains"),
  ];
  const [bar] = figureOf(history).svg.matchAll(
    /class="bar" d="M([\d.]+) [\d.]+H([\d.]+)V[^"]*Z"\/><path class="point" d="M([\d.]+)/g,
  );
  const [left, right, point] = bar!.slice(1).map(Number);
  expect(point).toBeGreaterThan(left!);
  expect(point).toBeLessThan(right!);
});

test("historyTimeline makes bar lengths proportional to durations on a linear scale", () => {
  const history = [
    call(0, { kind: "write", value: "drains" }, [0, 20], "ok"),
    call(1, { kind: "read" }, [30, 115], "drains"),
  ];
  const { svg } = historyTimeline(history, { scale: "linear" });
  const [short, long] = [...svg.matchAll(/class="bar" d="M([\d.]+) [\d.]+H([\d.]+)V[^"]*Z"\/><text/g)].map(
    ([, left, right]) => Number(right) - Number(left),
  );
  expect(long! / short!).toBeCloseTo(85 / 20);

  const last = historyTimeline([...history, call(0, { kind: "read" }, [115, 115], "drains")], {
    scale: "linear",
  });
  expect(texts(last.svg, "words").at(-2)).toBe("read → drains");
});

test("historyTimeline truncates a long operation but keeps its result", () => {
  const history = Array.from({ length: 6 }, (_, nth) =>
    call(0, { kind: "write", value: "the drains of Bandra" }, [2 * nth, 2 * nth + 1], "ok"),
  );
  const specification = { describe: () => "balance of the emergency fund → 380" };
  const { svg } = historyTimeline(history, { specification });
  expect(texts(svg, "words")[0]).toMatch(/^bal.*… → 380$/);
});
