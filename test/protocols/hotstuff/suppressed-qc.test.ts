import { expect, it } from "vitest";
import { simulate } from "../../../src/engine/sim/index.ts";
import { byzantineGroup, signatures, withFaulty } from "../../../src/protocols/byzantine/index.ts";
import { milliseconds } from "../../../src/protocols/core/index.ts";
import { genesisQC, hotStuff, signNewView } from "../../../src/protocols/hotstuff/index.ts";

/**
 * Returns the correct nodes that execute a command or, as node 4, answer it. Replica 0 votes but never proposes,
 * and reports an old QC to the leader that follows it.
 */
function finishersUnderSuppression({ broadcastsQCs }: { readonly broadcastsQCs: boolean }): number[] {
  const protocol = hotStuff({
    group: byzantineGroup(4),
    service: { name: "echo", initial: null, apply: (state: null, result: string) => ({ state, result }) },
  });
  const step: typeof protocol.step = (before, input, context) => {
    const { state, effects } = protocol.step(before, input, context);
    const isVote = input.kind === "message" && input.message.kind === "vote";
    if (!broadcastsQCs || !isVote || state.genericQC === before.genericQC) return { state, effects };
    const message = { kind: "catch-up", justify: state.genericQC, entry: null } as const;
    return {
      state,
      effects: [...effects, ...[1, 2, 3].map((to) => ({ kind: "send" as const, to, message }))],
    };
  };
  const { decisions } = simulate({
    protocol: withFaulty(
      { ...protocol, step },
      {
        0: {
          name: "suppresses the QC that it is handed",
          initial: null,
          act(memory, { input, effects }) {
            const votes = effects.filter(
              (effect) => effect.kind !== "send" || effect.message.kind === "vote",
            );
            const view =
              input.kind === "message" && input.message.kind === "generic" ? input.message.block.view : 0;
            if (view % 4 !== 3) return { memory, effects: votes };
            const message = signNewView(0, view + 2, genesisQC, { authentication: signatures });
            return { memory, effects: [...votes, { kind: "send", to: 1, message }] };
          },
        },
      },
    ),
    nodes: 5,
    seed: 1,
    untilTime: milliseconds(20_000),
    schedule: [
      {
        at: 1,
        action: {
          kind: "request",
          node: 4,
          request: { kind: "execute", client: 0, sequence: 1, command: "drains" },
        },
      },
    ],
  });
  return [1, 2, 3, 4].filter((node) => decisions.some((decided) => decided.node === node));
}

it("under a Byzantine fourth leader only the third commits, unless QCs are sent to all replicas", () => {
  expect(finishersUnderSuppression({ broadcastsQCs: false })).toEqual([3]);
  expect(finishersUnderSuppression({ broadcastsQCs: true })).toEqual([1, 2, 3, 4]);
});
