import type { Model } from "paxoslab/check";
import { milliseconds, Process, protocolOf, withNode } from "paxoslab/core";
import type { NodeId, ProcessTypes, Property } from "paxoslab/core";

class Election extends Process<Election, "elected"> {
  static durable = ["votedFor"] as const;
  votedFor: NodeId | null = null;
  votes = new Set<NodeId>();

  onCampaign() {
    this.broadcast("requestVote", { candidate: this.id });
    this.setTimer("campaign", { min: milliseconds(50), max: milliseconds(100) });
  }

  onRequestVote({ candidate }: { candidate: NodeId }) {
    if (this.votedFor !== null && this.votedFor !== candidate) return;
    this.votedFor = candidate;
    this.save();
    this.send(candidate, "vote");
  }

  onVote(_: unknown, voter: NodeId) {
    if (this.votes.size > this.n / 2) return;
    this.votes.add(voter);
    if (this.votes.size <= this.n / 2) return;
    this.cancelTimer("campaign");
    this.decide("elected");
  }
}

const oneLeader: Property<ProcessTypes<Election>, readonly NodeId[]> = {
  name: "at most one leader",
  initial: [],
  observe: (leaders, node, event) => (event.kind === "decide" ? withNode(leaders, node) : leaders),
  violation: (leaders) => (leaders.length > 1 ? `nodes ${leaders.join(" and ")} were both elected` : null),
};

export default {
  protocol: protocolOf(Election, 3),
  nodes: 3,
  requests: [
    { node: 0, request: { kind: "campaign" } },
    { node: 1, request: { kind: "campaign" } },
  ],
  properties: [oneLeader],
  sometimes: [{ name: "a leader is elected", event: (_, event) => event.kind === "decide" }],
  network: { kind: "set" },
  crashes: { most: 1 },
} satisfies Model<ProcessTypes<Election>>;
