export {
  type Ballot,
  compareBallots,
  sameBallot,
  isAbove,
  highestBallot,
  nextBallot,
  formatBallot,
} from "./ballot.ts";
export {
  PlainDataError,
  compareData,
  copyOf,
  dataKey,
  formatData,
  formatThrown,
  largestField,
  sizeOf,
  undefinedFieldIn,
  formatValue,
  frozenCopy,
  hashOf,
  isFrozenCopy,
  isObject,
  mix,
  normalised,
  orderedKey,
  requirePlainData,
  reversedCopy,
  sameData,
  sealed,
  unfrozenCopy,
} from "./data/index.ts";
export { groupedBy } from "./grouped-by.ts";
export { requireCounts } from "./require-counts.ts";
export { subsetsOfSize } from "./subsets.ts";
export { type Name, type NodeId, nodes, type NodeSet, withNode } from "./nodes.ts";
export {
  type Phrasebook,
  type CardWords,
  type Facts,
  phrasebook,
  type MessageTable,
  type MessageMeaning,
  meaningIn,
  phrasesOfMessages,
  briefly,
  lastLines,
} from "./phrasebook.ts";
export { type FieldHints, hintsIn, holdsIds, mapNumbers, withHints, withNames } from "./field-hints.ts";
export {
  type Observation,
  type Property,
  type Unseen,
  type StepSeen,
  type Need,
  carriesClientId,
} from "./property.ts";
export {
  type Protocol,
  type Input,
  type Effect,
  type TimerSpan,
  type Context,
  type Chooser,
  choose,
  type Transition,
  unchanged,
  broadcast,
  type StepResult,
  andThen,
  and,
  type ScriptAction,
  type Script,
  type ProtocolTypes,
} from "./protocol.ts";
export {
  type QuorumSystem,
  QuorumError,
  majoritySize,
  majority,
  flexible,
  explicit,
  type Participation,
  needsAny,
  needsMajority,
  needsQuorums,
} from "./quorum.ts";
export { type CopyableRandom, type Random, createCopyableRandom, createRandom } from "./random.ts";
export {
  type Execute,
  type Answer,
  type Answered,
  type Waiting,
  type LogAccess,
  onExecute,
  submitWaiting,
  onRetryTimer,
  answerClients,
  waitingCommands,
  hasNoClients,
  retryTimer,
  type StateMachine,
  type ClientCommand,
  type Executed,
  type Session,
  type Sessions,
  type ServiceCopy,
  initialCopy,
  executeOnce,
  type Logged,
  withoutDuplicates,
  loggedIn,
} from "./service-host/index.ts";
export {
  type SparseArray,
  emptyArray,
  itemAt,
  withItem,
  withoutItem,
  fromIndex,
  itemsFrom,
  type Indexed,
  endOf,
  type Queue,
  emptyQueue,
  lengthOf,
  enqueued,
  dequeued,
  type SparseDifference,
  isSparseArray,
  sparseDifference,
} from "./sparse-array.ts";
export {
  type Time,
  type Duration,
  microseconds,
  milliseconds,
  seconds,
  minutes,
  formatDuration,
  type LeaderTiming,
  defaultLeaderTiming,
} from "./time.ts";
export {
  type Scheduled,
  type Action,
  type NodeFault,
  type NetworkFault,
  type CrashBefore,
  type MessageFault,
  at,
} from "./schedule.ts";
export {
  type Model,
  type TimeBounds,
  type NetworkModel,
  type CrashModel,
  type StatePredicate,
  type NamedPredicate,
  type Sometimes,
  type Eventually,
  type FairAction,
  type Constraint,
  type Symmetry,
  namesOf,
  invariantsOf,
  constraintOf,
  mayCrash,
  faultsOf,
} from "./model.ts";
export type { MessageSetSpec, Reaction } from "./message-set.ts";
export { type StartCrash, isStartCrash, nextStartCrashes } from "./start-crashes.ts";
export { type StepInvariant, brokenByStep } from "./step-invariant.ts";
export type {
  SystemState,
  TimeState,
  Span,
  NodeView,
  Envelope,
  FaultsLeft,
  ClientRequest,
} from "./system-state.ts";
export {
  committee,
  resolveSettings,
  SettingError,
  type AnyModel,
  type Family,
  type Knob,
  type KnobName,
  type Settings,
  type FamilyMember,
  knobNames,
  anyModel,
} from "./family.ts";
export { markPure, isKnownPure } from "./purity.ts";
export { eachOutcome, hasOutcomes, runOutcome, runWithChoices, maxOutcomes } from "./outcomes.ts";
export { closestMatch } from "./nearest.ts";
export type {
  Arrival,
  Face,
  Glyph,
  Glyphs,
  LogBox,
  Meter,
  MeteredRun,
  Obstacle,
  Picture,
  Voter,
} from "./picture.ts";
export type { SheetAct, SheetBallot, SheetLens } from "./sheet.ts";
export { Process, protocolOf } from "./process.ts";
export type { ProcessTypes } from "./process-types.ts";
