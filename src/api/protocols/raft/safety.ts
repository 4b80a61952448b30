// Supported
export { raftSafety } from "../../../protocols/raft/index.ts";

export * from "../../compat/protocols/raft/safety.ts";
