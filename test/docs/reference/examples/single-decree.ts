// Single-decree Paxos, as a whole and as separate acceptor, proposer and learner roles.
import { majority, nodes } from "paxoslab/core";
import { propose, singleDecree } from "paxoslab/protocols/single-decree";
import { simulate } from "paxoslab/sim";

const { decisions } = simulate({
  protocol: singleDecree<string>({ quorums: majority(nodes(3)) }),
  nodes: 3,
  seed: 1,
  schedule: [propose(0, "drains"), propose(1, "pumps")],
});
console.log(decisions.map(({ decision }) => decision.value));
