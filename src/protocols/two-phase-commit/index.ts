export { type TwoPhaseCommitOptions, twoPhaseCommit } from "./node.ts";
export type {
  TwoPhaseCommit,
  Message,
  NodeState,
  Participant,
  Coordinator,
  PersistentState,
} from "./vocabulary.ts";
