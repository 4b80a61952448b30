/**
 * A bank whose branches are Paxos groups, as in Megastore and Spanner. Read book.ts first (what a vote
 * promises), then branch.ts (a branch's state machine), and then node.ts (two-phase commit between the
 * groups).
 */
export { externalConsistency, threeBranches } from "./audit.ts";
export {
  type Order,
  type Change,
  type Vote,
  type Outcome,
  type Book,
  type Standing,
  type BookRules,
  defaultBook,
} from "./book.ts";
export { type Transfer } from "./branch.ts";
export { ledger } from "./node.ts";
export { phoneCall, coordinatorCrash, coordinatorCrashView, timestampBars } from "./phone-call.ts";
export type { Ledger } from "./vocabulary.ts";
