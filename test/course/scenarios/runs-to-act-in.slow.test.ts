import { describe, expect, it } from "vitest";
import { milliseconds, type ProtocolTypes } from "../../../src/protocols/core/index.ts";
import { fastPaxosPhrases } from "../../../src/protocols/fast-paxos/index.ts";
import { noOp } from "../../../src/protocols/multi-paxos/index.ts";
import type { Run } from "../../../src/engine/sim/index.ts";
import { player, type PlayerOptions } from "../../../src/figures/player/index.ts";
import {
  asIfTold,
  boughtWard,
  branchesProtocol,
  busyLeader,
  lastOfEachProposer,
  lateWard,
  lateYesScene,
  lostCoordinator,
  naiveBatching,
  smallQuorums,
  takeover,
  threeWards,
  twoBranches,
  twoPayments,
  unheardVotes,
} from "../../../src/course/scenarios/index.ts";
import {
  onlyDadarHasPrepared,
  twoOrders,
} from "../../../src/api/deprecated/scenarios/byzantine/lying-primary.ts";
import {
  resolutions,
  resolutionProtocol,
} from "../../../src/api/deprecated/scenarios/byzantine/resolutions.ts";
import {
  askedAgain,
  successor,
  takesCopiesForNew,
} from "../../../src/api/deprecated/scenarios/multi-paxos/three-wards.ts";
import {
  fourWards,
  halfHeardRound,
  secondPlan,
} from "../../../src/api/deprecated/scenarios/fast-paxos/fast-round.ts";
import { leaseScene } from "../../../src/api/deprecated/scenarios/reads/scenes.ts";
import { liarsTable, quorumSizesTable } from "../../../src/api/deprecated/scenarios/quorums.ts";
import { lostSlot, threeDesks } from "../../../src/api/scenarios.ts";
import { soundRules } from "../../../src/protocols/pbft/index.ts";
import { choicesIn } from "./support.ts";

/** What comes of each choice at the first question; the protocol's own is called "rule". */
function endingsOf<V extends ProtocolTypes>(run: Run<V>, options: Omit<PlayerOptions<V>, "title">) {
  return Object.fromEntries(
    choicesIn(run, options).map(({ choice, isRule, verdict, text }) => [
      isRule ? "rule" : choice,
      `${verdict}: ${text}`,
    ]),
  );
}
const [good, broken] = [expect.stringMatching(/^good/), expect.stringMatching(/^broken/)];

describe("the ending of an interactive run", () => {
  it("reports that a partitioned node stays safe by leaving its client unanswered", () => {
    expect(endingsOf(...twoPayments({ isCutOff: true }))).toMatchObject({
      rule: "undecided: The account is never overdrawn, but Kurla’s client gets no response.",
    });
    expect(endingsOf(...twoPayments({ isCutOff: false }))).toMatchObject({
      rule: expect.stringMatching(/^good: .*refuses your client’s request/),
    });
  });

  it("reports a client whose read is unanswered", () => {
    const [lease, late] = [leaseScene(), lateYesScene()];
    expect(endingsOf(lease.run, { you: lease.you, ask: lease.ask })["rule"]).toMatch(
      /^good: .* Client \d is still waiting\.$/,
    );
    expect(endingsOf(late.run, { you: late.you, ask: late.ask })["Do nothing"]).toMatchInlineSnapshot(
      `"undecided: Client 1 never gets a response."`,
    );
  });
});

describe("interactive Multi-Paxos runs", () => {
  it("a leader that ignores the votes in promises loses an acknowledged command", () => {
    const clean = threeWards({ adopts: () => noOp });
    const ask = [{ on: { kind: "promise" }, choices: { "start clean": clean } }];
    expect(endingsOf(successor(), { you: "Kurla", ask })).toMatchObject({
      rule: good,
      "start clean": expect.stringMatching(/^broken: Bandra has acknowledged the payment of 80 in slot 2/),
    });
  });

  it("a retried request must be answered without being executed again", () => {
    const ask = [{ on: { kind: "execute" }, choices: { pay: takesCopiesForNew } }];
    expect(endingsOf(askedAgain(), { you: "Kurla", ask })).toEqual({
      rule: "good: Client 2 gets its response after 50 ms.",
      pay: "broken: Kurla has paid client 2 a second time.",
      "Do nothing": "undecided: Client 2 never gets a response.",
    });
  });

  it("an acceptor that reports only each proposer's last proposal violates safety", () => {
    const ask = [{ on: { kind: "prepare" }, choices: { "the last": threeWards(lastOfEachProposer) } }];
    expect(endingsOf(unheardVotes(), { you: "Andheri", ask })).toMatchObject({
      rule: good,
      "the last": broken,
    });
  });

  it("ignoring a replica's request for compacted slots delays the client", () => {
    expect(endingsOf(lateWard(), { you: "Kurla", ask: [{ on: { kind: "missing" } }] })).toMatchObject({
      rule: "good: Client 7 gets its response after 85 ms.",
      "Do nothing": expect.stringMatching(/after 110 ms, compared with 85 ms when following the protocol/),
    });
  });

  it("holding a batch while idle, or sending one early while busy, adds latency", () => {
    const batch = { size: 4, delay: milliseconds(40) };
    const [held, alone] = [threeWards({}, { batch, window: 1 }), threeWards({}, { window: 16 })];
    const first = { on: { kind: "execute", client: 1 }, choices: { hold: held } };
    const second = { on: { kind: "execute", client: 2 }, choices: { send: alone } };
    for (const ask of [[first], [second]])
      expect(Object.values(endingsOf(busyLeader(), { you: "Kurla", ask }))).toContainEqual(
        expect.stringMatching(/when following the protocol/),
      );
  });

  it("a batcher that clears its queue after any decision leaves a client unanswered", () => {
    const ask = [{ on: { kind: "accepted" }, nth: 2, choices: { clear: threeDesks(naiveBatching) } }];
    expect(endingsOf(lostSlot(), { you: "Bandra", ask })).toMatchObject({
      rule: expect.stringMatching(/^good: Every client/),
      clear: "undecided: Client 0 never gets a response.",
    });
  });
});

describe("interactive Fast Paxos runs", () => {
  const phrases = fastPaxosPhrases;

  it("voting twice in a fast round violates safety", () => {
    const ask = [
      { on: { kind: "proposal", value: "drains" }, choices: { vote: fourWards({ mayVote: () => true }) } },
    ];
    expect(endingsOf(secondPlan(), { you: "Kurla", phrases, ask })).toEqual({
      rule: "good: The Mayor decides: roads.",
      vote: broken,
    });
  });

  it("the coordinator must pick the value that may have been chosen", () => {
    const roads = fourWards({ pick: () => ({ kind: "value", value: "roads" }) });
    const ask = [{ on: "retry", choices: { roads } }];
    expect(endingsOf(halfHeardRound(), { you: "the Mayor", phrases, ask })).toMatchObject({
      rule: "good: The Mayor decides: drains.",
      roads: broken,
    });
  });
});

describe("the player's cards", () => {
  it("show a vote at once, even if the node that asked for it has no lane", () => {
    const { situations, cards } = player(lostCoordinator("yes"), { title: "", nodes: ["Kurla"] }).playback;
    const [first] = situations[0]!.moves;
    expect(first!.text).toContain("votes yes");
    expect(cards[first!.cards![0]![1]]!.disk).toEqual([["transaction", "has voted yes to drains"]]);
  });

  it("show no votes for Fast Paxos proposers and coordinators", () => {
    const { disk } = fastPaxosPhrases.card!;
    expect(disk(null, String)).toEqual({});
    expect(disk({ rnd: 0, vrnd: 0, vval: null, crnd: 1 }, String)).toEqual({ "has begun": "round 1" });
  });
});

describe("one wrong choice by a node violates safety", () => {
  it("in Paxos, if it denies its vote", () => {
    const ends = endingsOf(boughtWard(), {
      you: "Andheri",
      ask: [
        {
          on: { kind: "prepare", ballot: { node: 1 } },
          choices: {
            deny: ({ state, step }) => step({ ...state, acceptor: { ...state.acceptor, accepted: null } }),
          },
        },
      ],
    });
    expect(ends).toMatchObject({ rule: good, deny: broken });
  });

  it("in PBFT, if it executes what is only prepared, or only ordered", () => {
    const early = endingsOf(resolutions.run(onlyDadarHasPrepared).run, {
      you: "Dadar",
      ask: [
        {
          on: { kind: "prepare" },
          choices: { execute: resolutionProtocol({ mayExecute: soundRules<string>().isPrepared }) },
        },
      ],
    });
    expect(early).toMatchObject({ rule: good, execute: broken });
    const ordered = endingsOf(resolutions.run(twoOrders).run, {
      you: "Kurla",
      ask: [
        {
          on: { kind: "prepare" },
          right: "wait",
          choices: { execute: resolutionProtocol({ isPrepared: () => true, mayExecute: () => true }) },
        },
      ],
    });
    expect(ordered).toEqual({ rule: good, execute: broken });
  });

  it("in HotStuff, if it votes in spite of its lock", () => {
    const ends = endingsOf(twoBranches.run().run, {
      you: "Andheri",
      ask: [
        {
          on: { kind: "generic", block: { view: 5 } },
          right: "do not vote",
          choices: { vote: branchesProtocol({ rules: { safeNode: () => true } }) },
        },
      ],
    });
    expect(ends).toMatchObject({ vote: broken });
    expect(ends["rule"]).not.toEqual(broken);
  });

  it("with small quorums, if a proposer waits for three promises of five", () => {
    const ends = endingsOf(takeover(), {
      you: "Andheri",
      ask: [
        {
          on: { kind: "promise" },
          nth: 3,
          choices: { "go on": smallQuorums(3) },
        },
      ],
    });
    expect(ends).toMatchObject({ rule: good, "go on": broken });
  });

  it("in two-phase commit, if it guesses the outcome, in one of two indistinguishable runs", () => {
    const choices = { pay: asIfTold("commit"), refuse: asIfTold("abort") };
    const [yes, nothing] = (["yes", "nothing"] as const).map((votes) =>
      endingsOf(lostCoordinator(votes), { you: "Kurla", ask: [{ on: "inquire", choices }] }),
    );
    expect(yes).toMatchObject({ rule: good, pay: good, refuse: broken });
    expect(nothing).toMatchObject({ rule: good, pay: broken, refuse: good });
  });
});

describe("quorum tables computed by brute force", () => {
  it("liarsTable shows that n nodes tolerate ⌊(n − 1) / 3⌋ Byzantine faults", () => {
    expect(liarsTable().map((row) => row["tolerated liars, by trying all groups"])).toEqual([
      0, 0, 0, 1, 1, 1, 2, 2, 2, 3,
    ]);
  });

  it("quorumSizesTable shows sizes as safe exactly if the two phases' quorums intersect", () => {
    expect(quorumSizesTable().map((row) => Object.values(row).slice(1))).toEqual([
      ["two values chosen", "two values chosen", "safe"],
      ["two values chosen", "safe", "safe"],
      ["safe", "safe", "safe"],
    ]);
  });
});
