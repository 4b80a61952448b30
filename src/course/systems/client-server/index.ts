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
export type { Call, Reply, Front, ClientServer } from "./vocabulary.ts";
