// Used by the course
export { answered, withoutTimers } from "../../course/systems/client-server/index.ts";

// Deprecated
export {
  /** @deprecated Internal. */ call,
  /** @deprecated Internal. */ type Call,
  /** @deprecated Internal. */ callAgain,
  /** @deprecated Internal. */ type Caller,
  /** @deprecated Internal. */ callerAt,
  /** @deprecated Internal. */ checked,
  /** @deprecated Internal. */ clientServer,
  /** @deprecated Internal. */ type ClientServer,
  /** @deprecated Internal. */ type ClientServerOptions,
  /** @deprecated Internal. */ type Front,
  /** @deprecated Internal. */ type FrontTurn,
  /** @deprecated Internal. */ isAwaited,
  /** @deprecated Internal. */ type Leases,
  /** @deprecated Internal. */ renewed,
  /** @deprecated Internal. */ type ReplicatedLog,
  /** @deprecated Internal. */ type Reply,
  /** @deprecated Internal. */ type ServerState,
  /** @deprecated Internal. */ type ServerView,
} from "../../course/systems/client-server/index.ts";
