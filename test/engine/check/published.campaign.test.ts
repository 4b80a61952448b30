import { expect, test } from "vitest";
import { explore } from "../../../src/engine/check/index.ts";
import { exploreMessageSet } from "../../support/fixtures/check.ts";
import { messageSetPaxos } from "../../../src/protocols/message-set-paxos/index.ts";
import { registerPaxos } from "../../../src/protocols/register-paxos/index.ts";

/** Stateright's examples/paxos.rs, `check 3`. */
test("registerPaxos with three clients has 1,194,428 states, stored in under 150 bytes each", () => {
  const report = explore(registerPaxos(3));
  expect(report).toMatchObject({ states: 1_194_428, generated: 2_420_477, depth: 28, ended: "exhausted" });
  expect(report.bytes / report.states).toBeLessThan(150);
});

test("messageSetPaxos with ballots 0 to 2 has 185,369 states", () => {
  const report = exploreMessageSet(messageSetPaxos({ acceptors: 3, values: ["a", "b"], highestBallot: 2 }));
  expect(report).toMatchObject({ states: 185_369, ended: "exhausted", violation: null });
});
