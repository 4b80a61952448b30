export * from "../deprecated/verify.ts";
export { wholeProtocols } from "./whole-protocols.ts";
export {
  StormSightings,
  type SightingCounts,
  type AnyStormTest,
  type StormTest,
  type Subject,
  asStorms,
  refereeOf,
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
export { search } from "./search.ts";
export {
  verify,
  type VerifyOptions,
  verificationResult,
  walk,
  verifyVersions,
  type VersionResults,
} from "./verify.ts";
export * from "./counterexample.ts";
export * from "./minimise.ts";
export * from "../../protocols/models.ts";
export { duelModel, type DuelBounds, type Timeouts } from "../../protocols/single-decree/duel-model.ts";
export {
  singleDecreeModel,
  type SingleDecreeBounds,
  oneAcceptorModel,
  separateRoles,
  type SeparateRoles,
} from "../../protocols/single-decree/model.ts";
export {
  settle,
  SettingError,
  type AnyModel,
  type Family,
  type Knob,
  type KnobName,
  type Settings,
} from "../../protocols/core/family.ts";
export { phrasesOf, stateLines } from "./story.ts";
export {
  datedLines,
  storyLines,
  type Lap,
  drawnRun,
  playbackOfRun,
  type DrawnLap,
  type RunToDraw,
} from "./drawn-run.ts";
export * from "./timing.ts";
export { registerPaxos } from "../../protocols/register-paxos/model.ts";
export {
  outcomeOf,
  type Outcome,
  type VerificationResult,
  clocksStoodStill,
  effort,
  headline,
  isVacuous,
  resultText,
} from "./result.ts";
export {
  formatSeconds,
  leftToSearch,
  type Progress,
  progressInWords,
  survivedWalks,
  walksInWords,
} from "./effort.ts";
export { messageSetPaxos } from "../../protocols/message-set-paxos/model.ts";
export {
  electionModel,
  type ElectionBounds,
  raftModel,
  type RaftBounds,
} from "../../protocols/raft/model.ts";
export { fastPaxosModel, fastPlans, type FastBounds } from "../../protocols/fast-paxos/model.ts";
export { pbftModel } from "../../protocols/pbft/model.ts";
export { hotStuffModel, type HotStuffBounds } from "../../protocols/hotstuff/model.ts";
export {
  shortLogModel,
  type ShortLog,
  multiPaxosModel,
  type LogBounds,
} from "../../protocols/multi-paxos/model.ts";
export { paxosCommitModel, type PaxosCommitBounds } from "../../protocols/paxos-commit/model.ts";
export { replicationModel, type ReplicationBounds } from "../../protocols/viewstamped-replication/model.ts";
export { zabModel, type ZabBounds } from "../../protocols/zab/model.ts";
export { isLong, noWalks, together, type Walker, type WalkOptions, type WalkPlan } from "./walk.ts";
export * from "./explorer.ts";
export { problemIn } from "../../engine/sim/index.ts";
