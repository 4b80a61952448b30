// Supported
export {
  type AcceptorState,
  type Chosen,
  type Configuration,
  type CoordinatorState,
  type Decision,
  fastPaxos,
  type FastPaxos,
  fastPaxosQuorums,
  type FastQuorums,
  type FastSizes,
  type LastVote,
  type LearnerState,
  type Message,
  type Nack,
  type NodeState,
  type PersistentState,
  type Phase,
  type Phase1a,
  type Phase1b,
  type Phase2a,
  type Phase2b,
  type Pick,
  type Proposal,
  type Propose,
  type Recovery,
  type Report,
  type Round,
  type Rules,
} from "../../protocols/fast-paxos/index.ts";

// Used by the course
export { fastFlexible } from "../../protocols/fast-paxos/index.ts";
