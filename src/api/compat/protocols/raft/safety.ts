// Internal
export {
  /** @internal */ electionSafety,
  /** @internal */ freshReads,
  /** @internal */ leaderAppendOnly,
  /** @internal */ leaderCompleteness,
  /** @internal */ logMatching,
} from "../../../../protocols/raft/index.ts";
