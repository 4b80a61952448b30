// Supported
export {
  type Accepted,
  type Acceptor,
  type Leader,
  type Message,
  type NodeState,
  type Outcome,
  paxosCommit,
  type PaxosCommit,
  type PaxosCommitOptions,
  type PersistentState,
  type ResourceManager,
  type RmVerdict,
  type Tally,
  type Verdict,
} from "../../protocols/paxos-commit/index.ts";
