import type { Duration, NodeId, QuorumSystem, Time } from "../../../../protocols/core/index.ts";
import type { NodeState, Role } from "../../../../protocols/multi-paxos/index.ts";
import type { LedgerCommand, LedgerResult, LedgerState } from "../../../../protocols/services/index.ts";
import { portOfFunctions, quorumSystem, type QuorumSpec } from "../../port.ts";

export type LeaseNode = NodeState<LedgerState, LedgerCommand, LedgerResult>;
export type LeaseRole = Role<LedgerCommand>;

export interface Answered {
  readonly node: NodeId;
  readonly sentAt: Time;
  readonly answeredAt: Time;
}

export interface Terms {
  /** The election timeout, during which a follower refuses candidates other than its leader. */
  readonly patience: Duration;
  readonly clockDrift: number;
}

export interface LeaseModule {
  /** Whether a node in this role must refuse the candidate's prepare, because a lease may depend on that. */
  readonly isLoyal: (role: LeaseRole, candidate: NodeId) => boolean;
  readonly leaseFrom: (sentAt: Time, answeredAt: Time) => Time;
  readonly leaseLength: (terms: Terms) => Duration;
  readonly leaseUntil: (answers: readonly Answered[], quorums: QuorumSystem, terms: Terms) => Time | null;
  readonly mayServe: (state: LeaseNode, now: Time) => boolean;
}

export interface LeaseCalls extends Omit<LeaseModule, "leaseUntil"> {
  leaseUntil(answers: readonly Answered[], quorums: QuorumSpec, terms: Terms): Time | null;
}

export const port = portOfFunctions<LeaseModule, LeaseCalls>(
  "lease.ts",
  ["isLoyal", "leaseFrom", "leaseLength", "leaseUntil", "mayServe"],
  {
    calls: {
      leaseUntil: ({ leaseUntil }, answers, quorums, terms) =>
        leaseUntil(answers, quorumSystem(quorums), terms),
    },
  },
);
