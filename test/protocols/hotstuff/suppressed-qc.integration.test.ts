import { expect, it } from "vitest";
import { simulate } from "../../../src/engine/sim/index.ts";
import { byzantineGroup, signatures, withFaulty } from "../../../src/protocols/byzantine/index.ts";
import { createRandom, milliseconds } from "../../../src/protocols/core/index.ts";
import { genesisQC, hotStuff, signNewView } from "../../../src/protocols/hotstuff/index.ts";

/**
 * Returns the correct nodes that execute a command or, as node 4, answer it. Replica 0 always votes, sends its other messages
 * only as `isSent` says, and reports an old QC to the leader that follows it.
 */
function finishersUnderSuppression(seed: number, isSent: (kind: string, to: number) => boolean): number[] {
  const protocol = hotStuff({
    group: byzantineGroup(4),
    service: { name: "echo", initial: null, apply: (state: null, result: string) => ({ state, result }) },
  });
  const { decisions } = simulate({
    protocol: withFaulty(protocol, {
      0: {
        name: "suppresses the QC that it is handed",
        initial: null,
        act(memory, { input, effects }) {
          const kept = effects.filter(
            (effect) =>
              effect.kind !== "send" ||
              effect.message.kind === "vote" ||
              isSent(effect.message.kind, effect.to),
          );
          const view =
            input.kind === "message" && input.message.kind === "generic" ? input.message.block.view : 0;
          if (view % 4 !== 3) return { memory, effects: kept };
          const message = signNewView(0, view + 2, genesisQC, { authentication: signatures });
          return { memory, effects: [...kept, { kind: "send", to: 1, message }] };
        },
      },
    }),
    nodes: 5,
    seed,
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

it("all correct replicas commit although the fourth leader suppresses the QC that completes a three-chain", () => {
  expect(finishersUnderSuppression(1, () => false)).toEqual([1, 2, 3, 4]);
});

it("all correct replicas commit whichever of its messages the faulty replica sends to whom", () => {
  for (let seed = 1; seed <= 100; seed++) {
    const isSent = (kind: string, to: number) => createRandom(seed, `${kind} ${to}`).chance(0.5);
    expect(finishersUnderSuppression(seed, isSent), `seed ${seed}`).toEqual([1, 2, 3, 4]);
  }
});
