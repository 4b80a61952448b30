import { describe, expect, it } from "vitest";
import { commitCosts, commitProtocols, commitTrial } from "../../../../src/course/scenarios/index.ts";
import { seedsUpTo } from "../../../../src/course/scenarios/scenario.ts";

describe("atomic commit protocols", () => {
  const seeds = seedsUpTo(30);

  it.each([1, 2])("a coordinator crash can block two-phase commit, but never Paxos Commit, f = %i", (f) => {
    const [twoPhase, paxosCommit, bundled] = commitProtocols.map((protocol) =>
      seeds.map((seed) => commitTrial({ protocol, f, seed })),
    );
    expect(twoPhase!.filter(({ blocked }) => blocked.length > 0).length).toBeGreaterThan(5);
    expect([...paxosCommit!, ...bundled!].flatMap(({ blocked }) => blocked)).toEqual([]);
    for (const { problem } of [...twoPhase!, ...paxosCommit!, ...bundled!]) expect(problem).toBeNull();
    // The same crashes at the same moments.
    expect(twoPhase!.map((report) => report.crashedAfter)).toEqual(
      paxosCommit!.map((report) => report.crashedAfter),
    );
  });

  it.each([1, 2])("commitCosts matches the papers' counts for co-located roles, f = %i", (f) => {
    const n = 2 * f + 1;
    // To prepare, a vote, the outcome.
    expect(commitCosts("Two-phase commit", f)).toMatchObject({ delays: 3, messages: 3 * (n - 1) });
    // To prepare; each votes to all acceptors; these tell f + 1 leaders of every vote; each leader tells the outcome.
    const messages = n - 1 + n * (n - 1) + n * (n - 1) * (f + 1) + (f + 1) * (n - 1);
    // With f = 1, the leader's own acceptor and the voter's are a majority: their word comes a delay earlier.
    expect(commitCosts("Paxos Commit", f)).toMatchObject({ delays: f === 1 ? 3 : 4, messages });
    // To prepare; votes to f + 1 acceptors, the leader among them; f reports; the outcome.
    const fewer = n - 1 + (n - 1) * (f + 1) + f + (n - 1);
    expect(commitCosts("Paxos Commit, bundled", f)).toMatchObject({ delays: 4, messages: fewer });
  });
});
