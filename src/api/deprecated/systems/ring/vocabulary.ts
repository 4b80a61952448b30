import type {
  Context,
  Duration,
  NodeId,
  Protocol,
  StateMachine,
  Time,
} from "../../../../protocols/core/index.ts";
import type { PersistentState, MultiPaxos, NodeState } from "../../../../protocols/multi-paxos/index.ts";
import type { GroupMessage } from "../../../../course/systems/shared.ts";

export type RingGroup = MultiPaxos<RingService, RingCommand, readonly NodeId[]>;

/** A ring of nodes that monitor their neighbours. Some also replicate a service and act as arbitrators. */
export interface Ring {
  readonly state: RingNode;
  readonly message:
    | GroupMessage<RingService, RingCommand, readonly NodeId[]>
    /** Asks a neighbour to renew the lease. */
    | { readonly kind: "renew"; readonly sentAt: Time }
    | { readonly kind: "renewed"; readonly sentAt: Time }
    /** Reports an expired lease. It is broadcast, and the replicas submit it to their log. */
    | { readonly kind: "report"; readonly about: NodeId }
    | { readonly kind: "verdict"; readonly out: readonly NodeId[] };
  /** A string to write to the service, submitted at one of its replicas. */
  readonly request: string;
  readonly persisted: PersistentState<RingService, RingCommand, readonly NodeId[]>;
  readonly timer: RingGroup["timer"] | "ring";
  readonly decision: RingDecision;
}

export type RingDecision =
  /** The node's lease with this neighbour has expired, so it requests a verdict. */
  | { readonly kind: "suspects"; readonly about: NodeId }
  | { readonly kind: "leaves"; readonly why: LeavingReason }
  /** The node takes over the work of `gone`. */
  | { readonly kind: "replaces"; readonly gone: NodeId }
  /** The node has become a replica, and holds this many strings. */
  | { readonly kind: "replica"; readonly texts: number };

/** Why a node stops: the arbitrators expelled it, no verdict arrived in time, or it restarted after a crash. */
export type LeavingReason = "verdict" | "no verdict" | "restart";

export interface RingNode {
  readonly group: NodeState<RingService, RingCommand, readonly NodeId[]>;
  readonly isReplica: boolean;
  readonly hasLeft: boolean;
  /** The nodes that this node knows to have been expelled. */
  readonly out: readonly NodeId[];
  /** The lease with each neighbour. */
  readonly leases: Readonly<Record<NodeId, Lease>>;
  /** Expelled neighbours, each with the time by which it has certainly stopped. */
  readonly leaving: readonly { readonly gone: NodeId; readonly until: Time }[];
}

export interface Lease {
  /** When the neighbour's last renewal request arrived. */
  readonly heardAt: Time;
  /** When this node sent the latest request that the neighbour granted. */
  readonly grantedAt: Time;
  /** When this node began to suspect the neighbour, or null if it does not. */
  readonly suspectedAt: Time | null;
}

export interface RingConfiguration {
  readonly nodes: number;
  /** The initial replicas of the service. */
  readonly replicas: readonly NodeId[];
  /** The length of a lease. Default: 300 ms. */
  readonly lease?: Duration;
  /** How long a node waits for a verdict before it leaves. Default: 1.5 s. */
  readonly patience?: Duration;
  /** Whether a node waits for a verdict before it replaces a silent neighbour. Default: true. */
  readonly arbitration?: boolean;
}

export interface Settings extends Required<RingConfiguration> {
  readonly group: Protocol<RingGroup>;
}

/** What a step depends on besides the state. */
export interface StepContext extends Context {
  readonly settings: Settings;
}

export type RingCommand =
  /** Node `by` reports that its lease with `about` has expired. */
  | { readonly kind: "report"; readonly by: NodeId; readonly about: NodeId }
  /** A client's write to the replicated service. */
  | { readonly kind: "write"; readonly text: string };

export interface RingService {
  /** The nodes that must leave the ring, in the order of the verdicts. */
  readonly out: readonly NodeId[];
  readonly texts: readonly string[];
}

/**
 * Arbitration: when two neighbours report each other, the first to report stays. The result lists the
 * expelled nodes.
 */
export const ringService: StateMachine<RingService, RingCommand, readonly NodeId[]> = {
  name: "ring with a notebook",
  initial: { out: [], texts: [] },
  apply(state, command) {
    if (command.kind === "write") {
      return { state: { ...state, texts: [...state.texts, command.text] }, result: state.out };
    }
    const { by, about } = command;
    if (state.out.includes(by) || state.out.includes(about)) return { state, result: state.out };
    const out = [...state.out, about];
    return { state: { ...state, out }, result: out };
  },
};
