// Zab, the atomic broadcast protocol of ZooKeeper.
import { seconds } from "paxoslab/core";
import { keyValueStore } from "paxoslab/protocols/services";
import { zab } from "paxoslab/protocols/zab";
import { at, simulate } from "paxoslab/sim";

const command = { kind: "cas", key: "fund", expected: null, value: "drains" } as const;
const { decisions } = simulate({
  protocol: zab({ processes: 3, service: keyValueStore }),
  nodes: 3,
  seed: 1,
  schedule: [
    at(0, { kind: "request", node: 1, request: { kind: "execute", client: 0, sequence: 1, command } }),
  ],
  untilTime: seconds(2),
});
console.log(decisions.find(({ decision }) => decision.kind === "answered"));
