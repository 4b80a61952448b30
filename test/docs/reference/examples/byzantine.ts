// Byzantine quorums, and a wrapper that makes some nodes of any protocol misbehave.
import { seconds } from "paxoslab/core";
import { byzantineGroup, withFaulty } from "paxoslab/protocols/byzantine";
import { pbft } from "paxoslab/protocols/pbft";
import { keyValueStore } from "paxoslab/protocols/services";
import { at, simulate } from "paxoslab/sim";

// The first primary sends nothing, so the client is answered only after a view change.
const silent = { name: "silent", initial: null, act: () => ({ memory: null, effects: [] }) };
const command = { kind: "cas", key: "fund", expected: null, value: "drains" } as const;
const { decisions } = simulate({
  protocol: withFaulty(pbft({ group: byzantineGroup(4), service: keyValueStore }), { 0: silent }),
  nodes: 4,
  seed: 1,
  schedule: [
    at(0, { kind: "request", node: 1, request: { kind: "execute", client: 0, sequence: 1, command } }),
  ],
  untilTime: seconds(2),
});
console.log(decisions.find(({ decision }) => decision.kind === "answered"));
