// Supported
export {
  asStorms,
  type Counterexample,
  exampleRuns,
  type Outcome,
  playedText,
  playIn,
  resultText,
  type VerificationResult,
  verify,
  type VerifyOptions,
  verifyVersions,
} from "../course/verify/index.ts";
export { problemIn as describeViolation } from "../engine/sim/index.ts";
export { fastPaxosModel } from "../protocols/fast-paxos/index.ts";
export { modelNamed } from "../protocols/models.ts";
export { multiPaxosModel } from "../protocols/multi-paxos/index.ts";
export { raftModel } from "../protocols/raft/index.ts";
export { singleDecreeModel } from "../protocols/single-decree/index.ts";

// Used by the course
export {
  counterexample,
  explorerView,
  randomNights,
  type Stage,
  type StagedResult,
  verifyInStages,
} from "../course/verify/index.ts";
export { problemIn } from "../engine/sim/index.ts";
export { shortLogModel } from "../protocols/multi-paxos/index.ts";
export { duelModel, oneAcceptorModel, separateRoles } from "../protocols/single-decree/index.ts";

// Deprecated
export {
  /** @deprecated Use `verify`. */ check,
  /** @deprecated Use `VerifyOptions`. */ type CheckOptions,
  /** @deprecated Use `verificationResult`. */ verdict,
  /** @deprecated Use `VerificationResult`. */ type Verdict,
  /** @deprecated Use `resultText`. */ verdictText,
} from "../course/deprecated/verify.ts";
export {
  /** @deprecated Internal. */ allowsOtherOrder,
  /** @deprecated Internal. */ type AnyStormTest,
  /** @deprecated Internal. */ asTest,
  /** @deprecated Internal. */ frozenClockNotes as clocksStoodStill,
  /** @deprecated Internal. */ datedLines,
  /** @deprecated Internal. */ type DrawnLap,
  /** @deprecated Internal. */ drawnRun,
  /** @deprecated Internal. */ effort,
  /** @deprecated Internal. */ endingOf,
  /** @deprecated Internal. */ type ExampleOptions,
  /** @deprecated Internal. */ type ExampleRuns,
  /** @deprecated Internal. */ exampleText,
  /** @deprecated Internal. */ type ExplorerOptions,
  /** @deprecated Internal. */ type ExplorerView,
  /** @deprecated Internal. */ formatSeconds,
  /** @deprecated Internal. */ headline,
  /** @deprecated Internal. */ isLong,
  /** @deprecated Internal. */ isVacuous,
  /** @deprecated Internal. */ type Lap,
  /** @deprecated Internal. */ lapOf,
  /** @deprecated Internal. */ leftToSearch,
  /** @deprecated Internal. */ minimise,
  /** @deprecated Internal. */ type Minimised,
  /** @deprecated Internal. */ type ModelSource,
  /** @deprecated Internal. */ noWalks,
  /** @deprecated Internal. */ outcomeOf,
  /** @deprecated Internal. */ parseRecording,
  /** @deprecated Internal. */ phrasesOf,
  /** @deprecated Internal. */ playbackOfRun,
  /** @deprecated Internal. */ type PlayedRun,
  /** @deprecated Internal. */ type Progress,
  /** @deprecated Internal. */ progressInWords,
  /** @deprecated Internal. */ type Recording,
  /** @deprecated Internal. */ RecordingError,
  /** @deprecated Internal. */ refereeOf,
  /** @deprecated Internal. */ type RunToDraw,
  /** @deprecated Internal. */ search,
  /** @deprecated Internal. */ type SightingCounts,
  /** @deprecated Internal. */ stateGrowth,
  /** @deprecated Internal. */ stateLines,
  /** @deprecated Internal. */ StormSightings,
  /** @deprecated Internal. */ type StormTest,
  /** @deprecated Internal. */ storyLines,
  /** @deprecated Internal. */ type Subject,
  /** @deprecated Internal. */ survivedWalks,
  /** @deprecated Internal. */ type Timing,
  /** @deprecated Internal. */ timingOf,
  /** @deprecated Internal. */ addWalkEfforts as together,
  /** @deprecated Internal. */ type ToldRun,
  /** @deprecated Internal. */ type ToldStep,
  /** @deprecated Internal. */ verificationResult,
  /** @deprecated Internal. */ type VersionResults,
  /** @deprecated Internal. */ walk,
  /** @deprecated Internal. */ type Walker,
  /** @deprecated Internal. */ type WalkOptions,
  /** @deprecated Internal. */ type WalkPlan,
  /** @deprecated Internal. */ walksInWords,
  /** @deprecated Internal. */ wholeProtocols,
} from "../course/verify/index.ts";
export {
  /** @deprecated Internal. */ type AnyModel,
  /** @deprecated Internal. */ type Family,
  /** @deprecated Internal. */ type Knob,
  /** @deprecated Internal. */ type KnobName,
  /** @deprecated Internal. */ SettingError,
  /** @deprecated Internal. */ type Settings,
  /** @deprecated Internal. */ resolveSettings as settle,
} from "../protocols/core/index.ts";
export {
  /** @deprecated Internal. */ type FastBounds,
  /** @deprecated Internal. */ fastPlans,
} from "../protocols/fast-paxos/index.ts";
export {
  /** @deprecated Internal. */ type HotStuffBounds,
  /** @deprecated Internal. */ hotStuffModel,
} from "../protocols/hotstuff/index.ts";
export { /** @deprecated Internal. */ messageSetPaxos } from "../protocols/message-set-paxos/index.ts";
export {
  /** @deprecated Internal. */ families,
  /** @deprecated Internal. */ familyNamed,
} from "../protocols/models.ts";
export {
  /** @deprecated Internal. */ type LogBounds,
  /** @deprecated Internal. */ type ShortLog,
} from "../protocols/multi-paxos/index.ts";
export {
  /** @deprecated Internal. */ type PaxosCommitBounds,
  /** @deprecated Internal. */ paxosCommitModel,
} from "../protocols/paxos-commit/index.ts";
export { /** @deprecated Internal. */ pbftModel } from "../protocols/pbft/index.ts";
export {
  /** @deprecated Internal. */ type ElectionBounds,
  /** @deprecated Internal. */ electionModel,
  /** @deprecated Internal. */ type RaftBounds,
} from "../protocols/raft/index.ts";
export { /** @deprecated Internal. */ registerPaxos } from "../protocols/register-paxos/index.ts";
export {
  /** @deprecated Internal. */ type DuelBounds,
  /** @deprecated Internal. */ type SeparateRoles,
  /** @deprecated Internal. */ type SingleDecreeBounds,
  /** @deprecated Internal. */ type Timeouts,
} from "../protocols/single-decree/index.ts";
export {
  /** @deprecated Internal. */ type ReplicationBounds,
  /** @deprecated Internal. */ replicationModel,
} from "../protocols/viewstamped-replication/index.ts";
export {
  /** @deprecated Internal. */ type ZabBounds,
  /** @deprecated Internal. */ zabModel,
} from "../protocols/zab/index.ts";
