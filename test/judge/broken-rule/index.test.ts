import * as fc from "fast-check";
import { expect, test } from "vitest";
import { brokenRuleHtml, brokenRuleLines } from "../../../src/judge/core/broken-rule-report.ts";
import { firstBrokenRule } from "../../../src/judge/broken-rule/index.ts";
import type { TraceEvent } from "../../../src/engine/sim/index.ts";

type Sent = readonly [from: number, to: number, message: object];

/** Three servers and a client. Each message is sent in one step and delivered in the next. */
function brokenRuleIn(...messages: readonly Sent[]) {
  const events = messages.flatMap(([from, to, message], id): TraceEvent[] => [
    { kind: "timer", at: 0, node: from, timer: "next" },
    { kind: "send", at: 0, node: from, id, to, message },
    { kind: "deliver", at: 0, node: to, id, from, message },
  ]);
  const trace = { protocol: "Paxos", seed: 1, names: ["A", "B", "C", "the client"], events };
  return firstBrokenRule(trace, [0, 1, 2], (event) => Math.floor(event / 3) + 1)?.broken;
}

/** Eight messages, with which A and B choose the value at this ballot of A's. Their promises report nothing. */
const choosing = (ballot: number, value: string): Sent[] =>
  [
    { kind: "prepare" },
    { kind: "promise", accepted: null },
    { kind: "accept", value },
    { kind: "accepted", value },
  ].flatMap((fields, phase) =>
    [0, 1].map((node): Sent =>
      phase % 2 === 0 ? [0, node, { ...fields, ballot }] : [node, 0, { ...fields, ballot }],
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

test.each([
  ["a further field", { kind: "accepted", ballot: 2, value: "y", ok: false }],
  ["a ballot of another form", { kind: "prepare", ballot: "2-A" }],
  ["an infinite ballot", { kind: "prepare", ballot: { round: -Infinity, node: 0 } }],
  ["a proposal below every prepare, as in a fast ballot", { kind: "accept", ballot: 0, value: "z" }],
])("nobody is accused in a run that has %s", (_, message) => {
  expect(brokenRuleIn(...choosing(1, "x"), ...choosing(2, "y"), [2, 0, message])).toBeUndefined();
});

test("whatever the servers send, a broken rule can be printed and drawn", () => {
  const ballot = fc.oneof(fc.nat(4), fc.record({ round: fc.nat(3), node: fc.nat(2) }));
  const value = fc.constantFrom("x", "y", "", "<b>\u001B", null);
  const message = fc.oneof(
    fc.record({ kind: fc.constant("prepare"), ballot }),
    fc.record({ kind: fc.constant("promise"), ballot, accepted: fc.option(fc.record({ ballot, value })) }),
    fc.record({ kind: fc.constantFrom("accept", "accepted"), ballot, value }),
    fc.record({ kind: fc.constant("reply"), result: value }),
  );
  const runs = fc.sample(fc.array(fc.tuple(fc.nat(2), fc.nat(3), message), { maxLength: 14 }), {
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
