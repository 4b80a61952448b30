// The deterministic simulator, with its networks, faults and traces.
import { majority, milliseconds, nodes } from "paxoslab/core";
import { propose, singleDecree, singleDecreeSafety } from "paxoslab/protocols/single-decree";
import { at, simulate } from "paxoslab/sim";

const quorums = majority(nodes(3));
const { decisions, violation } = simulate({
  protocol: singleDecree<string>({ quorums }),
  nodes: 3,
  seed: 1,
  schedule: [propose(0, "drains"), at(milliseconds(2), { kind: "crash", node: 2 })],
  properties: singleDecreeSafety(quorums),
});
for (const { node, decision } of decisions) console.log(`Node ${node} decides on the ${decision.value}.`);
console.log({ violation });
