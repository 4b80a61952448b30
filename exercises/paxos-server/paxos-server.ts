import {
  isAbove,
  majoritySize,
  milliseconds,
  nextBallot,
  Process,
  protocolOf,
  sameBallot,
  type Ballot,
  type NodeId,
} from "paxoslab/core";

export type Operation = { kind: "propose"; value: string };
type Proposal = { ballot: Ballot; value: string };

/** Every server runs this class, like the program of lesson 02. Its fields are its state, and you may add any handlers. */
class Server extends Process<Server> {
  /** The names of the fields that `this.save()` writes to disk. A restart resets all others. */
  static durable = [] as const;

  /** A client wants a value chosen. Answer with `this.send(client, "reply", { sequence, result })`, now or in a later step. */
  onCall(_call: { sequence: number; operation: Operation }, _client: NodeId) {}

  // The four messages of lesson 02. As long as you keep their fields, the judge can tell you which rule a failing run breaks.

  onPrepare(_prepare: { ballot: Ballot }, _from: NodeId) {}

  onPromise(_promise: { ballot: Ballot; accepted: Proposal | null }, _from: NodeId) {}

  onAccept(_accept: Proposal, _from: NodeId) {}

  onAccepted(_accepted: Proposal, _from: NodeId) {}

  /** Runs when the timer of `this.setTimer("timeout", { min, max })` fires. */
  onTimeout() {}
}

/** The servers are the nodes 0 to `servers - 1`, and every higher node is a client. */
export function server({ servers }: { servers: number }) {
  return protocolOf(Server, servers);
}
