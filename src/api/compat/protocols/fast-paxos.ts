// Deprecated
export type {
  /** @deprecated Use `PersistentState`. */ PersistentState as Durable,
  /** @deprecated No supported replacement. */ NodeSettings as Here,
  /** @deprecated No supported replacement. */ StepResult as Turn,
} from "../../../protocols/fast-paxos/index.ts";

// Internal
export {
  /** @internal */ type Action,
  /** @internal */ coordinatorOf,
  /** @internal */ fastExplicit,
  /** @internal */ fastPaxosPhrases,
  /** @internal */ fastPaxosSafety,
  /** @internal */ hasCollided,
  /** @internal */ isFast,
  /** @internal */ leastFast,
  /** @internal */ type ListedQuorums,
  /** @internal */ nextRoundOf,
  /** @internal */ type NodeSettings,
  /** @internal */ noRound,
  /** @internal */ recoveryOf,
  /** @internal */ reportersIn,
  /** @internal */ type RoundKind,
  /** @internal */ type Rounds,
  /** @internal */ roundsOf,
  /** @internal */ type Settings,
  /** @internal */ defaultRules as soundRules,
  /** @internal */ type StepResult,
  /** @internal */ votesOf,
  /** @internal */ explainUnsafeSizes as whatFails,
  /** @internal */ withVote,
} from "../../../protocols/fast-paxos/index.ts";
