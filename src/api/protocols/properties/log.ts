// Supported
export {
  appliedInOrder,
  atMostOnce,
  type CommandName,
  logAgreement,
  type LogEvent,
  type LogLens,
} from "../../../protocols/properties/index.ts";

export * from "../../compat/protocols/properties/log.ts";
