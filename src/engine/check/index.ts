export { explore, explorer } from "./explorer.ts";
export { racingExplorer } from "./race.ts";
export { guardedProtocol } from "./step.ts";
export { type MessageSetReport, messageSetExplorer } from "./message-set.ts";
export {
  type Model,
  type CrashModel,
  type Sometimes,
  type Eventually,
  type Symmetry,
  namesOf,
  faultsOf,
  type SystemState,
  type Envelope,
  type ClientRequest,
} from "../../protocols/core/index.ts";
export {
  type Explorer,
  type Limits,
  type Report,
  type Waiting,
  type StateSource,
  type WalkEffort,
  type Ending,
  type Violation,
  type Loop,
  type Sighting,
  vacuous,
  withWitnesses,
} from "./report.ts";
export { typicalRuns, type StepCount } from "./walk/typical-runs.ts";
export { Confirmer } from "./walk/confirm.ts";
export { Walks, type WalkReport } from "./walk/walks.ts";
export { SecondOpinion } from "./second-opinion/index.ts";
export { startProblem } from "./reference/start.ts";
export {
  apply,
  arriving,
  initialOutcome,
  type Outcome,
  outcomeAfter,
  startCrashesAfter,
} from "./reference/semantics.ts";
export { unmetIn } from "./reference/endless-run.ts";
export type { SavedSearch } from "./engine/saved-format.ts";
export { ChangedModelError } from "./engine/saved-search.ts";
export type { WorkerPool, Post } from "./engine/core.ts";
export { waitingProblem, type Broken } from "./observe.ts";
export { enabledActions, isQuiescent, isWithin, successors } from "./reference/actions.ts";
export { guardedModel, type GuardedModel, type GuardedProperty } from "./guards.ts";
export { ListenerError, ModelFault, SymmetryError, StepFault, type FaultKind } from "./step-fault.ts";
export {
  withClients,
  type ClientCall,
  type ClientReply,
  type ClientState,
  type ClientsOptions,
  type WithClients,
  awaitsAnswer,
  clientPlanOf,
  withServerRequests,
  type ClientPlan,
} from "./clients.ts";
export {
  callPurely,
  countCallsIn,
  muted,
  runningCall,
  survivingTermination,
  timingCalls,
  type RunningCall,
  whileWatched,
  dependsOnTime,
  WatchedClock,
  watchReading,
  watchSurroundings,
  unlistedUse,
} from "./surroundings.ts";
export { pacesIn, exactPace } from "./time/clocks.ts";
export { unlessInterrupted, checkpoint, interruptWhen, Interruption } from "./interruption.ts";
export { WorkMeter, withWorkMeter, workMeter } from "./work-meter.ts";
export { Interner } from "./engine/collections.ts";
export { at, isDue, nextMoment } from "./reference/time.ts";
export { askInOtherOrders } from "./engine/stepper.ts";
export { requireKeys, partOfModel, requireNothingElse, unknownKeysIn } from "./schema.ts";
export { defaultMemory } from "./engine/limits.ts";
export {
  excessText,
  failedStep,
  needsTooMuchMemory,
  neverEnds,
  OutputLimit,
  SizeGuard,
  stepLimits,
  type Excess,
} from "./step-limits.ts";
export { shapeProblem } from "./step.ts";
export { exactSymmetry } from "./engine/premises.ts";
export {
  allowedGlobals,
  allowedModules,
  globalsBeyondAllowed,
  membersBeyond,
  type Members,
} from "./allowed.ts";
export { AbandonedSpeculation, guardSpeculation } from "./speculation.ts";
