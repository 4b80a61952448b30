import { describe, expect, it } from "vitest";
import { replicatedStore, systemsOf, type ServerFactory } from "../../../src/tools/projects/index.ts";
import { courseRaft } from "../../../src/judge/scores/course-servers.ts";
import { measure, seeds, steadyRun, type Measurements } from "../../../src/judge/scores/measure.ts";
import type { ClientCall } from "../../../src/engine/check/index.ts";
import { recordSchedule } from "../../../src/engine/rounds/index.ts";
import {
  milliseconds,
  unchanged,
  type Effect,
  type ProtocolTypes,
} from "../../../src/protocols/core/index.ts";
import { keyValueMap, type KeyValueOperation } from "../../../src/protocols/properties/index.ts";
import { referenceText, serverIn } from "../../tools/projects/solutions/index.ts";

function measurementsOf(server: ServerFactory): Measurements {
  const measured = measure(server);
  if ("problem" in measured) throw new Error(measured.problem);
  return measured;
}

const referenceWith = (old: string, replacement: string): ServerFactory =>
  serverIn(referenceText("replicated-store").replace(old, replacement));

const send = (to: number, message: unknown): Effect<ProtocolTypes> => ({ kind: "send", to, message });

/** The value of the only key. `countable` cheats by sharing it among its servers, so that it needs no consensus. */
let shared: string | null = null;

/**
 * A store whose costs follow from its code. The server that is called replies at once, and has the other two write a put to
 * their disks. Every server also pings its neighbour and itself ten times a second.
 */
const countable: ServerFactory = () => ({
  name: "countable",
  initial: () => null,
  step(state, input, { self }) {
    const after = { min: milliseconds(100), max: milliseconds(100) };
    if (input.kind !== "message") {
      const pings = input.kind === "timer" ? [send((self + 1) % 3, "ping"), send(self, "ping")] : [];
      return { state, effects: [...pings, { kind: "set-timer", timer: "ping", after }] };
    }
    if (input.message === "ping") return unchanged(state);
    if (input.from < 3) return { state, effects: [{ kind: "persist", value: input.message }] };
    const { sequence, operation } = input.message as ClientCall<KeyValueOperation>;
    const { state: value, result } = keyValueMap.outcomes(shared, operation)[0]!;
    shared = value;
    const copies = operation.kind === "put" ? [1, 2].map((offset) => send((self + offset) % 3, value)) : [];
    return { state, effects: [...copies, send(input.from, { kind: "reply", sequence, result })] };
  },
});

describe("the measurements of a store", () => {
  it("equal the calculated values for a trivial store", () => {
    expect(measurementsOf(countable)).toEqual({
      // Half of the operations are puts, each of which costs two messages and two writes.
      messages: 1,
      writes: 1,
      // A call and its reply take 2 ms each.
      latency: 4,
      // A message to oneself does not use the network.
      idleMessages: 30,
      // The client of the crashed server calls the next one after 150 ms.
      recovery: 154,
    });
  });

  const reference = measurementsOf(referenceWith("", ""));

  it("equal a plain count over the traces of their runs", () => {
    const systemFor = systemsOf(replicatedStore.service, courseRaft);
    const total = { messages: 0, writes: 0, latency: 0 };
    for (const run of seeds.map(steadyRun)) {
      const calledAt = new Map<number, number>();
      let calls = 0;
      for (const event of recordSchedule(systemFor(run), run).trace.events) {
        // The first three calls are the warm-up.
        if (event.kind === "request" && ++calls > 3) calledAt.set(event.node, event.at);
        if (event.kind === "decide" && calledAt.has(event.node)) {
          total.latency += (event.at - calledAt.get(event.node)!) / 1_000;
          calledAt.delete(event.node);
        }
        if (calledAt.size === 0) continue;
        if (event.kind === "persist") total.writes++;
        if (event.kind === "send" && Math.max(event.node, event.to) < 3 && event.node !== event.to)
          total.messages++;
      }
    }
    const measured = measurementsOf(courseRaft);
    for (const key of ["messages", "writes", "latency"] as const)
      expect(measured[key]).toBeCloseTo(total[key] / (30 * seeds.length), 9);
  });

  it("are deterministic", () => {
    expect(measurementsOf(referenceWith("", ""))).toEqual(reference);
  });

  it("show a shorter heartbeat as more idle traffic", () => {
    const eager = referenceWith("min: milliseconds(50), max: milliseconds(50)", "min: 25_000, max: 25_000");
    expect([reference.idleMessages, measurementsOf(eager).idleMessages]).toEqual([40, 80]);
  });

  it("show a longer election timeout as a slower recovery, and leave the first election out of the latency", () => {
    const patient = referenceWith(
      "min: milliseconds(150), max: milliseconds(300)",
      "min: 1_150_000, max: 1_300_000",
    );
    const { recovery, latency } = measurementsOf(patient);
    expect(recovery).toBeGreaterThan(1_100);
    expect(recovery).toBeLessThan(reference.recovery + 1_300);
    expect(latency).toBe(reference.latency);
  });

  it("show writing everything twice as twice the writes, and as nothing else", () => {
    const doubled = referenceWith(
      "effects: node.effects }",
      'effects: node.effects.flatMap((effect) => (effect.kind === "persist" ? [effect, effect] : [effect])) }',
    );
    expect(measurementsOf(doubled)).toEqual({ ...reference, writes: 2 * reference.writes });
  });

  it("are replaced by the reason if a run fails", () => {
    expect(measure(() => ({ name: "deaf", initial: () => null, step: unchanged }))).toEqual({
      problem: expect.stringContaining("was not answered within 5 s"),
    });
  });
});
