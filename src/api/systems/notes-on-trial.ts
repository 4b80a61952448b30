// Used by the course
export {
  type Heard,
  type PaxosRules,
  powerFailureScene,
  rolesBy,
  secondVoteScene,
  sequence,
  soundPaxosRules,
  unpromisedVoteScene,
} from "../../course/systems/notes-on-trial/index.ts";

// Deprecated
export {
  /** @deprecated No longer used by the course. */ broadcastPhrases,
  /** @deprecated No longer used by the course. */ deskWords,
  /** @deprecated No longer used by the course. */ ownerCrashes,
  /** @deprecated No longer used by the course. */ sequencePhrases,
  /** @deprecated No longer used by the course. */ takeoverAtNine,
} from "../../course/deprecated/systems/notes-on-trial.ts";
export { /** @deprecated Internal. */ anyGroupOf } from "../../course/scenarios/index.ts";
export {
  /** @deprecated Internal. */ bothPhases,
  /** @deprecated Internal. */ type Broadcast,
  /** @deprecated Internal. */ broadcasting,
  /** @deprecated Internal. */ counting,
  /** @deprecated Internal. */ lockedLedger,
  /** @deprecated Internal. */ type LockedLedger,
  /** @deprecated Internal. */ lockNodes,
  /** @deprecated Internal. */ lockPhrases,
  /** @deprecated Internal. */ type LockRules,
  /** @deprecated Internal. */ type MayCommit,
  /** @deprecated Internal. */ minutesScene,
  /** @deprecated Internal. */ type Numbered,
  /** @deprecated Internal. */ type Numbering,
  /** @deprecated Internal. */ type Reply,
  /** @deprecated Internal. */ sameLogs,
  /** @deprecated Internal. */ type Sequence,
  /** @deprecated Internal. */ type Vote,
  /** @deprecated Internal. */ writesInOrder,
  /** @deprecated Internal. */ writeWithout,
} from "../../course/systems/notes-on-trial/index.ts";
