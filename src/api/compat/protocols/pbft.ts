// Deprecated
export type {
  /** @deprecated Use `NodeSettings`. */ NodeSettings as Here,
  /** @deprecated Use `Evidence`. */ Evidence as Shown,
  /** @deprecated Use `NodeSettings`. */ NodeSettings as Site,
  /** @deprecated Use `StepResult`. */ StepResult as Turn,
  /** @deprecated Use `AnyVote`. */ AnyVote as Voice,
} from "../../../protocols/pbft/index.ts";

// Internal
export {
  /** @internal */ type Action,
  /** @internal */ askedAndExecuted,
  /** @internal */ authorOf,
  /** @internal */ chosenBatches,
  /** @internal */ digestOfBatch,
  /** @internal */ isJustified,
  /** @internal */ keysOf,
  /** @internal */ latestStable,
  /** @internal */ logEventIn,
  /** @internal */ type NodeSettings,
  /** @internal */ pbftLies,
  /** @internal */ pbftMessages,
  /** @internal */ pbftMonitoring,
  /** @internal */ pbftPhrases,
  /** @internal */ phrasesKnowing,
  /** @internal */ primaryOf,
  /** @internal */ requests,
  /** @internal */ sessionsOf,
  /** @internal */ type Settings,
  /** @internal */ type StepResult,
} from "../../../protocols/pbft/index.ts";
