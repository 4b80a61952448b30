export { paxosCommit } from "./node.ts";
export {
  type PaxosCommit,
  type Outcome,
  type Verdict,
  type Message,
  type RmVerdict,
  type Accepted,
  type NodeState,
  type ResourceManager,
  type Acceptor,
  type Leader,
  type Tally,
  type PersistentState,
  type PaxosCommitOptions,
} from "./vocabulary.ts";
export { paxosCommitModel, type PaxosCommitBounds } from "./model.ts";
export { paxosCommitSafety } from "./observers.ts";
