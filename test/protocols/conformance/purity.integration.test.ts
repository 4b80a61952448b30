import { expect, it } from "vitest";
import { majority, nodes, type Protocol, type ProtocolTypes } from "../../../src/protocols/core/index.ts";
import { singleDecree } from "../../../src/protocols/single-decree/index.ts";
import { drawStorm, assertNoViolation } from "../../../src/engine/sim/index.ts";
import { runStorm } from "../../../src/engine/sim/storm.ts";
import { storms, systemUnderTest } from "./consensus.ts";
import { mapCandidate } from "./multi-paxos-candidate.ts";
import { drawLogStorm } from "./replicated-log-storms.ts";
import { paxosCandidate } from "./single-decree.ts";
import { runLogStorm } from "./replicated-log.ts";

/** Freezes plain data all the way down. */
function deepFreeze(data: unknown): void {
  if (typeof data !== "object" || data === null || Object.isFrozen(data)) return;
  Object.freeze(data);
  Object.values(data).forEach(deepFreeze);
}

/** The same protocol, given and giving only what cannot be changed, and asked everything twice. */
function frozen<V extends ProtocolTypes>(protocol: Protocol<V>): Protocol<V> {
  return {
    ...protocol,
    step(state, input, context) {
      for (const argument of [state, input, context]) deepFreeze(argument);
      const answer = protocol.step(state, input, context);
      deepFreeze(answer);
      expect(protocol.step(state, input, context)).toEqual(answer);
      return answer;
    },
  };
}

it("a step of single-decree Paxos is deterministic and does not mutate its arguments", () => {
  const quorums = majority(nodes(5));
  const protocol = frozen(singleDecree<string>({ quorums, learners: nodes(2), audience: nodes(5) }));
  for (let seed = 1; seed <= 40; seed++) {
    const candidate = paxosCandidate("frozen", 5, quorums, protocol);
    expect(
      assertNoViolation(runStorm(systemUnderTest(candidate), drawStorm(storms(candidate), seed))).decisions,
    ).not.toEqual([]);
  }
});

it("a step of Multi-Paxos is deterministic and does not mutate its arguments", () => {
  const candidate = mapCandidate("frozen", 3, { snapshotEvery: 3, batch: { size: 2 } });
  const subject = { ...candidate, protocol: frozen(candidate.protocol) };
  for (let seed = 1; seed <= 10; seed++) {
    const { run, complaint } = runLogStorm(subject, drawLogStorm(subject, seed));
    expect(complaint).toBeNull();
    expect(run.decisions).not.toEqual([]);
  }
});

it("freezing would catch a step that changes its state in place", () => {
  const careless: Protocol<ProtocolTypes> = {
    name: "careless",
    initial: () => ({ count: 0 }),
    step(state) {
      (state as { count: number }).count++;
      return { state, effects: [] };
    },
  };
  const input = { kind: "timer", timer: "tick" } as const;
  expect(() => frozen(careless).step({ count: 0 }, input, { self: 0, now: 0 })).toThrow(TypeError);
});
