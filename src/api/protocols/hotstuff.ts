// Supported
export {
  type Block,
  type Blocks,
  type CatchUp,
  type Chain,
  type Configuration,
  type Decision,
  type Digest,
  type Forward,
  type Generic,
  type Height,
  hotStuff,
  type HotStuff,
  type Message,
  type Missing,
  type NewView,
  type NodeState,
  type Pacemaker,
  type PersistentState,
  type QC,
  type Replica,
  type Reply,
  type Request,
  type Rules,
  type SealedRequest,
  type Signature,
  type Timing,
  type View,
  type ViewCertificate,
  type Vote,
  type Waiting,
} from "../../protocols/hotstuff/index.ts";

// Used by the course
export { forkingLeaderModel } from "../../protocols/hotstuff/index.ts";

export * from "../compat/protocols/hotstuff.ts";
