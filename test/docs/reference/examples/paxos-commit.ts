// Paxos Commit, which chooses each participant's vote with Paxos and so survives the loss of its leader.
import { milliseconds } from "paxoslab/core";
import { paxosCommit } from "paxoslab/protocols/paxos-commit";
import { at, simulate } from "paxoslab/sim";

const { decisions } = simulate({
  protocol: paxosCommit<string>({
    resourceManagers: [3, 4],
    acceptors: [0, 1, 2],
    leaders: [0, 1],
    patience: milliseconds(100),
  }),
  nodes: 5,
  seed: 1,
  schedule: [
    at(milliseconds(50), { kind: "request", node: 0, request: { kind: "propose", value: "drains" } }),
  ],
});
console.log(decisions.map(({ decision }) => decision.outcome));
