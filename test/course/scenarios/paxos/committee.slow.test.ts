import { describe, expect, test } from "vitest";
import { formatBallot, milliseconds } from "../../../../src/protocols/core/index.ts";
import { acceptorRole, type AcceptorRole } from "../../../../src/protocols/single-decree/index.ts";
import {
  carelessAcceptor,
  chosenIn,
  cloudburst,
  committeeRun,
  crash,
  drains,
  propose,
  pumps,
  restart,
} from "../../../../src/course/scenarios/index.ts";
import { bmcStorm } from "../../../../src/api/deprecated/scenarios/paxos/fault-run.ts";
import { bmcTakeover } from "../../../../src/api/deprecated/scenarios/paxos/takeover.ts";
import { deliverLetters, successionIn } from "../../../../src/api/deprecated/scenarios/paxos/committee.ts";
import { searchSeeds } from "../../../../src/api/deprecated/scenarios/search-seeds.ts";
import { explainViolation } from "../../../../src/api/scenarios.ts";
import { seedsUpTo } from "../../../../src/course/scenarios/scenario.ts";
import { takesFirstReport } from "../../../../src/course/scenarios/paxos/roles.ts";
import { stubborn } from "../support.ts";

describe("chosenIn", () => {
  test("reports a value as chosen before any node has learned it", () => {
    const { trace, decisions } = cloudburst();
    const [choice, ...others] = chosenIn(trace);
    expect(choice).toMatchObject({ value: "drains", at: milliseconds(30), words: "chosen: drains" });
    expect(others).toEqual([]);
    expect(decisions[0]?.at).toBeGreaterThan(milliseconds(60));
  });

  test("reports two values if a proposer ignores the votes in promises", () => {
    const { trace, violation } = cloudburst({ proposer: stubborn });
    expect(violation).not.toBeNull();
    expect(chosenIn(trace).map(({ value }) => value)).toEqual(["drains", "pumps"]);
  });
});

test("a restarted acceptor keeps its promise unless its disk is lost", () => {
  const promised = (disk: "kept" | "lost") => {
    const powerCut = [crash(1, milliseconds(20)), restart(1, milliseconds(30), disk)];
    const { states } = committeeRun([propose(0, "drains"), ...powerCut], {
      wards: 3,
      untilTime: milliseconds(31),
    });
    return formatBallot(states[1]?.acceptor.promised ?? null);
  };
  expect([promised("kept"), promised("lost")]).toEqual(["1:0", formatBallot(null)]);
});

test("a stale accept overwrites the vote of carelessAcceptor, but not of a correct acceptor", () => {
  const [first, second] = [
    { round: 1, node: 0 },
    { round: 2, node: 2 },
  ];
  const letters = [
    { ward: 0, ballot: first },
    { ward: 0, ballot: second, value: "pumps" },
    { ward: 0, ballot: first, value: "drains" },
  ];
  expect(deliverLetters(letters, carelessAcceptor).acceptors[0]?.accepted?.value).toBe("drains");
  const { answers, acceptors } = deliverLetters(letters);
  expect(acceptors[0]?.accepted?.value).toBe("pumps");
  expect(answers.map(({ answer }) => answer)).toEqual(["yes", "yes", "no"]);
});

test("bmcTakeover: the next proposer adopts a value that only one acceptor reports", () => {
  const { trace } = bmcTakeover.run({ acceptsSent: 1, takeoverAt: milliseconds(36) });
  const { earlierVotes, reports, proposes } = successionIn(trace);
  expect(earlierVotes).toBe(1);
  expect(reports.filter((report) => report !== null)).toEqual([proposes]);
});

describe("bmcStorm: Paxos under random faults", () => {
  test("has no violation in 1,000 seeds, and all nodes of a sample run learn the decision", () => {
    expect(searchSeeds(bmcStorm, 1_000)).toEqual({ runs: 1_000, failingSeeds: [], shortest: null });
    expect(bmcStorm.run({ seed: 5 }).summary.informed).toBe(5);
  });

  const insisting = { members: 3, roles: { proposer: stubborn } };
  const nights = searchSeeds(bmcStorm, 200, insisting);

  test("exposes a proposer that insists on its own value, with a seed that replays the run", () => {
    const { run } = nights.shortest!;
    expect(nights.failingSeeds).toContain(run.violation!.seed);
    expect(run.violation!.property).toBe("at most one value is chosen");

    const replay = bmcStorm.run({ seed: run.violation!.seed!, ...insisting });
    expect(replay.trace).toEqual(run.trace);
  });

  test("explainViolation prints the seed and the last events, or returns null for a safe run", () => {
    const { shortest } = nights;
    const lines = explainViolation(shortest!, 4)!.split("\n");
    expect(lines[0]).toContain(`seed ${shortest!.run.violation!.seed}`);
    expect(lines[1]).toBe("The last 4 things that happened:");
    expect(lines).toHaveLength(6);
    expect(explainViolation(bmcStorm.run())).toBeNull();
  });

  test("rejects more than 5 members", () => {
    expect(() => bmcStorm.run({ members: 6 })).toThrowErrorMatchingInlineSnapshot(
      `[RangeError: members must be a whole number from 3 to 5; got 6.]`,
    );
  });
});

describe("searchSeeds finds the bugs of lesson 02", () => {
  test("a proposer that adopts the first reported vote instead of the highest", () => {
    const roles = { proposer: takesFirstReport };
    expect(searchSeeds(bmcStorm, 100, { roles }).failingSeeds).not.toEqual([]);
    expect(searchSeeds(bmcStorm, 100, { members: 3, roles }).shortest).not.toBeNull();
  });

  test("an acceptor that does not persist its promises", () => {
    const acceptor = acceptorRole<string>();
    const forgetful: AcceptorRole<string> = {
      ...acceptor,
      onPrepare(state, from, message) {
        const step = acceptor.onPrepare(state, from, message);
        return { ...step, effects: step.effects.filter(({ kind }) => kind !== "persist") };
      },
    };
    const { shortest } = searchSeeds(bmcStorm, 100, { members: 3, roles: { acceptor: forgetful } });
    expect(shortest).not.toBeNull();
  });
});

const [kurla, colaba] = [1, 4];

describe("bmcTakeover: the proposer crashes while sending its accepts", () => {
  test.each([
    ["with no accept sent, the successor's own value is chosen", [0], [kurla, colaba], [pumps]],
    ["with one accept sent, either value can be chosen", [1], [colaba], [drains, pumps]],
    ["with two accepts sent, the original value is always chosen", [2], [colaba], [drains]],
    ["a successor that has accepted the original value always adopts it", [1], [kurla], [drains]],
    [
      "with three or four accepts sent, either successor keeps the original value",
      [3, 4],
      [kurla, colaba],
      [drains],
    ],
  ])("%s", (_, counts, successors, plans) => {
    for (const acceptsSent of counts)
      for (const successor of successors) {
        const runs = seedsUpTo(100).map((seed) => bmcTakeover.run({ seed, acceptsSent, successor }));
        expect(new Set(runs.map(({ summary }) => summary.decided))).toEqual(new Set(plans));
      }
  });

  test("rejects an out-of-range acceptsSent or successor", () => {
    expect(() => bmcTakeover.run({ acceptsSent: 5 })).toThrowErrorMatchingInlineSnapshot(
      `[RangeError: acceptsSent must be a whole number from 0 to 4; got 5.]`,
    );
    expect(() => bmcTakeover.run({ successor: 0 })).toThrow("successor must be a node from 1 (Kurla)");
  });
});
