/**
 * A bank whose branches are Paxos groups, as in Megastore and Spanner. Read book.ts first (what a vote
 * promises), then branch.ts (a branch's state machine), and then node.ts (two-phase commit between the
 * groups).
 */
export { externalConsistency, threeBranches, memberNames } from "./audit.ts";
export {
  type Order,
  type Change,
  type Vote,
  type Outcome,
  type Book,
  type Standing,
  type BookRules,
  soundBook,
} from "./book.ts";
export {
  type Transfer,
  type Place,
  type BranchCommand,
  type Prepared,
  type Result,
  type BranchState,
  type Coordinated,
  type Entry,
  type BranchResult,
  transferOf,
  branchesOf,
  orderFor,
  branchService,
} from "./branch.ts";
export { ledger } from "./node.ts";
export {
  type PhoneCallOptions,
  type Timed,
  phoneCall,
  coordinatorCrash,
  ledgerWords,
  coordinatorCrashView,
  timestampBars,
} from "./phone-call.ts";
export type {
  Group,
  Ledger,
  Question,
  Reply,
  Settled,
  Refused,
  MemberState,
  Asked,
  LedgerConfiguration,
  Branch,
  Settings,
} from "./vocabulary.ts";
