export { wholeProtocols, subjectNamed } from "./whole-protocols.ts";
export {
  StormSightings,
  type SightingCounts,
  type AnyStormTest,
  type StormTest,
  type Subject,
  asStorms,
} from "./storms.ts";
export {
  exampleRuns,
  exampleText,
  type ExampleOptions,
  type ExampleRuns,
  type ToldRun,
  type ToldStep,
} from "./example-runs.ts";
export { asTest, type ModelSource, parseRecording, RecordingError, type Recording } from "./recording.ts";
export { refereeOf } from "./referee.ts";
export { inRounds } from "./rounds.ts";
export { type SearchOptions, search } from "./search.ts";
export {
  verify,
  type VerifyOptions,
  verificationResult,
  walk,
  verifyVersions,
  type VersionResults,
  propertiesOf,
} from "./verify.ts";
export {
  type Counterexample,
  counterexample,
  cycleOf,
  type PlayedRun,
  playIn,
  playedText,
  endingOf,
} from "./counterexample.ts";
export { type Minimised, minimise } from "./minimise.ts";
export { families, familyNamed, modelNamed } from "../../protocols/models.ts";
export {
  duelModel,
  type DuelBounds,
  type Timeouts,
  singleDecreeModel,
  type SingleDecreeBounds,
  oneAcceptorModel,
  separateRoles,
  type SeparateRoles,
} from "../../protocols/single-decree/index.ts";
export {
  resolveSettings,
  SettingError,
  type AnyModel,
  type Family,
  type Knob,
  type KnobName,
  type Settings,
} from "../../protocols/core/index.ts";
export { phrasesForRun } from "./field-hints.ts";
export { phrasesOf, runLines, statesIn } from "./story.ts";
export {
  datedLines,
  storyLines,
  type Lap,
  drawnRun,
  playbackOfRun,
  type DrawnLap,
  type RunToDraw,
} from "./drawn-run.ts";
export { type Timing, timingOf, allowsOtherOrder } from "./timing.ts";
export { registerPaxos } from "../../protocols/register-paxos/index.ts";
export {
  outcomeOf,
  type Outcome,
  type VerificationResult,
  frozenClockNotes,
  effort,
  headline,
  isVacuous,
  resultText,
  specificationText,
} from "./result.ts";
export {
  formatSeconds,
  leftToSearch,
  type Progress,
  progressInWords,
  survivedWalks,
  walksInWords,
  weakEvidenceNotes,
  timesSeen,
} from "./effort.ts";
export { messageSetPaxos } from "../../protocols/message-set-paxos/index.ts";
export {
  electionModel,
  type ElectionBounds,
  raftModel,
  type RaftBounds,
} from "../../protocols/raft/index.ts";
export { fastPaxosModel, fastPlans, type FastBounds } from "../../protocols/fast-paxos/index.ts";
export { pbftModel } from "../../protocols/pbft/index.ts";
export { hotStuffModel, type HotStuffBounds } from "../../protocols/hotstuff/index.ts";
export {
  shortLogModel,
  type ShortLog,
  multiPaxosModel,
  type LogBounds,
} from "../../protocols/multi-paxos/index.ts";
export { paxosCommitModel, type PaxosCommitBounds } from "../../protocols/paxos-commit/index.ts";
export { replicationModel, type ReplicationBounds } from "../../protocols/viewstamped-replication/index.ts";
export { zabModel, type ZabBounds } from "../../protocols/zab/index.ts";
export {
  isLong,
  noWalks,
  addWalkEfforts,
  type Walker,
  type WalkOptions,
  type WalkPlan,
  branchingWalker,
  localWalker,
} from "./walk.ts";
export { type ExplorerOptions, type ExplorerView, explorerPageHtml, explorerView } from "./explorer.ts";
export { describeViolation } from "../../engine/sim/index.ts";
export { shorteningSeconds, stopCondition } from "./deadline.ts";
export { tellWithAnomalies } from "./failing-story.ts";
export { StormActivity } from "./storm-activity.ts";
export { replayedResult } from "./replayed.ts";
export { stagedResult, verifyInStages, type Stage, type StagedResult } from "./stages.ts";
export { showReplaceable, verdictHtml } from "./display.ts";
export { inSlices } from "./in-slices.ts";
export { patience, TimeLimitError, withTimeLimit } from "./time-limit.ts";
export { type Watch, withModelTimeLimit, withWatchdog } from "./step-watchdog.ts";
export { actorOf } from "./moves.ts";
export { simulate, simulateWatched } from "./watched-simulation.ts";
