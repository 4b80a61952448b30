// Raft, with pre-vote, snapshots, membership changes and ReadIndex.
import { nodes, seconds } from "paxoslab/core";
import { raft } from "paxoslab/protocols/raft";
import { keyValueStore } from "paxoslab/protocols/services";
import { at, simulate } from "paxoslab/sim";

const command = { kind: "cas", key: "fund", expected: null, value: "drains" } as const;
const { decisions } = simulate({
  protocol: raft({ members: nodes(3), service: keyValueStore }),
  nodes: 3,
  seed: 1,
  schedule: [
    at(0, { kind: "request", node: 1, request: { kind: "execute", client: 0, sequence: 1, command } }),
  ],
  untilTime: seconds(2),
});
console.log(decisions.find(({ decision }) => decision.kind === "answered"));
