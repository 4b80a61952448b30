import { describe, expect, it } from "vitest";
import { explore, SymmetryError } from "../../../src/engine/check/index.ts";
import { acceptorRole, proposerRole, type AcceptorRole } from "../../../src/protocols/single-decree/index.ts";
import { separateRoles, type SeparateRoles } from "../../../src/tools/verify/index.ts";
import { modelCheck } from "../../../src/judge/core/model-check.ts";
import { Misbehaviour } from "../../../src/judge/core/index.ts";

const right = acceptorRole<string>();
const world: SeparateRoles = { acceptors: 2, proposers: 1, ballots: 1, acceptorsAre: "alike" };

const explored = (changed: Partial<AcceptorRole<string>>): ReturnType<typeof modelCheck> =>
  modelCheck({ ...separateRoles(world, { acceptor: { ...right, ...changed } }), sometimes: [] });

describe("modelCheck", () => {
  it("returns null for a correct solution", () => {
    expect(explored({})).toBeNull();
  });

  it("reports a message sent to a node that does not exist", () => {
    const onPrepare: (typeof right)["onPrepare"] = (state, _, message) => right.onPrepare(state, 99, message);
    expect(explored({ onPrepare })?.sentence).toMatchInlineSnapshot(
      `"In one run, your solution returns something that the rest of the protocol cannot process: its effect number 2 sends to 99; the nodes are 0 to 3."`,
    );
  });

  it("does without symmetry reduction if the solution treats acceptors differently", () => {
    const plain = proposerRole<string>();
    const favouring: typeof plain = {
      ...plain,
      onPropose(state, value, context) {
        const { state: next, effects } = plain.onPropose(state, value, context);
        return {
          state: next,
          effects: effects.filter((effect) => effect.kind !== "send" || effect.to !== 1),
        };
      },
    };
    const bounds: SeparateRoles = { acceptors: 3, proposers: 2, ballots: 2, acceptorsAre: "alike" };
    const model = separateRoles(bounds, { proposer: favouring });
    expect(() => explore(model)).toThrow(SymmetryError);
    expect(modelCheck(model)).toBeNull();
  });

  it("throws on a Misbehaviour instead of reporting a finding", () => {
    const onPrepare = (): never => {
      throw new Misbehaviour("takes too long", "onPrepare takes too long.");
    };
    expect(() => explored({ onPrepare })).toThrow("onPrepare takes too long.");
  });
});
