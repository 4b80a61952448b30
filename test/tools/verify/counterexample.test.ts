import { describe, expect, it } from "vitest";
import { explore, type Model, type SystemState } from "../../../src/engine/check/index.ts";
import type { Property, Protocol, ProtocolTypes } from "../../../src/protocols/core/index.ts";
import {
  asTest,
  counterexample,
  playbackOfRun,
  families,
  headline,
  minimise,
  modelNamed,
  parseRecording,
  playIn,
  RecordingError,
  resolveSettings,
  resultText,
  SettingError,
  verify,
} from "../../../src/tools/verify/index.ts";

interface Counter extends ProtocolTypes {
  readonly state: number;
  readonly message: "tick";
  readonly request: "tick twice";
  readonly persisted: number;
}

/** Counts ticks; a crash forgets what was not written. */
const counter: Protocol<Counter> = {
  name: "counter",
  initial: () => 0,
  step(state, input) {
    switch (input.kind) {
      case "start":
        return { state: input.persisted ?? 0, effects: [] };
      case "request":
        return { state, effects: [{ kind: "send", to: 1, message: "tick" }] };
      case "message":
        return { state: state + 1, effects: [{ kind: "decide", decision: state + 1 }] };
      case "timer":
        return { state, effects: [] };
    }
  },
};

const model: Model<Counter> = {
  protocol: counter,
  nodes: 2,
  requests: Array.from({ length: 3 }, () => ({ node: 0, request: "tick twice" as const })),
  crashes: { most: 2 },
  network: { kind: "unordered", loss: 2, duplication: 2 },
  properties: [
    {
      name: "at most one tick",
      initial: 0,
      observe: (ticks: number, _, event) => (event.kind === "decide" ? ticks + 1 : ticks),
      violation: (ticks) => ((ticks as number) > 1 ? `node 1 ticked ${ticks as number} times` : null),
    },
  ],
};

it("counterexample replays the whole script for a property that counts its watched events", () => {
  const twice: Property<Counter, number> = {
    name: "at most one tick",
    initial: 0,
    watches: ["decide"],
    observe: (ticks) => ticks + 1,
    violation: (ticks) => (ticks > 1 ? `there were ${ticks} ticks` : null),
  };
  const counting: Model<Counter> = { ...model, properties: [twice] };
  const { script, ...violation } = explore(counting).violation!;
  expect(counterexample(counting, { script, ...violation }).story).toHaveLength(script.length);
});

it.each([
  ["an invariant", { invariants: [() => false] }],
  ["a liveness property", { eventually: [{ name: "never", holds: () => false }] }],
])("%s that fails in the initial state shows the nodes' states", async (_, properties) => {
  const result = await verify({ protocol: counter, nodes: ["Bandra", "Kurla"], ...properties });
  expect(resultText(result)).toContain("At the end:\n   Bandra: state 0\n   Kurla: state 0");
});

it("playbackOfRun labels a counterexample with the protocol's phrases, and truncates long ones", () => {
  const { violation } = explore(model);
  const drawn = (decision: string): unknown => {
    const phrases = {
      letter: () => "the tick",
      act: () => "ticks",
      wish: () => "for two",
      decision: () => decision,
    };
    const { property, run, story } = counterexample(model, violation!, phrases);
    const { letters, situations } = playbackOfRun({
      property,
      trace: run.trace,
      story: story.map(({ text }) => text),
      phrases,
    });
    return [letters[0]!.text, situations[1]!.moves[0]!.mark];
  };
  expect(drawn("has seen a tick")).toEqual(["tick", "has seen a tick"]);
  expect(drawn("x".repeat(100))).toEqual(["tick", `${"x".repeat(39)}…`]);
});

describe("minimise", () => {
  const { violation } = explore(model);

  it("removes every fault and request that the violation does not need", () => {
    const { model: smaller } = minimise(model, violation!, { states: 10_000 });
    expect(smaller.crashes?.most).toBe(0);
    expect(smaller.network).toMatchObject({ loss: 0 });
    // One duplicate or one more request: either makes a second tick.
    const duplicates = smaller.network?.kind === "unordered" ? (smaller.network.duplication ?? 0) : 0;
    expect((smaller.requests?.length ?? 0) + duplicates).toBe(2);
  });

  it("preserves the violated property, with a run that replays in the simulator", () => {
    const least = minimise(model, violation!, { states: 10_000 });
    expect(least.violation.property).toBe("at most one tick");
    expect(playIn(least.model, least.violation.script).violation?.property).toBe("at most one tick");
  });
});

describe("asTest", () => {
  it("generates a test with the model and every action of the script", () => {
    const { violation } = explore(modelNamed("naive-first-come"));
    const text = asTest(violation!, {
      imports: [`import { modelNamed } from "paxoslab/verify";`],
      expression: `modelNamed("naive-first-come")`,
    });
    expect(text).toContain('const model = modelNamed("naive-first-come");');
    expect(text.match(/"kind":"(deliver|request)"/g)).toHaveLength(violation!.script.length);
  });
});

describe("playIn", () => {
  const { violation } = explore(model);
  const script = violation!.script;

  it("stops without a violation at an action that a changed protocol makes impossible", () => {
    const asksFirst: typeof counter = {
      ...counter,
      step: (state, input, context) =>
        input.kind === "request" ? { state, effects: [] } : counter.step(state, input, context),
    };
    const run = playIn({ ...model, protocol: asksFirst }, script);
    expect(run.violation).toBeNull();
    expect(run.impossible).toMatchInlineSnapshot(
      `"Action 2 of the script (duplicate) is not possible: no message "“tick”" is in flight from node 0 to node 1."`,
    );
    expect(playIn(model, script)).toMatchObject({
      impossible: null,
      violation: { property: "at most one tick" },
    });
  });

  it("reports a liveness property that is unmet when the run becomes quiescent", async () => {
    const { properties: _, ...rest } = model;
    const lossy = {
      ...rest,
      crashes: { most: 0 },
      eventually: [{ name: "a tick", holds: ({ nodes }: SystemState<Counter>) => nodes[1]!.state === 3 }],
    };
    const found = explore(lossy).violation!;
    expect(found.kind).toBe("eventually");
    expect(playIn(lossy, found.script).violation?.property).toBe("a tick");
    expect(counterexample(lossy, found).problem).toContain('"a tick" has not happened');
    expect(headline(await verify(lossy))).toMatch(/^Violated: "a tick" may never happen, in /);
  });
});

it("counterexample replaces node ids, and client ids that match their nodes, with names", () => {
  const violation: Property<Counter>["violation"] = (ticks) =>
    ticks === 2 ? "client 1 and client 0 of node 0" : null;
  const named = {
    ...model,
    nodes: ["the clerk", "Kurla"],
    properties: [{ ...model.properties![0]!, violation }],
  };
  expect(counterexample(named, explore(named).violation!).problem).toBe("Kurla and client 0 of the clerk");
});

describe("parseRecording", () => {
  it.each([
    ["no JSON", "The file is not valid JSON"],
    ["{}", 'The file lacks "format"'],
    [`{"format":"paxoslab-counterexample","version":9}`, "The file has version 9"],
    [`{"format":"paxoslab-counterexample","version":1,"script":[1]}`, "must be a list of actions"],
    [`{"format":"paxoslab-counterexample","version":1,"script":[]}`, "must name the model or the file"],
    [
      `{"format":"paxoslab-counterexample","version":1,"script":[{"kind":"DELIVER"}]}`,
      'Action 1 of "script" has the kind "DELIVER"; expected one of deliver,',
    ],
    [
      `{"format":"paxoslab-counterexample","version":1,"script":[{"kind":"crash","node":"Ann"}]}`,
      "must be a node id",
    ],
  ])("rejects the input %s", (text, why) => {
    expect(() => parseRecording(text)).toThrow(RecordingError);
    expect(() => parseRecording(text)).toThrow(why);
  });
});

describe("settings of a model", () => {
  it.each(families.map((family) => [family.name, family] as const))(
    "%s: the defaults are valid, and out-of-range values are rejected",
    (_, family) => {
      const settings = resolveSettings(family, {});
      expect(family.subject(settings)).toBeDefined();
      for (const { name, min, max } of family.knobs) {
        expect(() => resolveSettings(family, { [name]: min - 1 })).toThrow(SettingError);
        expect(() => resolveSettings(family, { [name]: max + 1 })).toThrow(SettingError);
        expect(resolveSettings(family, { [name]: max })[name]).toBe(max);
      }
    },
  );

  it("modelNamed rejects an unknown model or setting, and lists the supported settings", () => {
    expect(() => modelNamed("naive-first-come", { ballots: 2 })).toThrow(
      "The model naive-first-come does not accept --ballots; it takes --nodes, --proposers.",
    );
    expect(() => modelNamed("nonsense")).toThrowErrorMatchingInlineSnapshot(
      `[SettingError: Unknown protocol: nonsense]`,
    );
  });
});
