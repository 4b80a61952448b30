/** Chubby: a lock service on Multi-Paxos. (Burrows, *The Chubby lock service for loosely-coupled distributed systems*, 2006.) */
export {
  type CellOptions,
  replicas,
  chubbyCell,
  type LedgerRule,
  type Served,
  checksSequencers,
  checksNothing,
  answer,
  type Lock,
  type Page,
  type PageRequest,
  type FencedLock,
} from "./node.ts";
export {
  type SleepingHolderOptions,
  type SleepingHolderSummary,
  sleepingHolder,
  chubbyLabels,
  chubbyRoles,
  sleepingHolderViews,
} from "./sleeping-holder.ts";
export {
  holdersIn,
  lockService,
  type Chubby,
  type KeepAlive,
  type Ledger,
  type LedgerAnswer,
  type LedgerRequest,
  type LockCommand,
  type LockResult,
  type Locks,
  type Message,
  type Sequencer,
} from "./vocabulary.ts";
