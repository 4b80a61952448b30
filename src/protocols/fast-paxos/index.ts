export {
  type Message,
  type Proposal,
  type Phase1a,
  type Phase1b,
  type LastVote,
  type Phase2a,
  type Phase2b,
  type Nack,
  type Chosen,
  type Propose,
  type Decision,
  type Round,
  isFast,
} from "./messages.ts";
export { fastPaxos, roundsOf } from "./node.ts";
export {
  type FastQuorums,
  type FastSizes,
  fastFlexible,
  explainUnsafeSizes,
  fastPaxosQuorums,
  smallestFastQuorum,
  uncheckedSizes,
  type ListedQuorums,
  fastExplicit,
} from "./quorums.ts";
export { withVote, reportersIn } from "./rules.ts";
export type {
  FastPaxos,
  NodeState,
  AcceptorState,
  CoordinatorState,
  Phase,
  Report,
  LearnerState,
  PersistentState,
  Recovery,
  Rules,
  Pick,
  Configuration,
} from "./vocabulary.ts";
export { fastPaxosPhrases } from "./phrases.ts";
export { fastPaxosSafety, votesOf } from "./observers.ts";
export { fastPaxosModel, fastPlans, type FastBounds } from "./model.ts";
