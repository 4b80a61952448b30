// Two-phase commit, which blocks while its coordinator is down.
import { milliseconds } from "paxoslab/core";
import { twoPhaseCommit } from "paxoslab/protocols/two-phase-commit";
import { at, simulate } from "paxoslab/sim";

const { decisions } = simulate({
  protocol: twoPhaseCommit<string>({ coordinator: 0, participants: [1, 2], patience: milliseconds(100) }),
  nodes: 3,
  seed: 1,
  schedule: [
    at(milliseconds(50), { kind: "request", node: 0, request: { kind: "propose", value: "drains" } }),
  ],
});
console.log(decisions.map(({ decision }) => decision.outcome));
