// Deprecated
export {
  /** @deprecated Use `verify`. */ verify as check,
  /** @deprecated Use `VerifyOptions`. */ type VerifyOptions as CheckOptions,
  /** @deprecated No supported replacement. */ verificationResult as verdict,
  /** @deprecated Use `VerificationResult`. */ type VerificationResult as Verdict,
  /** @deprecated Use `resultText`. */ resultText as verdictText,
} from "../../tools/verify/index.ts";
export { /** @deprecated Use `describeViolation`. */ problemIn } from "../../engine/sim/index.ts";

// Internal
export {
  /** @internal */ randomNights,
  /** @internal */ stateGrowth,
  /** @internal */ stateLines,
} from "../deprecated/verify.ts";
export {
  /** @internal */ allowsOtherOrder,
  /** @internal */ type AnyStormTest,
  /** @internal */ asTest,
  /** @internal */ frozenClockNotes as clocksStoodStill,
  /** @internal */ counterexample,
  /** @internal */ datedLines,
  /** @internal */ drawnRun,
  /** @internal */ effort,
  /** @internal */ endingOf,
  /** @internal */ exampleText,
  /** @internal */ formatSeconds,
  /** @internal */ headline,
  /** @internal */ isLong,
  /** @internal */ isVacuous,
  /** @internal */ lapOf,
  /** @internal */ leftToSearch,
  /** @internal */ minimise,
  /** @internal */ type Minimised,
  /** @internal */ type ModelSource,
  /** @internal */ noWalks,
  /** @internal */ outcomeOf,
  /** @internal */ parseRecording,
  /** @internal */ phrasesOf,
  /** @internal */ playbackOfRun,
  /** @internal */ progressInWords,
  /** @internal */ type Recording,
  /** @internal */ RecordingError,
  /** @internal */ refereeOf,
  /** @internal */ type RunToDraw,
  /** @internal */ search,
  /** @internal */ type SightingCounts,
  /** @internal */ type Stage,
  /** @internal */ type StagedResult,
  /** @internal */ StormSightings,
  /** @internal */ type StormTest,
  /** @internal */ storyLines,
  /** @internal */ type Subject,
  /** @internal */ survivedWalks,
  /** @internal */ timingOf,
  /** @internal */ addWalkEfforts as together,
  /** @internal */ verificationResult,
  /** @internal */ walk,
  /** @internal */ type Walker,
  /** @internal */ type WalkOptions,
  /** @internal */ type WalkPlan,
  /** @internal */ walksInWords,
  /** @internal */ wholeProtocols,
} from "../../tools/verify/index.ts";
export {
  /** @internal */ type Family,
  /** @internal */ type Knob,
  /** @internal */ SettingError,
  /** @internal */ resolveSettings as settle,
} from "../../protocols/core/index.ts";
export { /** @internal */ fastPlans } from "../../protocols/fast-paxos/index.ts";
export {
  /** @internal */ type HotStuffBounds,
  /** @internal */ hotStuffModel,
} from "../../protocols/hotstuff/index.ts";
export { /** @internal */ messageSetPaxos } from "../../protocols/message-set-paxos/index.ts";
export { /** @internal */ families, /** @internal */ familyNamed } from "../../protocols/models.ts";
export type { /** @internal */ ShortLog } from "../../protocols/multi-paxos/index.ts";
export {
  /** @internal */ type PaxosCommitBounds,
  /** @internal */ paxosCommitModel,
} from "../../protocols/paxos-commit/index.ts";
export { /** @internal */ pbftModel } from "../../protocols/pbft/index.ts";
export {
  /** @internal */ type ElectionBounds,
  /** @internal */ electionModel,
} from "../../protocols/raft/index.ts";
export { /** @internal */ registerPaxos } from "../../protocols/register-paxos/index.ts";
export type {
  /** @internal */ DuelBounds,
  /** @internal */ SeparateRoles,
  /** @internal */ Timeouts,
} from "../../protocols/single-decree/index.ts";
export {
  /** @internal */ type ReplicationBounds,
  /** @internal */ replicationModel,
} from "../../protocols/viewstamped-replication/index.ts";
export { /** @internal */ type ZabBounds, /** @internal */ zabModel } from "../../protocols/zab/index.ts";
