export {
  type LogLens,
  type LogEvent,
  type CommandName,
  logAgreement,
  appliedInOrder,
  atMostOnce,
} from "./agreement.ts";
export { type SessionLens, sessionHistory } from "./sessions.ts";
