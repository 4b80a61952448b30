import { describe, expect, it } from "vitest";
import { milliseconds } from "../../../src/protocols/core/index.ts";
import { bmcCommit } from "../../../src/api/scenarios.ts";
import { sum } from "./support.ts";

const outcomesIn = ({ outcomes }: ReturnType<typeof bmcCommit.run>["summary"]) =>
  outcomes.map(({ outcome }) => outcome);

describe("bmcCommit when the coordinator crashes after all votes are cast", () => {
  it("two-phase commit blocks all other participants", () => {
    const { summary } = bmcCommit.run({ by: "two-phase commit", untilTime: milliseconds(60_000) });
    expect(summary.blocked).toEqual(["Kurla", "Andheri", "Dadar", "Colaba"]);
  });

  it.each([1, 2, 3, 4, 5])("Paxos Commit commits on all other participants (seed %i)", (seed) => {
    const { summary } = bmcCommit.run({ by: "Paxos Commit", seed });
    expect(summary.blocked).toEqual([]);
    expect(outcomesIn(summary)).toEqual([null, "commit", "commit", "commit", "commit"]);
  });
});

it("without crashes, two-phase commit commits with far fewer messages than Paxos Commit", () => {
  const [simple, fault] = (["two-phase commit", "Paxos Commit"] as const).map((by) =>
    bmcCommit.run({ by, dies: "never", untilTime: milliseconds(45) }),
  );
  for (const { summary } of [simple!, fault!]) {
    expect(new Set(outcomesIn(summary))).toEqual(new Set(["commit"]));
  }

  expect(sum(Object.values(simple!.summary.messages.sent))).toBe(15);
  expect(sum(Object.values(fault!.summary.messages.sent))).toBeGreaterThan(100);
});
