import type { Duration, NodeId, Protocol } from "../../../protocols/core/index.ts";
import type { PersistentState, MultiPaxos, NodeState } from "../../../protocols/multi-paxos/index.ts";
import type { GroupMessage } from "../shared.ts";
import type { BookRules, Order } from "./book.ts";
import type { BranchCommand, BranchResult, BranchState, Result, Transfer } from "./branch.ts";

export type Group = MultiPaxos<BranchState, BranchCommand, BranchResult>;

/** A bank whose branches are Paxos groups. */
export interface Ledger {
  readonly state: MemberState;
  readonly message: GroupMessage<BranchState, BranchCommand, BranchResult> | Question | Reply;
  /** May be submitted to any member of the paying branch, which coordinates the transfer. */
  readonly request: Transfer;
  readonly persisted: PersistentState<BranchState, BranchCommand, BranchResult>;
  /** "errands" is the retry timer for unfinished tasks. */
  readonly timer: Group["timer"] | "errands" | "commit wait";
  readonly decision: Settled | Refused;
}

/** A two-phase commit request from the coordinating branch's leader to a member of a participating branch. */
export interface Question {
  readonly kind: "ask";
  readonly task: Task;
}

/** A participant's reply, in the form of a command for the coordinating branch's log. */
export interface Reply {
  readonly kind: "reply";
  readonly command: BranchCommand;
}

/** Tells the client the outcome of its transfer. */
export interface Settled extends Result {
  readonly kind: "settled";
  readonly transfer: number;
}

/** The request was invalid, so the transfer never started. */
export interface Refused {
  readonly kind: "refused";
  readonly transfer: number;
  readonly problem: string;
}

export interface MemberState {
  readonly group: NodeState<BranchState, BranchCommand, BranchResult>;
  /** The transfers whose clients are waiting at this node. The list is lost in a crash, as the clients' connections are. */
  readonly clients: readonly number[];
  /** The commit timestamp that the commit-wait timer is waiting for, or null if the timer is not running. */
  readonly alarm: number | null;
  readonly asked: readonly Asked[];
  /** At a leader, the tasks sent since the retry timer last fired. */
  readonly sent: readonly string[];
  /** The number of times that the retry timer has fired. Each retry goes to a different member. */
  readonly round: number;
  /** The sequence number of the last command that this node submitted to its branch. */
  readonly sequence: number;
}

/** A task that this node has submitted to its branch's log, and whose sender awaits a reply. */
export interface Asked extends Question {
  readonly from: NodeId;
  readonly sequence: number;
}

export interface LedgerConfiguration {
  readonly branches: readonly Branch[];
  /** The bound on clock error (TrueTime's ε). Default: 10 ms. */
  readonly uncertainty?: Duration;
  /** Whether answers are held back until the commit timestamp is certainly in the past. Default: true. */
  readonly commitWait?: boolean;
  /** How long a coordinator waits for votes before it aborts. Default: one second. */
  readonly timeout?: Duration;
  /** Replacement rules for two-phase commit, such as a student's or ones with a planted bug. */
  readonly rules?: BookRules;
}

export interface Branch {
  readonly members: readonly NodeId[];
  /** The opening balance of each account. */
  readonly balances: Readonly<Record<string, number>>;
}

export interface Settings extends Required<LedgerConfiguration> {
  readonly groups: readonly Protocol<Group>[];
}

/** What the coordinator asks of a participating branch, which may be its own. */
type Task =
  | { readonly kind: "prepare"; readonly order: Order }
  | { readonly kind: "finish"; readonly transfer: number; readonly result: Result };
