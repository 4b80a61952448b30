import { describe, expect, it } from "vitest";
import { specificationOf } from "../../../../src/engine/history/index.ts";
import { headline, whyUntested, verdictText } from "../../../../src/cluster/commands/cluster/report.ts";
import type { ClusterRun } from "../../../../src/cluster/run.ts";
import { checkLinearizability, register } from "../../../../src/protocols/properties/index.ts";

const write = {
  client: 0,
  operation: { kind: "open", account: "fund", amount: 5 },
  invokedAt: 1_000,
  returnedAt: 2_000,
  result: "ok",
};
const balance = { ...write, operation: { kind: "balance", account: "fund" }, result: 5 };
const kill = {
  kind: "kill",
  nodes: [0],
  description: "node 0 killed",
  from: 10,
  to: 20,
  inFlight: 3,
  hitsLeader: true,
  hitsUnsynced: true,
} as const;
const powerFailure = { ...kill, nodes: [0, 1, 2], description: "power failure: all nodes killed" };
const enough = [kill, kill, powerFailure, powerFailure];

const trial = (calls: ClusterRun["calls"], faults: ClusterRun["faults"]): ClusterRun => ({
  description: "Multi-Paxos",
  nodes: 3,
  seed: 1,
  duration: 100,
  faults,
  object: "ledger",
  specification: specificationOf("ledger", calls),
  calls,
  verdict: checkLinearizability(calls, specificationOf("ledger", calls)),
  unanswered: 0,
});

const stronger = "npx paxoslab cluster run --for 60s";

describe("the report of a cluster run", () => {
  it("ends with the properties that it did not check", () => {
    const text = verdictText(trial([write, balance], enough), stronger, ["one leader", "progress"]);
    expect(text.split("\n").at(-1)).toMatchInlineSnapshot(
      `"Not checked, because a cluster run sees only the clients' calls: "one leader", "progress". Use \`paxoslab verify\` for them."`,
    );
  });

  it("counts the acknowledged writes, kills and leader failures", () => {
    const tested = trial([write, balance], enough);
    expect(headline(tested)).toMatchInlineSnapshot(`"Linearizable, and no acknowledged write was lost"`);
    const text = verdictText(tested, stronger);
    expect(text).toContain("1 write acknowledged, 1 of them before the last fault ended.");
    expect(text).toContain(
      "4 of 4 kills hit writes that were not yet on disk; the leader failed 2 times with commands in flight.",
    );
    expect(text).not.toContain("weak evidence");
  });

  it.each([
    ["few kills", [kill, kill]],
    ["kills that hit no unsynced write", enough.map((fault) => ({ ...fault, hitsUnsynced: false }))],
    ["no leader failure", [...enough.slice(2), ...enough.slice(2)]],
  ])("calls a run with %s weak evidence, and suggests a stronger test", (_, faults) => {
    expect(verdictText(trial([write, balance], faults), stronger)).toContain(
      `This is weak evidence. For a stronger test, run: ${stronger}`,
    );
  });

  it.each([
    ["No command was answered", [{ ...write, returnedAt: null }], [kill]],
    ["No write was acknowledged", [{ ...balance, result: null }], [kill]],
    ["Linearizable, but no fault was injected", [write], []],
    [
      "Linearizable, but no fault was injected after the first acknowledged write",
      [{ ...write, returnedAt: 90_000 }],
      [kill],
    ],
  ] as const)("says that durability was not tested: %s", (why, calls, faults) => {
    const untested = trial(calls, faults);
    expect(whyUntested(untested)).toBe(why);
    expect(headline(untested)).toBe(`${why}, so durability was not tested`);
  });
});

describe("the cluster report of a non-linearizable history", () => {
  const at = (
    ms: number,
    client: number,
    operation: object,
    result: unknown,
  ): ClusterRun["calls"][number] => ({
    client,
    operation: { account: "fund", ...operation },
    invokedAt: ms * 1_000,
    returnedAt: (ms + 5) * 1_000,
    result,
  });
  const before = [
    at(1_000, 0, { kind: "open", amount: 5 }, "ok"),
    ...Array.from({ length: 20 }, (_, nth) =>
      at(1_100 + 10 * nth, 1, { kind: "deposit", amount: 100 }, "ok"),
    ),
    at(2_400, 2, { kind: "deposit", amount: 7 }, "ok"),
  ];
  const strike = { ...powerFailure, from: 2_500, to: 3_000 };

  it("shows the lost write and the faults after it, with at most eight calls", () => {
    const lost = trial([...before, at(4_000, 3, { kind: "balance" }, 2_005)], [strike]);
    expect(headline(lost)).toMatchInlineSnapshot(`"Not linearizable: an acknowledged write was lost"`);
    const text = verdictText(lost, stronger);
    expect(text).toContain(`This acknowledged write was lost:
    2.40 s to 2.40 s      client 2: deposit 7 to fund → ok
The faults that followed:
    2.50 s  power failure: all nodes killed`);
    expect(text.match(/client \d/g)!.length).toBeLessThanOrEqual(8);
  });

  it("lists the preceding faults if no lost write explains the result", () => {
    const text = verdictText(
      trial([...before, at(4_000, 3, { kind: "balance" }, 9_999)], [strike]),
      stronger,
    );
    expect(text).toContain("The last faults before the invalid result:\n    2.50 s  power failure");
  });

  it("reports the last write as lost if a register has reverted to its initial value", () => {
    const calls = [
      ...Array.from({ length: 40 }, (_, nth) => at(1_000 + 10 * nth, 0, { kind: "write", value: nth }, "ok")),
      at(2_000, 1, { kind: "read" }, 39),
      at(4_000, 1, { kind: "read" }, null),
    ];
    const specification = register<number | null>(null) as object as ClusterRun["specification"];
    const verdict = checkLinearizability(calls, specification);
    const forgotten = { ...trial([write], [strike]), calls, specification, verdict };
    expect(verdictText(forgotten, stronger)).toMatch(/acknowledged write was lost:\n.*client 0: write 39\n/);
  });

  it("reports no lost write for a stale read if no node crashed", () => {
    const stale = trial([...before, at(4_000, 3, { kind: "balance" }, 2_005)], [{ ...strike, kind: "cut" }]);
    expect(headline(stale)).toBe("Not linearizable: no sequential order explains a client's result");
  });

  it("reports no lost write if a later read observes it", () => {
    const calls = [
      ...before,
      at(4_000, 3, { kind: "balance" }, 2_005),
      at(5_000, 3, { kind: "balance" }, 2_012),
    ];
    const lost = trial(calls, [strike]);
    expect(headline(lost)).toBe("Not linearizable: no sequential order explains a client's result");
    expect(verdictText(lost, stronger)).toContain(`The last faults before the invalid result:
    2.50 s  power failure: all nodes killed`);
  });
});
