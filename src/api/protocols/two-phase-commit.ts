// Supported
export { twoPhaseCommit } from "../../protocols/two-phase-commit/index.ts";

// Deprecated
export {
  /** @deprecated Internal. */ type Coordinator,
  /** @deprecated Internal. */ type PersistentState as Durable,
  /** @deprecated Internal. */ type Message,
  /** @deprecated Internal. */ type NodeState,
  /** @deprecated Internal. */ type Participant,
  /** @deprecated Internal. */ type TwoPhaseCommit,
  /** @deprecated Internal. */ type TwoPhaseCommitOptions,
  /** @deprecated Internal. */ twoPhaseCommitPhrases,
} from "../../protocols/two-phase-commit/index.ts";
