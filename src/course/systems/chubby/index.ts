/** Chubby: a lock service on Multi-Paxos. (Burrows, *The Chubby lock service for loosely-coupled distributed systems*, 2006.) */
export {
  replicas,
  chubbyCell,
  type LedgerRule,
  checksSequencers,
  checksNothing,
  type Lock,
  type Page,
  type PageRequest,
  type FencedLock,
} from "./node.ts";
export { sleepingHolder, sleepingHolderViews } from "./sleeping-holder.ts";
export { lockService, type Chubby } from "./vocabulary.ts";
