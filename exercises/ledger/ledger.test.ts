import { assertPasses } from "paxoslab/study";
import { expect, test } from "vitest";
import { balance, decide, finish, opened, prepare } from "#exercise/ledger/ledger.ts";

const withdrawal = (transfer: number, amount: number) => ({
  transfer,
  changes: [{ account: "drains", amount: -amount }],
});

test("a transfer changes the balance when it commits, and not before", () => {
  const { book, vote } = prepare(opened({ drains: 100 }), withdrawal(1, 60));

  expect(vote).toBe("yes");
  expect(balance(book, "drains")).toBe(100);
  expect(balance(finish(book, 1, "commit"), "drains")).toBe(40);
});

test("the same money is not promised twice", () => {
  const { book } = prepare(opened({ drains: 100 }), withdrawal(1, 60));

  expect(prepare(book, withdrawal(2, 60)).vote).toBe("no");
});

test("a prepare that arrives after its abort reserves nothing", () => {
  const aborted = finish(opened({ drains: 100 }), 1, "abort");
  const { book } = prepare(aborted, withdrawal(1, 60));

  expect(prepare(book, withdrawal(2, 100)).vote).toBe("yes");
});

test("the coordinator waits for a missing vote until the timeout", () => {
  expect(decide({ decided: null, votes: ["yes", null], isLate: false })).toBeNull();
  expect(decide({ decided: null, votes: ["yes", null], isLate: true })).toBe("abort");
});

test("passes the judge", () => assertPasses("#exercise/ledger/ledger.ts", import.meta.url), 120_000);
