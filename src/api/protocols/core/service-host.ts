// Supported
export type { ClientCommand, Executed, StateMachine } from "../../../protocols/core/index.ts";

// Used by the course
export { executeOnce, onExecute, type StateMachine as Service } from "../../../protocols/core/index.ts";

// Deprecated
export {
  /** @deprecated Internal. */ type Answer,
  /** @deprecated Internal. */ answerClients,
  /** @deprecated Internal. */ type Answered,
  /** @deprecated Internal. */ type Execute,
  /** @deprecated Internal. */ hasNoClients,
  /** @deprecated Internal. */ initialCopy,
  /** @deprecated Internal. */ type LogAccess,
  /** @deprecated Internal. */ type Logged,
  /** @deprecated Internal. */ loggedIn,
  /** @deprecated Internal. */ onRetryTimer,
  /** @deprecated Internal. */ retryTimer,
  /** @deprecated Use `answerClients`. */ served,
  /** @deprecated Internal. */ type ServiceCopy,
  /** @deprecated Internal. */ type Session,
  /** @deprecated Internal. */ type Sessions,
  /** @deprecated Internal. */ submitWaiting,
  /** @deprecated Internal. */ type Waiting,
  /** @deprecated Internal. */ waitingCommands,
  /** @deprecated Use `onExecute`. */ welcome,
  /** @deprecated `onExecute` does what followed from it. */ type Welcome,
  /** @deprecated Use `waitingCommands`. */ wishesIn,
  /** @deprecated Internal. */ withoutDuplicates,
} from "../../../protocols/core/index.ts";
