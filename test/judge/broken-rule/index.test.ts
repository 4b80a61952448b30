import * as fc from "fast-check";
import { expect, test } from "vitest";
import { brokenRuleHtml, brokenRuleLines } from "../../../src/judge/core/broken-rule-report.ts";
import { firstBrokenRule } from "../../../src/judge/broken-rule/index.ts";
import type { TraceEvent } from "../../../src/engine/sim/index.ts";

type Sent =
  | readonly [from: number, to: number, message: object]
  | readonly [server: number, "restarts", disk: object];

/** Three servers and a client. Each message is sent in one step and delivered in the next. */
function diagnosisOf(...messages: readonly Sent[]) {
  const events = messages.flatMap(([from, to, message], id): TraceEvent[] =>
    to === "restarts"
      ? [
          { kind: "crash", at: 0, node: from },
          { kind: "start", at: 0, node: from, persisted: message },
          { kind: "timer", at: 0, node: from, timer: "next" },
        ]
      : [
          // An announcement is an effect of the step that has received the last vote.
          "value" in message && !("ballot" in message)
            ? { kind: "persist", at: 0, node: from, value: null }
            : { kind: "timer", at: 0, node: from, timer: "next" },
          { kind: "send", at: 0, node: from, id, to, message },
          { kind: "deliver", at: 0, node: to, id, from, message },
        ],
  );
  const trace = { protocol: "Paxos", seed: 1, names: ["A", "B", "C", "the client"], events };
  return firstBrokenRule({ trace, acceptors: [0, 1, 2], stepOf: (event) => Math.floor(event / 3) + 1 });
}

function brokenRuleIn(...messages: readonly Sent[]) {
  const found = diagnosisOf(...messages);
  return typeof found === "string" ? undefined : found.broken;
}

/** Eight messages, with which A and B choose the value at this ballot of A's, or of another proposer's. Their promises report nothing. */
const choosing = (ballot: number, value: string, proposer = 0): Sent[] =>
  [
    { kind: "prepare" },
    { kind: "promise", accepted: null },
    { kind: "accept", value },
    { kind: "accepted", value },
  ].flatMap((fields, phase) =>
    [0, 1].map((node): Sent =>
      phase % 2 === 0 ? [proposer, node, { ...fields, ballot }] : [node, proposer, { ...fields, ballot }],
    ),
  );

test("the first broken rule is named, with the step that it contradicts", () => {
  expect(brokenRuleIn(...choosing(1, "x"), ...choosing(2, "y"))).toMatchObject({
    sentence:
      'The promise rule is broken in step 11: A promises ballot 2 and reports no vote, although it voted for "x" at 1 in step 7.',
    step: 11,
    earlierStep: 7,
  });
});

test("a promise for a lower ballot is passed over if no vote follows it", () => {
  expect(
    brokenRuleIn(...choosing(2, "x"), [1, 2, { kind: "promise", ballot: 1, accepted: null }]),
  ).toBeUndefined();
});

test("a vote that a promise has already reported may be announced late", () => {
  const [vote, run] = [choosing(1, "x").at(-1)!, choosing(1, "x").slice(0, -1)];
  const promise = (accepted: object | null): Sent => [1, 2, { kind: "promise", ballot: 2, accepted }];

  expect(brokenRuleIn(...run, promise({ ballot: 1, value: "x" }), vote)).toBeUndefined();
  expect(brokenRuleIn(...run, promise(null), vote)?.rule).toBe("accept rule");
});

test("a reply counts as a decision only if it goes to a client", () => {
  const reply = { kind: "reply", result: "y" };

  expect(brokenRuleIn(...choosing(1, "x"), [0, 1, reply])).toBeUndefined();
  expect(brokenRuleIn(...choosing(1, "x"), [0, 3, reply])?.rule).toBe("learning rule");
});

const promiseOfB = (ballot: number, accepted: object | null = null): Sent => [
  1,
  2,
  { kind: "promise", ballot, accepted },
];
// A proposer that is not an acceptor cannot answer itself unseen, so these runs get a sheet.
const lateVoteOfB = choosing(1, "x", 3).at(-1)!;
const beforeVoteOfB = choosing(1, "x", 3).slice(0, -1);

test("a late vote is traced to the latest promise that it breaks, and not to a restart before that", () => {
  const broken = brokenRuleIn(
    ...beforeVoteOfB,
    promiseOfB(2),
    [1, "restarts", {}],
    promiseOfB(3),
    lateVoteOfB,
  )!;

  expect(broken.sentence).toMatch(/promised the higher ballot 3 in step 10\.$/);
  expect(brokenRuleLines(broken).join("\n")).toContain("✗ after promising 3");
});

test.each([
  [{ promised: 1 }, true],
  [{ promised: 2 }, false],
])("a restart is blamed only if the promise has not survived it: %j", (disk, isBlamed) => {
  const lines = brokenRuleLines(
    brokenRuleIn(...beforeVoteOfB, promiseOfB(2), [1, "restarts", disk], lateVoteOfB),
  );

  expect(lines.filter((line) => line.includes("restarted"))).toHaveLength(isBlamed ? 2 : 0);
});

test("a repeated vote is accused only if it displaces a higher one", () => {
  const run: Sent[] = [
    ...choosing(1, "x"),
    [2, 1, { kind: "prepare", ballot: 2 }],
    [2, 2, { kind: "promise", ballot: 2, accepted: null }],
    [0, 2, { kind: "promise", ballot: 2, accepted: { ballot: 1, value: "x" } }],
    [2, 1, { kind: "accept", ballot: 2, value: "x" }],
    [1, 2, { kind: "accepted", ballot: 2, value: "x" }],
    lateVoteOfB,
  ];

  expect(brokenRuleIn(...run, promiseOfB(3, { ballot: 2, value: "x" }))).toBeUndefined();
  expect(brokenRuleIn(...run, promiseOfB(3, { ballot: 1, value: "x" }))).toMatchObject({
    rule: "accept rule",
    step: 14,
    earlierStep: 13,
  });
});

test("a proposer that adopts one of a ballot's two values gets no red mark", () => {
  const broken = brokenRuleIn(
    ...choosing(1, "x", 3),
    [3, 1, { kind: "accept", ballot: 1, value: "y" }],
    [1, 3, { kind: "accepted", ballot: 1, value: "y" }],
    [3, 0, { kind: "prepare", ballot: 2 }],
    [0, 3, { kind: "promise", ballot: 2, accepted: { ballot: 1, value: "x" } }],
    [1, 3, { kind: "promise", ballot: 2, accepted: { ballot: 1, value: "y" } }],
    [3, 0, { kind: "accept", ballot: 2, value: "x" }],
  )!;

  expect(broken.votes!.sheet.columns.map(({ fault }) => fault?.kind)).toEqual(["two values", undefined]);
});

test("a wrong decision is explained by the votes that the learner has received", () => {
  const broken = brokenRuleIn(
    ...choosing(1, "x").slice(0, -1),
    ...choosing(2, "x")
      .with(2, [0, 0, { kind: "promise", ballot: 2, accepted: { ballot: 1, value: "x" } }])
      .toSpliced(6, 1),
    [0, 3, { kind: "reply", result: "x" }],
  );

  expect(broken?.sentence).toContain(
    'received for "x" at 2 are from B. The vote that it received from A in step 7 was for "x" at 1.',
  );
});

test("a vote that a proposer casts without a message and then forgets leaves two rules to choose from", () => {
  const broken = brokenRuleIn(
    ...choosing(1, "x").filter(([from, to]) => from !== to),
    [0, 3, { kind: "reply", result: "x" }],
    [0, "restarts", {}],
    [2, 0, { kind: "prepare", ballot: 2 }],
    [0, 2, { kind: "promise", ballot: 2, accepted: null }],
  )!;

  expect(broken.sentence).toMatch(/^The promise rule or the learning rule is broken.*in step 6\.$/);
  expect(broken.marks!.map(({ step, isFault }) => [step, isFault])).toEqual([
    [8, undefined],
    [3, undefined],
    [5, undefined],
  ]);
});

test("a wrong announcement is blamed on the server that counted the votes, not on the one that believes it", () => {
  const broken = brokenRuleIn(
    ...choosing(1, "x").slice(0, -1),
    [0, 2, { kind: "chosen", value: "x" }],
    [2, 3, { kind: "reply", result: "x" }],
  );

  expect(broken?.sentence).toMatch(/^The learning rule is broken in step 8: A announces "x"/);
});

test.each([
  ["a further field", { kind: "accepted", ballot: 2, value: "y", ok: false }],
  ["a ballot of another form", { kind: "prepare", ballot: "2-A" }],
  ["an infinite ballot", { kind: "prepare", ballot: { round: -Infinity, node: 0 } }],
  ["a proposal below every prepare, as in a fast ballot", { kind: "accept", ballot: 0, value: "z" }],
])("a reason takes the place of a rule in a run that has %s", (_, message) => {
  expect(diagnosisOf(...choosing(1, "x"), ...choosing(2, "y"), [2, 0, message])).toMatch(
    /does not have the fields|fast ballot/,
  );
});

test("whatever the servers send, a broken rule can be printed and drawn", async () => {
  const ballot = fc.oneof(fc.nat(4), fc.record({ round: fc.nat(3), node: fc.nat(2) }));
  const value = fc.constantFrom("x", "y", "", "<b>\u001B", null);
  const message = fc.oneof(
    fc.record({ kind: fc.constant("prepare"), ballot }),
    fc.record({ kind: fc.constant("promise"), ballot, accepted: fc.option(fc.record({ ballot, value })) }),
    fc.record({ kind: fc.constantFrom("accept", "accepted"), ballot, value }),
    fc.record({ kind: fc.constant("reply"), result: value }),
  );
  const runs = await fc.sample(fc.array(fc.tuple(fc.nat(2), fc.nat(3), message), { maxLength: 14 }), {
    seed: 1,
    numRuns: 300,
  });

  const found = runs.flatMap((run) => brokenRuleIn(...choosing(0, "x"), ...run) ?? []);

  expect(found.length).toBeGreaterThan(100);
  for (const broken of found) {
    expect(brokenRuleLines(broken).join(" ")).not.toMatch(/undefined|\p{Cc}/u);
    expect(brokenRuleHtml(broken)).not.toContain("<b>");
  }
});

test("only the proposer is marked if a ballot has two values", () => {
  const broken = brokenRuleIn(
    ...choosing(1, "x", 3),
    [3, 1, { kind: "accept", ballot: 1, value: "y" }],
    [1, 3, { kind: "accepted", ballot: 1, value: "y" }],
  );
  const sheet = brokenRuleLines(broken).join("\n");
  expect(sheet.match(/✗ \w+ \w+/g)).toEqual(["✗ two values"]);
});

test("a learner that decides on a vote for a ballot that it has left is told so", () => {
  const lateVote = { kind: "accepted", ballot: 1, value: "x" };
  const broken = brokenRuleIn(
    ...choosing(1, "x").slice(0, 6),
    ...choosing(4, "x").slice(0, 7),
    [2, 0, lateVote],
    [0, 3, { kind: "reply", sequence: 1, result: "x" }],
  );
  expect(broken?.sentence).toContain("It has since proposed at 4, where those votes do not count");
});
