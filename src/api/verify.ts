// Supported
export {
  asStorms,
  type Counterexample,
  type DrawnLap,
  type ExampleOptions,
  exampleRuns,
  type ExampleRuns,
  type ExplorerOptions,
  explorerView,
  type ExplorerView,
  type Lap,
  type Outcome,
  type PlayedRun,
  playedText,
  playIn,
  type Progress,
  resultText,
  type SearchOptions,
  type Timing,
  type ToldRun,
  type ToldStep,
  type VerificationResult,
  verify,
  type VerifyOptions,
  verifyVersions,
  type VersionResults,
} from "../tools/verify/index.ts";
export { describeViolation } from "../engine/sim/index.ts";
export type { AnyModel, KnobName, Settings } from "../protocols/core/index.ts";
export { type FastBounds, fastPaxosModel } from "../protocols/fast-paxos/index.ts";
export { modelNamed } from "../protocols/models.ts";
export { type LogBounds, multiPaxosModel } from "../protocols/multi-paxos/index.ts";
export { type RaftBounds, raftModel } from "../protocols/raft/index.ts";
export { type SingleDecreeBounds, singleDecreeModel } from "../protocols/single-decree/index.ts";

// Used by the course
export {
  durablePaxosHarness,
  fastPaxosHarness,
  ledgerHarness,
  multiPaxosHarness,
  paxosHarness,
  pbftHarness,
} from "../course/listings/index.ts";
export { shortLogModel } from "../protocols/multi-paxos/index.ts";
