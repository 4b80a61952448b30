// Deprecated
export type {
  /** @deprecated No supported replacement. */ NodeSettings as Here,
  /** @deprecated Use `Evidence`. */ Evidence as Shown,
  /** @deprecated No supported replacement. */ NodeSettings as Site,
  /** @deprecated No supported replacement. */ StepResult as Turn,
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
