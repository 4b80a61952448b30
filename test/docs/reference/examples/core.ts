// The interface of a protocol, and the parts from which to build one: ballots, quorums, logs and time.
import { broadcast, nodes, unchanged, type Protocol } from "paxoslab/core";
import { at, simulate } from "paxoslab/sim";

type Announcement = {
  state: null;
  message: string;
  request: string;
  persisted: never;
  timer: never;
  decision: string;
};

// A node broadcasts each request, and decides whatever it receives.
const protocol: Protocol<Announcement> = {
  name: "Announcement",
  initial: () => null,
  step(state, input) {
    if (input.kind === "request") return { state, effects: broadcast(nodes(3), input.request) };
    if (input.kind === "message") return { state, effects: [{ kind: "decide", decision: input.message }] };
    return unchanged(state);
  },
};

const schedule = [at(0, { kind: "request", node: 0, request: "drains" })];
console.log(simulate({ protocol, nodes: 3, seed: 1, schedule }).decisions.map(({ decision }) => decision));
