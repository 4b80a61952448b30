// Deprecated
export {
  /** @deprecated No supported replacement. */ faultToleranceTable as crashAgainstLies,
  /** @deprecated No supported replacement. */ describeSchedule as scheduleInWords,
  /** @deprecated No supported replacement. */ protocolTable as sideBySide,
  /** @deprecated No supported replacement. */ describeFault as troubleInWords,
  /** @deprecated No supported replacement. */ comparisonTable as wholeTable,
} from "../deprecated/scenarios/comparisons.ts";
export {
  /** @deprecated No supported replacement. */ duelWonBy as endedBy,
} from "../deprecated/scenarios/endless-duel.ts";
export type {
  /** @deprecated No supported replacement. */ TooFewReplicas as TooFew,
} from "../deprecated/scenarios/liars.ts";
export {
  /** @deprecated No supported replacement. */ naiveBatching as asInNotes,
  /** @deprecated No supported replacement. */ retryImmediately as atOnce,
  /** @deprecated No supported replacement. */ type FaultTolerantProtocol as Bearer,
  /** @deprecated No supported replacement. */ findFaultTolerantProtocol as bearerCalled,
  /** @deprecated No supported replacement. */ faultTolerantProtocols as bearers,
  /** @deprecated No supported replacement. */ type LatencyBetween as Between,
  /** @deprecated Use `nearAndFar`. */ nearAndFar as camps,
  /** @deprecated No supported replacement. */ type Participants as Cast,
  /** @deprecated No supported replacement. */ participantsFor as castOf,
  /** @deprecated No supported replacement. */ comparedProtocol as contestant,
  /** @deprecated No supported replacement. */ type ComparedProtocol as Contestant,
  /** @deprecated No supported replacement. */ findComparedProtocol as contestantCalled,
  /** @deprecated No supported replacement. */ type ProposerCrash as Death,
  /** @deprecated Use `retryWithDoublingDelay`. */ retryWithDoublingDelay as doubling,
  /** @deprecated No supported replacement. */ randomOutage as drawOutage,
  /** @deprecated No supported replacement. */ type ProtocolEntry as Entry,
  /** @deprecated No supported replacement. */ commonTiming as fairTiming,
  /** @deprecated No supported replacement. */ type CommonTiming as FairTiming,
  /** @deprecated Use `retryAfterFixedDelay`. */ retryAfterFixedDelay as fixedWait,
  /** @deprecated No supported replacement. */ distinguishedProposer as leader,
  /** @deprecated No supported replacement. */ maxAcceptors as mostAcceptors,
  /** @deprecated No supported replacement. */ maxProposers as mostProposers,
  /** @deprecated No supported replacement. */ maxDuelProposers as mostRivals,
  /** @deprecated No supported replacement. */ proposerLatency as nextDoor,
  /** @deprecated Use `clientRequest`. */ clientRequest as order,
  /** @deprecated Use `phaseDuration`. */ phaseDuration as phase,
  /** @deprecated No supported replacement. */ retryWithRandomDelay as randomised,
  /** @deprecated No supported replacement. */ type FirstDecision as Reached,
  /** @deprecated No supported replacement. */ comparedProtocols as relatives,
  /** @deprecated No supported replacement. */ competingProposers as rivals,
  /** @deprecated No supported replacement. */ type ReplicaTraffic as Said,
  /** @deprecated No supported replacement. */ duelNetwork as suburbs,
  /** @deprecated No supported replacement. */ type DuelNetwork as Suburbs,
  /** @deprecated No supported replacement. */ type FaultEffect as Suffered,
  /** @deprecated No supported replacement. */ type CounterPaxos as Tally,
  /** @deprecated No supported replacement. */ type ScheduledFault as Trouble,
  /** @deprecated No supported replacement. */ linearizabilityProblem as unexplainedIn,
  /** @deprecated No supported replacement. */ viewChangeCosts as viewChanges,
  /** @deprecated Use `withRandomDelays`. */ withRandomDelays as withDice,
  /** @deprecated No supported replacement. */ withInitialDisks as withDisks,
} from "../../course/scenarios/index.ts";
export {
  /** @deprecated No supported replacement. */ leaseFaults as besieged,
  /** @deprecated No supported replacement. */ type LeaseFaultPeriod as SiegeSpan,
} from "../deprecated/scenarios/reads/fault-run.ts";
export {
  /** @deprecated No supported replacement. */ randomReconfigurations as drawMoves,
  /** @deprecated No supported replacement. */ type RandomReconfigurationOptions as MovesOptions,
} from "../deprecated/scenarios/membership/fault-run.ts";
export {
  /** @deprecated No supported replacement. */ randomSchedule as drawSchedule,
  /** @deprecated No supported replacement. */ faultKinds as everyTrouble,
  /** @deprecated No supported replacement. */ faultKindOf as troubleName,
  /** @deprecated No supported replacement. */ type FaultKind as TroubleName,
} from "../deprecated/scenarios/comparison/schedule.ts";
export type {
  /** @deprecated No supported replacement. */ FoundViolation as Found,
  /** @deprecated No supported replacement. */ ByzantineStory as LiarsStory,
} from "../deprecated/scenarios/byzantine/lying-paxos.ts";
export {
  /** @deprecated No supported replacement. */ searchSeeds as hunt,
  /** @deprecated No supported replacement. */ type SeedSearch as Hunt,
} from "../deprecated/scenarios/search-seeds.ts";
export {
  /** @deprecated No supported replacement. */ latencyBetweenCities as inCities,
  /** @deprecated No supported replacement. */ type CityPlacement as Places,
  /** @deprecated No supported replacement. */ cityLatency as travel,
} from "../deprecated/scenarios/fast-paxos/cities.ts";
export {
  /** @deprecated No supported replacement. */ movingWards as movers,
  /** @deprecated No supported replacement. */ configurationSteps as stepsOf,
} from "../deprecated/scenarios/membership/move.ts";
export {
  /** @deprecated No supported replacement. */ findProblem as problemIn,
} from "../deprecated/scenarios/multi-paxos/ward-log.ts";
export type {
  /** @deprecated No supported replacement. */ BatchOutcome as Settled,
} from "../deprecated/scenarios/rival-desks.ts";
export {
  /** @deprecated No supported replacement. */ summariseMeeting as summarise,
} from "../deprecated/scenarios/paxos/committee.ts";
export type {
  /** @deprecated No supported replacement. */ ComparisonRow as WholeRow,
} from "../deprecated/scenarios/comparison/compare.ts";
export type {
  /** @deprecated No supported replacement. */ ResolutionPbft as Resolving,
} from "../../protocols/pbft/index.ts";
export {
  /** @deprecated No supported replacement. */ lyingSuccessor,
  /** @deprecated No supported replacement. */ onlyDadarHasPrepared,
  /** @deprecated No supported replacement. */ phrasesWithPlans,
  /** @deprecated No supported replacement. */ twoOrders,
} from "../deprecated/scenarios/byzantine/lying-primary.ts";
export {
  /** @deprecated No supported replacement. */ resolutionProtocol,
  /** @deprecated No supported replacement. */ resolutions,
} from "../deprecated/scenarios/byzantine/resolutions.ts";

// Internal
export type {
  /** @internal */ Answer,
  /** @internal */ Motion,
  /** @internal */ ResolutionOptions,
  /** @internal */ ResolutionSummary,
} from "../deprecated/scenarios/byzantine/resolutions.ts";
export type { /** @internal */ ReportedVote } from "../../course/scenarios/index.ts";
export {
  /** @internal */ checkRules,
  /** @internal */ tryRules,
} from "../deprecated/scenarios/voting/repaired-vote.ts";
export {
  /** @internal */ comparisonTable,
  /** @internal */ describeFault,
  /** @internal */ describeSchedule,
  /** @internal */ faultToleranceTable,
  /** @internal */ nightsWithSecondGap,
  /** @internal */ paxosAgainstRaft,
  /** @internal */ protocolTable,
  /** @internal */ type ToleranceRow,
  /** @internal */ zabAgainstPaxos,
} from "../deprecated/scenarios/comparisons.ts";
export {
  /** @internal */ deskEvenings,
  /** @internal */ displacedCommands,
  /** @internal */ lostSlot,
  /** @internal */ threeDesks,
} from "../deprecated/scenarios/desks.ts";
export {
  /** @internal */ duelStateAfter,
  /** @internal */ duelWonBy,
  /** @internal */ endlessDuel,
  /** @internal */ retryByRule,
} from "../deprecated/scenarios/endless-duel.ts";
export {
  /** @internal */ type NightOptions,
  /** @internal */ type NightSummary,
  /** @internal */ nightWithLiar,
  /** @internal */ splitByPrimary,
  /** @internal */ type TooFewReplicas,
} from "../deprecated/scenarios/liars.ts";
export {
  /** @internal */ contentions,
  /** @internal */ costsOfRounds,
  /** @internal */ explainViolation,
  /** @internal */ flexibleRounds,
  /** @internal */ floodAnswers,
  /** @internal */ type FloodAnswers,
  /** @internal */ leaderAgainstPeers,
  /** @internal */ proposalsApart,
  /** @internal */ type SchemaRow,
} from "../deprecated/scenarios/tables.ts";
export {
  /** @internal */ bmcCommit,
  /** @internal */ type CommitOptions,
  /** @internal */ type CommitSummary,
  /** @internal */ type Committing,
  /** @internal */ naiveFirstCome,
  /** @internal */ voteOfThree,
  /** @internal */ voteWords,
} from "../deprecated/scenarios/votes.ts";
export {
  /** @internal */ type AcceptorRules,
  /** @internal */ acceptorWith,
  /** @internal */ type Accounts,
  /** @internal */ type Answered,
  /** @internal */ type BadNight,
  /** @internal */ balanceRegister,
  /** @internal */ bmcJoinedStorm,
  /** @internal */ bmcLostMajority,
  /** @internal */ branchesModel,
  /** @internal */ type BranchesOptions,
  /** @internal */ type BranchesSummary,
  /** @internal */ callOthers,
  /** @internal */ type CalmCosts,
  /** @internal */ type CalmOptions,
  /** @internal */ carelessAcceptor,
  /** @internal */ type Certified,
  /** @internal */ type ChainChoices,
  /** @internal */ chainRules,
  /** @internal */ type Change,
  /** @internal */ closeGate,
  /** @internal */ type CloserLook,
  /** @internal */ type CommandCost,
  /** @internal */ type CommandCosts,
  /** @internal */ commandInWords,
  /** @internal */ commitCosts,
  /** @internal */ type CommitCosts,
  /** @internal */ type CommitProtocol,
  /** @internal */ commitProtocols,
  /** @internal */ type CommitReport,
  /** @internal */ type CommitteeOptions,
  /** @internal */ commitTrial,
  /** @internal */ type CommitTrialOptions,
  /** @internal */ commonTiming,
  /** @internal */ type CommonTiming,
  /** @internal */ comparedProtocol,
  /** @internal */ type ComparedProtocol,
  /** @internal */ comparedProtocols,
  /** @internal */ competingProposers,
  /** @internal */ type ContentionOptions,
  /** @internal */ type ContentionSummary,
  /** @internal */ type Copying,
  /** @internal */ corporatorCount,
  /** @internal */ corporatorNames,
  /** @internal */ corporators,
  /** @internal */ corporatorsOf,
  /** @internal */ type CounterPaxos,
  /** @internal */ type DiskLens,
  /** @internal */ distinguishedProposer,
  /** @internal */ drains,
  /** @internal */ duelNetwork,
  /** @internal */ type DuelNetwork,
  /** @internal */ type DuelOptions,
  /** @internal */ type DuelStrategy,
  /** @internal */ type DuelSummary,
  /** @internal */ ed25519,
  /** @internal */ type Evening,
  /** @internal */ type EveningCast,
  /** @internal */ type FaultEffect,
  /** @internal */ type FaultSchedule,
  /** @internal */ type FaultTolerantProtocol,
  /** @internal */ faultTolerantProtocols,
  /** @internal */ type Figure7Options,
  /** @internal */ type Figure7Summary,
  /** @internal */ type Figure8Options,
  /** @internal */ type Figure8Story,
  /** @internal */ findComparedProtocol,
  /** @internal */ findFaultTolerantProtocol,
  /** @internal */ firstDecision,
  /** @internal */ type FirstDecision,
  /** @internal */ fiveMilliseconds,
  /** @internal */ flappingNode,
  /** @internal */ type FlappingOptions,
  /** @internal */ type FlappingSummary,
  /** @internal */ friendNames,
  /** @internal */ type Friends,
  /** @internal */ type FriendsOptions,
  /** @internal */ type FriendsRule,
  /** @internal */ fundBook,
  /** @internal */ type IsHigher,
  /** @internal */ type Isolation,
  /** @internal */ type JoinedLedger,
  /** @internal */ type JoinedStormOptions,
  /** @internal */ type JoinedStormSummary,
  /** @internal */ type Journal,
  /** @internal */ type JournalRules,
  /** @internal */ lateCall,
  /** @internal */ onlyWitness,
  /** @internal */ type LatencyBetween,
  /** @internal */ type LeaderCrashOptions,
  /** @internal */ type LeaderCrashSummary,
  /** @internal */ type LeaseSpan,
  /** @internal */ type LeaseSpans,
  /** @internal */ leaseSpansIn,
  /** @internal */ type LeaseTerms,
  /** @internal */ type LedgerStormOptions,
  /** @internal */ type LedgerStormSummary,
  /** @internal */ letLead,
  /** @internal */ linearizabilityProblem,
  /** @internal */ type Load,
  /** @internal */ loadDefaults,
  /** @internal */ type LoadOptions,
  /** @internal */ type LogSummary,
  /** @internal */ lostMajorityMoments,
  /** @internal */ type LostMajorityOptions,
  /** @internal */ type LostMajoritySummary,
  /** @internal */ majoritiesOf,
  /** @internal */ maxAcceptors,
  /** @internal */ maxDuelProposers,
  /** @internal */ maxProposers,
  /** @internal */ monsoonNetwork,
  /** @internal */ movingMembers,
  /** @internal */ type MovingOptions,
  /** @internal */ type MovingSummary,
  /** @internal */ naiveBatching,
  /** @internal */ type NoticeBoards,
  /** @internal */ type Participants,
  /** @internal */ participantsFor,
  /** @internal */ payments,
  /** @internal */ type PlainMajorityScenarioOptions,
  /** @internal */ type Plan,
  /** @internal */ type PowerCut,
  /** @internal */ type ProposerCrash,
  /** @internal */ proposerLatency,
  /** @internal */ type ProposerRules,
  /** @internal */ type ProtocolEntry,
  /** @internal */ pumps,
  /** @internal */ type QuietDayOptions,
  /** @internal */ type QuietDaySummary,
  /** @internal */ quorumRegister,
  /** @internal */ type QuorumRegister,
  /** @internal */ randomOutage,
  /** @internal */ reading,
  /** @internal */ type ReadingOptions,
  /** @internal */ type ReadingSummary,
  /** @internal */ type ReadSummary,
  /** @internal */ type ReadWriteOptions,
  /** @internal */ type ReadWriteSummary,
  /** @internal */ registerNames,
  /** @internal */ type RegisterOptions,
  /** @internal */ type RegisterRequest,
  /** @internal */ type RepairedMajorityOptions,
  /** @internal */ type ReplicaTraffic,
  /** @internal */ type Report,
  /** @internal */ representativeOf,
  /** @internal */ type ResolutionHotStuff,
  /** @internal */ restart,
  /** @internal */ retryImmediately,
  /** @internal */ retryWithRandomDelay,
  /** @internal */ type Scenario,
  /** @internal */ type ScheduledFault,
  /** @internal */ type Seat,
  /** @internal */ seatMembers,
  /** @internal */ seatMoments,
  /** @internal */ type SeatOptions,
  /** @internal */ type SeededOptions,
  /** @internal */ sharedAccount,
  /** @internal */ type SharedAccount,
  /** @internal */ type ShrinkingOptions,
  /** @internal */ type ShrinkingSummary,
  /** @internal */ type SignatureCosts,
  /** @internal */ silentAcceptor,
  /** @internal */ slotInWords,
  /** @internal */ type StaleReadOptions,
  /** @internal */ type StaleReadSummary,
  /** @internal */ storage,
  /** @internal */ type Storage,
  /** @internal */ storageDefaults,
  /** @internal */ type StorageOptions,
  /** @internal */ type StorageSample,
  /** @internal */ type StormyNights,
  /** @internal */ type Story,
  /** @internal */ summariseLog,
  /** @internal */ summariseVote,
  /** @internal */ type ThreeCopiesOptions,
  /** @internal */ type ThreeCopiesSummary,
  /** @internal */ type Throughput,
  /** @internal */ throughputDefaults,
  /** @internal */ type ThroughputOptions,
  /** @internal */ transactionNames,
  /** @internal */ transactions,
  /** @internal */ type Transactions,
  /** @internal */ type TrialOptions,
  /** @internal */ type TrialReport,
  /** @internal */ twoReports,
  /** @internal */ type TwoTransactionsOptions,
  /** @internal */ type TwoTransactionsSummary,
  /** @internal */ type UnheardPaymentsOptions,
  /** @internal */ type UnheardPaymentsSummary,
  /** @internal */ type UnnamedEvening,
  /** @internal */ type Versioned,
  /** @internal */ type ViewChangeCost,
  /** @internal */ viewChangeCosts,
  /** @internal */ type ViewChangeSize,
  /** @internal */ type VoterMoment,
  /** @internal */ type VoteSummary,
  /** @internal */ type Wait,
  /** @internal */ waitsOf,
  /** @internal */ type Ward,
  /** @internal */ wardHistory,
  /** @internal */ wardLogPhrases,
  /** @internal */ wardLogSafety,
  /** @internal */ wardOf,
  /** @internal */ type WardRaft,
  /** @internal */ wards,
  /** @internal */ withInitialDisks,
  /** @internal */ withSlowWard,
  /** @internal */ type WorkCosts,
  /** @internal */ type WriteRule,
  /** @internal */ type YourTurn,
} from "../../course/scenarios/index.ts";
export {
  /** @internal */ acrossIndia,
  /** @internal */ farWards,
  /** @internal */ fastQuorumTable,
  /** @internal */ leastFastByTrying,
  /** @internal */ roundsAcrossIndia,
  /** @internal */ roundsWithFarWards,
  /** @internal */ timeAlone,
} from "../deprecated/scenarios/fast-paxos/contention.ts";
export {
  /** @internal */ andheriWithReport,
  /** @internal */ bandraIsBack,
  /** @internal */ kurlaAmongTwo,
  /** @internal */ kurlaAsWitness,
} from "../deprecated/scenarios/paxos/seats.ts";
export {
  /** @internal */ appliesPastGaps,
  /** @internal */ askedAgain,
  /** @internal */ successor,
  /** @internal */ takesCopiesForNew,
} from "../deprecated/scenarios/multi-paxos/three-wards.ts";
export {
  /** @internal */ type BatchOutcome,
  /** @internal */ type DeskLoad,
  /** @internal */ type DeskOptions,
  /** @internal */ type DeskSummary,
  /** @internal */ rivalDesks,
} from "../deprecated/scenarios/rival-desks.ts";
export {
  /** @internal */ type BlockVote,
  /** @internal */ type ByzantineStory,
  /** @internal */ equivocatingProposer,
  /** @internal */ type FoundViolation,
  /** @internal */ lyingAcceptor,
  /** @internal */ twoBlocks,
} from "../deprecated/scenarios/byzantine/lying-paxos.ts";
export {
  /** @internal */ bmcCutOff,
  /** @internal */ bmcPayday,
  /** @internal */ cutOffMoments,
  /** @internal */ type CutOffOptions,
  /** @internal */ paydayBegins,
  /** @internal */ type PaydayOptions,
  /** @internal */ type PaydaySummary,
} from "../deprecated/scenarios/multi-paxos/payments.ts";
export {
  /** @internal */ bmcDeadMember,
  /** @internal */ deadMemberMoments,
  /** @internal */ type DeadMemberOptions,
  /** @internal */ type DeadMemberSummary,
  /** @internal */ deadMemberTable,
} from "../deprecated/scenarios/raft/dead-member.ts";
export {
  /** @internal */ bmcMaintenance,
  /** @internal */ handoverWaits,
  /** @internal */ longestWait,
  /** @internal */ maintenanceMoments,
  /** @internal */ type MaintenanceOptions,
  /** @internal */ type MaintenanceSummary,
  /** @internal */ raftHistory,
  /** @internal */ type WardRaftRules,
} from "../deprecated/scenarios/raft/maintenance.ts";
export {
  /** @internal */ bmcMeeting,
  /** @internal */ bmcSplit,
  /** @internal */ type MeetingOptions,
  /** @internal */ promenade,
  /** @internal */ type SplitOptions,
  /** @internal */ type SplitSummary,
} from "../deprecated/scenarios/paxos/meeting.ts";
export {
  /** @internal */ bmcMove,
  /** @internal */ configurationSteps,
  /** @internal */ type MoveOptions,
  /** @internal */ type MoveSummary,
  /** @internal */ type MoveWay,
  /** @internal */ movingWards,
  /** @internal */ pairsThatMayFail,
} from "../deprecated/scenarios/membership/move.ts";
export {
  /** @internal */ bmcMovingStorm,
  /** @internal */ memberRules,
  /** @internal */ type MovingStormOptions,
  /** @internal */ type MovingStormSummary,
  /** @internal */ type RandomReconfigurationOptions,
  /** @internal */ randomReconfigurations,
} from "../deprecated/scenarios/membership/fault-run.ts";
export {
  /** @internal */ bmcReadIndex,
  /** @internal */ readIndexMoments,
  /** @internal */ type ReadIndexOptions,
  /** @internal */ type ReadIndexSummary,
} from "../deprecated/scenarios/raft/read-index.ts";
export {
  /** @internal */ bmcReadStorm,
  /** @internal */ type LeaseFaultPeriod,
  /** @internal */ leaseFaults,
  /** @internal */ readNights,
  /** @internal */ type ReadStormOptions,
  /** @internal */ type ReadStormSummary,
} from "../deprecated/scenarios/reads/fault-run.ts";
export {
  /** @internal */ bmcStorm,
  /** @internal */ type StormOptions,
} from "../deprecated/scenarios/paxos/fault-run.ts";
export {
  /** @internal */ bmcTakeover,
  /** @internal */ type LogTakeover,
  /** @internal */ takeoverIn,
  /** @internal */ type TakeoverOptions,
  /** @internal */ type TakeoverRow,
  /** @internal */ takeoverTable,
} from "../deprecated/scenarios/paxos/takeover.ts";
export {
  /** @internal */ cities,
  /** @internal */ type City,
  /** @internal */ cityLatency,
  /** @internal */ type CityPlacement,
  /** @internal */ latencyBetweenCities,
} from "../deprecated/scenarios/fast-paxos/cities.ts";
export {
  /** @internal */ commitRoles,
  /** @internal */ naiveTwoPhaseCommit,
  /** @internal */ outcomesOf,
  /** @internal */ type TwoPhaseCommitScenarioOptions,
  /** @internal */ votesByRound,
} from "../deprecated/scenarios/voting/naive.ts";
export {
  /** @internal */ compare,
  /** @internal */ type CompareOptions,
  /** @internal */ type Comparison,
  /** @internal */ comparisonByQuestion,
  /** @internal */ type ComparisonRow,
  /** @internal */ type FactRow,
  /** @internal */ logTable,
  /** @internal */ raftWithPreVote,
  /** @internal */ stopsAfterRepair,
  /** @internal */ type TableOptions,
} from "../deprecated/scenarios/comparison/compare.ts";
export {
  /** @internal */ type DeliveredLetters,
  /** @internal */ deliverLetters,
  /** @internal */ type Letter,
  /** @internal */ type MeetingSummary,
  /** @internal */ type Succession,
  /** @internal */ successionIn,
  /** @internal */ summariseMeeting,
} from "../deprecated/scenarios/paxos/committee.ts";
export {
  /** @internal */ deposedLeader,
  /** @internal */ deposedLeaderMoments,
  /** @internal */ type DeposedLeaderOptions,
  /** @internal */ type DeposedLeaderSummary,
  /** @internal */ type WardZab,
} from "../deprecated/scenarios/comparison/deposed-leader.ts";
export {
  /** @internal */ describeLedgerCommand,
  /** @internal */ findProblem,
  /** @internal */ keepBook,
} from "../deprecated/scenarios/multi-paxos/ward-log.ts";
export {
  /** @internal */ differentLaps,
  /** @internal */ duels,
  /** @internal */ type Laps,
  /** @internal */ leaderTimeouts,
} from "../deprecated/scenarios/duels.ts";
export {
  /** @internal */ drawPairs,
  /** @internal */ groupsApart,
  /** @internal */ liarsTable,
  /** @internal */ quorumSizesTable,
  /** @internal */ quorumsLeft,
  /** @internal */ type QuorumsLeft,
  /** @internal */ quorumsLeftTable,
} from "../deprecated/scenarios/quorums.ts";
export {
  /** @internal */ type FaultKind,
  /** @internal */ faultKindOf,
  /** @internal */ faultKinds,
  /** @internal */ randomSchedule,
} from "../deprecated/scenarios/comparison/schedule.ts";
export {
  /** @internal */ floodEvening,
  /** @internal */ highestWins,
  /** @internal */ thousandEvenings,
  /** @internal */ twoPlans,
} from "../deprecated/scenarios/first-steps.ts";
export {
  /** @internal */ fourWards,
  /** @internal */ halfHeardRound,
  /** @internal */ secondPlan,
} from "../deprecated/scenarios/fast-paxos/fast-round.ts";
export {
  /** @internal */ type HeartbeatTimes,
  /** @internal */ type LeaseBar,
  /** @internal */ leaseByCount,
  /** @internal */ type LeaseExample,
  /** @internal */ type LeaseMark,
  /** @internal */ leaseOnWorstClocks,
  /** @internal */ longestLease,
} from "../deprecated/scenarios/reads/leases.ts";
export {
  /** @internal */ latePromise,
  /** @internal */ twoLeaders,
} from "../deprecated/scenarios/paxos/failures.ts";
export {
  /** @internal */ leaseScene,
  /** @internal */ quorumReadScene,
} from "../deprecated/scenarios/reads/scenes.ts";
export {
  /** @internal */ lockedAlone,
  /** @internal */ type LockedAloneOptions,
  /** @internal */ type LockedAloneSummary,
  /** @internal */ type ViewSummary,
} from "../deprecated/scenarios/byzantine/locked-alone.ts";
export {
  /** @internal */ onePayment,
  /** @internal */ type OnePaymentOptions,
  /** @internal */ type OnePaymentSummary,
} from "../deprecated/scenarios/comparison/one-payment.ts";
export {
  /** @internal */ searchSeeds,
  /** @internal */ type SeedSearch,
} from "../deprecated/scenarios/search-seeds.ts";
export {
  /** @internal */ strangerScene,
  /** @internal */ voteScene,
} from "../deprecated/scenarios/raft/scenes.ts";
export { /** @internal */ scatteredVotes } from "../deprecated/scenarios/paxos/scripted-runs.ts";
export { /** @internal */ thriftCosts } from "../deprecated/scenarios/multi-paxos/thrift.ts";
export { /** @internal */ unsigned } from "../deprecated/scenarios/byzantine/unsigned.ts";
export {
  /** @internal */ type VoteStory,
  /** @internal */ yourVote,
} from "../deprecated/scenarios/voting/repaired-vote.ts";
export { /** @internal */ fastPaxosSafety } from "../../protocols/fast-paxos/index.ts";
export {
  /** @internal */ type AmongLiars,
  /** @internal */ pbftAmongLiars,
  /** @internal */ resolutionBook,
  /** @internal */ type ResolutionPbft,
} from "../../protocols/pbft/index.ts";
