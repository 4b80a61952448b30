import { describe, expect, it } from "vitest";
import {
  majority,
  nodes,
  type Input,
  type NodeId,
  type Transition,
} from "../../../src/protocols/core/index.ts";
import {
  voteIn,
  singleDecree,
  type Message,
  type NodeState,
  type SingleDecree,
} from "../../../src/protocols/single-decree/index.ts";
import { expectIgnored, started } from "../driver.ts";
import { ballot, kinds } from "./example.ts";

// Node 0 of three, which plays all roles.
const quorums = majority(nodes(3));
const protocol = singleDecree<string>({ quorums });
const fresh = protocol.initial(0);

type V = SingleDecree<string>;

const step = (state: NodeState<string>, input: Input<V>, by = protocol): Transition<V> =>
  by.step(state, input, { self: 0, now: 0 });

const receive = (
  state: NodeState<string>,
  from: number,
  message: Message<string>,
  by = protocol,
): Transition<V> => step(state, { kind: "message", from, message }, by);

const propose: Input<V> = { kind: "request", request: { kind: "propose", value: "drains" } };

function learned(by = protocol): Transition<V> {
  const accepted = { kind: "accepted", ballot: ballot(1), value: "drains" } as const;
  return receive(receive(step(fresh, propose, by).state, 1, accepted, by).state, 2, accepted, by);
}

describe("a node of single-decree Paxos", () => {
  it("persists proposer and acceptor state together, so that neither overwrites the other", () => {
    const proposed = step(fresh, propose).state;
    const { effects } = receive(proposed, 2, { kind: "prepare", ballot: ballot(5, 2) });
    expect(effects[0]).toEqual({
      kind: "persist",
      value: {
        proposer: { highest: ballot(1, 0) },
        acceptor: { promised: ballot(5, 2), accepted: null },
      },
    });
  });

  it("restarts with only its persisted state", () => {
    const acceptor = { promised: ballot(5, 2), accepted: null };
    const { state } = step(fresh, {
      kind: "start",
      persisted: { proposer: { highest: ballot(3, 0) }, acceptor },
    });
    expect(state).toEqual({ ...fresh, acceptor, proposer: { ...fresh.proposer, highest: ballot(3, 0) } });
  });

  it("decides when it learns, and stops proposing", () => {
    const { state, effects } = learned();
    expect(kinds(effects)).toEqual(["decide", "cancel-timer"]);
    expect(step(state, propose)).toEqual({ state, effects: [] });
    expect(step(state, { kind: "timer", timer: "retry" })).toEqual({ state, effects: [] });
  });

  it("decides once", () => {
    const { state } = learned();
    const { effects } = receive(state, 0, { kind: "accepted", ballot: ballot(2, 2), value: "drains" });
    expect(effects).toEqual([]);
  });
});

describe("a distinguished learner", () => {
  const relayed = singleDecree<string>({ quorums, learners: [0], audience: nodes(3) });

  it("announces the chosen value to its audience, but not to itself", () => {
    const told = learned(relayed).effects.flatMap((effect) => (effect.kind === "send" ? [effect.to] : []));
    expect(told).toEqual([1, 2]);
  });

  it("repeats the chosen value to the proposer of a later ballot", () => {
    const { state } = learned(relayed);
    const { effects } = receive(
      state,
      1,
      { kind: "accepted", ballot: ballot(2, 2), value: "drains" },
      relayed,
    );
    expect(effects).toEqual([
      { kind: "send", to: 2, message: { kind: "chosen", value: "drains", ballot: ballot(1) } },
    ]);
  });

  it("relays a `chosen` message, which other nodes do not", () => {
    const chosen = { kind: "chosen" as const, ballot: ballot(1), value: "drains" };
    const recipientsOf = (node: NodeId): readonly NodeId[] =>
      relayed
        .step(fresh, { kind: "message", from: 1, message: chosen }, { self: node, now: 0 })
        .effects.flatMap((effect) => (effect.kind === "send" ? [effect.to] : []));
    expect(recipientsOf(0)).toEqual([1, 2]);
    expect(recipientsOf(2)).toEqual([]);
  });

  it("is the only one that acceptors report to", () => {
    const { effects } = receive(fresh, 1, { kind: "accept", ballot: ballot(1), value: "drains" }, relayed);
    expect(effects.flatMap((effect) => (effect.kind === "send" ? [effect.to] : []))).toEqual([0]);
  });
});

it("voteIn finds a vote in `accepted`, but not in `accept`", () => {
  expect(voteIn({ kind: "accepted", ballot: ballot(1), value: "drains" })).toEqual({
    ballot: ballot(1),
    value: "drains",
  });
  expect(voteIn({ kind: "accept", ballot: ballot(1), value: "drains" })).toBeNull();
});

it("step answers a duplicate prepare request, although the state does not change", () => {
  const prepare = { kind: "prepare", ballot: ballot(1, 2) } as const;
  expect(started(protocol, 0).receive(2, prepare).receive(2, prepare).sentTo(2)).toMatchObject([
    { kind: "promise" },
  ]);
});

it("step counts promises and attempts until the node learns a value", () => {
  const promise = { kind: "promise", ballot: ballot(1, 0), accepted: null } as const;
  const proposer = started(protocol, 0).request({ kind: "propose", value: "drains" }).receive(1, promise);
  expect(proposer.receive(2, promise).sentTo(1)).toMatchObject([{ kind: "accept", value: "drains" }]);
  expect(proposer.fire("retry").state.proposer.task?.attempt).toBe(2);
  expectIgnored(proposer.receive(1, { kind: "chosen", ballot: ballot(2), value: "pumps" }), 2, promise);
});

it("onAccepted reaches the same state whatever the order of the ballots", () => {
  const after = (...rounds: number[]) =>
    rounds.reduce(
      (node, round) => node.receive(1, { kind: "accepted", ballot: ballot(round, 1), value: "a" }),
      started(protocol, 0),
    );
  expect(after(3, 2, 1).state).toEqual(after(1, 2, 3).state);
});

it("repeatChosen ignores a late acceptance at the ballot that chose the value", () => {
  const chosen = { kind: "chosen", ballot: ballot(1, 1), value: "a" } as const;
  const node = started(singleDecree<string>({ quorums, audience: [1] }), 0).receive(2, chosen);
  expect(node.effects).not.toContainEqual({ kind: "cancel-timer", timer: "retry" });
  expectIgnored(node, 2, { ...chosen, kind: "accepted" });
});
