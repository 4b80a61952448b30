import { expect, test } from "vitest";
import { explore } from "../../../src/engine/check/index.ts";
import { exploreMessageSet } from "../../support/fixtures/check.ts";
import { messageSetPaxos } from "../../../src/protocols/message-set-paxos/index.ts";
import { registerPaxos } from "../../../src/protocols/register-paxos/index.ts";

/** Stateright's examples/paxos.rs, `check 2`; its depth counts the initial state, as TLC's does. */
test("registerPaxos with two clients has the published 16,668 states", () => {
  const report = explore(registerPaxos(2));
  expect(report).toMatchObject({
    states: 16_668,
    generated: 32_971,
    depth: 21,
    ended: "exhausted",
    violation: null,
  });
  expect(report.sometimes[0]?.witness).toHaveLength(8);
});

/** MCPaxosTiny of the TLA+ Examples: 3 acceptors, 2 values, free choice of value. */
test("messageSetPaxos with ballots 0 and 1 has 3,921 states", () => {
  const report = exploreMessageSet(messageSetPaxos({ acceptors: 3, values: ["a", "b"], highestBallot: 1 }));
  expect(report).toMatchObject({ states: 3_921, ended: "exhausted", violation: null });
});

test("messageSetPaxos chooses two values with a phase-1 quorum of one", () => {
  const options = { acceptors: 3, values: ["a", "b"], highestBallot: 1, phase1Quorum: 1 };
  const { violation } = exploreMessageSet(messageSetPaxos(options));
  expect(violation).toMatchObject({ property: "one value is chosen", problem: "a and b are both chosen" });
  // Two 1a, a 1b for each, two 2a, and two 2b for each.
  expect(violation?.script).toHaveLength(10);
  expect(violation?.script[0]).toEqual({ kind: "say", message: { bal: 0, type: "1a" } });
});

test("exploreMessageSet handles a step that sends 200 messages", () => {
  const answers = Array.from({ length: 200 }, (_, nth) => nth + 1);
  const { violation } = exploreMessageSet<boolean, number>({
    name: "flood",
    processes: [false],
    say: () => [0],
    react: (hasAnswered) => (hasAnswered ? null : { process: true, send: answers }),
    properties: [{ name: "no flood", violation: (sent) => (sent.includes(200) ? "200 is sent" : null) }],
  });
  expect(violation?.script).toHaveLength(2);
});
