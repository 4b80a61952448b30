// Deprecated
export {
  /** @deprecated No supported replacement. */ served,
  /** @deprecated No supported replacement. */ welcome,
  /** @deprecated No supported replacement. */ type Welcome,
} from "../../../deprecated/protocols/service-host.ts";
export {
  /** @deprecated No supported replacement. */ waitingCommands as wishesIn,
} from "../../../../protocols/core/index.ts";

// Internal
export {
  /** @internal */ answerClients,
  /** @internal */ executeOnce,
  /** @internal */ hasNoClients,
  /** @internal */ initialCopy,
  /** @internal */ type LogAccess,
  /** @internal */ loggedIn,
  /** @internal */ onExecute,
  /** @internal */ onRetryTimer,
  /** @internal */ retryTimer,
  /** @internal */ submitWaiting,
  /** @internal */ waitingCommands,
  /** @internal */ withoutDuplicates,
} from "../../../../protocols/core/index.ts";
