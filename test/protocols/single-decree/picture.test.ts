import { expect, it } from "vitest";
import { singleDecreeModel } from "../../../src/protocols/single-decree/index.ts";

it("draws an acceptor's empty disk as two outlines", () => {
  const { phrases } = singleDecreeModel({ nodes: 3, proposers: 1, ballots: 1 }).protocol;
  expect(phrases!.picture!.disk(null, 0, String)).toEqual({
    promised: { badge: null },
    vote: { token: null },
  });
});
