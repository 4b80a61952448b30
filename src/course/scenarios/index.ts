export { fastPaxosSafety } from "../../protocols/fast-paxos/index.ts";
export {
  resolutionBook,
  type ResolutionPbft,
  pbftAmongLiars,
  type AmongLiars,
} from "../../protocols/pbft/index.ts";
export { singleDecreeSafety } from "../../protocols/single-decree/index.ts";
export {
  type BranchesOptions,
  type BranchesSummary,
  twoBranches,
  branchesProtocol,
  type Certified,
  type CertifiedChain,
  type ChainChoices,
  chainRules,
  branchesModel,
} from "./byzantine/branches.ts";
export { measureLoad } from "./byzantine/cost/load.ts";
export { ed25519, type SignatureCosts } from "./byzantine/cost/signature-costs.ts";
export {
  type ViewChangeCost,
  type ReplicaTraffic,
  type ViewChangeSize,
  viewChangeCosts,
} from "./byzantine/cost/view-change.ts";
export { type ResolutionHotStuff, chainedBlocks } from "./byzantine/chained-blocks.ts";
export { newSlotScene } from "./capstone/scene.ts";
export {
  type JoinedLedger,
  type JoinedStormOptions,
  type JoinedStormSummary,
  bmcJoinedStorm,
  hasty,
  type FaultRunResults,
  stormyNights,
} from "./capstone/fault-run.ts";
export { recordedCluster } from "./capstone/recorded-cluster.ts";
export {
  commitProtocols,
  type CommitProtocol,
  type CommitTrialOptions,
  type CommitReport,
  type CommitCosts,
  commitTrial,
  commitCosts,
  commitTable,
  lostCoordinator,
  type VoterMoment,
  asIfTold,
} from "./commit.ts";
export { Clients, type Service, type Target } from "./comparison/clients.ts";
export { commandCost } from "./comparison/command-cost.ts";
export { isSecondFace, lie, withLiars } from "./comparison/faults.ts";
export { outage } from "./comparison/outage.ts";
export {
  isByzantine,
  type LogName,
  logNames,
  logSafety,
  logSystem,
  replicasFor,
} from "./comparison/systems.ts";
export {
  balanceRegister,
  quorumRegister,
  readWriteQuorums,
  registerLook,
  registerNames,
  type QuorumRegister,
  type ReadWriteOptions,
  type ReadWriteSummary,
  type RegisterOptions,
  type RegisterRequest,
  type Versioned,
} from "./consistency/quorum-register.ts";
export {
  type Copying,
  type Change,
  type SharedAccount,
  sharedAccount,
} from "./consistency/shared-account.ts";
export {
  type ThreeCopiesOptions,
  type ThreeCopiesSummary,
  fundBook,
  threeCopies,
  copiesLook,
  paidIn,
  twoPayments,
} from "./consistency/three-copies.ts";
export {
  type TwoTransactionsOptions,
  type TwoTransactionsSummary,
  transactionNames,
  twoTransactions,
  type Isolation,
  type Accounts,
  type Transactions,
  type Plan,
  transactions,
} from "./consistency/two-transactions.ts";
export {
  refusedProposer,
  type DuelOptions,
  type ProposerCrash,
  type DuelSummary,
  bmcDuel,
} from "./duels/duel.ts";
export {
  type DuelStrategy,
  phaseDuration,
  competingProposers,
  retryImmediately,
  retryAfterFixedDelay,
  retryWithDoublingDelay,
  withRandomDelays,
  retryWithRandomDelay,
  distinguishedProposer,
  type DuelNetwork,
  maxDuelProposers,
  proposerLatency,
  duelNetwork,
} from "./duels/strategies.ts";
export {
  contention,
  type ContentionSummary,
  type FirstDecision,
  firstDecision,
} from "./fast-paxos/contention.ts";
export {
  participantsFor,
  maxAcceptors,
  maxProposers,
  type Participants,
  type ContentionOptions,
  type LatencyBetween,
  nearAndFar,
} from "./fast-paxos/options.ts";
export {
  type FloodGates,
  type WardStep,
  closeGate,
  callOthers,
  floodWords,
  floodTonight,
} from "./first-steps/flood-gates.ts";
export {
  type Friends,
  type FriendsRule,
  type FriendsOptions,
  friendNames,
  twoFriends,
} from "./first-steps/friends.ts";
export { type NoticeBoards, type IsHigher, boardsWith } from "./first-steps/notice-boards.ts";
export { movingMembers, type MovingOptions, type MovingSummary } from "./membership/busy-log.ts";
export { nextSlotScene, newMembersScene } from "./membership/scenes.ts";
export {
  type SeatOptions,
  seatMoments,
  seatMembers,
  bmcSeat,
  type QuietDayOptions,
  type QuietDaySummary,
  quietDayMoments,
  bmcQuietDay,
} from "./membership/seat.ts";
export type { CounterPaxos } from "./comparison/systems.ts";
export {
  type ShrinkingOptions,
  type ShrinkingSummary,
  shrinkingCluster,
  type FlappingOptions,
  type FlappingSummary,
  flappingNode,
} from "./monitoring/flapping.ts";
export { type LeaderCrashOptions, type LeaderCrashSummary, leaderCrash } from "./monitoring/leader-crash.ts";
export {
  type FailedFaultRun,
  firstBadNight,
  bmcLedgerStorm,
  forgetsSessions,
  type LedgerStormOptions,
  type LedgerStormSummary,
} from "./multi-paxos/fault-run.ts";
export {
  threeWards,
  sendsLaterSlots,
  unheardVotes,
  lateWard,
  busyLeader,
} from "./multi-paxos/three-wards.ts";
export {
  type UnheardPaymentsOptions,
  type UnheardPaymentsSummary,
  type LogEntry,
  forgetful,
  lastOfEachProposer,
  bmcUnheardPayments,
} from "./multi-paxos/unheard-payments.ts";
export {
  wardLogPhrases,
  commandInWords,
  slotInWords,
  executedBy,
  wardLogView,
} from "./multi-paxos/ledger-phrases.ts";
export {
  wardHistory,
  linearizabilityProblem,
  clientRequest,
  openFund,
  pay,
  summariseLog,
  wardLogSafety,
  type LogSummary,
  type WardLog,
  type WardRules,
} from "./multi-paxos/ward-log.ts";
export { type CommitteeOptions, committeeRun, type Choice, chosenIn, propose } from "./paxos/committee.ts";
export {
  type Cast,
  type ScriptedRun,
  cloudburst,
  lateCall,
  onlyWitness,
  twoReports,
  unaskedVoter,
  type UnnamedRun,
  unnamedEvening,
} from "./paxos/scripted-runs.ts";
export {
  type PowerCut,
  powerCut,
  restartedProposer,
  soundEvening,
  strangeEvening,
  doubledPromise,
  boughtWard,
} from "./paxos/failures.ts";
export { monsoonNetwork } from "./paxos/monsoon-network.ts";
export {
  type Report,
  type AcceptorRules,
  type ProposerRules,
  acceptorWith,
  proposerWith,
  silentAcceptor,
  carelessAcceptor,
  type WriteRule,
  acceptorThatWrites,
  countsBallotsUp,
} from "./paxos/roles.ts";
export { type Seat, bandraWasNotAsked } from "./paxos/seats.ts";
export { majoritiesOf, majoritiesApart, smallQuorums, takeover, anyGroupOf } from "./quorums.ts";
export {
  type Figure7Options,
  type Figure7Summary,
  raftFigure7,
  type Figure8Options,
  type Figure8Story,
  raftFigure8,
} from "./raft/figures-7-and-8.ts";
export { type Journal, type JournalRules, withInitialDisks } from "./raft/journal.ts";
export {
  type LostMajorityOptions,
  type LostMajoritySummary,
  lostMajorityMoments,
  bmcLostMajority,
  lostMajorityTable,
} from "./raft/lost-members.ts";
export { firstChangeScene, twoChangesScene } from "./raft/member-scenes.ts";
export { oldEntryScene, newLeaderScene, lateYesScene } from "./raft/scenes.ts";
export {
  type WardRaft,
  withSlowWard,
  letLead,
  payments,
  waitsOf,
  type Wait,
  nightsOnCall,
} from "./raft/ward-raft.ts";
export { leaseModel, leaseRulesFrom } from "./reads/leases.ts";
export { type ReadingOptions, type ReadingSummary, reading } from "./reads/read-costs.ts";
export {
  type LeaseSpans,
  type LeaseSpan,
  type LeaseTerms,
  leaseSpansIn,
  type ReadSummary,
} from "./reads/read-summary.ts";
export {
  type StaleReadOptions,
  type StaleReadSummary,
  staleReadMoments,
  bmcStaleRead,
  floodSpans,
  questioners,
  twoQuestions,
} from "./reads/stale-read.ts";
export {
  countMessages,
  type MessageCounts,
  type Scenario,
  type SeededOptions,
  type Story,
} from "./scenario.ts";
export type { YourTurn } from "./scene.ts";
export {
  steadyNetwork,
  crash,
  restart,
  separate,
  reconnect,
  fiveMilliseconds,
  reliableNetwork,
} from "./schedule.ts";
export { naiveBatching } from "./throughput/naive-batching.ts";
export {
  type ThroughputOptions,
  type WorkCosts,
  throughputDefaults,
  type Throughput,
  saturate,
} from "./throughput/saturate.ts";
export {
  type StorageOptions,
  type Storage,
  type StorageSample,
  storageDefaults,
  storage,
} from "./throughput/storage.ts";
export {
  type VoteSummary,
  type PlainMajorityScenarioOptions,
  naiveMajority,
  summariseVote,
} from "./voting/naive.ts";
export { type ReportedVote, type RepairedMajorityOptions, repairedMajority } from "./voting/repaired-vote.ts";
export {
  corporatorCount,
  wards,
  type Ward,
  wardOf,
  corporatorsOf,
  representativeOf,
  corporators,
  corporatorNames,
  drains,
  pumps,
  committee,
} from "./wards.ts";
export { ManualCluster } from "./cluster.ts";
