// The player, which steps through a run in a notebook and can turn it into a game.
import { majority, nodes } from "paxoslab/core";
import { show } from "paxoslab/figures";
import { player } from "paxoslab/player";
import { propose, singleDecree } from "paxoslab/protocols/single-decree";
import { simulate } from "paxoslab/sim";

const protocol = singleDecree<string>({ quorums: majority(nodes(3)) });
const run = simulate({ protocol, nodes: 3, seed: 1, schedule: [propose(0, "drains")] });
show(player(run, { title: "One proposer and no faults" }));
