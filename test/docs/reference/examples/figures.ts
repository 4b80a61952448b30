// Diagrams, charts and tables, which are drawn in a notebook and printed as text elsewhere.
import { majority, milliseconds, nodes } from "paxoslab/core";
import { show, spaceTime } from "paxoslab/figures";
import { propose, singleDecree } from "paxoslab/protocols/single-decree";
import { simulate } from "paxoslab/sim";

const protocol = singleDecree<string>({ quorums: majority(nodes(3)) });
const run = simulate({ protocol, nodes: 3, seed: 1, schedule: [propose(0, "drains")] });
show(spaceTime(run.trace, { title: "The start of phase 1", to: milliseconds(3) }));
