import { describe, expect, it } from "vitest";
import { explore } from "../../../src/engine/check/index.ts";
import { majority, type Model } from "../../../src/protocols/core/index.ts";
import { type Configuration, multiPaxosModel } from "../../../src/protocols/multi-paxos/index.ts";
import { expectBroken, expectHolds } from "../explored.ts";
import { lettersAt } from "../letters.ts";
import { ballot, lettersOn, type Letters } from "./letters.ts";

interface MovingBounds {
  readonly slots: number;
  readonly window: number;
  /** The nodes at which a command is asked for, one each. */
  readonly askedAt: readonly number[];
  readonly crashes: number;
}

/**
 * Four nodes, of which 0, 1 and 2 are members, and node 0 is asked to have node 3 in place of node 2. Nodes 0 and 1
 * may lead, one ballot each. As {1, 2} and {0, 3} do not meet, an old and a new quorum can each go on alone.
 */
function reconfigurationModel(
  { slots, window, askedAt, crashes }: MovingBounds,
  rules: NonNullable<Configuration<string, string, string>["rules"]> = {},
): Model<Letters> {
  const protocol = lettersOn(4, {
    quorums: majority([0, 1, 2]),
    batch: { size: 1 },
    window,
    isSticky: false,
    rules,
  });
  const model = multiPaxosModel({
    protocol,
    nodes: 4,
    slots,
    asked: lettersAt(askedAt),
    ballots: [ballot(1, 0), ballot(1, 1)],
    crashes,
    states: "essential, nacks unsaid",
  });
  const membership = { kind: "majority" as const, nodes: [0, 1, 3] };
  return {
    ...model,
    requests: [
      { node: 0, request: { kind: "reconfigure", number: 1, membership } },
      ...(model.requests ?? []),
    ],
    sometimes: [
      ...(model.sometimes ?? []),
      {
        name: "the new member accepts something",
        event: (node, event) =>
          node === 3 && event.kind === "send" && event.message.kind === "accepted" && event.message.slot > 0,
      },
    ],
  };
}

const bounds: readonly MovingBounds[] = [
  { slots: 2, window: 1, askedAt: [0, 1], crashes: 0 },
  { slots: 2, window: 1, askedAt: [0], crashes: 1 },
];

it.each(bounds)(
  "replacing a member is safe with 4 nodes and 2 leaders (slots: $slots, commands at $askedAt, crashes: $crashes)",
  (bounds) => {
    expectHolds(reconfigurationModel(bounds));
  },
);

const [short] = bounds as [MovingBounds];

describe("the checker finds a violation of log agreement if", () => {
  it("a leader proposes to new members without their promises", () => {
    expectBroken(reconfigurationModel(short, { isPrepared: () => true }), "log agreement", 17);
  });

  it("votes of non-members are counted", () => {
    const { violation } = explore(reconfigurationModel(short, { hasVote: () => true }));
    expect(violation).toMatchObject({ property: "log agreement" });
  });

  it("a configuration takes effect in the next slot, inside the window", () => {
    const inForceFrom = (chosenIn: number): number => chosenIn + 1;
    const { violation } = explore(reconfigurationModel({ ...short, slots: 3, window: 2 }, { inForceFrom }));
    expect(violation).toMatchObject({ property: "log agreement" });
  });
});
