import { majority } from "paxoslab/core";
import type { Membership, Tenure } from "paxoslab/protocols/multi-paxos";
import { assertPasses } from "paxoslab/study";
import { expect, test } from "vitest";
import { asksWhom, governs, inForceFrom, mayPropose } from "#exercise/reconfiguration/reconfiguration.ts";

// Node 3 replaces node 2 from slot 10 on.
const before: Tenure = { number: 0, from: 0, membership: { kind: "initial" } };
const after: Tenure = { number: 1, from: 10, membership: { kind: "majority", nodes: [0, 1, 3] } };
const tenures = [before, after];
const quorumsOf = (membership: Membership) =>
  majority(membership.kind === "majority" ? membership.nodes : [0, 1, 2]);

test("with a window of 4, a change chosen in slot 6 is in force from slot 10", () => {
  expect(inForceFrom(6, 4)).toBe(10);
});

test("a tenure lasts until the next one begins", () => {
  expect(governs(tenures, 9)).toEqual(before);
  expect(governs(tenures, 10)).toEqual(after);
});

test("a candidate asks the present and future members, but no former ones", () => {
  expect(asksWhom(tenures, 7, quorumsOf).toSorted((a, b) => a - b)).toEqual([0, 1, 2, 3]);
  expect(asksWhom(tenures, 10, quorumsOf).toSorted((a, b) => a - b)).toEqual([0, 1, 3]);
});

test("a majority of the old members is not enough for a slot of the new ones", () => {
  expect(mayPropose(tenures, 9, [1, 2], quorumsOf)).toBe(true);
  expect(mayPropose(tenures, 10, [1, 2], quorumsOf)).toBe(false);
});

test(
  "passes the judge",
  () => assertPasses("#exercise/reconfiguration/reconfiguration.ts", import.meta.url),
  120_000,
);
