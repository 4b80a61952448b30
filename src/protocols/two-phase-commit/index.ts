export { type TwoPhaseCommitOptions, twoPhaseCommit } from "./node.ts";
export { twoPhaseCommitPhrases } from "./phrases.ts";
export type {
  TwoPhaseCommit,
  Message,
  NodeState,
  Participant,
  Coordinator,
  PersistentState,
} from "./vocabulary.ts";
