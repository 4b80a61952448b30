// Internal
export {
  /** @internal */ broadcastPhrases,
  /** @internal */ deskWords,
  /** @internal */ ownerCrashes,
  /** @internal */ sequencePhrases,
  /** @internal */ takeoverAtNine,
} from "../../deprecated/systems/notes-on-trial.ts";
export { /** @internal */ anyGroupOf } from "../../../course/scenarios/index.ts";
export {
  /** @internal */ counting,
  /** @internal */ type Reply,
  /** @internal */ type Vote,
} from "../../../course/systems/notes-on-trial/index.ts";
export {
  /** @internal */ bothPhases,
  /** @internal */ minutesScene,
  /** @internal */ powerFailureScene,
  /** @internal */ unpromisedVoteScene,
  /** @internal */ writeWithout,
} from "../../deprecated/systems/notes-on-trial/scenes.ts";
export {
  /** @internal */ type Broadcast,
  /** @internal */ broadcasting,
  /** @internal */ type MayCommit,
  /** @internal */ type Numbered,
  /** @internal */ type Numbering,
  /** @internal */ sameLogs,
  /** @internal */ sequence,
  /** @internal */ type Sequence,
} from "../../deprecated/systems/notes-on-trial/sequence.ts";
export {
  /** @internal */ lockedLedger,
  /** @internal */ type LockedLedger,
  /** @internal */ lockNodes,
  /** @internal */ lockPhrases,
  /** @internal */ type LockRules,
  /** @internal */ writesInOrder,
} from "../../deprecated/systems/notes-on-trial/lock.ts";
