import { digestOf } from "paxoslab/protocols/byzantine";
import { assertPasses } from "paxoslab/study";
import { expect, test } from "vitest";
import {
  isCommittedLocal,
  isJustified,
  isPrepared,
  mayAccept,
  ordersOf,
  type PrePrepare,
  type Vote,
} from "#exercise/pbft-backup/pbft-backup.ts";

// There are four replicas. Replica 0 is the primary of view 0, and replica 1 that of view 1.
const faults = 1;
const drains = { view: 0, sequence: 1, digest: digestOf(["drains"]) };

function prePrepare(request: string): PrePrepare {
  return {
    kind: "pre-prepare",
    view: 0,
    sequence: 1,
    digest: digestOf([request]),
    batch: [request],
    replica: 0,
  };
}

const votes = (kind: Vote["kind"], replicas: number[]): Vote[] =>
  replicas.map((replica) => ({ kind, ...drains, replica }));

test("a backup accepts only one request for a view and sequence number", () => {
  const backup = { faults, view: 0, isActive: true, low: 0, logSize: 10, log: [] };

  expect(mayAccept(backup, prePrepare("pumps"))).toBe(true);
  expect(mayAccept({ ...backup, log: [prePrepare("drains")] }, prePrepare("pumps"))).toBe(false);
});

test("a request is prepared with prepares from two different backups", () => {
  expect(isPrepared([prePrepare("drains"), ...votes("prepare", [1, 2])], drains, faults)).toBe(true);
  expect(isPrepared([prePrepare("drains"), ...votes("prepare", [1, 1])], drains, faults)).toBe(false);
});

test("a prepared request is committed with commits from three replicas", () => {
  const prepared = [prePrepare("drains"), ...votes("prepare", [1, 2])];

  expect(isCommittedLocal([...prepared, ...votes("commit", [1, 2])], drains, faults)).toBe(false);
  expect(isCommittedLocal([...prepared, ...votes("commit", [0, 1, 2])], drains, faults)).toBe(true);
});

// Only replica 3 has seen the drains prepare, at sequence number 2.
const viewChanges = [
  { view: 1, replica: 1, stable: 0, prepared: [] },
  { view: 1, replica: 2, stable: 0, prepared: [] },
  { view: 1, replica: 3, stable: 0, prepared: [{ ...drains, sequence: 2, backups: [2, 3] }] },
];
const orders = [
  { sequence: 1, digest: null },
  { sequence: 2, digest: drains.digest },
];

test("a new view orders what has prepared anywhere, and fills the gap with a null request", () => {
  expect(ordersOf(viewChanges)).toMatchObject(orders);
});

test("a backup rejects a new view that drops a prepared request", () => {
  expect(isJustified({ view: 1, replica: 1, viewChanges, orders }, faults)).toBe(true);
  expect(isJustified({ view: 1, replica: 1, viewChanges, orders: [] }, faults)).toBe(false);
});

test(
  "passes the judge",
  () => assertPasses("#exercise/pbft-backup/pbft-backup.ts", import.meta.url),
  120_000,
);
