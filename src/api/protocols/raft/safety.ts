// Supported
export { raftSafety } from "../../../protocols/raft/index.ts";

// Deprecated
export {
  /** @deprecated Internal. */ electionSafety,
  /** @deprecated Internal. */ freshReads,
  /** @deprecated Internal. */ leaderAppendOnly,
  /** @deprecated Internal. */ leaderCompleteness,
  /** @deprecated Internal. */ logMatching,
} from "../../../protocols/raft/index.ts";
