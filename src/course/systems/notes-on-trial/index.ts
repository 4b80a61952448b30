export {
  type LockRules,
  type LockedLedger,
  lockedLedger,
  writesInOrder,
  lockPhrases,
  lockNodes,
} from "./lock.ts";
export {
  rolesBy,
  type Reply,
  counting,
  type Heard,
  type Vote,
  type PaxosRules,
  soundPaxosRules,
} from "./paxos.ts";
export {
  unpromisedVoteScene,
  secondVoteScene,
  minutesScene,
  powerFailureScene,
  bothPhases,
  writeWithout,
} from "./scenes.ts";
export {
  type MayCommit,
  type Broadcast,
  broadcasting,
  type Numbering,
  type Numbered,
  type Sequence,
  sequence,
  sameLogs,
} from "./sequence.ts";
