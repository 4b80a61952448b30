import { describe, expect, it } from "vitest";
import { milliseconds, type ProtocolTypes } from "../../../src/protocols/core/index.ts";
import { fastPaxosPhrases } from "../../../src/protocols/fast-paxos/index.ts";
import type { Run } from "../../../src/engine/sim/index.ts";
import { player, type PlayerOptions } from "../../../src/figures/player/index.ts";
import {
  asIfTold,
  boughtWard,
  branchesProtocol,
  busyLeader,
  lastOfEachProposer,
  lateWard,
  lostCoordinator,
  smallQuorums,
  takeover,
  threeWards,
  twoBranches,
  twoPayments,
  unheardVotes,
} from "../../../src/course/scenarios/index.ts";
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
});

describe("interactive Multi-Paxos runs", () => {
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
