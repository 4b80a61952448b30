import type { Model } from "paxoslab/check";
import { milliseconds, Process, protocolOf } from "paxoslab/core";
import type { NodeId, ProcessTypes, Property } from "paxoslab/core";

const server = 0;
const exactly = (length: number) => ({ min: length, max: length });

/** A server lends a lock for 100 ms. Workers stop after 80 ms, as their clocks may be slow. */
class Lease extends Process<Lease, "enter" | "leave"> {
  holder: NodeId | null = null;
  queue: NodeId[] = [];
  askedAt = 0;

  onAccess() {
    this.askedAt = this.now;
    this.send(server, "claim");
  }

  onClaim(_: unknown, from: NodeId) {
    this.queue.push(from);
    if (this.holder === null) this.lendToNext();
  }

  onExpiry() {
    this.lendToNext();
  }

  onGrant() {
    const left = this.askedAt + milliseconds(80) - this.now;
    if (left <= 0) return;
    this.decide("enter");
    this.setTimer("stop", exactly(left));
  }

  onStop() {
    this.decide("leave");
  }

  private lendToNext() {
    this.holder = this.queue.shift() ?? null;
    if (this.holder === null) return;
    this.setTimer("expiry", exactly(milliseconds(100)));
    this.send(this.holder, "grant");
  }
}

const alone: Property<ProcessTypes<Lease>, readonly number[]> = {
  name: "one worker at a time",
  initial: [],
  watches: ["decide"],
  observe: (inside, node, event) => {
    if (event.kind !== "decide") return inside;
    return event.decision === "enter"
      ? [...inside, node].sort((a, b) => a - b)
      : inside.filter((other) => other !== node);
  },
  violation: (inside) => (inside.length > 1 ? `workers ${inside.join(" and ")} are inside` : null),
};

export default {
  protocol: protocolOf(Lease, 3),
  nodes: ["the server", "Bandra", "Kurla"],
  requests: [
    { node: 1, request: { kind: "access" } },
    { node: 2, request: { kind: "access" } },
  ],
  properties: [alone],
  sometimes: [{ name: "Kurla gets the lock", event: (node, event) => node === 2 && event.kind === "decide" }],
  time: {
    tick: milliseconds(10),
    drift: 0.1,
    delay: { min: milliseconds(10), max: milliseconds(20) },
    until: milliseconds(300),
  },
} satisfies Model<ProcessTypes<Lease>>;
