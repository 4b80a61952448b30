export {
  type Caller,
  callerAt,
  call,
  callAgain,
  isAwaited,
  answered,
  clientServer,
  type Leases,
  renewed,
  checked,
  withoutTimers,
} from "./node.ts";
export type {
  ReplicatedLog,
  Call,
  Reply,
  Front,
  ServerView,
  FrontTurn,
  ClientServerOptions,
  ServerState,
  ClientServer,
} from "./vocabulary.ts";
