// Fast Paxos, in which a proposer sends its value straight to the acceptors.
import { milliseconds, nodes } from "paxoslab/core";
import { fastPaxos, fastPaxosQuorums } from "paxoslab/protocols/fast-paxos";
import { at, simulate } from "paxoslab/sim";

const { decisions } = simulate({
  protocol: fastPaxos<string>({ quorums: fastPaxosQuorums(nodes(4)) }),
  nodes: 4,
  seed: 1,
  schedule: [
    at(milliseconds(50), { kind: "request", node: 0, request: { kind: "propose", value: "drains" } }),
  ],
});
console.log(decisions.map(({ decision }) => decision.value));
