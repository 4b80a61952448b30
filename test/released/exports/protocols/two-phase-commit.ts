export {
  type Coordinator,
  type Durable,
  type Message,
  type NodeState,
  type Participant,
  type PersistentState,
  type TwoPhaseCommit,
  type TwoPhaseCommitOptions,
  twoPhaseCommit,
  twoPhaseCommitPhrases,
} from "paxoslab/protocols/two-phase-commit";
