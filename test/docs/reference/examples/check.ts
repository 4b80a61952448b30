// Models, which tell the model checker what may happen to a protocol and what must hold.
import { majority, nodes } from "paxoslab/core";
import type { Model } from "paxoslab/check";
import { agreement } from "paxoslab/properties";
import { singleDecree, type SingleDecree } from "paxoslab/protocols/single-decree";
import { verify } from "paxoslab/verify";

const model: Model<SingleDecree<string>> = {
  protocol: singleDecree({ quorums: majority(nodes(3)) }),
  nodes: 3,
  requests: [
    { node: 0, request: { kind: "propose", value: "drains" } },
    { node: 1, request: { kind: "propose", value: "pumps" } },
  ],
  properties: [agreement()],
  crashes: { most: 1, disk: "may be lost" },
  timers: "off",
};

// Paxos is not safe if an acceptor can lose its disk.
console.log((await verify(model)).outcome.kind);
