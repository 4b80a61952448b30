import type { Duration, NodeId, QuorumSystem, Time } from "../../../protocols/core/index.ts";
import type { Following, NodeState, Tenure } from "../../../protocols/multi-paxos/index.ts";
import type { LedgerCommand, LedgerResult, LedgerState } from "../../../protocols/services/index.ts";
import { portOfFunctions, quorumSystem, type QuorumSpec } from "../../core/port.ts";

type LibraryNode = NodeState<LedgerState, LedgerCommand, LedgerResult>;

export type LeaseRole =
  | Exclude<LibraryNode["role"], Following>
  | (Omit<Following, "isPatient"> & { readonly isTimerRunning: boolean });

type LeaseReplica = Omit<LibraryNode["replica"], "tenures"> & { readonly configurations: readonly Tenure[] };

/** A node of the library, in the exercise's names. The stub declares only a few of its fields. */
export interface LeaseNode extends Omit<LibraryNode, "role" | "replica" | "snapshot"> {
  readonly role: LeaseRole;
  readonly replica: LeaseReplica;
  readonly snapshot: LeaseReplica;
}

function leaseRole(role: LibraryNode["role"]): LeaseRole {
  if (role.kind !== "following") return role;
  const { isPatient, ...others } = role;
  return { ...others, isTimerRunning: isPatient };
}

const leaseReplica = ({ tenures, ...others }: LibraryNode["replica"]): LeaseReplica => ({
  ...others,
  configurations: tenures,
});

const leaseNode = (state: LibraryNode): LeaseNode => ({
  ...state,
  role: leaseRole(state.role),
  replica: leaseReplica(state.replica),
  snapshot: leaseReplica(state.snapshot),
});

export interface Answered {
  readonly node: NodeId;
  readonly sentAt: Time;
  readonly answeredAt: Time;
}

export interface Terms {
  /** The election timeout, during which a follower refuses candidates other than its leader. */
  readonly timeout: Duration;
  readonly clockDrift: number;
}

export interface LeaseModule {
  /** Whether a node in this role must refuse the candidate's prepare, because a lease may depend on that. */
  readonly mustRefuse: (role: LeaseRole, candidate: NodeId) => boolean;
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
  ["mustRefuse", "leaseFrom", "leaseLength", "leaseUntil", "mayServe"],
  {
    rules: ({ mustRefuse, leaseFrom, leaseLength, mayServe }) => ({
      leaseRules: () => ({
        isLoyal: (role: LibraryNode["role"], candidate: NodeId) => mustRefuse(leaseRole(role), candidate),
        leaseFrom,
        leaseLength: (timeout: Duration, clockDrift: number) => leaseLength({ timeout, clockDrift }),
        mayServe: (state: LibraryNode, now: Time) => mayServe(leaseNode(state), now),
      }),
    }),
    calls: {
      leaseUntil: ({ leaseUntil }, answers, quorums, terms) =>
        leaseUntil(answers, quorumSystem(quorums), terms),
    },
  },
);
