export {
  electionSafety,
  freshReads,
  leaderAppendOnly,
  leaderCompleteness,
  logMatching,
  raftSafety,
} from "paxoslab/protocols/raft/safety";
