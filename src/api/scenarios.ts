// Supported
export { type Choice, chosenIn, countMessages, type MessageCounts } from "../course/scenarios/index.ts";
export { propose, singleDecreeSafety } from "../protocols/single-decree/index.ts";

// Used by the course
export {
  bmcSeat,
  boardsWith,
  type CertifiedChain,
  crash,
  floodWords,
  type LogEntry,
  reconnect,
  retryAfterFixedDelay,
  retryWithDoublingDelay,
  separate,
  takeover,
  withRandomDelays,
} from "../course/scenarios/index.ts";
export { MultiPaxos, Paxos } from "../course/listings/index.ts";
export { committee } from "../protocols/core/index.ts";
