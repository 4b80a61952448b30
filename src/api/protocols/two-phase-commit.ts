// Supported
export {
  type Coordinator,
  type Message,
  type NodeState,
  type Participant,
  type PersistentState,
  twoPhaseCommit,
  type TwoPhaseCommit,
  type TwoPhaseCommitOptions,
} from "../../protocols/two-phase-commit/index.ts";
