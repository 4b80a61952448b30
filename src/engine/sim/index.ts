export {
  type Scheduled,
  type Action,
  type NodeFault,
  type NetworkFault,
  type CrashBefore,
  type MessageFault,
  at,
} from "../../protocols/core/index.ts";
export { type Referee, type StepTaken, SimulatedCluster, type Environment } from "./cluster.ts";
export type { Handled, Sent, Incoming } from "./event-queue.ts";
export { type FaultProfile, defaultFaults, randomFaults } from "./faults.ts";
export {
  reliableNetwork,
  drawLatency,
  unreliableNetwork,
  type Latency,
  type Link,
  type Network,
  type NetworkPeriod,
} from "./network.ts";
export { type Play, ScriptError, play } from "./play.ts";
export {
  originOf,
  withOrigin,
  describeViolation,
  PropertyViolation,
  assertNoViolation,
  type Ending,
  type Origin,
  type Repetition,
  type Run,
  type Violation,
} from "./run.ts";
export type { Setup } from "./setup.ts";
export { simulate, simulateInParts } from "./simulate.ts";
export type { Driver } from "./simulation.ts";
export {
  type Storm,
  type StormEvent,
  type Planned,
  type CrashPoint,
  type SystemUnderTest,
  runStorm,
  planned,
  type StormProfile,
  drawStorm,
} from "./storm.ts";
export {
  type Swarm,
  type SwarmReport,
  type StormFailure,
  swarm,
  swarmStepwise,
  shrinkStorm,
  withEachChunkRemoved,
} from "./swarm.ts";
export { type Detail, type Sentence, describeTrace, deedsOf, endOfStep, isEffect } from "./tell.ts";
export {
  type Trace,
  type TraceEvent,
  type Served,
  type InputEvent,
  type EffectEvent,
  type FaultEvent,
  type DropReason,
  formatTrace,
  type Like,
  whoSent,
  whoDecided,
  whoCrashed,
  decidedAt,
  isLike,
  type Explanation,
  type Cause,
  type Decided,
} from "./trace.ts";
export { costs, type Costs, type WorkModel } from "./work.ts";
export { type Changed, whatIf, type Change } from "./what-if.ts";
export { isolated, type NodeCode } from "./isolation.ts";
export { UnrepeatableRunError } from "./swarm.ts";
export { canRepeat } from "./setup.ts";
export { Agenda, type Moment } from "./agenda.ts";
