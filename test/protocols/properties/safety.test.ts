import { describe, expect, it } from "vitest";
import {
  majority,
  nodes,
  type NodeSet,
  type NodeId,
  type Observation,
  type Property,
} from "../../../src/protocols/core/index.ts";
import {
  agreement,
  learnedIsChosen,
  oneValueChosen,
  validity,
} from "../../../src/protocols/properties/index.ts";
import { refinesVoting } from "../../support/fixtures/protocols/properties/voting.ts";
import { voteIn, type SingleDecree } from "../../../src/protocols/single-decree/index.ts";
import { promiseIn } from "../../support/fixtures/protocols/single-decree.ts";

type V = SingleDecree<unknown>;

interface Observed {
  readonly node: NodeId;
  readonly event: Observation<V>;
}

const ballot = (round: number) => ({ round, node: 0 });

const decides = (node: NodeId, value: unknown): Observed => ({
  node,
  event: { kind: "decide", decision: { value, ballot: ballot(1) } },
});
const asks = (node: NodeId, value: unknown): Observed => ({
  node,
  event: { kind: "request", request: { kind: "propose", value } },
});
const votes = (round: number, value: unknown, ...voters: readonly NodeId[]): readonly Observed[] =>
  voters.map((node) => ({
    node,
    event: { kind: "send", to: 0, message: { kind: "accepted", ballot: ballot(round), value } },
  }));

const promises = (round: number, ...voters: readonly NodeId[]): readonly Observed[] =>
  voters.map((node) => ({
    node,
    event: { kind: "send", to: 0, message: { kind: "promise", ballot: ballot(round), accepted: null } },
  }));

/** The first complaint about this course of events, if any. */
function violationOf<M>(property: Property<V, M>, ...observed: readonly Observed[]): string | null {
  let memory = property.initial;
  for (const { node, event } of observed) {
    memory = property.observe(memory, node, event);
    const problem = property.violation(memory);
    if (problem !== null) return problem;
  }
  return null;
}

const quorums = majority(nodes(3));

const lens = {
  quorums,
  voteIn: voteIn<unknown>,
  promiseIn: promiseIn<unknown>,
  isChosenBy: (voters: NodeSet) => quorums.isPhase2Quorum(voters),
};

describe("agreement", () => {
  it("holds if all decisions are structurally equal", () => {
    expect(violationOf(agreement<V>(), decides(0, { crore: 500 }), decides(1, { crore: 500 }))).toBeNull();
  });

  it("is violated by different decisions, at two nodes or at one", () => {
    expect(violationOf(agreement<V>(), decides(0, "drains"), decides(1, "roads"))).toMatchInlineSnapshot(
      `"node 1 decided "roads" after "drains" had been decided"`,
    );
    expect(violationOf(agreement<V>(), decides(0, "drains"), decides(0, "roads"))).not.toBeNull();
  });
});

describe("validity", () => {
  it("holds for a value that somebody proposed, whoever decides it", () => {
    expect(violationOf(validity<V>(), asks(2, "drains"), decides(0, "drains"))).toBeNull();
  });

  it("is violated by deciding a value that has not been proposed yet", () => {
    expect(violationOf(validity<V>(), decides(0, "moon"), asks(0, "moon"))).toBe(
      'node 0 decided "moon", which nobody proposed',
    );
  });
});

describe("oneValueChosen", () => {
  it("reports the step in which each value was chosen", () => {
    const cast = [...votes(1, "drains", 0, 1, 2), ...votes(2, "roads", 1), ...votes(3, "roads", 0, 2)];
    const run = cast.map((vote, index) => ({ ...vote, step: index + 1 }));
    expect(oneValueChosen<V>(lens).unseen?.(run)).toEqual([
      { step: 2, words: "chosen: drains" },
      { step: 6, words: "chosen: roads" },
    ]);
  });

  it("holds when one value is chosen at several ballots", () => {
    expect(
      violationOf(oneValueChosen<V>(lens), ...votes(1, "drains", 0, 1), ...votes(2, "drains", 1, 2)),
    ).toBeNull();
  });

  it("holds when a second value has votes, but no quorum at one ballot", () => {
    const scattered = [...votes(1, "roads", 2), ...votes(3, "roads", 2), ...votes(4, "roads", 1)];
    expect(violationOf(oneValueChosen<V>(lens), ...votes(2, "drains", 0, 1), ...scattered)).toBeNull();
  });

  it("is violated by two chosen values, even if neither is learned", () => {
    expect(
      violationOf(oneValueChosen<V>(lens), ...votes(1, "drains", 0, 1), ...votes(2, "roads", 1, 2)),
    ).toMatchInlineSnapshot(
      `""drains" (ballot 1:0, by 2 acceptors) and "roads" (ballot 2:0, by 2 acceptors) are both chosen"`,
    );
  });

  it("counts an acceptor once for a proposal", () => {
    expect(
      violationOf(oneValueChosen<V>(lens), ...votes(1, "drains", 0, 0), ...votes(2, "roads", 1, 2)),
    ).toBeNull();
  });
});

describe("learned implies chosen", () => {
  it("holds when a quorum has accepted first", () => {
    expect(
      violationOf(learnedIsChosen<V>(lens), ...votes(1, "drains", 0, 1), decides(2, "drains")),
    ).toBeNull();
  });

  it("is violated by a decision that no quorum accepted at one ballot", () => {
    expect(
      violationOf(learnedIsChosen<V>(lens), ...votes(1, "drains", 0), decides(2, "drains")),
    ).toMatchInlineSnapshot(`"node 2 decided "drains", which no quorum had accepted"`);
    const spread = [...votes(1, "drains", 0), ...votes(2, "drains", 1)];
    expect(violationOf(learnedIsChosen<V>(lens), ...spread, decides(2, "drains"))).not.toBeNull();
  });
});

describe("refinesVoting", () => {
  const holds = (...observed: readonly Observed[]): void =>
    expect(violationOf(refinesVoting<V>(lens), ...observed)).toBeNull();
  const isBroken = (why: string, ...observed: readonly Observed[]): void =>
    expect(violationOf(refinesVoting<V>(lens), ...observed)).toContain(why);

  it("allows any value after promises from a quorum that has never voted", () => {
    holds(...promises(1, 0, 1), ...votes(1, "drains", 0, 1, 2));
  });

  it("allows only the reported value if a member of the quorum has voted", () => {
    const first = [...promises(1, 0, 1), ...votes(1, "drains", 0), ...promises(2, 0, 2)];
    holds(...first, ...votes(2, "drains", 2));
    isBroken("no quorum shows", ...first, ...votes(2, "roads", 2));
  });

  it("allows only the value of the highest-ballot vote among several", () => {
    const first = [
      ...promises(1, 0, 1),
      ...votes(1, "drains", 0),
      ...promises(2, 1, 2),
      ...votes(2, "roads", 1),
      ...promises(3, 0, 1),
    ];
    holds(...first, ...votes(3, "roads", 1));
    isBroken("no quorum shows", ...first, ...votes(3, "drains", 1));
  });

  it("rejects a vote without a quorum of promises", () => {
    isBroken("no quorum shows", ...promises(1, 0), ...votes(1, "drains", 0));
  });

  it("rejects a vote below the acceptor's promise", () => {
    const first = [...promises(1, 0, 1), ...promises(2, 0)];
    isBroken("it has already reached ballot 2:0", ...first, ...votes(1, "drains", 0));
    holds(...first, ...votes(1, "drains", 1));
  });

  it("rejects votes for two values at one ballot", () => {
    isBroken(
      'another acceptor has voted for "drains"',
      ...promises(1, 0, 1),
      ...votes(1, "drains", 0),
      ...votes(1, "roads", 1),
    );
  });

  it("allows an earlier vote to be repeated", () => {
    holds(...promises(1, 0, 1), ...votes(1, "drains", 0), ...promises(2, 0), ...votes(1, "drains", 0));
  });
});

it("a safety property's memory does not depend on the order of independent events", () => {
  const remembered = <M>(property: Property<V, M>, observed: readonly Observed[]): M =>
    observed.reduce((memory, { node, event }) => property.observe(memory, node, event), property.initial);
  const stages = [
    [asks(0, "roads"), asks(1, "drains")],
    [...promises(1, 0, 1, 2), ...promises(2, 0, 1)],
    [...votes(2, "drains", 0, 1), ...votes(1, "drains", 2)],
    [decides(1, "drains"), decides(0, "drains")],
  ];
  const otherwise = stages.map((stage) => stage.toReversed());
  for (const property of [agreement<V>(), validity<V>(), oneValueChosen<V>(lens), refinesVoting<V>(lens)]) {
    const watched = property as Property<V>;
    expect(remembered(watched, otherwise.flat())).toEqual(remembered(watched, stages.flat()));
  }
});

it("a safety property returns the same memory object for an irrelevant event", () => {
  const idle: Observation<V> = { kind: "cancel-timer", timer: "retry" };
  for (const property of [
    agreement<V>(),
    validity<V>(),
    oneValueChosen<V>(lens),
    learnedIsChosen<V>(lens),
    refinesVoting<V>(lens),
  ]) {
    const watched = property as Property<V>;
    expect(watched.observe(watched.initial, 0, idle)).toBe(watched.initial);
  }
});
