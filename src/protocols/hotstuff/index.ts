export {
  genesisQC,
  isDirectParent,
  type Block,
  type Digest,
  type QC,
  type SealedRequest,
  type Signature,
  type View,
  type ViewCertificate,
} from "./blocks.ts";
export type {
  Message,
  Generic,
  Vote,
  NewView,
  CatchUp,
  Missing,
  Blocks,
  Forward,
  Reply,
  Height,
  Decision,
  Request,
} from "./messages.ts";
export { hotStuff } from "./node.ts";
export { defaultRules } from "./rules.ts";
export {
  type HotStuff,
  type NodeState,
  type PersistentState,
  type Pacemaker,
  type Replica,
  type Waiting,
  type Rules,
  type Chain,
  type Configuration,
  type Timing,
} from "./vocabulary.ts";
export { hotStuffPhrases } from "./phrases.ts";
export { logEventIn, sessionsOf, askedAndExecuted, sameBlocks, hotStuffMonitoring } from "./observers.ts";
export { forkingLeaderModel, hotStuffModel, type HotStuffBounds, certificateOf } from "./model.ts";
export { signNewView } from "./certificates.ts";
