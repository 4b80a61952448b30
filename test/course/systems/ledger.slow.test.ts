import { describe, expect, it } from "vitest";
import { milliseconds, seconds } from "../../../src/protocols/core/index.ts";
import { simulate } from "../../../src/engine/sim/index.ts";
import {
  coordinatorCrash,
  ledger,
  phoneCall,
  defaultBook,
  threeBranches,
  type BookRules,
  type Ledger,
  type Transfer,
} from "../../../src/course/systems/ledger/index.ts";
import { audit, bankStorm, entriesIn } from "../../support/fixtures/systems/ledger.ts";
import * as solution from "../../../solutions/ledger/ledger.ts";
import { crash, restart, submit } from "../../../src/course/scenarios/schedule.ts";
import { seedsUpTo } from "../../../src/course/scenarios/scenario.ts";

const wish: Transfer = {
  transfer: 1,
  from: { branch: 0, account: "drains" },
  to: { branch: 1, account: "drains" },
  amount: 300,
};

const submitTransfer = (request: Transfer, node = 0, at = milliseconds(800)) => submit(node, request, at);

function runLedger(schedule: Parameters<typeof simulate<Ledger>>[0]["schedule"]) {
  const run = simulate<Ledger>({
    protocol: ledger({ branches: threeBranches }),
    nodes: 9,
    seed: 3,
    untilTime: seconds(6),
    ...(schedule && { schedule }),
  });
  return { run, audit: audit({ branches: threeBranches }, run.states) };
}

const outcomes = ({ run }: ReturnType<typeof runLedger>) => run.decisions.map(({ decision }) => decision);

describe("a transfer between two branches", () => {
  it("moves the money, with one timestamp in both", () => {
    const result = runLedger([submitTransfer(wish)]);
    expect(outcomes(result)).toMatchObject([{ kind: "settled", transfer: 1, outcome: "commit" }]);
    const entries = entriesIn({ branches: threeBranches }, result.run.states);
    expect(entries.map(({ branch, amount }) => [branch, amount])).toEqual([
      [0, -300],
      [1, 300],
    ]);
    expect(new Set(entries.map(({ timestamp }) => timestamp)).size).toBe(1);
  });

  it("aborts if the funds are insufficient", () => {
    const result = runLedger([submitTransfer({ ...wish, amount: 1_001 })]);
    expect(outcomes(result)).toMatchObject([{ outcome: "abort" }]);
    expect(result.audit).toEqual({
      before: 6_000,
      after: 6_000,
      unfinished: [],
      overdrawn: [],
      misbooked: [],
    });
  });

  it("commits even if the coordinating branch's leader crashes midway", () => {
    const calm = runLedger([submitTransfer(wish)]);
    const leader = calm.run.states.findIndex((state) => state?.group.role.kind === "leading");
    const result = runLedger([submitTransfer(wish, 2), crash(leader, milliseconds(806))]);
    expect(leader).toBeLessThan(3);
    expect(outcomes(result)).toMatchObject([{ outcome: "commit" }]);
    expect(result.audit).toMatchObject({ after: 6_000, unfinished: [] });
  });

  it("delivers the outcome to the other branch even if the leader crashes before sending it", () => {
    const { trace, decisions, states } = coordinatorCrash();
    const crashed = trace.events.find((event) => event.kind === "crash")!;
    const told = trace.events.filter((event) => event.kind === "deliver" && event.message.kind === "ask");
    expect(told.map(({ at }) => at > crashed.at)).toEqual([false, true]);
    expect(decisions).toMatchObject([{ decision: { outcome: "commit" } }]);
    expect(audit({ branches: threeBranches }, states)).toMatchObject({ unfinished: [], misbooked: [] });
  });

  it("aborts and releases the reserved funds if the other branch is down", () => {
    const result = runLedger([
      ...[3, 4].map((node) => crash(node, milliseconds(700))),
      submitTransfer(wish),
      ...[3, 4].map((node) => restart(node, seconds(3))),
      submitTransfer(
        { ...wish, transfer: 2, to: { branch: 2, account: "roads" }, amount: 1_000 },
        0,
        seconds(4),
      ),
    ]);
    expect(outcomes(result)).toMatchObject([
      { transfer: 1, outcome: "abort" },
      { transfer: 2, outcome: "commit" },
    ]);
    expect(result.audit).toMatchObject({ after: 6_000, unfinished: [] });
  });

  it.each([
    [{ ...wish, amount: -5 }, "The amount must be a positive whole number; got -5."],
    [{ ...wish, to: wish.from }, "The source and destination accounts must differ."],
    [
      { ...wish, from: wish.to },
      "Branch 0 does not hold the source account: submit the transfer to a member of branch 1.",
    ],
    [{ ...wish, to: { branch: 7, account: "drains" } }, "Branch 7 does not exist."],
  ])("is rejected if its amount, accounts or branch are invalid", (request, problem) => {
    expect(outcomes(runLedger([submitTransfer(request)]))).toEqual([
      { kind: "refused", transfer: 1, problem },
    ]);
  });
});

const isWrong = ({ audit }: ReturnType<typeof bankStorm>): boolean =>
  audit.before !== audit.after || [...audit.unfinished, ...audit.overdrawn, ...audit.misbooked].length > 0;

describe("bankStorm: the ledger under random faults", () => {
  it("conserves the total balance", { timeout: 60_000 }, () => {
    const all = seedsUpTo(25).map((seed) => bankStorm({ seed }));
    expect(all.filter(isWrong)).toEqual([]);
    expect(all.map(({ run }) => run.violation)).toEqual(all.map(() => null));
    const seen = all.flatMap(({ run }) => run.decisions.map(({ decision }) => decision));
    for (const outcome of ["commit", "abort"]) {
      expect(seen.some((decision) => decision.kind === "settled" && decision.outcome === outcome)).toBe(true);
    }
  });

  it.each<readonly [string, BookRules]>([
    [
      "looks at the balance only, and sets nothing aside",
      {
        ...defaultBook,
        prepare(book, order) {
          const isThere = ({ account, amount }: (typeof order.changes)[number]): boolean =>
            (defaultBook.balance(book, account) ?? 0) + amount >= 0;
          const { book: after } = defaultBook.prepare(book, {
            ...order,
            changes: order.changes.filter(({ amount }) => amount > 0),
          });
          return order.changes.every(isThere)
            ? { book: withChanges(after, order), vote: "yes" }
            : { book, vote: "no" };
        },
      },
    ],
    [
      "commits when one branch is late",
      { ...defaultBook, decide: (standing) => defaultBook.decide(standing) && "commit" },
    ],
  ])("exposes a faulty ledger that %s", { timeout: 60_000 }, (_, rules) => {
    expect(seedsUpTo(25).some((seed) => isWrong(bankStorm({ seed, rules })))).toBe(true);
  });
});

/** Puts an order among the prepared ones without a look at the others. */
function withChanges(book: unknown, { transfer, changes }: { transfer: number; changes: readonly object[] }) {
  const { prepared, ...rest } = book as { readonly prepared: object };
  return { ...rest, prepared: { ...prepared, [transfer]: changes } };
}

describe("a transfer that begins after another one was answered", () => {
  const ahead = [8, 0, -8].map(milliseconds);

  it("has a higher timestamp", () => {
    const { run, transfers } = phoneCall({ ahead });
    expect(run.violation).toBeNull();
    expect(transfers).toHaveLength(2);
    expect(transfers[1]!.timestamp).toBeGreaterThan(transfers[0]!.timestamp);
  });

  it("may have a lower timestamp without commit wait", () => {
    expect(phoneCall({ ahead, commitWait: false }).run.violation).toMatchObject({
      property: "external consistency",
    });
  });

  it("may have a lower timestamp if clock skew exceeds the assumed uncertainty", () => {
    const farAhead = { ahead: [100, 0, 0].map(milliseconds) };
    expect(phoneCall(farAhead).run.violation).not.toBeNull();
    expect(phoneCall({ ...farAhead, uncertainty: milliseconds(110) }).run.violation).toBeNull();
  });
});

/** Each object has such fields, which nobody has opened as accounts. */
const inherited = ["toString", "constructor", "__proto__", "hasOwnProperty"];

describe.each<readonly [string, BookRules]>([
  ["the bank of the lesson", defaultBook],
  ["the published solution", solution as unknown as BookRules],
])("%s", (_, { opened, balance, prepare }) => {
  it.each(inherited)("does not mistake the inherited property “%s” for an account", (account) => {
    const book = opened({ a: 1 });
    expect(balance(book, account)).toBeNull();
    expect(prepare(book, { transfer: 1, changes: [{ account, amount: 1 }] }).vote).toBe("no");
  });
});
