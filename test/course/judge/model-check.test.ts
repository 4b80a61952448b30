import { describe, expect, it } from "vitest";
import { explore, SymmetryError } from "../../../src/engine/check/index.ts";
import { acceptorRole, proposerRole, type AcceptorRole } from "../../../src/protocols/single-decree/index.ts";
import { separateRoles, type SeparateRoles } from "../../../src/course/verify/index.ts";
import { modelCheck, searchUnlessLikeReference } from "../../../src/course/judge/model-check.ts";
import { Misbehaviour, type Finding } from "../../../src/course/judge/index.ts";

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
      `"In one of the runs, the rest of the protocol cannot go on with an answer: its effect number 2 sends to 99; the nodes are 0 to 3."`,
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

interface Doubling {
  readonly double: (n: number) => number;
}

let searches = 0;
const search = ({ double }: Doubling): Finding | null => {
  searches++;
  const wrong = [1, 2, 3].find((n) => double(n) % 2 === 1);
  return wrong === undefined ? null : { sentence: `Twice ${wrong} is odd.` };
};

const reference: Doubling = { double: (n) => 2 * n };

it("searches only for whom the reference’s outcome does not settle it", () => {
  const judge = (double: Doubling["double"]): Finding | null =>
    searchUnlessLikeReference(reference, "even numbers", { double }, search);
  expect(judge((n) => n + n)).toBeNull();
  expect(searches, "once, with the reference").toBe(1);
  expect(
    judge((n) => 4 * n),
    "right in its own way",
  ).toBeNull();
  expect(judge((n) => (n === 3 ? 7 : 2 * n))).toEqual({ sentence: "Twice 3 is odd." });
  expect(searches).toBe(3);
});

it("does not take one exercise’s reference for another’s, whatever their searches are called", () => {
  const halving = { half: (n: number) => n / 2 };
  const isHalf = ({ half }: typeof halving): Finding | null =>
    half(4) === 2 ? null : { sentence: "Half of 4 is 2." };
  expect(searchUnlessLikeReference(halving, "even numbers", { half: (n) => n / 2 }, isHalf)).toBeNull();
  expect(searchUnlessLikeReference(halving, "even numbers", { half: () => 3 }, isHalf)).toEqual({
    sentence: "Half of 4 is 2.",
  });
});

it("does not hide that a search finds fault with the reference", () => {
  const odd: Doubling = { double: () => 1 };
  expect(() => searchUnlessLikeReference(odd, "odd numbers", reference, search)).toThrow(
    /finds fault with the reference/,
  );
});
