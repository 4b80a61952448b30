import { describe, expect, it } from "vitest";
import {
  doubleSpend,
  seatsOf,
  wardStakes,
  type DoubleSpendOptions,
} from "../../../src/course/systems/chain/index.ts";

describe("seatsOf", () => {
  it("gives each validator as many turns as it has stake", () => {
    const seats = seatsOf(wardStakes);
    const turns = Object.keys(wardStakes).map((name) => [name, seats.filter((seat) => seat === name).length]);
    expect(Object.fromEntries(turns)).toEqual(wardStakes);
  });

  it("matches the proposer rotation in the CometBFT specification's example", () => {
    expect(seatsOf({ p1: 1, p2: 3 })).toEqual(["p2", "p1", "p2", "p2"]);
  });

  it("rejects a fractional stake", () => {
    expect(() => seatsOf({ Bandra: 1.5 })).toThrowErrorMatchingInlineSnapshot(
      `[RangeError: A stake must be a positive whole number, but Bandra has 1.5.]`,
    );
  });
});

/** The shops that take the coin for their own, while the network is apart and at the end. */
function owners(options: DoubleSpendOptions) {
  const { shops, apart } = doubleSpend(options);
  const paid = shops.filter((shop) => shop.paid !== null);
  return {
    apart: paid.filter((shop) => shop.paid! < apart.until).map(({ shop }) => shop),
    end: paid.filter((shop) => shop.lost === null).map(({ shop }) => shop),
  };
}

describe("a double-spent coin during a partition", () => {
  it("has no new owner until the partition heals if neither side has two thirds", () => {
    expect(owners({})).toEqual({ apart: [], end: ["Andheri"] });
  });

  it("has one owner with majority quorums", () => {
    expect(owners({ rule: 6 }).end).toHaveLength(1);
  });

  it("has two owners temporarily under the longest-chain rule, with no Byzantine validator", () => {
    expect(owners({ rule: "longest chain" })).toEqual({ apart: ["Bandra", "Andheri"], end: ["Andheri"] });
  });
});
