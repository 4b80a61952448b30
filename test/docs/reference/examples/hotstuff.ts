// Chained HotStuff, a Byzantine fault-tolerant log with rotating leaders.
import { seconds } from "paxoslab/core";
import { byzantineGroup } from "paxoslab/protocols/byzantine";
import { hotStuff } from "paxoslab/protocols/hotstuff";
import { keyValueStore } from "paxoslab/protocols/services";
import { at, simulate } from "paxoslab/sim";

const command = { kind: "cas", key: "fund", expected: null, value: "drains" } as const;
const { decisions } = simulate({
  protocol: hotStuff({ group: byzantineGroup(4), service: keyValueStore }),
  nodes: 4,
  seed: 1,
  schedule: [
    at(0, { kind: "request", node: 1, request: { kind: "execute", client: 0, sequence: 1, command } }),
  ],
  untilTime: seconds(2),
});
console.log(decisions.find(({ decision }) => decision.kind === "answered"));
