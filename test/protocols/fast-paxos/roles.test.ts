import { describe, expect, it } from "vitest";
import { nodes, type Effect, type Input } from "../../../src/protocols/core/index.ts";
import {
  fastPaxos,
  type Configuration,
  type PersistentState,
  type FastPaxos,
} from "../../../src/protocols/fast-paxos/index.ts";
import { lamports } from "./candidate.ts";

const [coordinator, proposer] = [3, 4];

/** Whom a proposal goes to. */
function addressees(rounds: NonNullable<Configuration<string>["rounds"]>): readonly number[] {
  const protocol = fastPaxos<string>({ quorums: lamports(3), coordinators: [coordinator], rounds });
  const request = { kind: "propose", value: "drains" } as const;
  const { effects } = protocol.step(
    protocol.initial(proposer),
    { kind: "request", request },
    { self: proposer, now: 0 },
  );
  return effects.flatMap((effect) =>
    effect.kind === "send" && effect.message.kind === "proposal" ? [effect.to] : [],
  );
}

it("a proposer sends to the acceptors and the coordinator if rounds are fast", () => {
  expect(addressees("fast")).toEqual([0, 1, 2, coordinator]);
});

it("a proposer sends only to the coordinator if rounds are classic", () => {
  expect(addressees("classic")).toEqual([coordinator]);
});

type V = FastPaxos<string>;

/** A coordinator that is nothing else, and whose disk survives crashes. */
function coordinatorNode(configuration: Partial<Configuration<string>>) {
  const protocol = fastPaxos<string>({
    quorums: lamports(3),
    coordinators: [coordinator],
    learners: nodes(3),
    ...configuration,
  });
  let disk: PersistentState<string> | null = null;
  let state = protocol.initial(coordinator);
  const step = (input: Input<V>): readonly Effect<V>[] => {
    const turn = protocol.step(state, input, { self: coordinator, now: 0 });
    state = turn.state;
    for (const effect of turn.effects) if (effect.kind === "persist") disk = effect.value;
    return turn.effects;
  };
  return {
    start: () => step({ kind: "start", persisted: null }),
    restart() {
      state = protocol.initial(coordinator);
      return step({ kind: "start", persisted: disk });
    },
    propose: (value: string) => step({ kind: "message", from: 4, message: { kind: "proposal", value } }),
    fireRetry: () => step({ kind: "timer", timer: "retry" }),
  };
}

/** What is asked for in which round, once for each of the acceptors. */
const asked = (effects: readonly Effect<V>[]): readonly string[] =>
  effects.flatMap((effect) =>
    effect.kind === "send" && effect.to === 0 && effect.message.kind === "2a"
      ? [`${effect.message.ask.kind === "any" ? "any" : effect.message.ask.value} in ${effect.message.round}`]
      : [],
  );

describe("a Fast Paxos coordinator", () => {
  it("sends `any` at once if round 1 is fast, and again after a crash", () => {
    const node = coordinatorNode({});
    expect(asked(node.start())).toEqual(["any in 1"]);
    expect(asked(node.restart())).toEqual(["any in 1"]);
  });

  it("waits for a proposal if round 1 is classic", () => {
    const node = coordinatorNode({ rounds: "classic" });
    expect(asked(node.start())).toEqual([]);
    expect(asked(node.propose("drains"))).toEqual(["drains in 1"]);
    expect(asked(node.propose("roads"))).toEqual([]);
  });

  it("proposes only one value in a classic round, even across a crash", () => {
    const node = coordinatorNode({ rounds: "classic" });
    node.start();
    node.propose("drains");
    node.restart();
    expect(asked(node.propose("roads"))).toEqual([]);
    expect(node.fireRetry()).toContainEqual({ kind: "send", to: 0, message: { kind: "1a", round: 2 } });
  });
});
