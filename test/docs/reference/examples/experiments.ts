// Experiments that repeat a simulation over parameters and seeds, and their statistics.
import { majority, nodes } from "paxoslab/core";
import { experiment, runSweep } from "paxoslab/experiments";
import { show, sweepTable } from "paxoslab/figures";
import { propose, singleDecree } from "paxoslab/protocols/single-decree";
import { simulate } from "paxoslab/sim";

const traffic = experiment({
  name: "traffic",
  question: "How many messages does one decision take?",
  parameters: { size: [3, 5, 7] },
  measures: { sent: { title: "sent", unit: "messages" } },
  seeds: 5,
  run({ size }, seed) {
    const protocol = singleDecree<string>({ quorums: majority(nodes(size)) });
    const { trace } = simulate({ protocol, nodes: size, seed, schedule: [propose(0, "drains")] });
    return { sent: trace.events.filter(({ kind }) => kind === "send").length };
  },
});
show(sweepTable(runSweep(traffic), { nodes: "size", messages: "sent" }));
