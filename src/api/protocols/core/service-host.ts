// Supported
export type {
  Answer,
  Answered,
  ClientCommand,
  Execute,
  Executed,
  Logged,
  ServiceCopy,
  Session,
  Sessions,
  StateMachine,
  Waiting,
} from "../../../protocols/core/index.ts";

// Used by the course
export type { StateMachine as Service } from "../../../protocols/core/index.ts";

export * from "../../compat/protocols/core/service-host.ts";
