import { describe, expect, it } from "vitest";
import { explore, SymmetryError } from "../../../src/engine/check/index.ts";
import { acceptorRole, proposerRole, type AcceptorRole } from "../../../src/protocols/single-decree/index.ts";
import { separateRoles, type SeparateRoles } from "../../../src/course/verify/index.ts";
import { modelCheck } from "../../../src/course/judge/model-check.ts";
import { Misbehaviour } from "../../../src/course/judge/index.ts";

const right = acceptorRole<string>();
const world: SeparateRoles = { acceptors: 2, proposers: 1, ballots: 1, acceptorsAre: "alike" };

const explored = (changed: Partial<AcceptorRole<string>>): ReturnType<typeof modelCheck> =>
  modelCheck({ ...separateRoles(world, { acceptor: { ...right, ...changed } }), sometimes: [] });

describe("exploring a model with a solution in it", () => {
  it("finds nothing if there is nothing", () => {
    expect(explored({})).toBeNull();
  });

  it("says so if a solution writes to nobody", () => {
    const onPrepare: (typeof right)["onPrepare"] = (state, _, message) => right.onPrepare(state, 99, message);
    expect(explored({ onPrepare })?.sentence).toMatchInlineSnapshot(
      `"In one run, your solution returns something that the rest of the protocol cannot process: its effect number 2 sends to 99; the nodes are 0 to 3."`,
    );
  });

  it("tells acceptors apart if the solution has favourites among them", () => {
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

  it("lets a misbehaviour through, which is not a finding but a fault", () => {
    const onPrepare = (): never => {
      throw new Misbehaviour("takes too long", "onPrepare takes too long.");
    };
    expect(() => explored({ onPrepare })).toThrow();
  });
});
