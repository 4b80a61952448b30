import {
  broadcast,
  compareBallots,
  majoritySize,
  sameBallot,
  unchanged,
  withNode,
  type Ballot,
  type Input,
  type NodeId,
  type NodeSet,
  type Transition,
} from "../core/index.ts";

/** The protocol types of a register that clients write and read, and that servers replicate with single-decree Paxos. */
export interface RegisterPaxos {
  readonly state: Server | Client;
  readonly message: Message;
  readonly request: never;
  readonly persisted: never;
  readonly timer: never;
  readonly decision: never;
}

type Message =
  | { readonly kind: "put"; readonly request: number; readonly value: string }
  | { readonly kind: "put-ok"; readonly request: number }
  | { readonly kind: "get"; readonly request: number }
  | { readonly kind: "get-ok"; readonly request: number; readonly value: string }
  | { readonly kind: "prepare"; readonly ballot: Ballot }
  | { readonly kind: "prepared"; readonly ballot: Ballot; readonly accepted: Accepted | null }
  | { readonly kind: "accept"; readonly ballot: Ballot; readonly proposal: Proposal }
  | { readonly kind: "accepted"; readonly ballot: Ballot }
  | { readonly kind: "decided"; readonly ballot: Ballot; readonly proposal: Proposal };

/** A client's request to write. */
interface Proposal {
  readonly request: number;
  readonly client: NodeId;
  readonly value: string;
}

interface Accepted {
  readonly ballot: Ballot;
  readonly proposal: Proposal;
}

/** The state of a server. */
export interface Server {
  readonly ballot: Ballot;
  /** As leader, the server's proposal. */
  readonly proposal: Proposal | null;
  /** As leader, the promises that it has received, each with its sender's last accepted proposal. */
  readonly prepares: readonly Prepared[];
  /** As leader, the servers that have accepted its proposal. */
  readonly accepts: NodeSet;
  /** The acceptor's state: the last proposal that it has accepted. */
  readonly accepted: Accepted | null;
  readonly isDecided: boolean;
}

interface Prepared {
  readonly node: NodeId;
  readonly accepted: Accepted | null;
}

export const newServer: Server = {
  ballot: { round: 0, node: 0 },
  proposal: null,
  prepares: [],
  accepts: [],
  accepted: null,
  isDecided: false,
};

type ServerStep = Transition<RegisterPaxos> & { readonly state: Server };

/** A step of a server. It handles its messages to itself directly, without the network. */
export function serverStep(
  server: Server,
  input: Input<RegisterPaxos>,
  self: NodeId,
  servers: number,
): ServerStep {
  if (input.kind !== "message") return unchanged(server);
  const { from, message } = input;
  const peers = Array.from({ length: servers }, (_, node) => node).filter((node) => node !== self);
  if (server.isDecided) return afterDecision(server, from, message);
  switch (message.kind) {
    case "put":
      return server.proposal === null
        ? prepare(server, { ...message, client: from }, self, peers)
        : unchanged(server);
    case "prepare":
      return onPrepare(server, from, message.ballot);
    case "prepared":
      return onPrepared(server, message.ballot, { node: from, accepted: message.accepted }, self, peers);
    case "accept":
      return onAccept(server, from, message);
    case "accepted":
      return onAccepted(server, from, message.ballot, peers);
    case "decided": {
      const { ballot, proposal } = message;
      return { state: { ...server, ballot, accepted: { ballot, proposal }, isDecided: true }, effects: [] };
    }
    case "get":
    case "put-ok":
    case "get-ok":
      return unchanged(server);
  }
}

function afterDecision(server: Server, from: NodeId, message: Message): ServerStep {
  if (message.kind !== "get") return unchanged(server);
  const { value } = server.accepted!.proposal;
  const answer = { kind: "get-ok", request: message.request, value } as const;
  return { state: server, effects: broadcast([from], answer) };
}

function prepare(
  server: Server,
  { request, client, value }: Proposal,
  self: NodeId,
  peers: readonly NodeId[],
): ServerStep {
  const ballot = { round: server.ballot.round + 1, node: self };
  const prepares = [{ node: self, accepted: server.accepted }];
  return {
    state: { ...server, ballot, proposal: { request, client, value }, prepares, accepts: [] },
    effects: broadcast(peers, { kind: "prepare" as const, ballot }),
  };
}

function onPrepare(server: Server, from: NodeId, ballot: Ballot): ServerStep {
  if (compareBallots(server.ballot, ballot) >= 0) return unchanged(server);
  return {
    state: { ...server, ballot },
    effects: broadcast([from], { kind: "prepared" as const, ballot, accepted: server.accepted }),
  };
}

function onPrepared(
  server: Server,
  ballot: Ballot,
  prepared: Prepared,
  self: NodeId,
  peers: readonly NodeId[],
): ServerStep {
  if (!sameBallot(ballot, server.ballot)) return unchanged(server);
  const prepares = [...server.prepares.filter(({ node }) => node !== prepared.node), prepared].sort(
    (a, b) => a.node - b.node,
  );
  if (prepares.length !== majoritySize(peers.length + 1))
    return { state: { ...server, prepares }, effects: [] };
  const proposal = highestAccepted(prepares)?.proposal ?? server.proposal!;
  return {
    state: {
      ...server,
      prepares,
      proposal,
      accepted: { ballot, proposal },
      accepts: withNode(server.accepts, self),
    },
    effects: broadcast(peers, { kind: "accept" as const, ballot, proposal }),
  };
}

function highestAccepted(prepares: readonly Prepared[]): Accepted | null {
  const reported = prepares.flatMap(({ accepted }) => (accepted === null ? [] : [accepted]));
  return reported.sort((a, b) => compareBallots(b.ballot, a.ballot))[0] ?? null;
}

function onAccept(server: Server, from: NodeId, { ballot, proposal }: Accepted): ServerStep {
  if (compareBallots(server.ballot, ballot) > 0) return unchanged(server);
  return {
    state: { ...server, ballot, accepted: { ballot, proposal } },
    effects: broadcast([from], { kind: "accepted" as const, ballot }),
  };
}

function onAccepted(server: Server, from: NodeId, ballot: Ballot, peers: readonly NodeId[]): ServerStep {
  if (!sameBallot(ballot, server.ballot)) return unchanged(server);
  const accepts = withNode(server.accepts, from);
  if (accepts.length !== majoritySize(peers.length + 1))
    return { state: { ...server, accepts }, effects: [] };
  const proposal = server.proposal!;
  return {
    state: { ...server, accepts, isDecided: true },
    effects: [
      ...broadcast(peers, { kind: "decided" as const, ballot, proposal }),
      ...broadcast([proposal.client], { kind: "put-ok" as const, request: proposal.request }),
    ],
  };
}

/** A client that writes one value and, once that is acknowledged, reads the register from the next server. */
export interface Client {
  /** The id of the request whose reply it is waiting for. */
  readonly awaiting: number | null;
  readonly operations: number;
}

export const newClient: Client = { awaiting: null, operations: 0 };

type ClientStep = Transition<RegisterPaxos> & { readonly state: Client };

export function clientStep(
  client: Client,
  input: Input<RegisterPaxos>,
  self: NodeId,
  servers: number,
): ClientStep {
  if (input.kind === "start") {
    const value = String.fromCodePoint("A".codePointAt(0)! + self - servers);
    return {
      state: { awaiting: self, operations: 1 },
      effects: broadcast([self % servers], { kind: "put" as const, request: self, value }),
    };
  }
  if (input.kind !== "message") return unchanged(client);
  const { message } = input;
  if (message.kind !== "put-ok" && message.kind !== "get-ok") return unchanged(client);
  if (message.request !== client.awaiting) return unchanged(client);
  const operations = client.operations + 1;
  if (message.kind === "get-ok") return { state: { awaiting: null, operations }, effects: [] };
  const request = operations * self;
  return {
    state: { awaiting: request, operations },
    effects: broadcast([(self + client.operations) % servers], { kind: "get" as const, request }),
  };
}
