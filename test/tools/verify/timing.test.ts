import { describe, expect, it } from "vitest";
import { milliseconds, type Property, type Protocol } from "../../../src/protocols/core/index.ts";
import type { Model } from "../../../src/engine/check/index.ts";
import { resultText, verify } from "../../../src/tools/verify/index.ts";
import "../../../src/tools/vitest/index.ts";

interface Shift {
  readonly state: { readonly until: number };
  readonly message: "your turn";
  readonly request: "begin";
  readonly persisted: never;
  readonly timer: "end" | "hand over";
  readonly decision: "in" | "out";
}

/** Node 0 works for a while. After the handover time, node 1 may work. */
const shift = (works: number, handsOver: number): Protocol<Shift> => ({
  name: "shift",
  initial: () => ({ until: 0 }),
  step(state, input) {
    const wake = (timer: Shift["timer"], after: number) =>
      ({ kind: "set-timer", timer, after: { min: milliseconds(after), max: milliseconds(after) } }) as const;
    if (input.kind === "request") {
      const effects = [
        { kind: "decide", decision: "in" } as const,
        wake("end", works),
        wake("hand over", handsOver),
      ];
      return { state, effects };
    }
    if (input.kind === "message") return { state, effects: [{ kind: "decide", decision: "in" }] };
    if (input.kind !== "timer") return { state, effects: [] };
    return input.timer === "end"
      ? { state, effects: [{ kind: "decide", decision: "out" }] }
      : { state, effects: [{ kind: "send", to: 1, message: "your turn" }] };
  },
});

/** The same, but node 0 leaves when it looks at its clock, so nothing tells node 1 when. */
const byClock = (protocol: Protocol<Shift>): Protocol<Shift> => ({
  ...protocol,
  step: (state, input, context) => {
    if (input.kind === "request")
      return { ...protocol.step(state, input, context), state: { until: context.now + milliseconds(50) } };
    return protocol.step(state, input, context);
  },
});

const alone: Property<Shift, number> = {
  name: "one at a time",
  initial: 0,
  watches: ["decide"],
  observe: (inside, _, event) =>
    event.kind !== "decide" ? inside : inside + (event.decision === "in" ? 1 : -1),
  violation: (inside) => (inside > 1 ? "two work" : null),
};

const model = (protocol: Protocol<Shift>): Model<Shift> => ({
  protocol,
  nodes: 2,
  requests: [{ node: 0, request: "begin" }],
  properties: [alone],
});

const wrongClocks = "With exact clocks, neither this run";

describe("a counterexample that depends on the order in which timers fire", () => {
  it("is flagged as needing wrong clocks if accurate clocks rule it out", async () => {
    const result = await verify(model(shift(50, 100)));
    expect(result.outcome).toEqual({ kind: "violated", property: "one at a time" });
    expect(result.counterexample!.timing).toBe("only with wrong clocks");
    expect(resultText(result)).toContain(wrongClocks);
  });

  it("is an ordinary violation if accurate clocks allow it", async () => {
    const result = await verify(model(shift(100, 50)));
    expect(result.counterexample!.timing).toBe("possible");
    expect(resultText(result)).not.toContain(wrongClocks);
  });
});

/** The same, beside a clock that ticks all the time: a search leaves its ticks out of a shortest run. */
const besideClock = (protocol: Protocol<Shift>): Protocol<Shift> => ({
  ...protocol,
  step(state, input, context) {
    const tick = { kind: "set-timer", timer: "tick", after: { min: milliseconds(1), max: milliseconds(1) } };
    const isTick = input.kind === "start" || (input.kind === "timer" && (input.timer as string) === "tick");
    if (isTick) return { state, effects: context.self === 1 ? [tick as never] : [] };
    return protocol.step(state, input, context);
  },
});

it("verify rates a counterexample's timing as possible if accurate clocks allow a reordering", async () => {
  const result = await verify(model(besideClock(shift(100, 50))));
  expect(result.counterexample!.timing).toBe("possible");
  const hasty = await verify(model(besideClock(shift(50, 100))));
  expect(hasty.counterexample!.timing).toBe("only with wrong clocks");
});

describe("the search for a feasible timer order keeps the violation", () => {
  /** Node 1 also has a timer, which does this. */
  const withHeartbeat = (beat: (beats: number) => readonly unknown[]): Model<Shift> => {
    const protocol = shift(50, 100);
    const after = { min: milliseconds(30), max: milliseconds(30) };
    const step: typeof protocol.step = (state, input, context) => {
      if (context.self === 0 || input.kind === "message") return protocol.step(state, input, context);
      const effects = [{ kind: "set-timer", timer: "beat", after }, ...beat(state.until)];
      return { state: { until: state.until + 1 }, effects: effects as never };
    };
    return { ...model({ ...protocol, step }), deadMessages: "kept" };
  };

  it("if it meets a step that throws", async () => {
    const result = await verify(withHeartbeat((beats) => (beats < 20 ? [] : expect.fail("too many beats"))));
    expect(result.outcome.kind).toBe("violated");
    expect(result.counterexample!.timing).toBe("not in this order");
  });

  it("if the deadline has passed", async () => {
    let mostBeats = 0;
    const beating = withHeartbeat((beats) => ((mostBeats = Math.max(mostBeats, beats)), []));
    const result = await verify(beating, { shouldStop: () => mostBeats >= 20 });
    expect(result.outcome.kind).toBe("violated");
    expect([result.counterexample!.timing, mostBeats]).toEqual(["not in this order", 20]);
  });
});

describe("a protocol that depends on its clock", () => {
  it("gets the outcome “not decided” from verify", async () => {
    const protocol = byClock(shift(50, 100));
    const broken = await verify(model(protocol));
    expect(broken.outcome).toEqual({ kind: "not decided", property: "one at a time" });
    expect(resultText(broken)).toMatch(
      /^Not decided: a run of 3 steps violates "one at a time" in shift: two work\./,
    );
    const quiet = await verify({ ...model(protocol), timers: "off" });
    expect(quiet.outcome).toEqual({ kind: "not decided" });
    expect(resultText(quiet)).toMatch(/^Not decided: no violation in \d+ states of shift/);
  });

  it("fails both toHold() and not.toHold()", async () => {
    const timed = { ...model(byClock(shift(50, 100))), timers: "off" } as const;
    await expect(expect(timed).toHold()).rejects.toThrow("Not decided");
    await expect(expect(timed).not.toHold()).rejects.toThrow("Not decided");
  });

  it("gets the outcome “violated” if no timer fires in the counterexample", async () => {
    const never: Property<Shift, boolean> = {
      name: "nobody works",
      initial: false,
      observe: (seen, _, event) => seen || event.kind === "decide",
      violation: (seen) => (seen ? "somebody works" : null),
    };
    const result = await verify({ ...model(byClock(shift(50, 100))), properties: [never] });
    expect(result.outcome).toEqual({ kind: "violated", property: "nobody works" });
  });

  it("gets the outcome “held” if the time that it reads has no effect", async () => {
    const protocol = shift(100, 50);
    const idle: Protocol<Shift> = {
      ...protocol,
      step: (state, input, { self, now }) => protocol.step(state, input, { self, now: Math.min(now, 0) }),
    };
    const result = await verify({ ...model(idle), timers: "off" });
    expect(result.outcome).toEqual({ kind: "held" });
  });
});

describe("the warning about durations that are not multiples of the tick", () => {
  /** Node 1 sets a timer for what is left of 100 ms when it hears from node 0. */
  const lease: Protocol<Shift> = {
    name: "lease",
    initial: () => ({ until: 0 }),
    step(state, input, { now }) {
      if (input.kind === "request")
        return { state, effects: [{ kind: "send", to: 1, message: "your turn" }] };
      if (input.kind !== "message") return { state, effects: [] };
      const left = milliseconds(100) - now;
      const timer = { kind: "set-timer", timer: "end", after: { min: left, max: left } } as const;
      return { state, effects: [{ kind: "decide", decision: "in" }, timer] };
    },
  };
  const time = { tick: milliseconds(10), until: milliseconds(30) };

  it("does not round them to multiples", async () => {
    expect(resultText(await verify({ ...model(lease), time }))).toContain(
      "99.999 ms, 89.999 ms, 79.999 ms are not multiples of it",
    );
  });

  it("is absent if the minimum delay is a multiple too", async () => {
    const result = await verify({ ...model(lease), time: { ...time, delay: { min: time.tick } } });
    expect(result.outcome.kind).toBe("held");
    expect(resultText(result)).not.toContain("of it");
  });
});
