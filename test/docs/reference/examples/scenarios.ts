// Helpers for setting up and inspecting runs of Paxos.
import { majority, nodes } from "paxoslab/core";
import { propose, singleDecree } from "paxoslab/protocols/single-decree";
import { countMessages } from "paxoslab/scenarios";
import { simulate } from "paxoslab/sim";

const protocol = singleDecree<string>({ quorums: majority(nodes(3)) });
const run = simulate({ protocol, nodes: 3, seed: 1, schedule: [propose(0, "drains")] });
console.log(countMessages(run.trace).sent);
