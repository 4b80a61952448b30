import type { Model } from "paxoslab/check";
import { Process, protocolOf, type ProcessTypes } from "paxoslab/core";

class Desks extends Process<Desks> {
  status: "idle" | "waiting" | "served" = "idle";

  onLicence() {
    this.status = "waiting";
    this.send(1, "application");
  }

  onApplication() {
    // if (this.id === 2) return this.send(0, "approval");
    this.send(this.id === 1 ? 2 : 1, "application");
  }

  onApproval() {
    this.status = "served";
  }
}

export default {
  protocol: protocolOf(Desks, 3),
  nodes: ["Kurla", "desk 1", "desk 2"],
  requests: [{ node: 0, request: { kind: "licence" } }],
  eventually: [
    {
      name: "who waits is served",
      whenever: ({ nodes }) => nodes[0]!.state?.status === "waiting",
      holds: ({ nodes }) => nodes[0]!.state?.status === "served",
    },
  ],
} satisfies Model<ProcessTypes<Desks>>;
