// Deprecated
export {
  /** @deprecated Use `formatData`. */ formatData as inWords,
  /** @deprecated No supported replacement. */ type StepResult as Turn,
  /** @deprecated Use `ProtocolTypes`. */ type ProtocolTypes as Vocabulary,
} from "../../protocols/core/index.ts";
export {
  /** @deprecated No supported replacement. */ served,
  /** @deprecated No supported replacement. */ welcome,
  /** @deprecated No supported replacement. */ type Welcome,
} from "../deprecated/protocols/service-host.ts";
export {
  /** @deprecated No supported replacement. */ waitingCommands as wishesIn,
} from "../../protocols/core/index.ts";

// Internal
export { /** @internal */ groupedBy } from "../deprecated/core.ts";
export {
  /** @internal */ and,
  /** @internal */ answerClients,
  /** @internal */ briefly,
  /** @internal */ compareData,
  /** @internal */ dequeued,
  /** @internal */ emptyQueue,
  /** @internal */ enqueued,
  /** @internal */ executeOnce,
  /** @internal */ fromIndex,
  /** @internal */ hasNoClients,
  /** @internal */ initialCopy,
  /** @internal */ isSparseArray,
  /** @internal */ lastLines,
  /** @internal */ lengthOf,
  /** @internal */ type LogAccess,
  /** @internal */ loggedIn,
  /** @internal */ meaningIn,
  /** @internal */ type MessageTable,
  /** @internal */ needsAny,
  /** @internal */ needsMajority,
  /** @internal */ needsQuorums,
  /** @internal */ onExecute,
  /** @internal */ onRetryTimer,
  /** @internal */ phrasesOfMessages,
  /** @internal */ requireCounts,
  /** @internal */ retryTimer,
  /** @internal */ sparseDifference,
  /** @internal */ type SparseDifference,
  /** @internal */ submitWaiting,
  /** @internal */ defaultLeaderTiming as usualLeaderTiming,
  /** @internal */ waitingCommands,
  /** @internal */ withoutDuplicates,
} from "../../protocols/core/index.ts";
