export {
  type MoneyLens,
  type MoneyEvent,
  type MoneyEntry,
  moneyConserved,
  type LogLens,
  type LogEvent,
  type CommandName,
  logAgreement,
  appliedInOrder,
  atMostOnce,
} from "./agreement.ts";
export {
  type SessionLens,
  linearizableSessions,
  sessionHistory,
  type AskedLens,
  onlyAskedExecuted,
} from "./sessions.ts";
