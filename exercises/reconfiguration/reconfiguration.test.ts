import { majority } from "paxoslab/core";
import type { Membership } from "paxoslab/protocols/multi-paxos";
import { assertPasses } from "paxoslab/study";
import { expect, test } from "vitest";
import {
  prepareRecipients,
  configurationAt,
  inForceFrom,
  mayPropose,
} from "#exercise/reconfiguration/reconfiguration.ts";

// Node 3 replaces node 2 from slot 10 on.
const before = { number: 0, from: 0, membership: { kind: "initial" } } as const;
const after = { number: 1, from: 10, membership: { kind: "majority", nodes: [0, 1, 3] } } as const;
const configurations = [before, after];
const quorumsOf = (membership: Membership) =>
  majority(membership.kind === "majority" ? membership.nodes : [0, 1, 2]);

test("with a window of 4, a change chosen in slot 6 is in force from slot 10", () => {
  expect(inForceFrom(6, 4)).toBe(10);
});

test("a configuration lasts until the next one begins", () => {
  expect(configurationAt(configurations, 9)).toEqual(before);
  expect(configurationAt(configurations, 10)).toEqual(after);
});

test("a candidate asks the present and future members, but no former ones", () => {
  expect(prepareRecipients(configurations, 7, quorumsOf).toSorted((a, b) => a - b)).toEqual([0, 1, 2, 3]);
  expect(prepareRecipients(configurations, 10, quorumsOf).toSorted((a, b) => a - b)).toEqual([0, 1, 3]);
});

test("a majority of the old members is not enough for a slot of the new ones", () => {
  expect(mayPropose(configurations, 9, [1, 2], quorumsOf)).toBe(true);
  expect(mayPropose(configurations, 10, [1, 2], quorumsOf)).toBe(false);
});

test(
  "passes the judge",
  () => assertPasses("#exercise/reconfiguration/reconfiguration.ts", import.meta.url),
  120_000,
);
