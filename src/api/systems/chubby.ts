// Used by the course
export {
  cellRules,
  checksNothing,
  checksSequencers,
  lateWriteScene,
  type Lock,
  type Page,
  type PageRequest,
  sleepingHolder,
  sleepingHolderViews,
} from "../../course/systems/chubby/index.ts";

// Deprecated
export {
  /** @deprecated Internal. */ answer,
  /** @deprecated Internal. */ type CellOptions,
  /** @deprecated Internal. */ type Chubby,
  /** @deprecated Internal. */ chubbyCell,
  /** @deprecated Internal. */ chubbyLabels,
  /** @deprecated Internal. */ chubbyRoles,
  /** @deprecated Internal. */ type FencedLock,
  /** @deprecated Internal. */ holdersIn,
  /** @deprecated Internal. */ type KeepAlive,
  /** @deprecated Internal. */ type Ledger,
  /** @deprecated Internal. */ type LedgerAnswer,
  /** @deprecated Internal. */ type LedgerRequest,
  /** @deprecated Internal. */ type LedgerRule,
  /** @deprecated Internal. */ type LockCommand,
  /** @deprecated Internal. */ type LockResult,
  /** @deprecated Internal. */ type Locks,
  /** @deprecated Internal. */ lockService,
  /** @deprecated Internal. */ type Message,
  /** @deprecated Internal. */ replicas,
  /** @deprecated Internal. */ type Sequencer,
  /** @deprecated Internal. */ type Served,
  /** @deprecated Internal. */ type SleepingHolderOptions,
  /** @deprecated Internal. */ type SleepingHolderSummary,
} from "../../course/systems/chubby/index.ts";
