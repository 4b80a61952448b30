// The metrics and logs that an operator would see, computed from a trace.
import { majority, nodes } from "paxoslab/core";
import { measure } from "paxoslab/monitoring";
import { propose, singleDecree, singleDecreeMonitoring } from "paxoslab/protocols/single-decree";
import { simulate } from "paxoslab/sim";

const protocol = singleDecree<string>({ quorums: majority(nodes(3)) });
const run = simulate({ protocol, nodes: 3, seed: 1, schedule: [propose(0, "drains")] });
const { messages, proposals } = measure(run.trace, singleDecreeMonitoring<string>(majority(nodes(3))));
console.log(`${proposals.succeeded} of ${proposals.asked} proposals succeeded.`);
console.log(messages.kinds["prepare"]);
