import { describe, expect, it } from "vitest";
import { voteSheet } from "../../../src/figures/index.ts";
import { acceptorThatWrites } from "../../../src/course/scenarios/paxos/roles.ts";
import { powerCut } from "../../../src/course/scenarios/paxos/failures.ts";
import { scatteredVotes } from "../../support/fixtures/scenarios/paxos/scripted-runs.ts";
import { cloudburst } from "../../../src/course/scenarios/paxos/scripted-runs.ts";
import { simulate, type Trace } from "../../../src/engine/sim/index.ts";
import { flexible, majority, milliseconds, nodes } from "../../../src/protocols/core/index.ts";
import { propose, singleDecree } from "../../../src/protocols/single-decree/index.ts";

/** A trace of somebody's own Paxos, in which each message is sent to the given nodes and never delivered. */
const ownPaxos = (
  ...sent: readonly (readonly [from: number, to: readonly number[], message: object])[]
): Trace => ({
  protocol: "mine",
  seed: 1,
  names: ["A", "B", "C", "D"],
  events: sent.flatMap(([node, all, message], at) =>
    all.map((to) => ({ kind: "send" as const, at, id: 0, node, to, message })),
  ),
});

describe("voteSheet", () => {
  it("shows an observer every vote, and which ballots can no longer win", () => {
    expect(voteSheet(scatteredVotes().trace, { until: milliseconds(150) }).text).toMatchInlineSnapshot(`
      "The votes
      1:0 of Bandra proposes drains. Bandra: promised, voted for drains; Kurla: promised, closed; Andheri: promised, unheard, closed. Verdict: cannot win.
      1:1 of Kurla proposes pumps. Bandra: closed; Kurla: promised, voted for pumps; Andheri: promised, closed. Verdict: cannot win.
      1:2 of Andheri proposes drains. Bandra: promised and reported 1:0, closed; Kurla: closed; Andheri: promised, voted for drains. Verdict: cannot win.
      2:0 of Bandra proposes pumps. Bandra: promised and reported 1:0, voted for pumps; Kurla: promised and reported 1:1, voted for pumps; Andheri: empty. Verdict: chosen pumps."
    `);
  });

  it("shows a proposer only what its promises report, and rules a ballot out by a later one", () => {
    expect(voteSheet(scatteredVotes().trace, { seenBy: "2:0" }).text).toMatchInlineSnapshot(`
      "What the promises for 2:0 tell Bandra
      1:0 of Bandra proposes drains. Bandra: voted for drains; Kurla and Andheri: unknown. Verdict: cannot win because of 1:1.
      1:1 of Kurla proposes pumps. Bandra: closed; Kurla: voted for pumps; Andheri: unknown. Verdict: may have won, with only pumps.
      1:2 of Andheri. Bandra and Kurla: closed; Andheri: unknown. Verdict: cannot win.
      2:0 of Bandra prepares. Bandra: promised and reported 1:0; Kurla: promised and reported 1:1; Andheri: empty. Verdict: must propose pumps.
      Andheri is silent."
    `);
  });

  it("leaves a proposer free if no promise reports a vote", () => {
    const { text } = voteSheet(cloudburst({}, milliseconds(25)).trace, { seenBy: "1:1" });
    expect(text).toContain("Verdict: any value is safe.");
  });

  it("marks the vote of an acceptor that has forgotten its promise", () => {
    const { trace } = powerCut({ acceptor: acceptorThatWrites(() => false) });
    expect(voteSheet(trace).svg).toMatch(/>restarted after promising \d:\d</);
  });

  it("uses the quorums that the protocol was given", () => {
    const verdictWith = (quorums: ReturnType<typeof majority>) => {
      const crashes = [1, 2].map((node) => ({
        at: milliseconds(100),
        action: { kind: "crash" as const, node },
      }));
      const latency = { kind: "constant", latency: milliseconds(40) } as const;
      const { trace } = simulate({
        protocol: singleDecree<string>({ quorums }),
        nodes: 3,
        seed: 1,
        network: { latency, loss: 0, duplication: 0, ordering: "any" },
        schedule: [propose(0, "drains"), ...crashes],
        untilTime: milliseconds(130),
      });
      return /Verdict: (.*)\./.exec(voteSheet(trace).text)![1];
    };
    expect(verdictWith(majority(nodes(3)))).toBe("needs nodes that are down");
    expect(verdictWith(flexible(nodes(3), { phase1: 3, phase2: 1 }))).toBe("chosen drains");
  });

  it("draws somebody's own Paxos, with numbers for ballots, and keeps its values as text", () => {
    const proposal = { ballot: 7, value: "<b>" };
    const trace = ownPaxos(
      [3, [0, 1, 2], { kind: "accept", ...proposal }],
      [0, [3], { kind: "accepted", ...proposal }],
      [2, [3], { kind: "accepted", ...proposal }],
    );
    expect(voteSheet(trace).text).toContain(
      "7 of D proposes <b>. A and C: voted for <b>; B: empty. Verdict: chosen <b>.",
    );
    expect(voteSheet(trace).svg).not.toContain("<b>");
    expect(voteSheet(trace, { quorums: majority(nodes(4)) }).text).toContain("can still win");
  });

  it("renames ballots, and points out boxes", () => {
    const rings = [{ acceptor: "Kurla", ballot: "1:1", text: "look here" }];
    const { text, svg } = voteSheet(scatteredVotes().trace, { seenBy: "2:0", labels: { "1:1": "b" }, rings });
    expect(text).toContain(
      "because of b.\nb proposes pumps. Bandra: closed; Kurla: voted for pumps (look here)",
    );
    expect(svg).toContain(">look here<");
  });

  const prepares = (count: number) =>
    ownPaxos(...nodes(count).map((ballot) => [3, [0, 1, 2], { kind: "prepare", ballot }] as const));

  it("says how many ballots do not fit, and still describes them", () => {
    const { svg, text } = voteSheet(prepares(20));
    expect(svg).toContain("Not shown, for lack of room: 5 ballots.");
    expect(text.match(/Verdict/g)).toHaveLength(20);
  });

  /** Two of three acceptors promise each ballot, and so kill the previous one. One of them may also vote in a ballot. */
  const duel = (count: number, votedIn?: number) =>
    ownPaxos(
      ...nodes(count).flatMap((ballot) => [
        [3, [0, 1, 2], { kind: "prepare", ballot }] as const,
        ...[0, 1].map((node) => [node, [3], { kind: "promise", ballot, accepted: null }] as const),
        ...(ballot === votedIn ? [[2, [3], { kind: "accepted", ballot, value: "drains" }] as const] : []),
      ]),
    );

  it.each([8, 100])("piles up all but the last two of %i ballots that die without a vote", (count) => {
    const { svg, text } = voteSheet(duel(count));
    expect(svg).toContain(`>${count - 2} ballots<`);
    expect(svg).not.toMatch(/Not shown|NaN|width="-/);
    expect(text).toContain(`${count - 2} ballots got no vote and cannot win: 0, 1, 2,`);
    expect(text.match(/Verdict/g)).toHaveLength(2);
  });

  it("ends the pile at a vote or a ring, and has none for a few ballots or for renamed ones", () => {
    const rings = [{ acceptor: duel(1).names[0]!, ballot: "7", text: "look here" }];
    const sheets = [
      voteSheet(duel(12, 6)),
      voteSheet(duel(12), { rings }),
      voteSheet(duel(7)),
      voteSheet(duel(12), { labels: { 0: "b" } }),
    ];
    expect(sheets.map(({ text }) => /(\d+) ballots got no vote/.exec(text)?.[1])).toEqual([
      "6",
      "7",
      undefined,
      undefined,
    ]);
  });

  it.each([
    [
      "other messages",
      () => voteSheet(ownPaxos([0, [1], { kind: "hello" }])),
      "no node sends a message of the kind prepare",
    ],
    [
      "other fields",
      () => voteSheet(ownPaxos([0, [1], { kind: "prepare", n: 1 }])),
      "cannot read the message",
    ],
    [
      "a log and a translation",
      () =>
        voteSheet(ownPaxos([0, [1], { kind: "accept", ballot: 1, slot: 0, value: "x" }]), {
          translate: (message) => message as { kind: "accept"; ballot: number; value: string },
        }),
      "it belongs to a log",
    ],
    ["one decision and slots", () => voteSheet(prepares(1), { slots: { to: 1 } }), '"slots" is for a log'],
    ["an unknown ballot", () => voteSheet(prepares(2), { seenBy: "1:0" }), 'The run has "0" and "1".'],
    [
      "a ring around no box",
      () => voteSheet(prepares(2), { rings: [{ acceptor: "D", ballot: "1", text: "" }] }),
      'no box for "D" in the ballot "1"',
    ],
    ["too many ballots", () => voteSheet(prepares(101)), "at most 100 ballots"],
    ["an end before the first ballot", () => voteSheet(prepares(1), { until: -1 }), "no ballot has begun"],
  ])("rejects a run with %s", (_, draw, message) => {
    expect(draw).toThrow(message);
  });
});
