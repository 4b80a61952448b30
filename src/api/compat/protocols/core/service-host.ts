// Deprecated
export {
  /** @deprecated Use `answerClients`. */ served,
  /** @deprecated Use `onExecute`. */ welcome,
  /** @deprecated Use `onExecute`. */ type Welcome,
  /** @deprecated Use `waitingCommands`. */ wishesIn,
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
