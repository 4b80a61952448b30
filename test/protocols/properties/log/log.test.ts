import { describe, expect, it } from "vitest";
import type { NodeId, Observation, Property, ProtocolTypes } from "../../../../src/protocols/core/index.ts";
import {
  appliedInOrder,
  atMostOnce,
  checkLinearizability,
  logAgreement,
  register,
  sessionHistory,
  type LogEvent,
  type RegisterOperation,
  type RegisterResult,
  type SessionLens,
} from "../../../../src/protocols/properties/index.ts";
import { linearizableSessions } from "../../../support/fixtures/protocols/properties/histories.ts";
import { moneyConserved, type MoneyEvent } from "../../../support/fixtures/protocols/properties/money.ts";

interface Logs extends ProtocolTypes {
  readonly request: Asked;
  readonly decision: LogEvent | Answered;
  readonly persisted: null;
}

interface Asked {
  readonly client: number;
  readonly sequence: number;
  readonly operation: RegisterOperation<number>;
}

interface Answered {
  readonly kind: "answered";
  readonly client: number;
  readonly sequence: number;
  readonly result: RegisterResult<number>;
}

const lens = (decision: LogEvent | Answered): LogEvent | null =>
  decision.kind === "answered" ? null : decision;

type Seen = readonly [NodeId, Observation<Logs>];

const applies = (node: NodeId, slot: number, entry: unknown, client = 0, sequence = slot): Seen => [
  node,
  { kind: "decide", decision: { kind: "applied", slot, entry, executed: [{ client, sequence }] } },
];
const restores = (node: NodeId, slot: number): Seen => [
  node,
  { kind: "decide", decision: { kind: "restored", slot } },
];
const starts = (node: NodeId): Seen => [node, { kind: "start", persisted: null }];

function problem(property: Property<Logs>, ...seen: readonly Seen[]): string | null {
  const memory = seen.reduce(
    (memory, [node, event]) => property.observe(memory, node, event),
    property.initial,
  );
  return property.violation(memory);
}

describe("logAgreement", () => {
  it("holds if all nodes apply the same entry in each slot", () => {
    const seen = [applies(0, 0, "a"), applies(0, 1, "b"), applies(1, 0, "a"), starts(0), applies(0, 0, "a")];
    expect(problem(logAgreement(lens), ...seen)).toBeNull();
  });

  it("reports the node, the slot and both entries", () => {
    expect(problem(logAgreement(lens), applies(0, 0, "a"), applies(2, 0, "b"))).toMatchInlineSnapshot(
      `"node 2 applied “b” in slot 0, where “a” had already been applied"`,
    );
  });

  it("reports only the commands of conflicting entries, unless those are equal", () => {
    const paid = (command: string, ballot: number) => ({ ballot, executed: [{ client: 7, command }] });
    const slots = (...entries: readonly unknown[]) =>
      problem(logAgreement(lens), ...entries.map((entry, node) => applies(node, 0, entry)));
    expect(slots(paid("drains", 1), paid("pumps", 2))).toMatchInlineSnapshot(
      `"node 1 applied “pumps” in slot 0, where “drains” had already been applied"`,
    );
    expect(slots(paid("drains", 1), { ballot: 2, executed: [] })).toMatchInlineSnapshot(
      `"node 1 applied nothing in slot 0, where “drains” had already been applied"`,
    );
    expect(slots(paid("drains", 1), paid("drains", 2))).toContain("ballot 2");
  });
});

describe("appliedInOrder", () => {
  it("holds for consecutive slots from the start, a restart or a snapshot", () => {
    const seen = [
      applies(0, 0, "a"),
      applies(0, 1, "b"),
      starts(0),
      applies(0, 0, "a"),
      restores(0, 5),
      applies(0, 5, "f"),
    ];
    expect(problem(appliedInOrder(lens), ...seen)).toBeNull();
  });

  it("is violated by a gap, a repeated slot or a rollback", () => {
    expect(problem(appliedInOrder(lens), applies(1, 1, "b"))).toMatchInlineSnapshot(
      `"node 1 applied slot 1 when slot 0 was next"`,
    );
    expect(problem(appliedInOrder(lens), applies(0, 0, "a"), applies(0, 0, "a"))).toContain(
      "slot 1 was next",
    );
    expect(
      problem(appliedInOrder(lens), applies(0, 0, "a"), applies(0, 1, "b"), restores(0, 1)),
    ).toMatchInlineSnapshot(
      `"node 0 rolled back to the state before slot 1, after applying all slots before 2"`,
    );
  });
});

describe("atMostOnce", () => {
  it("lets every node execute a command, in the same slot", () => {
    expect(problem(atMostOnce(lens), applies(0, 0, "a", 7, 1), applies(1, 0, "a", 7, 1))).toBeNull();
  });

  it("is violated if a command executes in two slots, or after its client's next one", () => {
    expect(
      problem(atMostOnce(lens), applies(0, 0, "a", 7, 1), applies(0, 1, "a", 7, 1)),
    ).toMatchInlineSnapshot(`"node 0 executed client 7's command 1 in slot 1, after its command 1"`);
    expect(problem(atMostOnce(lens), applies(0, 0, "b", 7, 2), applies(1, 1, "a", 7, 1))).not.toBeNull();
    expect(problem(atMostOnce(lens), applies(0, 0, "b", 7, 2), applies(1, 1, "a", 8, 1))).toBeNull();
  });
});

describe("linearizability of sessions", () => {
  const sessions: SessionLens<Logs, RegisterOperation<number>, RegisterResult<number>> = {
    asked: (request) => request,
    answered: (decision) => (decision.kind === "answered" ? decision : null),
  };
  /** Judged as it happens, and looking back. */
  const isExplained = (...seen: readonly Seen[]): boolean => {
    const online = problem(linearizableSessions(register(0), sessions), ...seen) === null;
    const told = seen
      .map(([, event]) => event)
      .filter((event) => event.kind === "request" || event.kind === "decide");
    const { kind } = checkLinearizability(sessionHistory(sessions, told), register(0));
    expect(kind).toBe(online ? "linearizable" : "not linearizable");
    return online;
  };
  const asks = (client: number, sequence: number, operation: RegisterOperation<number>): Seen => [
    client,
    { kind: "request", request: { client, sequence, operation } },
  ];
  const returns = (client: number, sequence: number, result: number | "ok"): Seen => [
    client,
    { kind: "decide", decision: { kind: "answered", client, sequence, result } },
  ];
  const write = (value: number): RegisterOperation<number> => ({ kind: "write", value });
  const read: RegisterOperation<number> = { kind: "read" };

  it("treats a retried command as the same call", () => {
    const [first, second] = [asks(0, 0, write(1)), asks(1, 0, write(2))];
    const between = [returns(0, 0, "ok"), second, returns(1, 0, "ok"), asks(2, 0, read)];
    // Were the repeated write another call, it might have brought the 1 back.
    expect(isExplained(first, ...between, first, returns(2, 0, 1))).toBe(false);
    expect(isExplained(first, ...between, first, returns(0, 0, "ok"), returns(2, 0, 2))).toBe(true);
  });

  it("lets a delayed command take effect after its client's next one", () => {
    const [early, late] = [asks(0, 0, write(1)), asks(0, 1, write(2))];
    expect(isExplained(late, returns(0, 1, "ok"), early, asks(1, 0, read), returns(1, 0, 1))).toBe(true);
    expect(isExplained(late, returns(0, 1, "ok"), asks(1, 0, read), returns(1, 0, 1))).toBe(false);
  });
});

describe("conservation of money", () => {
  type Money = ProtocolTypes & { readonly decision: MoneyEvent };
  const paysIn = (slot: number, growth: number, total: number | null = null): MoneyEvent => ({
    kind: "applied",
    slot,
    entries: [{ growth, total }],
  });
  const afterAll = (...decisions: readonly MoneyEvent[]): string | null => {
    const property = moneyConserved<Money>((decision) => decision);
    const memory = decisions.reduce(
      (memory, decision) => property.observe(memory, 0, { kind: "decide", decision }),
      property.initial,
    );
    return property.violation(memory);
  };

  it("holds if totals equal deposits minus withdrawals, even when the log is replayed", () => {
    const restored: MoneyEvent = { kind: "restored", slot: 2, total: 7 };
    const log = [paysIn(0, 10), paysIn(1, -3), paysIn(2, 0, 7)];
    expect(afterAll(...log, restored, ...log)).toBeNull();
  });

  it("is violated by a wrong total in a slot", () => {
    expect(afterAll(paysIn(0, 10), paysIn(1, 0, 9))).toMatchInlineSnapshot(
      `"node 0 has a total balance of 9 in slot 1, but deposits minus withdrawals come to 10"`,
    );
  });

  it("is violated by a wrong total in a restored snapshot", () => {
    expect(afterAll(paysIn(0, 10), { kind: "restored", slot: 1, total: 20 })).toMatchInlineSnapshot(
      `"node 0 has a total balance of 20 before slot 1, but deposits minus withdrawals come to 10"`,
    );
  });
});
