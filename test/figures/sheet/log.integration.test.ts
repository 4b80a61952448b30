import { describe, expect, it } from "vitest";
import { MultiPaxos } from "../../../src/course/listings/log-program.ts";
import { timeout } from "../../../src/course/listings/log-runs.ts";
import { wardPaxos, type WardLog } from "../../../src/course/scenarios/multi-paxos/ward-log.ts";
import { at, simulate, type Trace } from "../../../src/engine/sim/index.ts";
import { voteSheet } from "../../../src/figures/index.ts";
import { drawSheet, layOutSheet, sheetText } from "../../../src/figures/sheet/index.ts";
import { narrowWidth } from "../../../src/figures/space-time/layout.ts";
import { flexible, nodes, seconds } from "../../../src/protocols/core/index.ts";
import { otherBugs, without } from "./log-bugs.ts";
import {
  andheri,
  bandra,
  colaba,
  Committee,
  dadar,
  deposedLeader,
  kurla,
  logSheetOf,
  redMarksIn,
  staleVote,
  takeover,
} from "./log-runs.ts";
import { PlainCount } from "./plain-count.ts";

const verdictsIn = (text: string) => text.match(/^Slots? \d[^.]*/gm);
const wordsIn = (svg: string) =>
  [...svg.matchAll(/<text[^>]*>([^<]*)</g)].map(([, words]) => words).join(" ");

describe("the sheet of a log", () => {
  it("describes the promises, and each slot's verdict, votes and ticks", () => {
    expect(voteSheet(staleVote().trace).text).toMatchInlineSnapshot(`
      "The votes
      Bandra and Andheri promised 1:0 for all slots.
      Kurla, Dadar and Colaba promised 2:3 for all slots.
      Slot 0: chosen (no-op). 1:0 of Bandra proposes pay 60. Bandra and Andheri: voted for pay 60; Kurla, Dadar and Colaba: closed. 2:3 of Dadar proposes no-op. Bandra and Andheri: empty; Kurla, Dadar and Colaba: voted for no-op. Kurla and Dadar applied no-op.
      Slot 1: chosen (pay 150). 1:0 of Bandra proposes pay 150. Bandra, Kurla and Andheri: voted for pay 150; Dadar and Colaba: closed. 2:3 of Dadar proposes pay 150. Bandra and Andheri: empty; Kurla, Dadar and Colaba: voted for pay 150. Kurla and Dadar applied pay 150.
      Slots 2, 3, …: free. 2:3 of Dadar. Bandra, Kurla, Andheri, Dadar and Colaba: empty."
    `);
  });

  it("shows a new leader only what its promises report, and what it must propose", () => {
    expect(voteSheet(takeover().trace, { seenBy: "2:3" }).text).toMatchInlineSnapshot(`
      "What the promises for 2:3 tell Dadar
      Kurla, Dadar and Colaba promised 2:3 for all slots.
      Slot 0: gap (fill it with a no-op). 1:0 of Bandra. Bandra and Andheri: unknown; Kurla, Dadar and Colaba: closed. 2:3 of Dadar prepares. Bandra and Andheri: empty; Kurla, Dadar and Colaba: promised.
      Slot 1: may have won (must propose pay 150). 1:0 of Bandra proposes pay 150. Bandra and Andheri: unknown; Kurla: voted for pay 150; Dadar and Colaba: closed. 2:3 of Dadar prepares. Bandra and Andheri: empty; Kurla: promised and reported 1:0; Dadar and Colaba: promised.
      Slots 2, 3, …: free (any value is safe). 1:0 of Bandra. Bandra and Andheri: unknown; Kurla, Dadar and Colaba: closed. 2:3 of Dadar prepares. Bandra and Andheri: empty; Kurla, Dadar and Colaba: promised.
      Bandra is silent. Andheri is silent."
    `);
  });

  it("tells a candidate with too few promises to wait", () => {
    const run = takeover();
    run.request(colaba, timeout);
    run.pass(colaba, [colaba], "prepare", "promise");
    expect(verdictsIn(voteSheet(run.trace, { seenBy: "3:4" }).text)).toMatchInlineSnapshot(`
      [
        "Slots 0, 1, …: must wait (for more promises)",
      ]
    `);
  });

  it("draws a gap differently from a free slot", () => {
    const drawn = (slot: number) =>
      voteSheet(takeover().trace, { seenBy: "2:3", slots: { from: slot, to: slot } }).svg;
    expect(drawn(0)).toContain('class="hole"');
    expect(drawn(2)).not.toContain('class="hole"');
  });

  it("counts the votes by the quorums that it is given", () => {
    const quorums = flexible(nodes(5), { phase1: 4, phase2: 2 });
    expect(voteSheet(takeover().trace).text).toContain("Slot 0: can still win (no-op)");
    expect(voteSheet(takeover().trace, { quorums }).text).toContain("Slot 0: chosen (pay 60)");
  });

  it("keeps a value's colour when it draws only a part of the run", () => {
    const colourIn = (svg: string) => /class="offer (\w+)"(?:(?!<\/g>).)*>pay 150</.exec(svg)![1];
    const { trace } = takeover();
    expect(colourIn(voteSheet(trace, { seenBy: "2:3" }).svg)).toBe(colourIn(voteSheet(trace).svg));
  });

  it("says “learned” in the chosen column of a node that has applied a value without voting for it there", () => {
    const { trace } = staleVote(without.E);
    const { columns, slots } = logSheetOf(trace);
    expect(slots![1]!.applied[andheri]).toEqual({ value: "pay 150" });
    expect(columns.findLast(({ slot }) => slot === 1)!.boxes[andheri]!.votes).toEqual([]);
    expect(wordsIn(voteSheet(trace, { slots: { from: 1, to: 1 } }).svg)).toContain("learned");
    expect(wordsIn(voteSheet(takeover().trace).svg)).not.toContain("learned");
  });

  it("is a table for each slot in a terminal", () => {
    expect(sheetText(logSheetOf(staleVote(without.E).trace)).join("\n")).toMatchInlineSnapshot(`
      "Slot 0: chosen (no-op)
      ballot    1:0           2:3          applied
      ────────  ────────────  ───────────  ───────
      proposal  pay 60        no-op
      Bandra    votes pay 60  ·            ·
      Kurla     promises      votes no-op  no-op
      Andheri   votes pay 60  ·            pay 60
      Dadar     promises      votes no-op  no-op
      Colaba    promises      votes no-op  ·
      Slot 1: chosen (pay 150)
      ballot    1:0            2:3            applied
      ────────  ─────────────  ─────────────  ───────
      proposal  pay 150        pay 150
      Bandra    votes pay 150  ·              ·
      Kurla     votes pay 150  votes pay 150  pay 150
      Andheri   votes pay 150  ·              pay 150
      Dadar     promises       votes pay 150  pay 150
      Colaba    promises       votes pay 150  ·
      The slots from 2 onwards are free.
      Andheri applied pay 60 in slot 0, where it had not been chosen."
    `);
  });
});

describe("a red mark on a log", () => {
  /** Dadar has new commands chosen in slots 0 and 1, if it has not recovered them. */
  function overwrite(Class: typeof MultiPaxos): Committee {
    const run = takeover(Class);
    for (const value of ["pay 90", "pay 20"]) run.propose(dadar, value, [kurla, dadar, colaba]);
    return run;
  }

  /** Kurla has applied slot 0, so it does not ask about it. Dadar later recovers whatever Kurla proposed there. */
  function secondLeader(Class: typeof MultiPaxos): Committee {
    const run = new Committee(Class);
    run.elect(bandra, nodes(5));
    run.propose(bandra, "pay 60", [bandra, kurla, andheri]);
    run.pass(bandra, [kurla], "heartbeat");
    run.elect(kurla, [kurla, dadar, colaba]);
    run.propose(kurla, "pay 90", [kurla, dadar, colaba]);
    run.elect(dadar, [kurla, dadar, colaba]);
    run.pass(dadar, [kurla, dadar, colaba], "accept", "accepted");
    return run;
  }

  /** Kurla gets a command while it is still waiting for promises. */
  function earlyCommand(Class: typeof MultiPaxos): Committee {
    const run = new Committee(Class);
    run.elect(bandra, nodes(5));
    run.propose(bandra, "pay 60", [bandra, kurla, andheri]);
    run.elect(kurla, []);
    run.propose(kurla, "pay 90", [kurla, dadar, colaba]);
    return run;
  }

  /** Bandra asks for a vote that its successor's quorum has promised not to cast. */
  function lateRequest(Class: typeof MultiPaxos): Committee {
    const run = takeover(Class);
    run.propose(bandra, "pay 200", [kurla]);
    return run;
  }

  const ignoredVote = "Dadar proposed pay 20 in slot 1 at 2:3, although pay 150 may have been chosen at 1:0.";
  const tooFew =
    "Kurla proposed pay 90 in slot 0 at 2:1, although too few promises had reported on that slot.";
  const falseHeartbeat =
    "Bandra learned that slot 0 holds no-op, but went on leading at 1:0. " +
    "Its heartbeat therefore covered slot 0, which told its followers that pay 60 was chosen.";
  const falseTick = "Andheri applied pay 60 in slot 0, where it had not been chosen.";

  it.each([
    ["lacks line A", secondLeader, without.A, ["rash"], tooFew],
    ["lacks line B", overwrite, without.B, ["rash"], ignoredVote],
    ["lacks line C", earlyCommand, without.C, ["rash"], tooFew],
    ["lacks line D", deposedLeader, without.D, ["announced", "unchosen"], `${falseHeartbeat} ${falseTick}`],
    ["lacks line E", staleVote, without.E, ["unchosen"], falseTick],
    ["lacks line F", deposedLeader, without.F, ["announced", "unchosen"], `${falseHeartbeat} ${falseTick}`],
    [
      "votes below its promise",
      lateRequest,
      otherBugs["votes below its promise"],
      ["late"],
      "Kurla voted in slot 2 at 1:0 after promising 2:3.",
    ],
    [
      "reports no votes",
      takeover,
      otherBugs["reports no votes"],
      ["hidden"],
      "Kurla promised 2:3 without reporting its vote in slot 1 at 1:0.",
    ],
  ])("says who broke which rule if the class %s", (_, play, Class, marks, sentences) => {
    const { trace } = play(Class);
    const { svg, alt } = voteSheet(trace);
    expect(redMarksIn(logSheetOf(trace))).toEqual(marks);
    expect(svg.match(/class="breach"/g)).toHaveLength(marks.length);
    expect(wordsIn(svg)).toContain(sentences);
    expect(alt).toContain(sentences);
    expect(redMarksIn(logSheetOf(play(MultiPaxos).trace))).toEqual([]);
  });

  it("says that both values are chosen once two nodes disagree", () => {
    const { trace } = secondLeader(without.A);
    expect(new PlainCount(trace).disagrees).toBe(true);
    expect(voteSheet(trace).text).toContain("Slot 0: both chosen (pay 60 and pay 90).");
  });

  it("brings back only the promise that a late vote broke", () => {
    const { text } = voteSheet(lateRequest(otherBugs["votes below its promise"]).trace, {
      slots: { from: 2, to: 2 },
    });
    expect(text).toContain("2:3 of Dadar. Bandra, Andheri, Dadar and Colaba: empty; Kurla: promised.");
  });
});

describe("a log on a phone", () => {
  const { trace } = staleVote();
  const drawn = (seenBy?: string): string =>
    drawSheet(logSheetOf(trace, seenBy), {
      title: "",
      alt: "",
      width: narrowWidth,
      values: ["pay 60", "pay 150"],
    });

  it.each([undefined, "2:3"])("wraps, with no word cut short or below 11 px (seen by %s)", (seenBy) => {
    const { lines, width, omitted } = layOutSheet(logSheetOf(trace, seenBy), narrowWidth);
    expect(lines!.length).toBeGreaterThan(1);
    expect(width).toBeLessThanOrEqual(narrowWidth);
    expect(omitted).toBe(0);
    expect(wordsIn(drawn(seenBy))).not.toMatch(/\w…/);
    const sizes = [...drawn(seenBy).matchAll(/<text[^>]*scale\(([\d.]+)\)/g)].map(
      ([, scale]) => 12 * Number(scale),
    );
    expect(Math.round(Math.min(...sizes))).toBe(11);
  });

  it("keeps the ballot that chose a value if a slot has too many", () => {
    const run = takeover(otherBugs["reports no votes"]);
    for (const leader of [colaba, dadar, colaba]) run.elect(leader, [kurla, dadar, colaba]);
    const sheet = logSheetOf(run.trace);
    const { shown } = layOutSheet(sheet, narrowWidth);
    const labels = shown.flatMap((index) =>
      sheet.columns[index]!.slot === 1 ? sheet.columns[index]!.label : [],
    );
    expect(labels).toEqual(["1:0", "4:3", "5:4"]);
    expect(wordsIn(drawSheet(sheet, { title: "", alt: "", width: narrowWidth, values: [] }))).toContain(
      "Not shown, for lack of room: 2 ballots.",
    );
  });

  it("describes the unused slots in words", () => {
    expect(wordsIn(drawn())).toMatch(/pay 150 .*The slots from 2 onwards are free\.$/);
    expect(wordsIn(voteSheet(trace).svg)).toContain("slots 2, 3, …");
  });
});

describe("voteSheet rejects a log", () => {
  const sending = (...messages: readonly object[]): Trace => ({
    protocol: "mine",
    seed: 1,
    names: ["A", "B"],
    events: messages.map((message, time) => ({ kind: "send", at: time, id: 0, node: 0, to: 1, message })),
  });
  const accept = (slot: unknown) => ({ kind: "accept", slot, ballot: 1, value: "x" });
  const prepare = { kind: "prepare", ballot: 2, first: 0 };

  it.each([
    [
      "with other fields",
      sending(accept(0), accept("one")),
      {},
      'its field "slot" is missing or has another type',
    ],
    ["with 201 slots", sending(accept(200)), {}, "at most 200 slots, but this run has 201"],
    [
      "seen by an unknown ballot",
      sending(prepare),
      { seenBy: "3" },
      'There is no ballot "3". The run has "2".',
    ],
    ["before its first ballot", sending(prepare), { until: -1 }, "no ballot has begun"],
    ["with labels", sending(prepare), { labels: {} }, '"labels" is for a single decision'],
    ["with rings", sending(prepare), { rings: [] }, '"rings" is for a single decision'],
    ["with half a slot", sending(prepare), { slots: { from: 0.5 } }, "must be whole numbers"],
    ["with none of the slots selected", sending(accept(0)), { slots: { from: 5 } }, "none of the slots"],
    ["with slots in the wrong order", sending(accept(5)), { slots: { from: 4, to: 1 } }, "none of the slots"],
    [
      "that begins with votes on a disk",
      sending(prepare, { kind: "promise", ballot: 2, votes: [accept(0)] }),
      {},
      "begins with votes that none of its messages cast",
    ],
  ])("%s", (_, trace, options, message) => {
    expect(() => voteSheet(trace, options)).toThrow(message);
  });

  it("only if the selected slots are more than 200", () => {
    expect(verdictsIn(voteSheet(sending(accept(199))).text)).toHaveLength(201);
    expect(verdictsIn(voteSheet(sending(accept(500)), { slots: { from: 499 } }).text)).toHaveLength(3);
    expect(() => voteSheet(sending(accept(500)), { slots: { to: 200 } })).toThrow("has 201");
  });

  it("from the moment when its members change", () => {
    const { trace } = simulate<WardLog>({
      protocol: wardPaxos(nodes(3), {}),
      nodes: 3,
      seed: 1,
      untilTime: seconds(2),
      schedule: [
        at<WardLog>(seconds(1), {
          kind: "request",
          node: 0,
          request: { kind: "reconfigure", number: 1, membership: { kind: "majority", nodes: [0, 1] } },
        }),
      ],
    });
    expect(() => voteSheet(trace)).toThrow("the members change in this run");
    expect(voteSheet(trace, { until: seconds(1) - 1 }).text).toContain("Slots 0, 1, …: free");
  });
});
